package stepview

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/web/internal/places"
)

// fillTaskTexts fills in what only the task of a lesson says: what has just happened, and what the
// patch has done.
func (c *Challenge) fillTaskTexts(r *Run) {
	start, step := len(c.Events), r.addr.Step
	c.title = "Try it yourself"
	if c.Solution == "" {
		c.title, c.patchActs = "Try it with the patch", describePatch(r, c.Posed)
	}
	switch {
	case step < start:
		c.urls.start = r.places.Href(r.addr.At(start))
	case step > start && r.trace.Steps[step].Happened():
		c.happened = sentences.Spell(r.addr.Scenario, r.trace.PageWords(step).Sentence) + "."
	}
}

// describePatch says what the patch has done, once it has acted on the player's events or has kept
// them from doing the harm. Until then it returns "".
func describePatch(r *Run, task engine.Posed) string {
	acts, step := r.forecast.Marks.Acts, r.addr.Step
	bug, hasBug := places.BugChallenge(r.addr.Scenario)
	hasPrevented := hasBug && compare.Breaks(engine.Replay(bug.Setup.Machine(), r.addr.Schedule[:step]), task.Property) >= 0
	if acts < 0 || acts > step || acts <= len(task.Events) && !hasPrevented {
		return ""
	}
	says := "The patch took effect: "
	if acts <= len(task.Events) {
		says = "What failed before now works. The patch took effect before your first move: "
	}
	return says + sentences.Spell(r.addr.Scenario, r.forecast.ActsLine()) + "."
}

// isPatched reports whether a component runs another version than in the task to cause the bug.
func isPatched(r *Run, component string) bool {
	bug, ok := places.BugChallenge(r.addr.Scenario)
	return ok && slices.ContainsFunc(r.addr.Scenario.Switches, func(sw engine.Switch) bool {
		return sw.Component == component && !bug.Setup.Is(sw.Key, r.setup.Get(sw.Key))
	})
}

// offeredChoices returns the events from which the player of a challenge chooses at the step shown.
func offeredChoices(r *Run, c engine.Posed) []engine.Choice {
	if r.addr.Step < len(c.Events) {
		return nil
	}
	can, _ := r.trace.PageNext(r.addr.Step)
	return slices.DeleteFunc(can, func(choice engine.Choice) bool { return !r.offersEvent(choice.Event) })
}

// offersEvent reports whether the page offers an event. The task of a lesson offers only the events
// of its buttons.
func (r *Run) offersEvent(e engine.EventInfo) bool {
	return !r.challenge.IsTask() || r.challenge.Button(e.Code) >= 0
}

// planTaskSlots gives a node one slot for each button of a task that its events are on.
func planTaskSlots(task engine.Posed, kinds []engine.EventKind, events []engine.EventInfo) (plan slotPlan) {
	slices.SortStableFunc(events, func(a, b engine.EventInfo) int { return task.Button(a.Code) - task.Button(b.Code) })
	for _, own := range groupBy(events, func(e engine.EventInfo) string { return strconv.Itoa(task.Button(e.Code)) }) {
		var kind engine.EventKind
		if i := slices.IndexFunc(kinds, func(k engine.EventKind) bool { return slices.Contains(k.Actions, own[0].Action) }); i >= 0 {
			kind = kinds[i]
		}
		kind.OneAtATime = true
		kind.Idle = cmp.Or(kind.IdleByAction[own[0].Action], kind.Idle)
		plan.slots = append(plan.slots, newPlannedSlot(kind, own))
	}
	return plan
}
