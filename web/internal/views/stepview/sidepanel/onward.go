package sidepanel

import (
	"fmt"
	"slices"

	"interleave/engine/analysis"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
	"interleave/web/internal/steprun"
	"interleave/web/internal/views/stepview/related"
)

// waysOnward returns the links at the end of the tab "Story", such as "Show me" and "Run to the end".
func waysOnward(r *steprun.Run) []controls.Button {
	box := r.Verdict().Own()
	switch {
	case box.Conclusion.Caveat == analysis.Stalls:
		return []controls.Button{stallButton(r)}
	case box.Fitting != "":
		return []controls.Button{presetButton(r, "Open a feasible run", box.Fitting)}
	case box.Outlook != nil:
		return []controls.Button{showFailureButton(r, box.Outlook), leaveAloneButton(r)}
	case r.Next().Counterexample != nil:
		return []controls.Button{showFailureButton(r, r.Outlook())}
	case !box.IsPending && box.Step > r.Addr().Step && box.Step <= steprun.LastTailStep(r.OwnExtendedRun()):
		return []controls.Button{playAheadButton(r, showMeID, "Show me", box.Step)}
	}
	return nil
}

const showMeID = "show-me"

// showFailureButton returns the button "Show me", which leads to the failure that an outlook announces. With
// JavaScript it plays the steps up to there, unless the run is long. It is the zero button without a counterexample.
func showFailureButton(r *steprun.Run, o *analysis.Outlook) controls.Button {
	failure, ok := analysis.VersionResult{Ending: analysis.Ending{Outlook: o}, Result: r.Result()}.FailureAddress()
	switch {
	case !ok:
		return controls.Button{}
	case r.HasLongAddress():
		return controls.Button{ID: showMeID, Label: "Show me", Link: page.Link{Command: "harm"}}
	}
	return related.PlayButton(r, showMeID, "Show me", failure, failure.Step-len(o.Counterexample))
}

// playAheadButton is like [related.PlayButton] for a later step of r or of its tail.
func playAheadButton(r *steprun.Run, id, label string, step int) controls.Button {
	to := r.OwnExtendedRun().AddressAt(r.Addr(), step)
	if r.HasLongAddress() {
		return controls.Button{ID: id, Label: label, Link: r.Link(to, fmt.Sprint("k.", to.Step))}
	}
	return related.PlayButton(r, id, label, to, r.Addr().Step)
}

// leaveAloneButton returns "Run to the end", which plays r's tail. It is the zero button if r has no tail, or if
// Next follows the tail anyway.
func leaveAloneButton(r *steprun.Run) controls.Button {
	if f := r.OwnExtendedRun(); f.Trace.Len() == f.StepsBeforeTail || slices.Equal(f.Schedule, r.Ahead().Schedule) {
		return controls.Button{}
	}
	return playAheadButton(r, "leave-alone", "Run to the end", steprun.LastTailStep(r.OwnExtendedRun()))
}

// ticketRunButton returns the link to the start of the ticket's own run, or the zero button if there is none.
func ticketRunButton(r *steprun.Run) controls.Button {
	at, ok := r.URLs().ReportRun(r.Addr().Scenario)
	if !ok {
		return controls.Button{}
	}
	return related.PlayButton(r, "ticket-run", "The "+setupwords.ReportRun(r.Addr().Scenario), at, 0)
}

// stallButton returns the link to a preset that ends in a stall, or the zero button if the report has none.
func stallButton(r *steprun.Run) controls.Button {
	s := r.Addr().Scenario
	for _, preset := range s.Presets {
		setup, events, err := s.Preset(preset.Name)
		if err != nil || !preset.IsLimit() {
			continue
		}
		trace := r.Replays().Replay(setup, events)
		if stalled := s.Ending(setup).Stalled; stalled != nil && stalled(trace.Steps[trace.Len()].State) != "" {
			return presetButton(r, "Show that bug", preset.Name)
		}
	}
	return controls.Button{}
}

// presetButton returns a button that opens a preset, or the zero button if there is no such preset.
func presetButton(r *steprun.Run, label, preset string) controls.Button {
	if at, ok := r.URLs().Preset(r.Addr().Scenario, preset); ok {
		return controls.Button{Label: label, Link: page.Link{Href: r.URLs().Href(at)}}
	}
	return controls.Button{}
}
