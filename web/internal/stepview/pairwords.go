package stepview

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// stepVerdict returns the line under the outcomes of two runs of a model: the event, and where the runs first differ.
func (rp runPair) stepVerdict(at position) Verdict {
	v := rp.firstDifferenceVerdict()
	if _, differ := rp.firstDifference(); !differ {
		return v
	}
	v.More = v.Key // the values that differ are on the stage only at their own step
	if v.Key = rp.eventHeadline() + "."; at.step > at.runLength {
		v.Key = describeTailStep(rp.a) + " " + describeTailStep(rp.b)
	}
	if v.Step >= 0 {
		v.More = fmt.Sprint("They first differ at step ", v.Step)
	}
	if v.Step <= at.step && at.step < at.last {
		v.Next = at.mainButton("See how both end", at.last)
	}
	return v
}

// outcomesText returns how both runs end: "Unpatched: ✕ stale read. Patched: ✓ client must retry".
func (rp runPair) outcomesText() string {
	a, b := rp.a.narrative().Outcome(), rp.b.narrative().Outcome()
	a.Title, b.Title = sentences.Capitalize(rp.a.caption), sentences.Capitalize(rp.b.caption)
	return a.String() + ". " + b.String()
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
