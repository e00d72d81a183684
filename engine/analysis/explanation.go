package analysis

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
)

// Explanation is the answer to "Why?". It covers one rule in one version.
type Explanation struct {
	Why
	// Of is the run that the steps of Why refer to. It is nil if no version of this run shows a
	// bug. Lines then describes the report's own run.
	Of    *Account
	Lines []Point
	// Version names the versions of Of, such as "as shipped", if they are not those of the run shown.
	Version string
	// Patched is the same run with the patch, or nil if the patch makes no difference to the rule.
	Patched *Account

	tellsRemainingHarm bool // the last line says what goes wrong with the patch
}

// Topic says what a [Point] is about. It is also its heading.
type Topic string

// The topics.
const (
	OfCause Topic = "Cause"
	OfHarm  Topic = "Harm"
	OfPatch Topic = "Patch"
)

// Point is one line of an explanation. It may begin with a step: "At ", 55, ". The client …".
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
func (a *Account) Explain(rule string) Explanation { return a.explainRun(rule, len(a.At.Schedule)) }

// explainRun is [Account.Explain] for a run of which the reader has chosen own steps. The others
// are one of several orders.
func (a *Account) explainRun(rule string, own int) Explanation {
	of := a.accountToExplain(rule)
	if of == nil {
		return a.explainReport()
	}
	f := of.ensureDecidedSteps().Forecast
	e := Explanation{Of: of, Why: f.Why(cmp.Or(rule, f.RuleAt(of.shownStep())))}
	if e.Rule == "" {
		return a.explainReport()
	}
	if of != a {
		e.Version = versionName(f.Setup)
	}
	cause, harm := e.Cause, Point{OfHarm, "", -1, e.Harm}
	if f.ruleDeclaration(e.Rule).Cause == nil { // a declared Cause that returns "" does not apply to this run
		cause = a.reportedCauseText(e.Rule)
	}
	switch {
	case e.HarmStep > own && own == f.Own && f.At(own) == Decided && f.steps[own].mustBreak&(1<<f.ruleIndex(e.Rule)) != 0:
		harm = Point{OfHarm, sayLeftAloneAt, e.HarmStep, ". " + e.Harm}
	case e.HarmStep > own:
		harm = Point{OfHarm, sayInOneOrderAt, e.HarmStep, ". " + e.Harm}
	case e.HarmStep >= 0:
		harm = Point{OfHarm, sayAt, e.HarmStep, ". " + e.Harm}
	case f.Marks.Harm < 0 && e.Deciding < of.shownStep() && !f.isBrokenFrom(of.shownStep(), f.ruleIndex(e.Rule)):
		harm.Text = fmt.Sprintf(sayDefectGone, e.Deciding)
	}
	e.Lines = []Point{{OfCause, "", -1, cmp.Or(cause, fmt.Sprintf(sayRuleBreaks, e.Title))}, harm}
	if patched := a.UnderRole(engine.SetupPatched); patched != nil {
		text, tellsHarm := patched.describePatch(e)
		e.Lines, e.tellsRemainingHarm = append(e.Lines, Point{OfPatch, "", -1, text}), tellsHarm
		shipped := a.UnderRole(engine.SetupShipped)
		if patched.Forecast.Marks.Acts >= 0 && (!patched.Forecast.breaks(e.Rule) || of == patched && shipped != nil && !shipped.Forecast.breaks(e.Rule)) {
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

// explainReport returns the cause, the harm and the patch of the report's bug, without steps.
func (a *Account) explainReport() Explanation {
	e := Explanation{Why: Why{Deciding: -1, HarmStep: -1}}
	var why Why
	if report := a.reportPresetForecast(); report != nil {
		why = report.Why(report.RuleAt(max(report.Marks.Harm, 0)))
	}
	impact := a.At.Scenario.Impact
	if impact != "" { // it is written to follow the title
		impact = sentences.Title(a.At.Scenario.Title) + " " + impact
	}
	for _, p := range []Point{{OfCause, "", -1, cmp.Or(why.Cause, a.At.Scenario.Mechanic)}, {OfHarm, "", -1, impact}, {OfPatch, "", -1, why.Patch}} {
		if p.Text != "" {
			e.Lines = append(e.Lines, p)
		}
	}
	return e
}

// describePatch returns sentences on what the patch does about e.Rule, and on what the same events
// do in the version that e is not about. tellsHarm is true if they say that something goes wrong
// with the patch. a must be the account of the patched run.
func (a *Account) describePatch(e Explanation) (text string, tellsHarm bool) {
	if e.HarmStep >= 0 && e.Of.Forecast.isOtherProblem(e.HarmStep) {
		return cmp.Or(e.Patch, sayPatchNotAbout), true
	}
	other := a
	if shipped := a.UnderRole(engine.SetupShipped); e.Of == a && shipped != nil {
		other = shipped
	}
	wrong := other.Forecast.describeWrong(e.Rule)
	result := fmt.Sprintf(sayInOtherVersion, versionName(other.At.Setup), cmp.Or(wrong, other.Forecast.ruleHoldsText(e.Rule)))
	switch {
	case e.Patch == "" || e.Of == a:
		return strings.TrimSpace(e.Patch + " " + sentences.Sentence(result)), wrong != "" || e.Of == a
	case wrong == "":
		return e.Patch, false
	}
	return e.Patch + " " + sentences.Sentence("but "+result), true
}

// describeWrong returns a clause on what goes wrong in the run or its tail: the harm of the named
// rule, or else any harm, or else the defect of that rule. It returns "" if there is none of these.
func (f *Forecast) describeWrong(rule string) string {
	step := f.firstViolationStep(f.ruleIndex(rule))
	if harm := f.endingStep(); harm >= 0 && (step < 0 || f.IsCause(rule)) {
		return f.describeViolation(f.momentAt(harm, harm))
	}
	if step < 0 {
		return ""
	}
	return f.describeViolation(engine.Moment{Trace: f.Trace, Step: step, Rule: rule, Harm: step, Acts: f.Marks.Acts})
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

// isBrokenFrom reports whether a rule is broken at a step or at any later one, the tail included.
func (f *Forecast) isBrokenFrom(step, rule int) bool {
	for n := step; n <= f.Trace.Len(); n++ {
		if f.isBroken(n, rule) {
			return true
		}
	}
	return false
}
