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
	"interleave/engine/whatif"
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
	s, both := u.a.Scenario, u.replays.Pair(u.setup, setup, u.a.Schedule[:u.a.Step])
	broken := analysis.ReplayWith(u.replays.Replay, address.Of(s, setup, u.a.Schedule)).Violations(u.a.Step)
	var says []string
	var key, later string
	for _, d := range whatif.ShownDifferences(both, of.Cells) {
		where := sentences.At(d.Step)
		if d.Missed != "" {
			where = "There"
		}
		says, key = append(says, d.Says(s, where)), d.Key
	}
	on, outcome := whatif.Continue(both.B), compareViolations(broken, of, len(says) > 0)
	if u.a.Step == u.trace.Len() { // or else the schedule has more to come
		on.Trace = on.Trace.Ended()
	}
	end, hasEnd := on.FinalValue(key)
	if hasEnd {
		says = append(says, sentences.InTheEnd(end.Said()))
	}
	if v, ok := on.LaterViolation(); ok && len(broken) == 0 {
		later = sentences.BreaksLater(v.Step-on.From, v.Title)
	}
	o.Says = strings.Join(append(says, cmp.Or(later, outcome)), " ")
	o.Both = u.link(u.a.Alone(u.second).Beside(setup), "pair")
	if u.long() {
		return // it has its address once
	}
	o.Link = u.link(u.a.With(u.second, setup), "")
	if hasEnd || later != "" {
		o.End = u.link(u.a.With(u.second, setup).Dropped().Onto(on.Schedule(), u.a.Step), "")
	}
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
