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

// branchList is the runs that leave the one shown.
type branchList struct {
	length int // of the run shown
	rows   []branch
}

// branch is a run that leaves this one, in words.
type branch struct {
	step, events int    // where it leaves, and its length from there
	Begins       string // its first events
	Says         string // how it ends
	Tone         fix.Tone
	turn, forget page.Link
}

func newBranchList(u *Run) *branchList {
	list := &branchList{length: u.trace.Len()}
	for i, b := range u.a.Branches {
		row := newBranch(u, b)
		row.step, row.events = b.Step, len(b.Events)
		row.turn, row.forget = u.link(u.a.Turn(b), fmt.Sprint("b.", i)), u.link(u.a.Without(b), fmt.Sprint("forget.", i))
		list.rows = append(list.rows, row)
	}
	return list
}

// newBranch replays a run that leaves this one.
func newBranch(u *Run, b address.Branch) (row branch) {
	ok := u.try(func() {
		run := analysis.ReplayWith(u.replays.Replay, address.Of(u.a.Scenario, u.setup, u.a.Path(b)))
		t := run.Trace
		const most = 3 // events that are named
		var names []string
		for n := b.Step + 1; n <= min(t.Len(), b.Step+most); n++ {
			names = append(names, u.a.Scenario.TitleOf(t.Event(n).Component)+" "+t.Words(n).Brief)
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

// forks returns the steps that branches leave.
func forks(u *Run) map[int]int {
	all := map[int]int{}
	for _, b := range u.a.Branches {
		all[b.Step]++
	}
	return all
}

// leaving says what becomes of what lies ahead when another address is chosen. lost
// reports whether that has no room for all of it.
func leaving(u *Run, to address.Address) (says string, lost bool) {
	ahead := u.trace.Len() - u.a.Step
	all := u.a.Loses(to)
	switch {
	case len(all) > 0 && slices.ContainsFunc(all, func(p engine.Schedule) bool { return slices.Equal(p, u.a.Schedule) }):
		return sentences.NoRoom(ahead), true
	case len(all) > 0:
		return sentences.NoRoomForBranch(len(all[0])), true
	case len(to.Schedule) > to.Step && to.Step > u.a.Step:
		return sentences.GoesOn(len(to.Schedule) - u.a.Step), false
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

// stepEdits changes one step of the schedule and replays the rest: without it, one earlier, one
// later.
func stepEdits(u *Run) []edit {
	if u.trace.Len() > maxVariantEvents {
		return nil
	}
	var all []edit
	labels := map[string]string{"mute": "Leave out", "earlier": "Earlier", "later": "Later"}
	for _, verb := range []string{"mute", "earlier", "later"} {
		to, ok := editStep(u.a, verb)
		if !ok || slices.Equal(to.Schedule, u.a.Schedule) { // its neighbour is the same event
			continue
		}
		before := u.trace
		if verb == "mute" { // what is taken out is not lost
			before.Steps = slices.Concat(before.Steps[:u.a.Step], before.Steps[u.a.Step+1:])
		}
		e := edit{Label: labels[verb], Link: u.link(to, verb)}
		if !u.try(func() { e.Tone, e.Says = describeEdit(u, before, to.Schedule) }) {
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

// describeEdit says whether a changed schedule still breaks what this one does, and which
// steps no longer happen that did before.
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
		says += " " + sentences.Lost(cut(lost, most))
	}
	return tone, says
}

func findVerdict(all []engine.Verdict, property string) engine.Verdict {
	return all[slices.IndexFunc(all, func(v engine.Verdict) bool { return v.Property == property })]
}
