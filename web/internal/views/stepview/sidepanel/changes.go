package sidepanel

import (
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/systems"
	"interleave/web/internal/steprun"
)

// change is a changed cell in words.
type change struct {
	Mark          engine.Mark
	Where         string // "om1 · buffer, current"
	Before, After string // Before is empty when it was nothing
}

// changedCells returns the cells that the step has changed. In a challenge it omits those that
// would give away what lies ahead.
func changedCells(r *steprun.Run) []change {
	var all []change
	for _, c := range engine.Diff(r.Before(), r.After()) {
		cell, is := r.CellAfter(c.Key)
		old, was := r.CellBefore(c.Key)
		if r.IsSpoiler(cell) {
			continue
		}
		if !is {
			cell = old
		}
		component, _, _ := strings.Cut(c.Key, "/")
		one := change{Mark: c.Mark(), Where: r.Addr().Scenario.TitleOf(component) + " · " + cell.Label, Before: c.Before, After: c.After}
		if is && was {
			one.Before = old.Beside(cell).DisplayText()
			one.After = cell.Beside(old).DisplayText()
		}
		switch one.Mark {
		case engine.Added:
			one.Before = ""
		case engine.Removed:
			one.Before = ""
			one.After = old.DisplayText()
		}
		all = append(all, one)
	}
	return all
}

// effects holds what a step has changed and sent.
type effects struct {
	step             int
	skipReason       string // why its event did not happen; empty: it did
	changes          []change
	messages         []message
	source           string // the text of its action in a specification
	system, function string // the modelled software, and its function for this event
}

// message is a message that a step sends or receives.
type message struct{ from, to, text string }

// newEffects returns what the step shown has done: its changed values, its messages, and the code
// behind its event. It returns nil at step 0.
func newEffects(r *steprun.Run) *effects {
	n := r.Addr().Step
	s := r.Addr().Scenario
	if n == 0 {
		return nil
	}
	event := r.Trace().Event(n)
	e := &effects{
		step:       n,
		skipReason: sentences.HumanizeSettings(s, r.Trace().Steps[n].Reason),
		changes:    changedCells(r),
		source:     event.Source,
		system:     systems.Of(s).Name,
		function:   event.Function,
	}
	for _, m := range r.Trace().MessageEvents(n) {
		e.messages = append(e.messages, message{s.TitleOf(m.Named().From), s.TitleOf(m.Named().To), m.Text + deliveryNote(m)})
	}
	return e
}
