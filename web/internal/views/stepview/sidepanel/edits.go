package sidepanel

import (
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
	"interleave/web/internal/views/stepview/commands"
	"interleave/web/internal/views/stepview/related"
)

// edit is a change of one step, after which the rest is replayed.
type edit struct {
	Label string
	Says  string // the result of the changed run
	Tone  assess.Tone
	Link  page.Link
}

// stepEditOptions returns the ways to change the step shown, each with its result: leave it out, or
// move it one step earlier or later. It returns nil if the run is too long to replay so often.
func stepEditOptions(r *steprun.Run) []edit {
	if r.Trace().Len() > steprun.MaxVariantEvents {
		return nil
	}
	var all []edit
	labels := map[string]string{"mute": "Leave out", "earlier": "Earlier", "later": "Later"}
	for _, verb := range []string{"mute", "earlier", "later"} {
		to, ok := commands.EditStep(r.Addr(), verb)
		if !ok || slices.Equal(to.Schedule, r.Addr().Schedule) { // its neighbour is the same event
			continue
		}
		before := r.Trace()
		if verb == "mute" { // the step that the reader leaves out must not count as one that can no longer happen
			before.Steps = slices.Concat(before.Steps[:r.Addr().Step], before.Steps[r.Addr().Step+1:])
		}
		e := edit{Label: labels[verb], Link: r.LinkAway(to, verb)}
		if !r.TryModelCall(func() { e.Tone, e.Says = describeEditResult(r, before, to.Schedule) }) {
			e.Says = sentences.Fails
			e.Tone = assess.Neutral
		}
		all = append(all, e)
	}
	return all
}

// describeEditResult replays events, an edited schedule of r, and returns a text with its tone. The text says
// whether r's main violation remains or, if r has none, whether any property is violated. It also counts the events
// of the trace before that can no longer happen.
func describeEditResult(r *steprun.Run, before engine.Trace, events engine.Schedule) (tone assess.Tone, says string) {
	run := r.Analysis().Variant(r.Setup(), events)
	t := run.Trace
	about, ok := r.Analysis().MainViolation()
	switch n := compare.FirstViolation(t, about.Property); {
	case n >= 0 && ok:
		tone = assess.Bad
		says = sentences.StillViolates(n, about.Title)
	case n < 0 && ok:
		tone = assess.Neutral
		says = sentences.Avoids(about.Title)
	default:
		tone, says = related.DescribeRunStatus(run)
	}
	// Only count the lost events. Their step numbers would mislead: an event such as "takes the next command" does
	// other work after the edit.
	if lost := len(compare.Lost(before, t)); lost > 0 {
		says += " " + sentences.Count(lost, "event", "events") + " can then no longer happen."
	}
	return tone, says
}
