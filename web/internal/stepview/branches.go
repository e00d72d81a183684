package stepview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// branchList holds the runs that branch off the one shown.
type branchList struct {
	rows []branch
}

// branch describes a run that branches off the one shown.
type branch struct {
	step, events int    // the step at which it branches off, and its length from there
	Begins       string // its first events
	Says         string // how it ends
	Tone         fix.Tone
	open, forget page.Link
}

func newBranchList(r *Run) *branchList {
	list := &branchList{}
	for i, b := range r.addr.Branches {
		row := newBranch(r, b)
		row.step = b.Step
		row.events = len(b.Events)
		row.open = r.linkAway(branchEnd(r.addr, b), fmt.Sprint("branch.", i))
		row.forget = r.link(r.addr.Without(b), fmt.Sprint("forget.", i))
		list.rows = append(list.rows, row)
	}
	return list
}

// newBranch replays b, a run that branches off r, and returns its row in the list of branches: its
// first three events, and whether it breaks a rule. The caller sets the numbers and the links.
func newBranch(r *Run, b address.Branch) (row branch) {
	ok := r.tryModelCall(func() {
		run := analysis.ReplayWith(r.replays.Replay, address.Of(r.addr.Scenario, r.setup, r.addr.Path(b)))
		t := run.Trace
		const most = 3 // events that are named
		var names []string
		for n := b.Step + 1; n <= min(t.Len(), b.Step+most); n++ {
			names = append(names, r.addr.Scenario.TitleOf(t.Event(n).Component)+" "+t.PageWords(n).Brief)
		}
		row.Begins = strings.Join(names, ", ")
		if len(b.Events) > most {
			row.Begins += " …"
		}
		row.Tone, row.Says = describeRunStatus(run)
		if r.offers(withAccount) {
			row.Tone, row.Says = describeOwnSteps(r.source.Predict(r.setup, r.addr.Path(b)).ForPages())
		}
	})
	if !ok {
		row.Says = sentences.Fails
	}
	return row
}

// branchEnd returns the address of the last step of a branch, where it differs most from the run.
func branchEnd(a address.Address, b address.Branch) address.Address {
	return a.Turn(b).At(b.Step + len(b.Events))
}

// describeOwnSteps returns a tone and a text for the outcome of a run at its last event. It ignores the tail.
func describeOwnSteps(f *analysis.Forecast) (fix.Tone, string) {
	switch outcome := f.At(f.Own); {
	case outcome == analysis.Harm:
		return fix.Bad, "✕ " + sentences.Capitalize(f.HarmLabels()[f.Own])
	case outcome == analysis.Healed:
		return fix.Warning, "↺ " + sentences.Capitalize(f.HarmLabel()) + ", then recovered"
	case f.Trace.Steps[f.Own].HasDefect():
		return fix.Warning, "▲ A latent defect"
	case f.HasConverged(f.Own):
		return fix.Good, "✓ Converged"
	}
	return fix.Neutral, "No failure so far"
}

// branchCountsByStep returns how many branches leave the run at each step.
func branchCountsByStep(r *Run) map[int]int {
	all := map[int]int{}
	for _, b := range r.addr.Branches {
		all[b.Step]++
	}
	return all
}

// describeDisplacedSteps returns a sentence on what becomes of the steps after the one shown if the
// reader goes to the given address, or "" if there is nothing to say. lost reports whether those
// steps, or another branch, are dropped because the URL has no room for them.
func describeDisplacedSteps(r *Run, to address.Address) (says string, lost bool) {
	ahead := r.trace.Len() - r.addr.Step
	all := r.addr.Loses(to)
	switch {
	case len(all) > 0 && slices.ContainsFunc(all, func(p engine.Schedule) bool { return slices.Equal(p, r.addr.Schedule) }):
		return sentences.NoRoom(ahead), true
	case len(all) > 0:
		return sentences.NoRoomForBranch(len(all[0])), true
	case len(to.Schedule) > to.Step && to.Step > r.addr.Step:
		return sentences.GoesOn(len(to.Schedule) - r.addr.Step), false
	case ahead > 0:
		return sentences.Kept(ahead), false
	}
	return "", false
}

// edit is a change of one step, after which the rest is replayed.
type edit struct {
	Label string
	Says  string // the result of the changed run
	Tone  fix.Tone
	Link  page.Link
}

// stepEditOptions returns the ways to change the step shown, each with its result: leave it out, or
// move it one step earlier or later. It returns nil if the run is too long to replay so often.
func stepEditOptions(r *Run) []edit {
	if r.trace.Len() > maxVariantEvents {
		return nil
	}
	var all []edit
	labels := map[string]string{"mute": "Leave out", "earlier": "Earlier", "later": "Later"}
	for _, verb := range []string{"mute", "earlier", "later"} {
		to, ok := editStep(r.addr, verb)
		if !ok || slices.Equal(to.Schedule, r.addr.Schedule) { // its neighbour is the same event
			continue
		}
		before := r.trace
		if verb == "mute" { // the step that the reader leaves out must not count as one that can no longer happen
			before.Steps = slices.Concat(before.Steps[:r.addr.Step], before.Steps[r.addr.Step+1:])
		}
		e := edit{Label: labels[verb], Link: r.linkAway(to, verb)}
		if !r.tryModelCall(func() { e.Tone, e.Says = describeEditResult(r, before, to.Schedule) }) {
			e.Says = sentences.Fails
			e.Tone = fix.Neutral
		}
		all = append(all, e)
	}
	return all
}

// editStep returns the given address with its current step left out (verb "mute") or moved by one
// ("earlier", "later"). ok is false at step 0, for another verb, and if the step cannot move that
// way.
func editStep(a address.Address, verb string) (to address.Address, ok bool) {
	k := a.Step
	s := a.Schedule
	if k == 0 {
		return a, false
	}
	switch {
	case verb == "mute":
		return a.Onto(slices.Concat(s[:k-1], s[k:]), k-1), true
	case verb == "earlier" && k > 1:
		return a.Onto(swapSteps(s, k-1), k-1), true
	case verb == "later" && k < len(s):
		return a.Onto(swapSteps(s, k), k+1), true
	}
	return a, false
}

// swapSteps returns a copy of s in which steps n and n+1, counted from 1, have changed places.
func swapSteps(s engine.Schedule, n int) engine.Schedule {
	all := slices.Clone(s)
	all[n-1], all[n] = all[n], all[n-1]
	return all
}

// describeEditResult replays events, an edited schedule of r, and returns a text with its tone. The text says
// whether r's main violation remains or, if r has none, whether any property is violated. It also counts the events
// of the trace before that can no longer happen.
func describeEditResult(r *Run, before engine.Trace, events engine.Schedule) (tone fix.Tone, says string) {
	run := r.analysis.Variant(r.setup, events)
	t := run.Trace
	about, ok := r.analysis.MainViolation()
	switch n := compare.Breaks(t, about.Property); {
	case n >= 0 && ok:
		tone = fix.Bad
		says = sentences.StillBreaks(n, about.Title)
	case n < 0 && ok:
		tone = fix.Neutral
		says = sentences.Avoids(about.Title)
	default:
		tone, says = describeRunStatus(run)
	}
	// Only count the lost events. Their step numbers would mislead: an event such as "takes the next command" does
	// other work after the edit.
	if lost := len(compare.Lost(before, t)); lost > 0 {
		says += " " + sentences.Count(lost, "event", "events") + " can then no longer happen."
	}
	return tone, says
}
