package stepview

import (
	"slices"
	"strconv"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/engine/timeline"
	"interleave/web/internal/replays"
)

// Timeline is the bar under the stage. It has Back, Next and Play, and the drawing of the whole run.
type Timeline struct {
	step, runLength, last int // see position
	back, next            stepControl
	nextEvent             string      // the event that Next takes, in words, or ""
	events                *eventRow   // nil if the nodes have buttons
	player                *player     // nil: the run cannot be played
	yieldsToHeadline      bool        // the headline has the main button, so Next is less prominent
	listsBranches         bool        // the page has a menu of runs
	moved                 *movedEvent // if it is set, its strips are drawn
	attributes            templ.Attributes
	fork, reorder         button
	histories             *historyMenu // nil in a challenge and a vote
	drawing               timeline.Drawing

	// eventsBoxID is the ID of the checkbox that shows the nodes' buttons on a phone, or "". The checkbox keeps
	// its state from step to step, so a reader's own run uses another ID to get a state of its own.
	eventsBoxID string
}

// nextEventText returns the words for the event that Next takes to reach a step.
func nextEventText(f *analysis.Forecast, step int) string {
	if !f.Trace.Steps[step].Happened() {
		return "skip “" + f.Trace.Event(step).PageLabel() + "”"
	}
	return f.Headline(step)
}

func newTimeline(at position, runs []*Run) Timeline {
	first := runs[0]
	t := Timeline{step: at.step, runLength: at.runLength, last: at.last, fork: forkButton(at.run)}
	t.drawing = timeline.Drawing{
		Step:     at.step,
		Last:     at.lastDrawn(),
		Grows:    at.run.isOwn,
		IsOwn:    at.run.isOwn || first.addr.Play.Name != "",
		Conceals: !first.offers(withFuture),
		ID:       "mark-",
	}
	for _, b := range at.run.addr.Branches {
		t.drawing.Forks = append(t.drawing.Forks, b.Step)
	}
	captions := trackCaptions(runs)
	for i, r := range runs {
		drawn := r.timeline()
		if r.isOwn { // the announced counterexample has not happened, so it must not colour the steps
			drawn = r.ownTimeline()
		}
		t.drawing.Tracks = append(t.drawing.Tracks, timeline.Track{Run: drawn, Caption: captions[i], History: r.history()})
	}
	t.reorder = reorderButton(first)
	t.attributes = dragAttributes(first)
	skips := t.drawing.Skips()
	next := stepPast(skips, at.step, +1)
	t.back = at.stepControlFor(stepPast(skips, at.step, -1))
	t.next = at.stepControlFor(next)
	if first.offers(withGuide) && at.step < at.last {
		t.nextEvent = sentences.Spell(first.addr.Scenario, nextEventText(first.ahead(), next))
	}
	if first.offers(withSecondRun|withAccount|withFuture) && at.step < at.last {
		t.nextEvent = sentences.Spell(first.addr.Scenario, nextEventOfPair(runs, captions, next))
	}
	if first.next.wayOn != nil {
		t.next.link = first.next.wayOn.Link
		t.nextEvent = first.wayOnText()
	}
	if first.offers(withFuture) {
		t.player = newPlayer(runs)
		t.histories = newHistoryMenu(at, t.drawing.Tracks[0].History)
		t.drawing.Control = at.stepControl
	}
	return t
}

// trackCaptions returns a word that tells each of two runs from the other, and "" for a single run.
func trackCaptions(runs []*Run) (captions [2]string) {
	if len(runs) == 1 {
		return captions
	}
	for i, r := range runs {
		captions[i] = roleWord(r.setup)
	}
	if captions[0] == captions[1] || captions[0] == "" || captions[1] == "" {
		return [2]string{"first run", "second run"}
	}
	return captions
}

const patchedWord = "patched"

// roleWord returns "unpatched" or "patched" if all components of a setup are so, and otherwise "".
func roleWord(setup engine.Setup) string {
	if unpatched, ok := compare.WithRole(setup, engine.SetupShipped); ok && unpatched == setup {
		return "unpatched"
	}
	if patched, ok := compare.WithRole(setup, engine.SetupPatched); ok && patched == setup {
		return patchedWord
	}
	return ""
}

// stepPast returns the step after or before the given one, passing over those in skips.
func stepPast(skips []int, step, direction int) int {
	for step += direction; slices.Contains(skips, step); {
		step += direction
	}
	return step
}

// nextClass returns the CSS classes of Next.
func (t Timeline) nextClass() string {
	if t.yieldsToHeadline {
		return "btn large accent"
	}
	return "btn large primary"
}

// lanes returns the drawing with the page's controls in it.
func (t Timeline) lanes() templ.Component {
	if t.moved != nil {
		return t.moved.drawing().Render()
	}
	d := t.drawing
	d.Tools = timelineTools(t)
	d.Slider = slider(t)
	return d.Render()
}

// timeline returns what the timeline draws: the key events and race windows of r, including the steps that Next
// would take after its end.
func (r *Run) timeline() *timeline.Run {
	if r.cachedTimeline == nil {
		r.cachedTimeline = summarize(r, "", func() *timeline.Run {
			if !r.offers(withAccount) {
				return timeline.OfTrace(r.addr.Scenario, r.trace)
			}
			return timeline.OfForecast(r.ahead())
		})
	}
	return r.cachedTimeline
}

// ownTimeline is like timeline, but always continues r with its tail, even if Next follows a counterexample.
func (r *Run) ownTimeline() *timeline.Run {
	if r.next.counterexample == nil {
		return r.timeline()
	}
	return summarize(r, "own "+strconv.Itoa(r.trace.Len()), func() *timeline.Run { return timeline.OfForecast(r.forecast) })
}

// summarize returns the result of compute, and caches it for all steps of r. The topic tells apart results of the
// same type.
func summarize[T any](r *Run, topic string, compute func() T) T {
	return replays.Summary(r.replays, replays.Subject{Setup: r.setup, Forecast: r.ahead(), Topic: topic}, r.addr.Schedule, compute)
}

// hasFlagAt reports whether f has a flag of some kind at step n.
func hasFlagAt(f *analysis.Forecast, kind analysis.FlagKind, n int) bool {
	return slices.ContainsFunc(f.Flags(), func(flag analysis.Flag) bool { return flag.Kind == kind && flag.Step == n })
}
