package analysis

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// callScenarioText returns words(at), or "" if words is nil or panics.
func callScenarioText(words func(engine.Moment) string, at engine.Moment) string {
	if words == nil {
		return ""
	}
	return resultOrZero(func() string { return words(at) })
}

// ruleIndex returns the position of a rule among the verdicts, or -1.
func (f *Forecast) ruleIndex(name string) int {
	return slices.IndexFunc(f.Trace.Steps[0].Verdicts, func(v engine.Verdict) bool { return v.Property == name })
}

// firstMatchingRule returns the name of the first rule, in the scenario's order of importance,
// whose index passes the given test. It returns "" if there is none.
func (f *Forecast) firstMatchingRule(passes func(i int) bool) string {
	for _, r := range f.declared.Rules {
		if i := f.ruleIndex(r.Name); i >= 0 && passes(i) {
			return r.Name
		}
	}
	for i, v := range f.Trace.Steps[0].Verdicts {
		if passes(i) {
			return v.Property
		}
	}
	return ""
}

// brokenHarmRule returns the name of a rule that is broken at step and means harm, not just a cause
// of it, or "" if there is none. It prefers one that the step itself breaks.
func (f *Forecast) brokenHarmRule(step int) string {
	isHarm := func(i int) bool { return f.roles[i] >= harmful && f.isBroken(step, i) }
	return cmp.Or(f.firstMatchingRule(func(i int) bool { return isHarm(i) && !f.isBroken(step-1, i) }), f.firstMatchingRule(isHarm))
}

// worstHarmStep returns the step in the range [begin, last] that breaks the most important rule, in
// the scenario's order. A harm must start at the first of them. Steps of a later harm do not count.
func (f *Forecast) worstHarmStep(begin, last int) int {
	rank := func(step int) int {
		rule := f.brokenHarmRule(step)
		return slices.IndexFunc(f.declared.Rules, func(r engine.RuleEnding) bool { return r.Name == rule })
	}
	worst := begin
	for n := begin + 1; n <= last && f.steps[n].harm == begin; n++ {
		if f.doesHarm(n) && rank(n) >= 0 && rank(n) < rank(worst) {
			worst = n
		}
	}
	return worst
}

func (f *Forecast) brokenCauseRule(step int) string {
	return f.firstMatchingRule(func(i int) bool { return f.roles[i] == cause && f.isBroken(step, i) })
}

// momentAt returns step as an [engine.Moment], the argument of the scenario's text functions. harm
// is the step of the harm to describe, whose broken rule becomes the moment's Rule, or -1.
func (f *Forecast) momentAt(step, harm int) engine.Moment {
	at := engine.Moment{Trace: f.Trace, Step: step, Harm: harm, Acts: f.Marks.Acts}
	if harm >= 0 {
		at.Rule = f.brokenHarmRule(harm)
	}
	return at
}

// dormantMoment returns step as an [engine.Moment], the argument of the scenario's text functions.
// Its Rule is a rule that is broken there and marks a cause of harm, or "".
func (f *Forecast) dormantMoment(step int) engine.Moment {
	at := f.momentAt(step, -1)
	at.Rule = f.brokenCauseRule(step)
	return at
}

// verdictAt returns the verdict on the rule at.Rule at step at.Step. The rule must exist.
func (f *Forecast) verdictAt(at engine.Moment) engine.Verdict {
	return at.Trace.Steps[at.Step].Verdicts[f.ruleIndex(at.Rule)]
}

// describeViolation returns a clause that says how the rule at.Rule is broken at step at.Step: the
// scenario's own words if it has any, or else the verdict's reason without capital and full stop.
func (f *Forecast) describeViolation(at engine.Moment) string {
	if words := callScenarioText(f.ruleDeclaration(at.Rule).Broken, at); words != "" {
		return words
	}
	v := f.verdictAt(at)
	if v.Never != "" {
		v.Reason = v.Never
	}
	return sentences.Uncapitalize(strings.TrimSuffix(v.Reason, "."))
}

// comingHarmMoment returns step, from which harm is unavoidable, as an [engine.Moment] whose Harm
// and Rule name the harm that follows if the system is left alone. Harm is -1 if none is found.
func (f *Forecast) comingHarmMoment(step int) engine.Moment {
	leftAlone := f
	n := step
	for n < f.Trace.Len() && f.At(n) == Decided && (f.Trace.Event(n+1).Fair || !f.Trace.Steps[n+1].Happened()) {
		n++
	}
	if f.At(n) != Harm { // an event from outside comes first
		leftAlone = f.forecastLeftAloneFrom(step)
		for n = step; n < leftAlone.Trace.Len() && leftAlone.At(n) != Harm; {
			n++
		}
	}
	if leftAlone.At(n) != Harm {
		return f.momentAt(step, -1)
	}
	return leftAlone.momentAt(step, n)
}

// Line returns sentences on where a step stands, such as "At step 7 …. That has healed." For a
// [Well] step it returns "", unless the replicas differ harmlessly, or the run ends there in a loop
// of faults or at a limit of the model.
func (f *Forecast) Line(step int) string {
	harm := f.steps[step].harm
	switch f.At(step) {
	case Harm:
		return f.describeHarmStep(step)
	case Decided:
		return f.describeDecidedStep(step)
	case Healed:
		at := f.momentAt(harm, harm)
		return cmp.Or(callScenarioText(f.declared.Healed, f.momentAt(step, harm)), fmt.Sprintf("At step %d %s. That has healed.", harm, f.describeViolation(at)))
	case Dormant:
		return sentences.Sentence(f.describeViolation(f.dormantMoment(step))) + " Nobody is harmed yet."
	case Unfit:
		n := f.Marks.Unfit
		return fmt.Sprintf("%s. Step %d cannot happen: %s.", doesNotFit, n, f.Trace.Steps[n].Reason)
	}
	if step == f.Trace.Len() && f.Stop == OutOfBudget {
		return f.StopLine() + "."
	}
	return cmp.Or(f.describeFaultLoop(step), f.harmlessDifferenceText(step))
}

// describeFaultLoop returns a note for the last step of a run that is back in the state before a
// fault, and "" otherwise. A model checker takes that for an endless loop, so the run's status is
// violated, whereas the forecast continues with fair events.
func (f *Forecast) describeFaultLoop(step int) string {
	if step != f.Own || step == f.Trace.Len() {
		return ""
	}
	own := engine.Trace{Machine: f.Trace.Machine, Steps: f.Trace.Steps[:step+1]}
	if !resultOrZero(func() bool { return own.Ended().Steps[step].HasDefect() }) {
		return ""
	}
	return "The run is back in an earlier state. Only if it repeated that for ever would a rule about progress break."
}

func (f *Forecast) describeHarmStep(step int) string {
	if at := f.momentAt(step, step); at.Rule != "" {
		v := f.verdictAt(at)
		return sentences.Headline(v.Reason, v.Title)
	}
	harm := f.steps[step].harm
	return fmt.Sprintf("Step %d did harm: %s.", harm, f.describeViolation(f.momentAt(harm, harm)))
}

func (f *Forecast) describeDecidedStep(step int) string {
	at, threat := f.comingHarmMoment(step), "every order of events does harm"
	if at.Rule != "" {
		words := cmp.Or(callScenarioText(f.ruleDeclaration(at.Rule).Threat, at), "the rule “"+f.verdictAt(at).Title+"” will break")
		if f.steps[step].mustBreak&(1<<f.ruleIndex(at.Rule)) != 0 {
			threat = words
		} else {
			threat += ". In one, " + words
		}
	}
	switch hasCause, _, _ := f.brokenKindsAt(step); {
	case f.steps[step].harm >= 0:
		return "The data is right again, but left alone, " + threat + "."
	case hasCause:
		return "Nobody is harmed yet, but left alone, " + threat + "."
	}
	return "Nothing is broken yet, but left alone, " + threat + "."
}

// DiffersRightly reports whether the replicas differ at a step in a way that the scenario declares
// harmless.
func (f *Forecast) DiffersRightly(step int) bool {
	return f.At(step) == Well && f.harmlessDifferenceText(step) != ""
}

func (f *Forecast) harmlessDifferenceText(step int) string {
	if f.declared.RightlyDiffers == nil || !resultOrZero(func() bool { return f.Trace.ReplicasDiffer(step) }) {
		return ""
	}
	return callScenarioText(f.declared.RightlyDiffers, f.momentAt(step, -1))
}

// ActsLine returns a clause that says what this version does at the first step where it differs
// from the shipped one (Marks.Acts), or "" if there is no such step.
func (f *Forecast) ActsLine() string { return f.actsLine }

// Headline returns the event of a step, which must be at least 1, as a sentence such as "om2
// applies entry 4, DeleteBucket b". If the event cannot happen, it says why, or what this version
// does instead.
func (f *Forecast) Headline(step int) string {
	reason := f.Trace.Steps[step].Reason
	if reason == "" {
		return f.Trace.Words(step).Sentence
	}
	if words := callScenarioText(f.declared.Instead, f.momentAt(step, -1)); words != "" {
		return words
	}
	actor := f.Setup.Scenario().TitleOf(f.Trace.Event(step).Component)
	if strings.HasPrefix(reason, actor+" ") { // the reason names who does nothing
		return reason
	}
	return sentences.Capitalize(actor) + " does nothing here: " + reason
}

// HarmLabel names the first harm in a few words, or returns "" if there is none.
func (f *Forecast) HarmLabel() string {
	if f.Marks.Harm < 0 {
		return ""
	}
	return cmp.Or(f.ruleDeclaration(f.brokenHarmRule(f.Marks.Harm)).Label, "harm")
}

// StopLine returns a sentence on why the tail ends, such as "Nothing more happens by itself",
// without a full stop.
func (f *Forecast) StopLine() string {
	switch {
	case f.Stop == AtRest:
		return engine.Standstill.Says(0, 0)
	case f.Stop == InLoop && f.loopStart > 0:
		return engine.Loop.Says(f.loopStart, f.Trace.Len())
	case f.Stop == InLoop:
		return "From here on the run only repeats itself"
	case f.Stop == OutOfBudget:
		return "The model's budget ends this run: " + f.usedUp
	case f.Stop == AtBound:
		return fmt.Sprintf("The run has not come to rest after %d more steps", maxFairEvents)
	}
	return "The model fails when the run goes on"
}
