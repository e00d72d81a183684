package engine

import "slices"

// A Budget is a bound on how often something may happen in a run. The model has it to keep searches finite, and the
// real system has no such bound. A number that describes the system, such as its threads or its data, is no Budget.
type Budget struct {
	// Refusal is the [Reason.Text] of the guards that enforce the bound, with its placeholders.
	Refusal string
	// Setting is the key of the numeric setting that raises the bound. It is empty if the bound is fixed.
	Setting string
	// MenuOnly keeps the event's button pale, and offers the event only in its node's menu. Set it if a reader could
	// take a live button for a way to change what has happened.
	MenuOnly bool
	// Again lets the main button raise the bound, where [Ending.UsedUp] says that it has stopped a run.
	Again Again
}

// Again has the words for raising a [Budget] by one.
type Again struct {
	Label string // of the button: "Reconcile again"
	Extra string // what a higher bound allows: "another reconcile"
	Who   string // starts that in the real system: "an administrator"
}

// Refusals maps each event of m that one of s.Budgets forbids in a state to that bound. Its keys are indexes of
// [Machine.Events]. A guard gives only its first reason, so such an event may be impossible for a second reason too.
func (s *Scenario) Refusals(m Machine, state State) map[int]Budget {
	guarded, ok := m.(interface {
		refusals(State, []Budget) map[int]Budget
	})
	if !ok || len(s.Budgets) == 0 {
		return nil
	}
	return guarded.refusals(state, s.Budgets)
}

// refusals compares the templates of reasons, so it builds no text.
func (c *compiled[S]) refusals(state State, bounds []Budget) map[int]Budget {
	s := state.(S)
	all := map[int]Budget{}
	for event := range c.events {
		if c.events[event].Absent != "" {
			continue
		}
		step := &c.steps[event]
		template := step.action.Unless(&s, step.at).Text
		if i := slices.IndexFunc(bounds, func(b Budget) bool { return b.Refusal == template }); i >= 0 && template != "" {
			all[event] = bounds[i]
		}
	}
	return all
}
