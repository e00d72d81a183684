package analysis

import (
	"cmp"
	"fmt"

	"interleave/engine/sentences"
)

// All that this package says about a run, by the place that says it. Each %s stands for a model's
// own words from its [engine.Ending], or for the title of a rule or a version.

// The headline: what has just happened?
const saySkipped = "Skipped: %s (%s)"

// The line under it: what is true now?
const (
	sayHarmDone  = "Harm at step %d: %s."
	sayDataRight = sayHarmDone + " The data is right again."
	sayDeciding  = "This step decided the harm%s."
	sayActs      = "With %s, %s."
	sayUnfit     = "step %d cannot happen at that point"
	sayFaultLoop = "The run is back in an earlier state. Repeated for ever, that would break the rule “%s”."
)

// Why a tail ends, if it neither rests nor shows its loop.
const (
	sayRepeats     = "From here on the run only repeats itself"
	sayOutOfBudget = "The model's budget ends this run: %s"
	sayRestless    = "The run has not come to rest after %d more steps"
	sayModelFails  = "The model fails at a later step"
)

// Endings and outlooks.
const (
	sayLookingAhead = "Looking ahead…"
	sayNoHarm       = "No harm in this run"
	sayLeftAlone    = "Left alone, %s"
	sayOnlyPatched  = "Only with the patch: %s"
)

// text words c for the terminal, /danger and the fields named Text. Programs read those, so the
// wording stays as released. Pages are free to word c differently.
func (c Conclusion) text() string {
	text := c.Detail
	wrap := func(applies bool, format string) {
		if applies {
			text = fmt.Sprintf(format, text)
		}
	}
	wrap(c.Caveat == LatentDefect || c.Caveat == HaltsInTheEnd, "in the end %s")
	wrap(c.Caveat == VersionRejected, "the report rejects “%s”")
	switch {
	case c.Kind == SearchPending:
		return sayLookingAhead
	case c.Kind == SearchIncomplete:
		return cmp.Or(text, "Not known: no harm found, but too many orders to try")
	case c.Kind == CannotFail && (c.Caveat == 0 || c.Caveat == SetupTooSmall):
		text = "No order does harm from here"
	case c.Kind == CannotFail:
		wrap(c.Caveat == BoundReached, "No order does harm within the model's budget of %s")
		wrap(c.Caveat != BoundReached, "No order does harm, but %s")
	case c.Kind == CanFail && c.Steps >= 0:
		text += " in " + sentences.Count(c.Steps, "step", "steps")
	case c.Kind == RunFails:
		text = cmp.Or(text, sayEveryOrder)
	case c.Caveat == InfeasibleStep:
		return fmt.Sprintf("No harm, but "+sayUnfit, c.Steps)
	case c.Kind == RunPasses:
		wrap(c.Caveat == BoundReached, sentences.Uncapitalize(sayOutOfBudget))
		wrap(c.Caveat != 0, "No harm, but %s")
		text = cmp.Or(text, sayNoHarm)
	}
	wrap(c.Kind == TailFails, "left alone, %s")
	wrap(c.Recovers, "%s, healed later")
	wrap(c.IsOneOfSeveral, "left alone, every order does harm; in one, %s")
	wrap(c.IsOtherProblem, "Not this bug: %s")
	wrap(c.IsRegression && !c.IsOtherProblem, sayOnlyPatched)
	wrap(c.IsAbstract, "%s (checked on an abstraction)")
	return sentences.Capitalize(text)
}

// "Why?": the cause, the harm and the patch.
const (
	sayLeftAloneAt   = "Left alone, %s "
	sayInOneOrderAt  = "In one order, %s "
	sayNone          = "None in this run."
	sayPasses        = "In this run the defect goes away."
	sayAloneToo      = "Left alone, this run does harm too: %s."
	sayWouldHelp     = "An event from outside would help: %s."
	sayPatchedHarm   = "What can go wrong with the patch: %s."
	sayOtherRemains  = "Another problem has nothing to do with the patch: %s."
	sayPatchNotAbout = "This is another problem, which the patch is not about."
)

// The flags of the timeline: when?
const (
	flagActs        = "%s acts"
	flagDecided     = "decided"
	sayMayBeEarlier = "That may have been certain long before: the search of earlier steps was too large."
	flagHealed      = "healed"
	flagDataRight   = "data right again"
	flagAgree       = "agree again"
)

// The labels of events.
const (
	labelDoesHarm = "does the harm"
	labelTowards  = "towards harm"
	labelRulesOut = "rules it out"
)

// What stands in where a model has no words of its own.
const (
	flagHarm        = "harm"
	sayEveryOrder   = "every order of events does harm"
	sayRuleHolds    = "the rule “%s” holds"
	sayRuleCanBreak = "the rule “%s” can break"
	sayRuleBreaks   = "The rule “%s” breaks."
	sayHarmless     = "This alone harms nobody."
	sayPatchedToo   = "The same run goes wrong with the patch too."
)
