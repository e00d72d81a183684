package narrative

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// PairBanner returns the banner above two compared runs, of which n is the first. names has a name for each run, such
// as "Unpatched". d is their first difference, or nil. For runs of a model, the headline gives the caption of
// the step. If the runs have different captions, it only says how their events compare.
func (n Narrative) PairBanner(second Narrative, names [2]string, d *compare.Difference) Banner {
	b := Banner{RemarkStep: -1}
	isModel := n.forecast() != nil
	if d != nil && d.Step != max(n.Step, second.Step) {
		b.RemarkStep = d.Step
	}
	if isModel {
		b.Text, b.Captions = n.headPair(second)
	} else {
		b.Text = n.numberedEvent()
	}
	switch {
	case n.Account.At.Setup == second.Account.At.Setup:
		b.Line = sentences.OneVersion
		b.Remark = sentences.GiveAnother
	case d == nil && len(n.Account.At.Schedule) == 0:
		b.Line = sentences.NothingWrong
		b.Remark = sentences.Choose
	case d == nil:
		b.Line = sentences.NoDifference
	case isModel:
		b.Remark = "The runs first differ here."
		if b.RemarkStep >= 0 {
			b.Remark = fmt.Sprint("The runs first differ at step ", d.Step)
		}
	default:
		b.Line = n.DescribeDifference(*d, names[1])
		if b.RemarkStep >= 0 {
			b.Remark = sentences.SeeAt(d.Step)
		}
	}
	return b
}

// headPair returns the headline of two runs of a model, and their captions if those differ.
func (n Narrative) headPair(second Narrative) (string, [2]string) {
	captions := n.captionPair(second)
	step := max(n.Step, second.Step)
	if captions[0] == captions[1] || step == 0 {
		return captions[0], [2]string{}
	}
	a, b := n.forecast().Trace, second.forecast().Trace
	differentEnds := "The two runs end differently"
	differentResults := "The same step has different results"
	if differByThePatch(n.Account.At.Setup, second.Account.At.Setup) {
		differentEnds = "The patch changes how the run ends"
		differentResults = "The patch changes the result of this step"
	}
	if step == max(a.Len(), b.Len()) && n.Outcome().Sign != second.Outcome().Sign {
		return differentEnds, captions
	}
	if n.Step != second.Step {
		return "One run has already ended", captions
	}
	switch x, y := a.Steps[step], b.Steps[step]; {
	case x.Event != y.Event:
		return "The runs go on with different events", captions
	case x.Happened() != y.Happened() || haveDifferentResults(a, b, step):
		return differentResults, captions
	case !x.Happened():
		return "This event happens in neither run", captions
	}
	return "The same event happens in both runs", captions
}

// differByThePatch reports whether one setup is unpatched, and the other is the same with the patch on all nodes.
func differByThePatch(a, b engine.Setup) bool {
	return compare.Counterpart(a).Setup == b && compare.Counterpart(b).Setup == a && !a.Scenario().FromFile()
}

// haveDifferentResults reports whether a step changes a value, in either run, that then differs between the runs.
func haveDifferentResults(a, b engine.Trace, step int) bool {
	apart := compare.Cells(a.View(step), b.View(step))
	changed := slices.Concat(compare.Cells(a.View(step-1), a.View(step)), compare.Cells(b.View(step-1), b.View(step)))
	return slices.ContainsFunc(changed, func(key string) bool { return slices.Contains(apart, key) })
}

// captionPair returns the captions of both runs at the later of their two steps. If the tail of a run has ended
// before that step, its caption says why the tail ended.
func (n Narrative) captionPair(second Narrative) (captions [2]string) {
	for i, run := range []Narrative{n, second} {
		switch f := run.forecast(); {
		case run.Step < max(n.Step, second.Step):
			captions[i] = f.StopLine()
		case run.Step > 0 && run.failsAt(run.Step) && f.Trace.KeyEvent(run.Step).Name == "":
			// The story lists the failure here, not the event.
			captions[i] = run.describeRow(row{step: run.Step, look: "failure"})
		default:
			captions[i] = run.Caption()
		}
	}
	return captions
}

// DescribeDifference returns a difference between two runs of an opened file as "value: old → new". second names
// the run that has the new value.
func (n Narrative) DescribeDifference(d compare.Difference, second string) string {
	if d.Missed != "" {
		return d.Says(n.scenario(), second)
	}
	value := func(c engine.Cell) string {
		if c.Key == "" || c.Said() == "–" {
			return "none"
		}
		return c.Said()
	}
	component, _, _ := strings.Cut(d.Key, "/")
	return fmt.Sprintf("%s, %s · %s: %s → %s.", second, n.scenario().TitleOf(component), cmp.Or(d.B.Label, d.A.Label), value(d.A), value(d.B))
}

// Status returns the few words above one of two compared diagrams, such as "a latent defect". They may be "". Only
// n.Account and n.Step need to be set.
func (n Narrative) Status() (fix.Tone, string) {
	f := n.forecast()
	if f != nil {
		return tones[f.Sign(n.Step)], describeStatus(f, n.Step)
	}
	if first := n.firstViolation(); first >= 0 {
		return fix.Bad, fmt.Sprint("violation at step ", first)
	}
	return "", ""
}

func describeStatus(f *analysis.Forecast, step int) string {
	switch now := f.At(step); {
	case now == analysis.Harm:
		return f.HarmLabel()
	case now == analysis.Healed:
		return f.HarmLabel() + ", then recovered"
	case now == analysis.Decided:
		return "a failure is inevitable"
	case now == analysis.Dormant:
		return "a latent defect"
	case now == analysis.Unfit:
		return "infeasible with these settings"
	case step == f.Marks.Acts:
		for _, flag := range f.Flags() {
			if flag.Kind == analysis.FlagActs {
				return "here " + flag.Label
			}
		}
	case f.HasConverged(step):
		return sentences.Uncapitalize(convergedText)
	case f.Sign(step) == analysis.Good:
		return "ends without a failure"
	}
	return ""
}
