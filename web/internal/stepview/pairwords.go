package stepview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// headlineAndVerdict returns the headline of two runs of a model, and the line under it. In the
// tail and at the last step, the headline compares the outcomes instead of naming an event.
func (rp runPair) headlineAndVerdict(at position) (headline string, v Verdict) {
	switch {
	case at.step == at.last && at.step > 0 && rp.a.setup != rp.b.setup:
		return rp.outcomesText(), newVerdict("", rp.differenceText())
	case at.step > at.runLength:
		return rp.outcomesText(), newVerdict("", describeTailStep(rp.a)+" "+describeTailStep(rp.b))
	}
	v = rp.firstDifferenceVerdict()
	if v.Step >= 0 && v.Step < at.step { // its values are no longer those on the stage
		v.Key, v.More = rp.differenceText(), fmt.Sprint("They first differ at step ", v.Step)
		if outcomeLabel(rp.a) != outcomeLabel(rp.b) {
			v.Key = rp.outcomesText() + "."
		}
	}
	if v.Step <= at.step && at.step < at.last {
		v.Next = at.mainButton("See how both end", at.last)
	}
	return rp.eventHeadline(), v
}

// outcomesText returns the outcomes of both runs at the step shown, such as "In both runs: no failure"
// or "Unpatched: a failure is inevitable. Patched: no failure so far".
func (rp runPair) outcomesText() string {
	a, b := outcomeLabel(rp.a), outcomeLabel(rp.b)
	if a == b {
		return "In both runs: " + a
	}
	return sentences.Capitalize(rp.a.caption) + ": " + a + ". " + sentences.Capitalize(rp.b.caption) + ": " + b
}

// outcomeLabel returns the outcome of the step shown as a phrase, such as "a failure is inevitable" or "no
// failure so far".
func outcomeLabel(r *Run) string {
	f, n := r.forecast, r.addr.Step
	switch f.At(n) {
	case analysis.Harm:
		return f.HarmLabel()
	case analysis.Healed:
		return f.HarmLabel() + ", then recovered"
	case analysis.Decided:
		return "a failure is inevitable"
	case analysis.Dormant:
		return "a latent defect"
	case analysis.Unfit:
		return "infeasible with these settings"
	}
	if n < f.Trace.Len() || f.Stop == analysis.OutOfBudget {
		return "no failure so far"
	}
	return "no failure"
}

// differenceText returns a sentence about the value that tells the runs apart at the step shown.
func (rp runPair) differenceText() string {
	d := compare.Difference{Key: rp.mainDifferingCell()}
	if d.Key == "" {
		return "Both runs have the same values here."
	}
	d.A, _ = rp.a.cellAfter(d.Key)
	d.B, _ = rp.b.cellAfter(d.Key)
	return describeDifference(d, rp.a.addr.Scenario, sentences.Capitalize(rp.b.caption))
}

// describeDifference returns a difference between two runs as "value: old → new". second names the
// run that has the new value.
func describeDifference(d compare.Difference, s *engine.Scenario, second string) string {
	if d.Missed != "" {
		return d.Says(s, second)
	}
	value := func(c engine.Cell) string {
		if c.Key == "" || c.Said() == "–" {
			return "none"
		}
		return c.Said()
	}
	component, _, _ := strings.Cut(d.Key, "/")
	return fmt.Sprintf("%s, %s · %s: %s → %s.", second, s.TitleOf(component), cmp.Or(d.B.Label, d.A.Label), value(d.A), value(d.B))
}

// mainDifferingCell returns the key of a cell that differs between the runs: one of a broken rule,
// or else a pinned one, or else the first. It is empty if none differs.
func (rp runPair) mainDifferingCell() string {
	apart := compare.Cells(rp.a.after, rp.b.after)
	for _, r := range []*Run{rp.a, rp.b} {
		v, _ := r.analysis.ViolationAt(r.addr.Step)
		if i := slices.IndexFunc(v.Cells, func(key string) bool { return slices.Contains(apart, key) }); i >= 0 {
			return v.Cells[i]
		}
	}
	first := ""
	for _, key := range apart {
		if cell, _ := rp.a.cellAfter(key); cell.Pinned {
			return key
		}
		first = cmp.Or(first, key)
	}
	return first
}

// describeTailStep returns a sentence that begins with the caption of r, one of two compared runs,
// and names the event of the tail step shown. If r's tail has ended earlier, it says why instead.
func describeTailStep(r *Run) string {
	if r.beforeStep == r.addr.Step {
		return sentences.Capitalize(r.caption) + ", " + sentences.Uncapitalize(r.forecast.StopLine()) + "."
	}
	return sentences.Capitalize(r.caption) + ", " + r.Sentence() + "."
}

// eventHeadline returns the event of the step shown. It describes the first run, unless the event
// happens only in the second.
func (rp runPair) eventHeadline() string {
	if n := rp.a.addr.Step; !rp.a.trace.Steps[n].Happened() && rp.b.trace.Steps[n].Happened() {
		return modelStepHeadline(rp.b)
	}
	return modelStepHeadline(rp.a)
}

// firstDifferenceVerdict returns a verdict that says where the runs first differ.
func (rp runPair) firstDifferenceVerdict() Verdict {
	v, at := newVerdict("", sentences.NoDifference), rp.a.addr
	d, ok := rp.firstDifference()
	switch {
	case rp.a.setup == rp.b.setup:
		v.Key, v.More = sentences.OneVersion, sentences.GiveAnother
	case ok:
		v.Key = describeDifference(d, at.Scenario, sentences.Capitalize(rp.b.caption))
		if d.Step != at.Step {
			v.More, v.Step, v.Shortcut = sentences.SeeAt(d.Step), d.Step, "d"
		}
	case len(at.Schedule) == 0:
		v.Key, v.More = sentences.NothingWrong, sentences.Choose
	}
	return v
}
