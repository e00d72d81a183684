// Package ask answers questions about the states of a setup: can it happen that om1 has the
// bucket and om2 does not? A question is a list of conditions on the cells of a view.
package ask

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"interleave/engine"
)

// Limits of a question.
const (
	maxConditions = 8
	maxLength     = 400 // bytes
)

// Relation says what a condition compares.
type Relation string

// The relations.
const (
	Is      Relation = "="
	IsNot   Relation = "≠"
	Differs Relation = "differs" // between replicas
)

// Condition is one condition on a cell, or with Differs on a row of several replicas.
type Condition struct {
	Key   string // a cell, "om1/bucket/b", or with Differs a row, "bucket/b"
	Is    Relation
	Value string // empty with Differs
}

// Question is a list of conditions. They must all be true in one state.
type Question []Condition

// String prints a question as Parse reads it.
func (q Question) String() string {
	all := make([]string, len(q))
	for i, c := range q {
		all[i] = c.String()
	}
	return strings.Join(all, " ")
}

// String prints a condition: "om1/bucket/b=present".
func (c Condition) String() string {
	if c.Is == Differs {
		return c.Key + " differs"
	}
	return c.Key + string(c.Is) + quoteIfNeeded(c.Value)
}

// quoteIfNeeded puts a value with several words in quotes.
func quoteIfNeeded(value string) string {
	switch {
	case value != "" && !strings.ContainsAny(value, " ,;\t\n\"'"):
		return value
	case strings.Contains(value, `"`):
		return "'" + value + "'"
	}
	return `"` + value + `"`
}

// Sorted returns the question with its conditions sorted and without duplicates, so that equal
// questions have equal texts.
func (q Question) Sorted() Question {
	all := slices.Clone(q)
	slices.SortFunc(all, func(a, b Condition) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(all)
}

// Fault says in a sentence why a question cannot be answered. Near lists names that may be meant.
type Fault struct {
	Sentence string
	Near     []string
}

// Error returns the sentence, followed by the suggested names.
func (f *Fault) Error() string {
	if len(f.Near) == 0 {
		return f.Sentence
	}
	return f.Sentence + " Did you mean " + joinWithOr(f.Near) + "?"
}

func newFault(near []string, format string, args ...any) *Fault {
	return &Fault{fmt.Sprintf(format, args...), near}
}

// joinWithOr joins names as in "a, b or c".
func joinWithOr(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " or " + names[len(names)-1]
}

// Bound is a question whose cells [Bind] has located in the view of one setup.
type Bound struct {
	Question Question
	terms    []*boundCondition
	places   []engine.CellPlace // the cells of all terms, in the order of the terms
}

// A boundCondition is a condition with the positions of its cells in a view.
type boundCondition struct {
	Condition
	cells []engine.CellPlace // one, or with Differs one for each replica
	seen  valueSet           // the values that the cell has had in the states tested so far
	met   atomic.Bool        // whether the condition's value is among those values
}

// holds reports whether all conditions are true in a state.
func (b *Bound) holds(v engine.View) bool {
	cells := make([]engine.Cell, len(b.places))
	for i, p := range b.places {
		cells[i] = p.In(&v)
	}
	return b.holdsForCells(cells)
}

// holdsForCells reports whether all conditions are true of the cells at b.places.
func (b *Bound) holdsForCells(cells []engine.Cell) bool {
	all := true
	for _, t := range b.terms { // test every term, so that unseenValueWarning knows all values
		all = t.holds(cells[:len(t.cells)]) && all
		cells = cells[len(t.cells):]
	}
	return all
}

func (b *boundCondition) holds(cells []engine.Cell) bool {
	first := cells[0]
	if b.Is == Differs {
		return slices.ContainsFunc(cells, func(c engine.Cell) bool { return c.Value != first.Value })
	}
	b.seen.add(first)
	if !cellHasValue(first, b.Value) {
		return b.Is == IsNot
	}
	if !b.met.Load() {
		b.met.Store(true)
	}
	return b.Is == Is
}

// cellHasValue reports whether a cell has a value, as the model writes it or as a reader is shown
// it.
func cellHasValue(c engine.Cell, value string) bool {
	return c.Value == value || c.Says == value && value != ""
}
