package stepview

import (
	"slices"
	"strconv"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

const taskTitle = "Try it yourself"

// isBugTask reports whether c is a task to cause the bug.
func (c *Challenge) isBugTask() bool { return places.IsTask(c.Posed) && !places.IsPatchTask(c.Posed) }

// fillTask fills in what only a task has: what has just happened, what the patch has done, and the link to the
// walkthrough.
func (c *Challenge) fillTask(r *Run) {
	start := len(c.Events)
	step := r.addr.Step
	c.title = taskTitle
	if places.IsPatchTask(c.Posed) {
		c.title = "Try it with the patch"
		c.patchActs = describePatch(r, c.Posed)
	}
	if r.places.HasWalk(r.addr.Scenario) {
		c.urls.walkthrough = walkthroughURL(r)
	}
	switch {
	case step < start:
		c.urls.start = r.places.Href(r.addr.At(start))
	case step > start && r.trace.Steps[step].Happened():
		c.happened = sentences.Spell(r.addr.Scenario, r.trace.PageWords(step).Sentence) + "."
	}
}

// sections returns the links of the top bar.
func (c *Challenge) sections() []page.NavLink {
	all := []page.NavLink{{Label: string(page.SectionWalk), Href: c.urls.walkthrough}, {Label: "All challenges", Href: c.urls.all}}
	return slices.DeleteFunc(all, func(link page.NavLink) bool { return link.Href == "" })
}

// attemptTab returns the tab "Story" of a task. The story ends at the step shown, and tells neither what can still
// happen nor how to fix it.
func (p *Page) attemptTab() tab {
	r := p.Run
	return tab{storyTabID, "Story", func() templ.Component {
		switch {
		case r.addr.Look.Diagram:
			return stepsTab(newSteps(p.Runs, p.position))
		case r.addr.Step == 0:
			return emptyStory()
		}
		events := templ.Component(templ.NopComponent)
		r.tryModelCall(func() {
			told := r.bareNarrative()
			told.IsOwn = true
			events = told.RenderEvents(p.position.stepControl)
		})
		return attemptStory(events, stepsToggle(r))
	}}
}

// patchedAttemptButton returns the button that replays all events of a player with the patch, on the step page. It
// is the zero button if the report has no patch.
func patchedAttemptButton(r *Run) (b button) {
	at := r.addr.State().At(r.trace.Len())
	patched, hasPatch := compare.WithRole(r.setup, engine.SetupPatched)
	if !hasPatch || patched == r.setup {
		return b
	}
	onStepPage := r.pageContext
	onStepPage.kind = modelRun
	r.tryModelCall(func() { b = withPatchButton(onStepPage.shownRun(at)) })
	if !b.link.IsSet() { // the patch does not act, so there is nothing to play
		carried := switchVersions(r.replays, at, at.Under(patched))
		b = button{id: "with-patch", label: "Now with the patch", link: page.Link{Href: r.places.Href(carried)}}
	}
	return b
}

// describePatch says what the patch has done, once it has acted on the player's events or has kept
// them from doing the harm. Until then it returns "".
func describePatch(r *Run, task engine.Posed) string {
	acts := r.forecast.Marks.Acts
	step := r.addr.Step
	bug, hasBug := places.BugChallenge(r.addr.Scenario)
	hasPrevented := hasBug && compare.Breaks(engine.Replay(bug.Setup.Machine(), r.addr.Schedule[:step]), task.Property) >= 0
	hasActed := 0 <= acts && acts <= step
	actsBeforeTask := acts <= len(task.Events)
	if !hasActed || actsBeforeTask && !hasPrevented {
		return ""
	}
	says := "The patch took effect: "
	if actsBeforeTask {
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

// groupByButton is [groupByKind] for a task, which assigns each of its events to a button. The buttons are sorted
// by their kinds, as on the page "Run". Buttons of one kind share a slot if that kind can be split.
func groupByButton(task engine.Posed, kinds []engine.EventKind, events []engine.EventInfo) (groups slotPlan) {
	slices.SortStableFunc(events, func(a, b engine.EventInfo) int { return task.Button(a.Code) - task.Button(b.Code) })
	buttons := groupBy(events, func(e engine.EventInfo) string { return strconv.Itoa(task.Button(e.Code)) })
	kindNumber := func(own []engine.EventInfo) int {
		for i, kind := range kinds {
			if slices.Contains(kind.Actions, own[0].Action) {
				return i
			}
		}
		return len(kinds)
	}
	slices.SortStableFunc(buttons, func(a, b []engine.EventInfo) int { return kindNumber(a) - kindNumber(b) })
	for i, own := range buttons {
		var kind engine.EventKind
		if number := kindNumber(own); number < len(kinds) {
			kind = kinds[number]
		}
		kind.OneAtATime = true
		slot := newPlannedSlot(kind, own)
		if kind.Splits && i > 0 && kindNumber(buttons[i-1]) == kindNumber(own) {
			groups[len(groups)-1].takeIn(slot)
			continue
		}
		if kind.IdleByAction[own[0].Action] != "" {
			slot.idle = slot.idleTextFor(own[0])
		}
		groups = append(groups, slot)
	}
	return groups
}
