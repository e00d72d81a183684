package commentary

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/verdict"
)

// PairBanner returns the banner above two compared runs, of which com is the first. names has a name for each run, such
// as "Unpatched". d is their first difference, or nil. For runs of a model, see [Commentary.headPair].
func (com Commentary) PairBanner(second Commentary, names [2]string, d *compare.Difference) Banner {
	b := Banner{RemarkStep: -1}
	isModel := com.extended() != nil
	if d != nil && d.Step != max(com.Step, second.Step) {
		b.RemarkStep = d.Step
	}
	if isModel {
		b.Text, b.Captions = com.headPair(second, names)
	} else {
		b.Text = com.numberedEvent()
	}
	switch {
	case com.Result.Address.Setup == second.Result.Address.Setup:
		b.Line = sentences.OneVersion
		b.Remark = sentences.GiveAnother
	case d == nil && len(com.Result.Address.Schedule) == 0:
		b.Line = sentences.NothingWrong
		b.Remark = sentences.Choose
		if isModel { // its nodes have no buttons in a comparison
			b.Remark = "Use ⋮ on a node to choose an event."
		}
	case d == nil:
		b.Line = sentences.NoDifference
	case isModel:
		b.Remark = "The runs first differ here."
		if b.RemarkStep >= 0 {
			b.Remark = fmt.Sprint("The runs first differ at step ", d.Step)
		}
	default:
		b.Line = com.DescribeDifference(*d, names[1])
		if b.RemarkStep >= 0 {
			b.Remark = sentences.SeeAt(d.Step)
		}
	}
	if isModel && differByThePatch(com.Result.Address.Setup, second.Result.Address.Setup) {
		b.Note = second.nearestFailure() // at every step, like the ✓ in the title that it qualifies
	}
	return b
}

// headPair returns the headline of two runs of a model, and their captions unless it is the caption of both. Otherwise
// the headline is the caption that matters more, after the name of its run. At the last step it gives both results.
func (com Commentary) headPair(second Commentary, names [2]string) (string, [2]string) {
	captions := com.captionPair(second)
	step := max(com.Step, second.Step)
	if step == 0 {
		return captions[0], [2]string{}
	}
	if step == max(com.extended().Trace.Len(), second.extended().Trace.Len()) {
		a, b := com.End(), second.End()
		if a.Label != b.Label && a.Kind != verdict.Pending && b.Kind != verdict.Pending {
			return names[0] + ": " + a.Label + ". " + names[1] + ": " + b.Label, captions
		}
	}
	if captions[0] == captions[1] {
		return captions[0], [2]string{}
	}
	if com.weightAt(step) > second.weightAt(step) {
		return names[0] + ": " + captions[0], captions
	}
	return names[1] + ": " + captions[1], captions
}

// A weight says how much a step of a run matters to a reader.
type weight int

const (
	hasEnded weight = iota
	skipsEvent
	takesRoutineEvent
	takesKeyEvent
	patchActs
	fails
)

func (com Commentary) weightAt(step int) weight {
	switch f := com.extended(); {
	case com.Step < step:
		return hasEnded
	case com.failsAt(step):
		return fails
	case step == f.Landmarks.Acts:
		return patchActs
	case !f.Trace.Steps[step].Happened():
		return skipsEvent
	case f.Trace.KeyEvent(step).Name != "":
		return takesKeyEvent
	}
	return takesRoutineEvent
}

// differByThePatch reports whether one setup is unpatched, and the other is the same with the patch on all nodes.
func differByThePatch(a, b engine.Setup) bool {
	return compare.Counterpart(a).Setup == b && compare.Counterpart(b).Setup == a && !a.Scenario().FromFile()
}

// captionPair returns the captions of both runs at the later of their two steps. If the tail of a run has ended
// before that step, its caption says why the tail ended.
func (com Commentary) captionPair(second Commentary) (captions [2]string) {
	for i, run := range []Commentary{com, second} {
		switch f := run.extended(); {
		case run.Step < max(com.Step, second.Step):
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
func (com Commentary) DescribeDifference(d compare.Difference, second string) string {
	if d.Missed != "" {
		return d.Says(com.scenario(), second)
	}
	value := func(c engine.Cell) string {
		if c.Key == "" || c.DisplayText() == "–" {
			return "none"
		}
		return c.DisplayText()
	}
	component, _, _ := strings.Cut(d.Key, "/")
	return fmt.Sprintf("%s, %s · %s: %s → %s.", second, com.scenario().TitleOf(component), cmp.Or(d.B.Label, d.A.Label), value(d.A), value(d.B))
}

// Status returns the few words above one of two compared diagrams, such as "a latent defect". They may be "". Only
// com.Result and com.Step need to be set.
func (com Commentary) Status() (assess.Tone, string) {
	f := com.extended()
	if f != nil {
		return tones[f.Sign(com.Step)], describeStatus(f, com.Step)
	}
	if first := com.firstViolation(); first >= 0 {
		return assess.Bad, fmt.Sprint("violation at step ", first)
	}
	return "", ""
}

func describeStatus(f *analysis.ExtendedRun, step int) string {
	switch now := f.OutcomeAt(step); {
	case now == analysis.Failed:
		return f.FailureLabel()
	case now == analysis.Recovered:
		return f.FailureLabel() + ", then recovered"
	case now == analysis.Inevitable:
		return "a failure is inevitable"
	case now == analysis.Latent:
		return "a latent defect"
	case now == analysis.Infeasible:
		return "infeasible with these settings"
	case step == f.Landmarks.Acts:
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
