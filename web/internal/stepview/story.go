package stepview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// narrative returns the story of r, which must have an account.
func (r *Run) narrative() export.Narrative {
	n := &r.cachedNarrative
	if n.Account == nil {
		*n = export.Narrative{Account: r.account}.Judged(true)
	}
	if n.Timeline == nil {
		n.Timeline = r.ownTimeline()
		n.Step = r.addr.Step
		n.IsOwn = r.isOwn
	}
	return r.cachedNarrative
}

// storyTab returns the tab with the story of each run, or with all steps if the address asks for them.
func (p *Page) storyTab() tab {
	story := tab{id: storyTabID, label: "Story"}
	if p.Run.addr.Look.Diagram {
		story.content = func() templ.Component { return stepsTab(newSteps(p.Runs, p.position)) }
		return story
	}
	var parts []templ.Component
	for _, r := range p.Runs {
		r.tryModelCall(func() { parts = append(parts, storyOfRun(r, r.narrative().Render(p.controlsOfStory(r)))) })
	}
	story.content = func() templ.Component { return templ.Join(parts...) }
	return story
}

func (p position) storyControls() export.NarrativeControls {
	return export.NarrativeControls{Step: p.stepControl, Report: p.run.places.About(p.run.addr.Scenario) + "#answer"}
}

func (p *Page) controlsOfStory(r *Run) export.NarrativeControls {
	c := p.position.storyControls()
	c.AllSteps = stepsToggle(r).render("quietlink")
	if r.offers(withSecondRun) {
		return c
	}
	if preset, ok := matchingPreset(r); ok && isFirstLook(preset) {
		c.TicketRun = ticketRunButton(r).render("quietlink")
	}
	c.HidesExplanation = r.addr.Left.Name != "" && r.offers(withExercise)
	c.Onward = onwardLinks(waysOnward(r))
	c.Failing = failingOrderButton(r, "failing-order").render("quietlink")
	if other := otherOrderButton(r, r.narrative().FailureStep()); other.link.IsSet() {
		c.OtherOrder = other.render("quietlink")
	}
	return c
}

// ticketRunButton returns the link to the start of the ticket's own run, or the zero button if there is none.
func ticketRunButton(r *Run) button {
	at, ok := r.places.ReportRun(r.addr.Scenario)
	if !ok {
		return button{}
	}
	return playButton(r, "ticket-run", "The "+setupwords.ReportRun(r.addr.Scenario), at, 0)
}

// stepsToggle returns the link that switches the tab "Story" between "Key events" and "All steps". In a
// comparison, it leads to all steps of this run alone.
func stepsToggle(r *Run) button {
	look := r.addr.Look
	label := "Key events"
	command := "board"
	look.Diagram = !look.Diagram
	if look.Diagram {
		label = "All steps"
		command = "diagram"
	}
	if r.offers(withSecondRun) {
		look.Diagram = true
		look.Run = "a"
		if r.isSecond {
			look.Run = "b"
		}
		alone := page.Link{Href: r.places.Href(r.addr.Looking(look))}
		return button{id: "all-steps-" + look.Run, label: "Show alone, with all steps", link: alone}
	}
	return button{"all-steps", label, r.link(r.addr.Looking(look), command), templ.Attributes{"aria-keyshortcuts": "g"}}
}

// waysOnward returns the links at the end of the tab "Story", such as "Show me" and "Run to the end".
func waysOnward(r *Run) []button {
	box := r.guide.Boxes[slices.IndexFunc(r.guide.Boxes, func(b analysis.Box) bool { return b.Setup == r.setup })]
	switch {
	case box.Fitting != "":
		return []button{r.presetButton("Open a feasible run", box.Fitting)}
	case box.Outlook != nil:
		return []button{showHarmButton(r, box.Outlook), leaveAloneButton(r)}
	case r.next.counterexample != nil:
		return []button{showHarmButton(r, r.outlook())}
	case !box.IsPending && box.Step > r.addr.Step && box.Step <= lastTailStep(r.forecast):
		return []button{playAheadButton(r, showMeID, "Show me", box.Step)}
	}
	return nil
}

// failingOrderButton returns "Show that run", for a run that passes although another order of events fails with
// the same versions. The button plays that order. Otherwise it is the zero button.
func failingOrderButton(r *Run, id string) button {
	failure, ok := r.narrative().FailingOrder()
	if !ok {
		return button{}
	}
	return playButton(r, id, "Show that run", failure, 0)
}
