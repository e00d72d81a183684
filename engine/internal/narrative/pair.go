package narrative

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// PairBanner returns the banner above two compared runs, of which n is the first. names has a name for each run, such
// as "Unpatched". d is their first difference, or nil. For runs of a model, the headline gives both outcomes.
func (n Narrative) PairBanner(second Narrative, names [2]string, d *compare.Difference) Banner {
	b := Banner{RemarkStep: -1}
	isModel := n.forecast() != nil
	if d != nil && d.Step != max(n.Step, second.Step) {
		b.RemarkStep = d.Step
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
		captions := n.captionPair(second)
		b.Line = captions[0] + "."
		if captions[0] != captions[1] {
			b.Captions = captions
			b.Line = fmt.Sprintf("%s: %s. %s: %s.", names[0], captions[0], names[1], captions[1])
		}
		b.Remark = "They first differ here."
		if b.RemarkStep >= 0 {
			b.Remark = fmt.Sprint("They first differ at step ", d.Step)
		}
	default:
		b.Line = n.DescribeDifference(*d, names[1])
		if b.RemarkStep >= 0 {
			b.Remark = sentences.SeeAt(d.Step)
		}
	}
	if isModel {
		left, right := n.Outcome(), second.Outcome()
		left.Title, right.Title = names[0], names[1]
		b.Text = left.String() + ". " + right.String()
	} else {
		b.Text = n.numberedEvent()
	}
	return b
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
