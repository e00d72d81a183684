package stepview

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// changed says how many values the step changed, and names the first pinned one.
func (u *Run) changed() string {
	if !u.trace.Steps[u.a.Step].Happened() {
		return "It did not happen."
	}
	changes := u.trace.Changes(u.a.Step)
	if len(changes) == 0 {
		return "Nothing that is shown changes."
	}
	text := sentences.Count(len(changes), "value changes", "values change")
	for _, c := range changes {
		if cell, ok := u.cellAfter(c.Key); ok && cell.Pinned {
			text += fmt.Sprintf(", %s is %s", cell.Label, cell.Said())
			break
		}
	}
	return text + "."
}

// change is a changed cell in words.
type change struct {
	Mark          engine.Mark
	Where         string // "om1 · buffer, current"
	Before, After string // Before is empty when it was nothing
}

// changedCells are those that the step has changed. A player is not told what lies ahead.
func (u *Run) changedCells() []change {
	var all []change
	for _, c := range engine.Diff(u.before, u.after) {
		cell, is := u.cellAfter(c.Key)
		old, was := u.cellBefore(c.Key)
		if u.foretells(cell) {
			continue
		}
		if !is {
			cell = old
		}
		component, _, _ := strings.Cut(c.Key, "/")
		one := change{Mark: c.Mark(), Where: u.a.Scenario.TitleOf(component) + " · " + cell.Label, Before: c.Before, After: c.After}
		if is && was {
			one.Before, one.After = old.Said(), cell.Said()
		}
		switch one.Mark {
		case engine.Added:
			one.Before = ""
		case engine.Removed:
			one.Before, one.After = "", old.Said()
		}
		all = append(all, one)
	}
	return all
}
