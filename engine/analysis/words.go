package analysis

import (
	"cmp"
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
	worst := begin
	for n := begin + 1; n <= last && f.steps[n].harm == begin; n++ {
		if f.doesHarm(n) && f.harmRank(n) >= 0 && f.harmRank(n) < f.harmRank(worst) {
			worst = n
		}
	}
	return worst
}

// harmRank returns the position, in the scenario's order, of the rule of the harm at a step, or -1.
func (f *Forecast) harmRank(step int) int {
	rule := f.brokenHarmRule(step)
	return slices.IndexFunc(f.declared.Rules, func(r engine.RuleEnding) bool { return r.Name == rule })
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

// ruleMoment returns the first step that breaks the named rule as an [engine.Moment]. The run or its
// tail must break it.
func (f *Forecast) ruleMoment(rule string) engine.Moment {
	step := f.firstViolationStep(f.ruleIndex(rule))
	return engine.Moment{Trace: f.Trace, Step: step, Rule: rule, Harm: step, Acts: f.Marks.Acts}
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

// HarmLabel names the first harm in a few words, or returns "" if there is none.
func (f *Forecast) HarmLabel() string {
	if f.Marks.Harm < 0 {
		return ""
	}
	return f.labelOfHarm(f.Marks.Harm)
}

func (f *Forecast) labelOfHarm(step int) string {
	return cmp.Or(f.ruleDeclaration(f.brokenHarmRule(step)).Label, flagHarm)
}

// breaks reports whether the run or its tail breaks the named rule.
func (f *Forecast) breaks(rule string) bool { return f.firstViolationStep(f.ruleIndex(rule)) >= 0 }

// hasHarmLike reports whether the run or its tail breaks the named rule, or one that a reader cannot
// tell from it, because it declares the same risk.
func (f *Forecast) hasHarmLike(rule string) bool {
	risk := f.describeRisk(rule)
	return f.firstMatchingRule(func(i int) bool {
		return f.firstViolationStep(i) >= 0 && f.describeRisk(f.Trace.Steps[0].Verdicts[i].Property) == risk
	}) != ""
}

// isOtherProblem reports whether the harm at a step has nothing to do with the report's bug.
func (f *Forecast) isOtherProblem(harm int) bool {
	return f.declared.IsOtherProblem != nil && resultOrZero(func() bool { return f.declared.IsOtherProblem(f.momentAt(harm, harm)) })
}
