package analysis

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// Ending says how a run ends, as a sign and a text. Not to be confused with [engine.Ending], in
// which a scenario declares the words for it.
type Ending struct {
	Outcome   Outcome
	Sign      Sign
	Text      string // without a full stop
	IsPending bool   // a search may still change the outcome or the sign
	MissesBug bool   // the run ends well, but does not show the bug in the baseline either
	Step      int    // the step of the harm that Text names, or 0
	Limit     string // the preset of the known limit that explains a patched run's harm, or ""
	Fitting   string // for an unfit run, the preset that is nearest to its settings, or ""
	Rejected  string // why the report rejects a version of the setup, or ""
	// Outlook is set if Sign and Text were taken from it. They then describe the step shown.
	Outlook *Outlook
}

// String returns the sign and the text.
func (e Ending) String() string { return strings.TrimSpace(string(e.Sign) + " " + e.Text) }

// Ending returns the outcome, sign and sentence for the end of the run. The forecast other is the
// same run in another version, to compare with, or nil; [Account.RunEnding] chooses it. A run that
// ends well gets the sign [Good] only if that forecast ends badly.
func (f *Forecast) Ending(other *Forecast) Ending {
	e := Ending{Outcome: f.End, Rejected: f.Setup.Rejected()}
	switch f.End {
	case Harm, Healed:
		f.describeHarmfulEnd(&e, other)
	case Open:
		f.describeTailOnlyHarm(&e)
	case Dormant:
		defect := f.describeViolation(f.dormantMoment(f.Trace.Len()))
		e.Sign, e.Text = Warning, fmt.Sprintf(sayNoHarmBut, fmt.Sprintf(sayInTheEnd, defect))
	case Unfit:
		e.Text = fmt.Sprintf(sayNoHarmBut, fmt.Sprintf(sayUnfit, f.Marks.Unfit))
		e.Fitting = presetWithClosestSettings(f.Setup, func(engine.Preset) bool { return true })
	default:
		f.describeHarmlessEnd(&e, other)
	}
	return e
}

// endingStep returns the step of the harm that the ending names, or -1. Of the first harm and the
// latest, that is the one that belongs to the report's bug, or else the worse, or else the one that lasts.
func (f *Forecast) endingStep() int {
	if f.Marks.Harm < 0 {
		return -1
	}
	first, last := f.worstHarmStep(f.Marks.Harm, f.Trace.Len()), f.lastHarmStep()
	switch {
	case first == last || f.isOtherProblem(last) && !f.isOtherProblem(first):
		return first
	case f.isOtherProblem(first) && !f.isOtherProblem(last) || f.harmRank(last) < f.harmRank(first):
		return last
	case f.harmRank(last) == f.harmRank(first) && f.At(f.Trace.Len()) == Harm:
		return last
	}
	return first
}

// lastHarmStep returns the worst step of the latest harm of the run and its tail, or -1.
func (f *Forecast) lastHarmStep() int {
	if f.Marks.Harm < 0 {
		return -1
	}
	return f.worstHarmStep(f.steps[f.Trace.Len()].harm, f.Trace.Len())
}

// endingRule returns the rule of the harm that the ending names, or "".
func (f *Forecast) endingRule() string { return f.momentAt(0, f.endingStep()).Rule }

// describeHarmfulEnd sets e's sign, text and known limit for a run that does harm. For a patched
// run it also compares with shipped, the forecast of the same run as shipped, unless that is nil.
func (f *Forecast) describeHarmfulEnd(e *Ending, shipped *Forecast) {
	e.Sign, e.Text = Bad, sentences.Capitalize(sayEveryOrder)
	step := f.endingStep()
	if step < 0 {
		return
	}
	at := f.momentAt(step, step)
	e.Step = step
	text := f.describeViolation(at)
	if f.End == Healed && !f.ruleDeclaration(at.Rule).IsAnswer {
		text = fmt.Sprintf(sayHealedLater, text)
	}
	if f.steps[f.Own].harm < 0 && !f.isRuleDecided(at.Rule) { // some harm is decided, but not this one
		text = fmt.Sprintf(sayAlwaysAlone, text)
	}
	switch {
	case f.isOtherProblem(step):
		text = fmt.Sprintf(sayNotThisBug, text)
	case isPatched(f.Setup) && shipped != nil && !shipped.hasHarmLike(at.Rule):
		text = fmt.Sprintf(sayOnlyPatched, text)
	}
	if e.Text = sentences.Capitalize(text); isPatched(f.Setup) {
		e.Limit = f.knownLimitPreset(at)
	}
}

// isRuleDecided reports whether every order breaks the named rule if the run is left alone.
func (f *Forecast) isRuleDecided(rule string) bool {
	i := f.ruleIndex(rule)
	d, ok := f.decisions[i]
	return f.steps[f.Own].mustBreak&(1<<i) != 0 || ok && d.step <= f.Own && f.At(d.step) == Decided
}

// describeTailOnlyHarm fills in e for a run whose harm is only in the tail. It sets e.IsPending if
// a search may still show that every order does harm.
func (f *Forecast) describeTailOnlyHarm(e *Ending) {
	e.Text = f.StopLine()
	if step := f.endingStep(); step >= 0 {
		e.Step, e.Text = step, fmt.Sprintf(sayLeftAlone, f.describeViolation(f.momentAt(step, step)))
		if f.isOtherProblem(step) {
			e.Text = fmt.Sprintf(sayNotThisBug, sentences.Uncapitalize(e.Text))
		}
	}
	if e.IsPending = f.IsPending && !f.IsKnown(f.Own); !e.IsPending {
		e.Sign = Warning
	}
}

// describeHarmlessEnd fills in e for a run that ends well. The forecast other is the same run in
// the version to compare with, or nil. The sign is [Good] only if that forecast ends badly, f's
// tail was not cut short, the system has not halted, and the report does not reject f's version.
func (f *Forecast) describeHarmlessEnd(e *Ending, other *Forecast) {
	e.Text = sayNoHarm
	switch {
	case f.Stop == OutOfBudget:
		e.Text = fmt.Sprintf(sayNoHarmBut, sentences.Uncapitalize(f.StopLine()))
	case !f.isTailComplete():
		e.Text = f.StopLine()
	case other == nil:
	case other.End == Open:
		e.IsPending = other.IsPending && !other.IsKnown(other.Own)
	case !other.endsBadly():
		e.MissesBug = true
	case e.Rejected != "":
		e.Text = fmt.Sprintf(sayNoHarmBut, describeRejection(f.Setup))
	default:
		at := f.momentAt(f.Trace.Len(), -1)
		at.Rule = other.mainBrokenRule()
		e.Sign, e.Text = Good, sentences.Capitalize(cmp.Or(callScenarioText(f.declared.Well, at), f.ruleHoldsText(at.Rule)))
	}
	if halted := f.haltedAt(f.Trace.Len()); halted != "" && f.isTailComplete() {
		e.Sign, e.Text = NoSign, fmt.Sprintf(sayNoHarmBut, fmt.Sprintf(sayInTheEnd, halted))
	}
}

// endsBadly reports whether the run has done harm or cannot avoid it when left alone, or whether it
// ends [Dormant] (with a defect that harms nobody yet) and a defect arose before its tail.
func (f *Forecast) endsBadly() bool {
	return f.End == Harm || f.End == Healed || f.End == Dormant && f.Marks.Dormant <= f.Own
}

func (f *Forecast) ruleHoldsText(rule string) string {
	if i := f.ruleIndex(rule); i >= 0 {
		return fmt.Sprintf(sayRuleHolds, f.Trace.Steps[0].Verdicts[i].Title)
	}
	return sayNoHarm
}

// NamedEnding is an ending, labelled with the versions under which the run ends that way.
type NamedEnding struct {
	Ending
	Versions string // "as shipped", "with the patch", "with om2=wait"
}
