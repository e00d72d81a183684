package stepview

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// headlineAndVerdict returns the headline of two runs of a model, and the line under it. In the
// tails, where each run has its own events, and at the end, the headline has their outcomes.
func (two runPair) headlineAndVerdict(at position) (headline string, v Verdict) {
	switch {
	case at.step == at.last && at.step > 0 && two.a.setup != two.b.setup:
		return two.outcomesText(), newVerdict("", two.differenceText())
	case at.step > at.own:
		return two.outcomesText(), newVerdict("", describeTailStep(two.a)+" "+describeTailStep(two.b))
	}
	v = two.firstDifferenceVerdict()
	if v.Step >= 0 && v.Step < at.step { // its values are no longer those on the stage
		v.Key, v.More = two.differenceText(), fmt.Sprint("They first differ at step ", v.Step)
		if outcomeLabel(two.a) != outcomeLabel(two.b) {
			v.Key = two.outcomesText() + "."
		}
	}
	if v.Step <= at.step && at.step < at.last {
		v.Next = at.mainButton("See how both end", at.last)
	}
	return two.eventHeadline(), v
}

// outcomesText returns the outcome of each run at the step shown.
func (two runPair) outcomesText() string {
	a, b := outcomeLabel(two.a), outcomeLabel(two.b)
	if a == b {
		return "In both runs: " + a
	}
	return sentences.Capitalize(two.a.caption) + ": " + a + ". " + sentences.Capitalize(two.b.caption) + ": " + b
}

// outcomeLabel returns the outcome of the step shown in a few words.
func outcomeLabel(u *Run) string {
	f, n := u.forecast, u.addr.Step
	switch f.At(n) {
	case analysis.Harm:
		return f.HarmLabel()
	case analysis.Healed:
		return f.HarmLabel() + ", then healed"
	case analysis.Decided:
		return "harm is decided"
	case analysis.Dormant:
		return "a defect lies dormant"
	case analysis.Unfit:
		return "some events do not fit the settings"
	}
	if n < f.Trace.Len() || f.Stop == analysis.OutOfBudget {
		return "no harm so far"
	}
	return "no harm"
}

// differenceText returns a sentence about the value that tells the runs apart at the step shown.
func (two runPair) differenceText() string {
	d := compare.Difference{Key: two.mainDifferingCell()}
	if d.Key == "" {
		return "Both runs have the same values here."
	}
	d.A, _ = two.a.cellAfter(d.Key)
	d.B, _ = two.b.cellAfter(d.Key)
	return d.Says(two.a.addr.Scenario, sentences.Capitalize(two.b.caption))
}

// mainDifferingCell returns the key of a cell that differs between the runs: one of a broken rule,
// or else a pinned one, or else the first. It is empty if none differs.
func (two runPair) mainDifferingCell() string {
	apart := compare.Cells(two.a.after, two.b.after)
	for _, u := range []*Run{two.a, two.b} {
		v, _ := u.analysis.ViolationAt(u.addr.Step)
		if i := slices.IndexFunc(v.Cells, func(key string) bool { return slices.Contains(apart, key) }); i >= 0 {
			return v.Cells[i]
		}
	}
	first := ""
	for _, key := range apart {
		if cell, _ := two.a.cellAfter(key); cell.Pinned {
			return key
		}
		first = cmp.Or(first, key)
	}
	return first
}

// describeTailStep returns what one of two runs does in a step of its tail.
func describeTailStep(u *Run) string {
	if u.from == u.addr.Step {
		return sentences.Capitalize(u.caption) + ", " + sentences.Uncapitalize(u.forecast.StopLine()) + "."
	}
	return sentences.Capitalize(u.caption) + ", " + u.Sentence() + "."
}

// eventHeadline returns the event of the step shown. It describes the first run, unless the event
// happens only in the second.
func (two runPair) eventHeadline() string {
	if n := two.a.addr.Step; !two.a.trace.Steps[n].Happened() && two.b.trace.Steps[n].Happened() {
		return outcomeHeadline(two.b)
	}
	return outcomeHeadline(two.a)
}

// firstDifferenceVerdict returns a verdict that says where the runs first differ.
func (two runPair) firstDifferenceVerdict() Verdict {
	v, at := newVerdict("", sentences.NoDifference), two.a.addr
	d, ok := two.firstDifference()
	switch {
	case two.a.setup == two.b.setup:
		v.Key, v.More = sentences.OneVersion, sentences.GiveAnother
	case ok:
		v.Key = d.Says(at.Scenario, sentences.Capitalize(two.b.caption))
		if d.Step != at.Step {
			v.More, v.Step, v.Shortcut = sentences.SeeAt(d.Step), d.Step, "d"
		}
	case len(at.Schedule) == 0:
		v.Key, v.More = sentences.NothingWrong, sentences.Choose
	}
	return v
}
