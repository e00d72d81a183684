package analysis

import (
	"cmp"

	"interleave/engine"
	"interleave/engine/sentences"
)

// Why explains how a rule comes to break in a run. Cause and Patch are empty if the scenario does
// not declare them.
type Why struct {
	Rule, Title string
	Cause       string // sentences
	Deciding    int    // the step after which the rule had to break, or -1; final once the forecast is searched
	Held        string // a clause that follows "At step 55, "
	HarmStep    int    // the step at which the rule does harm, or -1
	Harm        string // sentences
	Patch       string // sentences
}

// mainRule returns the rule of the first harm, or else the first broken rule about a cause, or "".
func (f *Forecast) mainRule() string {
	switch {
	case f.Marks.Harm >= 0:
		return f.harmRule(f.Marks.Harm)
	case f.Marks.Dormant >= 0:
		return f.causeRule(f.Marks.Dormant)
	}
	return ""
}

// RuleAt returns the rule to explain at a step: that of the latest harm, or else that of the harm
// to come, or else a broken rule about a cause. It is "" if the run breaks none.
func (f *Forecast) RuleAt(step int) string {
	if harm := f.steps[step].harm; harm >= 0 {
		return f.harmRule(f.worstHarm(harm, step))
	}
	return f.mainRule()
}

// Why explains a rule. It is the zero value with the steps -1 if the run and its tail keep the rule.
func (f *Forecast) Why(rule string) Why {
	why, i := Why{Deciding: -1, HarmStep: -1}, f.ruleIndex(rule)
	if i < 0 || f.roles[i] == ignored {
		return why
	}
	step := 0
	for ; !f.isBroken(step, i); step++ {
		if step == f.Trace.Len() {
			return why
		}
	}
	declared := f.rule(rule)
	at := engine.Moment{Trace: f.Trace, Step: step, Rule: rule, Harm: step, Acts: f.Marks.Acts}
	v := f.verdict(at)
	why.Rule, why.Title, why.Deciding = rule, v.Title, step
	why.Cause, why.Patch, why.Harm = say(declared.Cause, at), say(declared.Patch, at), say(declared.Effect, at)
	if f.roles[i] == cause {
		why.Harm = cmp.Or(why.Harm, "This alone harms nobody.")
	} else {
		why.HarmStep, why.Harm = step, cmp.Or(why.Harm, sentences.Headline(v.Reason, v.Title))
		for why.Deciding = f.steps[step].harm; why.Deciding > 0 && f.At(why.Deciding-1) == Decided; {
			why.Deciding--
		}
	}
	at.Step = why.Deciding
	if at.Step == 0 {
		why.Held = "before any event: with these settings no order avoids harm"
	} else if why.Held = say(declared.Held, at); why.Held == "" {
		why.Held = "when " + sentences.Uncapitalize(f.Headline(at.Step))
	}
	return why
}
