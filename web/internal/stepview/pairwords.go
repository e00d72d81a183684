package stepview

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// story returns the headline of two runs of a model, and the line under it. In the tails, where
// each run has its own events, and at the end, the headline has their outcomes.
func (two pair) story(at position) (headline string, v Verdict) {
	switch {
	case at.step == at.last && at.step > 0 && two.a.setup != two.b.setup:
		return two.outcomes(), newVerdict("", two.difference())
	case at.step > at.own:
		return two.outcomes(), newVerdict("", tailSentence(two.a)+" "+tailSentence(two.b))
	}
	v = two.verdict()
	if v.Step >= 0 && v.Step < at.step { // its values are no longer those on the stage
		v.Key, v.More = two.difference(), fmt.Sprint("They first differ at step ", v.Step)
		if outcomeWords(two.a) != outcomeWords(two.b) {
			v.Key = two.outcomes() + "."
		}
	}
	if v.Step <= at.step && at.step < at.last {
		v.Next = at.button("See how both end", at.last)
	}
	return two.headline(), v
}

// outcomes says how each of the runs stands at the step shown.
func (two pair) outcomes() string {
	a, b := outcomeWords(two.a), outcomeWords(two.b)
	if a == b {
		return "In both runs: " + a
	}
	return sentences.Capitalize(two.a.caption) + ": " + a + ". " + sentences.Capitalize(two.b.caption) + ": " + b
}

// outcomeWords names the outcome of the step shown in a few words.
func outcomeWords(u *Run) string {
	f, n := u.forecast, u.a.Step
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

// difference says which value tells the runs apart at the step shown.
func (two pair) difference() string {
	d := compare.Difference{Key: two.tellingCell()}
	if d.Key == "" {
		return "Both runs have the same values here."
	}
	d.A, _ = two.a.cellAfter(d.Key)
	d.B, _ = two.b.cellAfter(d.Key)
	return d.Says(two.a.a.Scenario, sentences.Capitalize(two.b.caption))
}

// tellingCell returns the key of a cell that differs between the runs: one of a broken rule, or else
// a pinned one, or else the first. It is empty if none differs.
func (two pair) tellingCell() string {
	apart := compare.Cells(two.a.after, two.b.after)
	for _, u := range []*Run{two.a, two.b} {
		v, _ := u.analysis.ViolationAt(u.a.Step)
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

// tailSentence says what one of two runs does in a step of its tail.
func tailSentence(u *Run) string {
	if u.from == u.a.Step {
		return sentences.Capitalize(u.caption) + ", " + sentences.Uncapitalize(u.forecast.StopLine()) + "."
	}
	return sentences.Capitalize(u.caption) + ", " + u.Sentence() + "."
}

// headline says what has just happened, in the first run unless only the second can have it.
func (two pair) headline() string {
	if n := two.a.a.Step; !two.a.trace.Steps[n].Happened() && two.b.trace.Steps[n].Happened() {
		return outcomeHeadline(two.b)
	}
	return outcomeHeadline(two.a)
}

// verdict says where the runs differ first.
func (two pair) verdict() Verdict {
	v, at := newVerdict("", sentences.NoDifference), two.a.a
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
