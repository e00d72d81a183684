package analysis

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

// An ending: how does this run end?
const (
	sayLookingAhead = "Looking ahead…"
	sayNoHarm       = "No harm in this run"
	sayNoHarmBut    = "No harm, but %s"
	sayInTheEnd     = "in the end %s"
	sayInBoth       = "%s, in both versions"
	sayRejected     = "the report rejects %s"
	sayLeftAlone    = "Left alone, %s"
	sayAlwaysAlone  = "left alone, every order does harm; in one, %s"
	sayHealedLater  = "%s, healed later"
	sayOnlyPatched  = "Only with the patch: %s"
	sayNotThisBug   = "Not this bug: %s"
)

// An outlook: can it still go wrong from this step?
const (
	sayRiskIn       = "%s in %s"
	saySafe         = "No order does harm from here"
	saySafeInBudget = "No order does harm within the model's budget of %s"
	saySafeBut      = "No order does harm, but %s"
	sayNotFound     = "Not known: no harm found, but too many orders to try"
)

// "Why?": the cause, the harm and the patch.
const (
	sayLeftAloneAt   = "Left alone, %s "
	sayInOneOrderAt  = "In one order, %s "
	sayNoneButAt     = "None in this run. At "
	sayPasses        = "In this run the defect goes away."
	sayAloneToo      = "Left alone, this run does harm too: %s."
	sayWouldHelp     = "An event from outside would help: %s."
	sayPatchedHarm   = "What can go wrong with the patch: %s."
	sayPatchedAlike  = "With the patch too, %s."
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
