package stepview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// PatchComparison is what a broken schedule does with the patch, or without it.
type PatchComparison struct {
	Label string // "With the patch"
	Says  string
	Link  page.Link // to that run; none in a long one
	Both  page.Link // to both, side by side
	End   page.Link // to that run with its end still ahead; none where nothing is said of that
}

// compareWithPatch replays the schedule with the patch, or without it: the first step
// at which it differs, the cells that show the violation, and
// whether that run breaks something too.
func (u *Run) compareWithPatch(of engine.Verdict) *PatchComparison {
	other := compare.Counterpart(u.setup)
	if !other.Exists() || u.a.Step > MaxShortenEvents || !u.a.Scenario.Origin.CanBranch() {
		return nil
	}
	o := &PatchComparison{Label: other.Label}
	if !u.try(func() { u.fillComparison(o, other.Setup, of) }) {
		return &PatchComparison{Label: other.Label, Says: sentences.Fails}
	}
	return o
}

// fillComparison describes the other run. It adds fair events to it: if that run waits where this one
// fails, the reader wants to know how the wait ends.
func (u *Run) fillComparison(o *PatchComparison, setup engine.Setup, of engine.Verdict) {
	other := u.replays.Replay(setup, u.a.Schedule[:u.a.Step])
	broken := analysis.ReplayWith(u.replays.Replay, address.Of(u.a.Scenario, setup, u.a.Schedule)).Violations(u.a.Step)
	says, key := u.differences(setup, other, of.Cells)
	on, outcome := newContinuation(other), compareViolations(broken, of, len(says) > 0)
	if u.a.Step == u.trace.Len() { // or else the schedule has more to come
		on.trace = on.trace.Ended()
	}
	end, later := on.finalValueSentence(key), ""
	if end != "" {
		says = append(says, end)
	}
	if len(broken) == 0 {
		later = on.laterViolationSentence()
	}
	o.Says = strings.Join(append(says, cmp.Or(later, outcome)), " ")
	o.Both = u.link(u.a.Alone(u.second).Beside(setup), "pair")
	if u.long() {
		return // it has its address once
	}
	o.Link = u.link(u.a.With(u.second, setup), "")
	if end+later != "" {
		o.End = u.link(u.a.With(u.second, setup).Dropped().Onto(on.schedule(), u.a.Step), "")
	}
}

// differences says where the run in another setup differs first, and in which of the cells that
// show the violation. It leaves out a first difference in a cell that is not pinned, if the other
// says enough. key is the last cell that it names.
func (u *Run) differences(setup engine.Setup, other engine.Trace, shows []string) (says []string, key string) {
	d, ok := u.replays.Pair(u.setup, setup, u.a.Schedule[:u.a.Step]).First(shows...)
	if !ok {
		return nil, ""
	}
	where := "There"
	if d.Missed == "" {
		where = sentences.At(d.Step)
	}
	first := d.Says(u.a.Scenario, where)
	then, cell := u.firstOtherCell(other, shows, d.Key)
	switch {
	case d.Step == u.a.Step || then == "":
		return []string{first}, d.Key
	case d.Missed == "" && !d.A.Pinned && !d.B.Pinned:
		return []string{then}, cell
	}
	return []string{first, then}, cell
}

// firstOtherCell names the first cell that shows the violation and has another value in the other
// run. It skips the cell called but.
func (u *Run) firstOtherCell(other engine.Trace, shows []string, but string) (says, cell string) {
	there := other.View(other.Len())
	for _, key := range shows {
		a, ok := u.cellAfter(key)
		b, also := there.Cell(key)
		if ok && also && a.Value != b.Value && key != but {
			return compare.Difference{Key: key, A: a, B: b}.Says(u.a.Scenario, sentences.At(other.Len())), key
		}
	}
	return "", ""
}

// compareViolations says whether the violations of another run include that of this one.
func compareViolations(broken []engine.Verdict, of engine.Verdict, differs bool) string {
	same := slices.ContainsFunc(broken, func(v engine.Verdict) bool { return v.Property == of.Property })
	switch {
	case same && differs:
		return sentences.BreaksToo
	case same:
		return sentences.Same
	case len(broken) > 0:
		return sentences.BreaksAnother(broken[0].Title)
	}
	return sentences.NoneBreaks
}
