package analysis

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// Explanation is the answer to "Why?". It covers one rule in one version.
type Explanation struct {
	Why
	// Of is the run that the steps of Why refer to. It is nil if no version of this run shows a
	// bug. Lines then describes the report's own run.
	Of    *Account
	Lines []Point
	// Patched is the same run with the patch, or nil if the patch makes no difference to it.
	Patched *Account
}

// Topic says what a [Point] is about. It is also its heading.
type Topic string

// The topics.
const (
	OfCause    Topic = "Cause"
	OfDecision Topic = "Decided" // after this step the rule had to break
	OfDefect   Topic = "Defect"  // this step breaks a rule about a cause, which decides nothing
	OfHarm     Topic = "Harm"
	OfPatch    Topic = "Patch"
)

// Point is one line of an explanation. It may begin with a step: "As shipped, at ", 55, ", while …".
type Point struct {
	Topic Topic
	Lead  string
	Step  int // -1: none, and Lead is empty
	Text  string
}

// Explain answers "Why?" for the named rule, or, if rule is "", for the one that [Forecast.RuleAt]
// picks at the step shown. The account must have a forecast.
//
// If rule is "" and the run breaks no rule, it explains the same events in another version: as
// shipped if they break a rule there, or else with the patch if they do harm there.
//
// It describes the report's bug in general, without steps, if neither version does so, if the named
// rule is not broken, or if rule is "" and the run has no events and starts [Well].
func (a *Account) Explain(rule string) Explanation {
	of := a.accountToExplain(rule)
	if of == nil {
		return a.explainReport()
	}
	f := of.ensureDecidedSteps().Forecast
	e := Explanation{Of: of, Why: f.Why(cmp.Or(rule, f.RuleAt(of.shownStep())))}
	if e.Rule == "" {
		return a.explainReport()
	}
	cause := e.Cause
	if f.ruleDeclaration(e.Rule).Cause == nil { // a declared Cause that returns "" does not apply to this run
		cause = a.reportedCauseText(e.Rule)
	}
	if cause == "" {
		cause = "The run breaks the rule “" + e.Title + "”."
		if f.firstViolationStep(f.ruleIndex(e.Rule)) > f.Own {
			cause = "Left alone, the run can break the rule “" + e.Title + "”."
		}
	}
	if of != a {
		cause = sentences.Capitalize(versionName(f.Setup)) + ": " + cause
	}
	e.Lines = append([]Point{{Topic: OfCause, Step: -1, Text: cause}}, f.explainDecisionAndHarm(e.Why)...)
	if patched := a.UnderRole(engine.SetupPatched); patched != nil {
		e.Lines = append(e.Lines, Point{Topic: OfPatch, Step: -1, Text: patched.describePatch(e.Why)})
		if patched.Forecast.Marks.Acts >= 0 {
			e.Patched = patched
		}
	}
	return e
}

// accountToExplain returns the account whose violation [Account.Explain] describes: a itself, or
// the same run as shipped or with the patch. It returns nil if there is nothing to explain.
func (a *Account) accountToExplain(rule string) *Account {
	switch {
	case rule == "" && len(a.At.Schedule) == 0 && a.Forecast.At(0) == Well:
		return nil
	case cmp.Or(rule, a.Forecast.RuleAt(a.shownStep())) != "":
		return a
	}
	if shipped := a.UnderRole(engine.SetupShipped); shipped != nil && shipped.Forecast.mainBrokenRule() != "" {
		return shipped
	}
	if patched := a.UnderRole(engine.SetupPatched); patched != nil && patched.Forecast.Marks.Harm >= 0 {
		return patched
	}
	return nil
}

// reportPresetForecast returns the forecast of the report's own run, or nil.
func (a *Account) reportPresetForecast() *Forecast {
	setup, schedule, err := a.At.Scenario.Preset(engine.ReportPresetName)
	if err != nil {
		return nil
	}
	return resultOrZero(func() *Forecast { return a.source.Predict(setup, schedule) })
}

// reportedCauseText returns the scenario's summary of the bug's cause (Scenario.Mechanic) if rule
// is the one that [Forecast.RuleAt] picks at the end of the report's own run, and "" otherwise.
func (a *Account) reportedCauseText(rule string) string {
	if report := a.reportPresetForecast(); report != nil && report.RuleAt(report.Trace.Len()) == rule {
		return a.At.Scenario.Mechanic
	}
	return ""
}

// explainReport returns the cause of the report's bug and its patch, without steps.
func (a *Account) explainReport() Explanation {
	e := Explanation{Why: Why{Deciding: -1, HarmStep: -1}}
	var why Why
	if report := a.reportPresetForecast(); report != nil {
		why = report.Why(report.RuleAt(max(report.Marks.Harm, 0)))
	}
	for _, p := range []Point{{OfCause, "", -1, cmp.Or(why.Cause, a.At.Scenario.Mechanic)}, {OfPatch, "", -1, why.Patch}} {
		if p.Text != "" {
			e.Lines = append(e.Lines, p)
		}
	}
	return e
}

// explainDecisionAndHarm returns two lines of an explanation: the step after which why.Rule had to
// break, and the harm that follows. They begin like "As shipped, at " and a step number.
func (f *Forecast) explainDecisionAndHarm(why Why) []Point {
	version := "With these versions" // versionName would list switch keys, which suit only the terminal
	if shipped, _ := compare.WithRole(f.Setup, engine.SetupShipped); f.Setup == shipped || isPatched(f.Setup) {
		version = sentences.Capitalize(versionName(f.Setup))
	}
	decided := Point{OfDecision, version + ", at ", why.Deciding, ", " + why.Held + "."}
	harm := Point{OfHarm, version + ", at ", why.HarmStep, ". " + why.Harm}
	switch {
	case why.HarmStep < 0:
		decided.Topic, harm = OfDefect, Point{OfHarm, "", -1, why.Harm}
		if why.Deciding > f.Own {
			decided.Lead = version + " and left alone, at "
		}
	case f.IsPending:
		decided = Point{OfDecision, "", -1, "Searching for the deciding step…"}
	case why.Deciding > f.Own:
		if decided.Lead, harm.Lead = version+", in one order at ", version+", in that order at "; !why.MayBeEarlier {
			decided.Lead = "Not yet. " + decided.Lead // no step of the run has decided it
		}
	case why.HarmStep > f.Own && why.HarmStep > why.Deciding:
		harm.Lead = version + " and left alone, at "
	}
	if why.MayBeEarlier && decided.Step >= 0 {
		decided.Text = " or earlier."
	}
	return []Point{decided, harm}
}

// describePatch returns sentences on what the patch does about why.Rule, such as "With the patch,
// this run keeps the rule." a must be the account of the patched run.
func (a *Account) describePatch(why Why) string {
	f, text := a.Forecast, why.Patch
	if text == "" && f.Marks.Acts >= 0 {
		text = sentences.Sentence(f.ActsLine())
	}
	switch isBroken := f.firstViolationStep(f.ruleIndex(why.Rule)) >= 0; {
	case isBroken && text != "":
		return text + " This run breaks the rule with the patch."
	case isBroken:
		return "This run breaks the rule with the patch."
	}
	return cmp.Or(text, "With the patch, this run keeps the rule.")
}

// EscapeLink returns the address of an order without harm, at the step where it leaves the run, and
// false if none is known.
func (a *Account) EscapeLink() (address.Address, bool) {
	e := a.ensureDecidedSteps().Forecast.Escape
	if e.Schedule == nil {
		return address.Address{}, false
	}
	return a.At.Onto(slices.Clip(e.Schedule), min(e.From+1, len(e.Schedule))), true
}
