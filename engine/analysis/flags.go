package analysis

import (
	"fmt"
	"slices"
)

// FlagKind says what a [Flag] marks.
type FlagKind string

// The kinds of flag.
const (
	FlagActs    FlagKind = "acts"
	FlagDecided FlagKind = "decided"
	FlagHarm    FlagKind = "harm"
	FlagHealed  FlagKind = "healed"
	FlagAgree   FlagKind = "agree"
)

// Flag is a step that the timeline names.
type Flag struct {
	Kind  FlagKind
	Step  int
	Label string // a few words
	Note  string // a sentence that explains the label, or ""
}

// Flags returns the steps at which this version first acts, and at which the first harm is decided,
// done and put right, as far as there are such steps.
func (f *Forecast) Flags() []Flag {
	all := []Flag{{FlagActs, f.Marks.Acts, fmt.Sprintf(flagActs, f.actingVersion), f.describeActs()}}
	if step := f.firstHarmDecision(); step >= 0 {
		at := f.comingHarmMoment(step)
		if at.Rule != f.brokenHarmRule(f.Marks.Harm) { // left alone, another harm comes first
			at = f.momentAt(step, f.Marks.Harm)
		}
		all = append(all, Flag{FlagDecided, step, flagDecided, f.describeThreat(at, true)})
	}
	all = append(all, Flag{FlagHarm, f.Marks.Harm, f.HarmLabel(), ""})
	switch {
	case f.Marks.Healed >= 0 && f.ruleDeclaration(f.brokenHarmRule(f.Marks.Harm)).IsAnswer:
		all = append(all, Flag{FlagHealed, f.Marks.Healed, flagDataRight, ""})
	case f.Marks.Healed >= 0:
		all = append(all, Flag{FlagHealed, f.Marks.Healed, flagHealed, ""})
	case f.At(f.Trace.Len()) == Well && f.haltedAt(f.Trace.Len()) == "":
		all = append(all, Flag{FlagAgree, f.Marks.Agree, flagAgree, ""})
	}
	return slices.DeleteFunc(all, func(flag Flag) bool { return flag.Step < 0 })
}

// firstHarmDecision returns the step, before the first harm, from which every order of fair events
// breaks the rule of that harm, or -1. Marks.Decided may be earlier, because of another rule. No
// earlier step decides a harm that an event from outside does.
func (f *Forecast) firstHarmDecision() int {
	if f.Marks.Harm <= 0 || !f.Trace.Event(f.Marks.Harm).Fair {
		return -1
	}
	d, ok := f.decisions[f.ruleIndex(f.brokenHarmRule(f.Marks.Harm))]
	if !ok || f.At(d.step) != Decided {
		return -1
	}
	return d.step
}
