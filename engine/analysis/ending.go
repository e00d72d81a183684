package analysis

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

const (
	doesNotFit = "This run does not fit these settings"
	noHarmYet  = "No harm in this order"
)

// Ending says how a run ends, as a sign and a text. Not to be confused with [engine.Ending], in
// which a scenario declares the words for it.
type Ending struct {
	Outcome   Outcome
	Sign      Sign
	Text      string // without a full stop
	IsPending bool   // a search may still change the outcome or the sign
	MissesBug bool   // the run ends well, but does not show the bug in the baseline either
	Limit     string // the preset of the known limit that explains a patched run's harm, or ""
	Fitting   string // for an unfit run, the preset that is nearest to its settings, or ""
	Rejected  string // why the report rejects a version of the setup, or ""
	// Outlook is set if Sign and Text were taken from it. They then describe the step shown.
	Outlook *Outlook
}

// String returns the sign and the text.
func (e Ending) String() string { return strings.TrimSpace(string(e.Sign) + " " + e.Text) }

// Ending returns the outcome, sign and sentence for the end of the run. The forecast other is the
// same run in another version, to compare with, or nil; [Account.Ending] chooses it. A run that
// ends well gets the sign [Good] only if that forecast ends badly.
func (f *Forecast) Ending(other *Forecast) Ending {
	e := Ending{Outcome: f.End, Rejected: f.Setup.Rejected()}
	switch f.End {
	case Harm, Healed:
		f.describeHarmfulEnd(&e, other)
	case Open:
		f.describeTailOnlyHarm(&e)
	case Dormant:
		e.Text = f.describeDormantEnd()
	case Unfit:
		e.Text, e.Fitting = doesNotFit, presetWithClosestSettings(f.Setup, func(engine.Preset) bool { return true })
	default:
		f.describeHarmlessEnd(&e, other)
	}
	return e
}

// describeHarmfulEnd sets e's sign, text and known limit for a run that does harm. The text names
// the harm, and says whether it heals or more follows. For a patched run it also compares with
// shipped, the forecast of the same run as shipped, unless that is nil.
func (f *Forecast) describeHarmfulEnd(e *Ending, shipped *Forecast) {
	e.Sign, e.Text = Bad, "every order of events does harm"
	end, rule := f.Trace.Len(), ""
	if f.Marks.Harm >= 0 {
		step := f.worstHarmStep(f.Marks.Harm, end)
		rule = f.brokenHarmRule(step)
		if e.Text = f.describeViolation(f.momentAt(step, step)); isPatched(f.Setup) {
			e.Limit = f.knownLimitPreset(f.momentAt(step, step))
		}
	}
	if f.End == Healed {
		e.Text += ", healed later"
	} else if f.steps[end].harm > f.Marks.Harm {
		e.Text += ", and more harm later"
	}
	switch {
	case !isPatched(f.Setup) || shipped == nil:
	case shipped.Marks.Harm < 0:
		e.Text = "No harm as shipped, but here " + e.Text
	case rule == "":
	case shipped.End != Harm && shipped.End != Healed:
		if shipped.firstViolationStep(shipped.ruleIndex(rule)) < 0 { // as shipped, only the tail does harm, by another rule
			e.Text = "No harm yet as shipped, but here " + e.Text
		}
	case shipped.firstViolationStep(shipped.ruleIndex(rule)) < 0:
		e.Text = "Other harm than as shipped: " + e.Text
	case slices.Equal(f.violatingCells(rule), shipped.violatingCells(rule)): // with other cells, the patch may have made it worse
		e.Text = "Not covered by the patch: " + e.Text
	}
	e.Text = sentences.Capitalize(e.Text)
}

// violatingCells returns the keys of the displayed values (Verdict.Cells) that the named rule
// blames at the first step that breaks it. The run or its tail must break the rule.
func (f *Forecast) violatingCells(rule string) []string {
	i := f.ruleIndex(rule)
	return f.Trace.Steps[f.firstViolationStep(i)].Verdicts[i].Cells
}

// describeDormantEnd returns the text for a run that ends with a defect that harms nobody yet: "No
// harm yet: …" if its own last step already has that defect, and otherwise "Left alone, …".
func (f *Forecast) describeDormantEnd() string {
	atEnd := f.describeViolation(f.dormantMoment(f.Trace.Len()))
	if f.At(f.Own) == Dormant && f.describeViolation(f.dormantMoment(f.Own)) == atEnd {
		return "No harm yet: " + atEnd
	}
	return "Left alone, " + atEnd
}

// describeTailOnlyHarm sets e.Text to "In one order, …" for a run whose harm is only in the tail.
// It sets e.IsPending if a search may still show that every order does harm.
func (f *Forecast) describeTailOnlyHarm(e *Ending) {
	risk := "a rule breaks"
	if step := f.Marks.Harm; step >= 0 {
		risk = f.describeViolation(f.momentAt(step, step))
	}
	e.Text, e.IsPending = "In one order, "+risk, f.IsPending && !f.IsKnown(f.Own)
}

// describeHarmlessEnd fills in e for a run that ends well. The forecast other is the same run in
// the version to compare with, or nil. The sign is [Good] only if that forecast ends badly, f's
// tail was not cut short, and the report does not reject f's version.
func (f *Forecast) describeHarmlessEnd(e *Ending, other *Forecast) {
	switch {
	case !f.isTailComplete():
		e.Text = f.StopLine()
	case other == nil:
		e.Text = noHarmYet
	case other.End == Open && other.IsPending:
		e.Text, e.IsPending = noHarmYet, !other.IsKnown(other.Own)
	case other.End == Open:
		e.Text = noHarmYet
	case !other.endsBadly():
		e.Text, e.MissesBug = noHarmYet, true
	case e.Rejected != "":
		e.Text = "No harm in this run, but the report rejects this fix"
	default:
		at := f.momentAt(f.Trace.Len(), -1)
		at.Rule = other.mainBrokenRule()
		e.Sign, e.Text = Good, sentences.Capitalize(cmp.Or(callScenarioText(f.declared.Well, at), f.ruleHoldsText(at.Rule)))
	}
}

// endsBadly reports whether the run has done harm or cannot avoid it when left alone, or whether it
// ends [Dormant] (with a defect that harms nobody yet) and a defect arose before its tail.
func (f *Forecast) endsBadly() bool {
	return f.End == Harm || f.End == Healed || f.End == Dormant && f.Marks.Dormant <= f.Own
}

func (f *Forecast) ruleHoldsText(rule string) string {
	if i := f.ruleIndex(rule); i >= 0 {
		return "the rule holds: “" + f.Trace.Steps[0].Verdicts[i].Title + "”"
	}
	return "no rule is broken"
}

// NamedEnding is an ending, labelled with the versions under which the run ends that way.
type NamedEnding struct {
	Ending
	Versions string // "as shipped", "with the patch", "with om2=wait"
}
