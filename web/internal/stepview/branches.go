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
	length int // of the run shown
	rows   []branch
}

// branch describes a run that branches off the one shown.
type branch struct {
	step, events int    // where it leaves, and its length from there
	Begins       string // its first events
	Says         string // how it ends
	Tone         fix.Tone
	turn, forget page.Link
}

func newBranchList(u *Run) *branchList {
	list := &branchList{length: u.trace.Len()}
	for i, b := range u.addr.Branches {
		row := newBranch(u, b)
		row.step, row.events = b.Step, len(b.Events)
		row.turn, row.forget = u.link(u.addr.Turn(b), fmt.Sprint("b.", i)), u.link(u.addr.Without(b), fmt.Sprint("forget.", i))
		list.rows = append(list.rows, row)
	}
	return list
}

// newBranch replays a run that leaves this one.
func newBranch(u *Run, b address.Branch) (row branch) {
	ok := u.tryModelCall(func() {
		run := analysis.ReplayWith(u.replays.Replay, address.Of(u.addr.Scenario, u.setup, u.addr.Path(b)))
		t := run.Trace
		const most = 3 // events that are named
		var names []string
		for n := b.Step + 1; n <= min(t.Len(), b.Step+most); n++ {
			names = append(names, u.addr.Scenario.TitleOf(t.Event(n).Component)+" "+t.Words(n).Brief)
		}
		row.Begins = strings.Join(names, ", ")
		if len(b.Events) > most {
			row.Begins += " …"
		}
		row.Tone, row.Says = describeStatus(run)
	})
	if !ok {
		row.Says = sentences.Fails
	}
	return row
}

// branchCountsByStep returns how many branches leave the run at each step.
func branchCountsByStep(u *Run) map[int]int {
	all := map[int]int{}
	for _, b := range u.addr.Branches {
		all[b.Step]++
	}
	return all
}

// describeDisplacedSteps returns what becomes of the steps ahead if the reader goes to another address.
// lost is true if that address has no room for all of them.
func describeDisplacedSteps(u *Run, to address.Address) (says string, lost bool) {
	ahead := u.trace.Len() - u.addr.Step
	all := u.addr.Loses(to)
	switch {
	case len(all) > 0 && slices.ContainsFunc(all, func(p engine.Schedule) bool { return slices.Equal(p, u.addr.Schedule) }):
		return sentences.NoRoom(ahead), true
	case len(all) > 0:
		return sentences.NoRoomForBranch(len(all[0])), true
	case len(to.Schedule) > to.Step && to.Step > u.addr.Step:
		return sentences.GoesOn(len(to.Schedule) - u.addr.Step), false
	case ahead > 0:
		return sentences.Kept(ahead), false
	}
	return "", false
}

// edit is a change of one step, after which the rest is replayed.
type edit struct {
	Label string
	Says  string // what the run does then
	Tone  fix.Tone
	Link  page.Link
}

// stepEditOptions returns the ways to change the step shown, each with its result: to leave it out, or to
// move it one step earlier or later.
func stepEditOptions(u *Run) []edit {
	if u.trace.Len() > maxVariantEvents {
		return nil
	}
	var all []edit
	labels := map[string]string{"mute": "Leave out", "earlier": "Earlier", "later": "Later"}
	for _, verb := range []string{"mute", "earlier", "later"} {
		to, ok := editStep(u.addr, verb)
		if !ok || slices.Equal(to.Schedule, u.addr.Schedule) { // its neighbour is the same event
			continue
		}
		before := u.trace
		if verb == "mute" { // what is taken out is not lost
			before.Steps = slices.Concat(before.Steps[:u.addr.Step], before.Steps[u.addr.Step+1:])
		}
		e := edit{Label: labels[verb], Link: u.link(to, verb)}
		if !u.tryModelCall(func() { e.Tone, e.Says = describeEdit(u, before, to.Schedule) }) {
			e.Says, e.Tone = sentences.Fails, fix.Neutral
		}
		all = append(all, e)
	}
	return all
}

// editStep returns the address with the step shown left out ("mute") or moved ("earlier",
// "later"), if that is possible.
func editStep(a address.Address, verb string) (to address.Address, ok bool) {
	k, s := a.Step, a.Schedule
	switch {
	case k == 0:
	case verb == "mute":
		return a.Onto(slices.Concat(s[:k-1], s[k:]), k-1), true
	case verb == "earlier" && k > 1:
		return a.Onto(swapSteps(s, k-1), k-1), true
	case verb == "later" && k < len(s):
		return a.Onto(swapSteps(s, k), k+1), true
	}
	return a, false
}

// swapSteps returns a schedule in which step n and the next one have changed places.
func swapSteps(s engine.Schedule, n int) engine.Schedule {
	all := slices.Clone(s)
	all[n-1], all[n] = all[n], all[n-1]
	return all
}

// describeEdit returns a sentence on whether a changed schedule still breaks the same rule, and on
// the steps that no longer happen.
func describeEdit(u *Run, before engine.Trace, events engine.Schedule) (tone fix.Tone, says string) {
	run := u.analysis.Variant(u.setup, events)
	t := run.Trace
	about, ok := u.analysis.MainViolation()
	switch n := compare.Breaks(t, about.Property); {
	case n >= 0 && ok:
		tone, says = fix.Bad, sentences.StillBreaks(n, about.Title)
	case n < 0 && ok:
		tone, says = fix.Neutral, sentences.Avoids(about.Title)
	default:
		tone, says = describeStatus(run)
	}
	var lost []string
	for _, n := range compare.Lost(before, t) {
		lost = append(lost, fmt.Sprint(n))
	}
	if len(lost) > 0 {
		const most = 4
		says += " " + sentences.Lost(truncateList(lost, most))
	}
	return tone, says
}

func findVerdict(all []engine.Verdict, property string) engine.Verdict {
	return all[slices.IndexFunc(all, func(v engine.Verdict) bool { return v.Property == property })]
}
