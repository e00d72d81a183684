package ask

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/quote"
)

// maxValueStates limits the extra search that checks whether the values in a question occur at all.
const maxValueStates = 100_000

// ValuesSeen reports whether each value of the question has occurred in a state that b has looked at. A value that
// has not occurred may be a typo, and a typo makes "KEY≠VALUE" true in every state.
func (b *Bound) ValuesSeen() bool {
	return !slices.ContainsFunc(b.terms, func(t *boundCondition) bool { return t.Is != Differs && !t.met.Load() })
}

// searchForAskedValues looks at states from the start until each value of the question has
// occurred. It reports whether it has seen all states.
func (b *Bound) searchForAskedValues(ctx context.Context, m engine.Machine, o explore.Options) (complete bool) {
	limits := explore.Options{MaxStates: maxValueStates, MaxMemory: o.MaxMemory, Timeout: o.Timeout, Threads: o.Threads}
	return explore.FindEach(ctx, m, limits, func() func(engine.State) bool {
		read := engine.CellReader(m, b.places)
		return func(s engine.State) bool {
			b.holdsForCells(read(s))
			return b.ValuesSeen()
		}
	}).Complete
}

// AnswerRun answers the question for a recorded run, given the result of [Bound.Step]. If a value
// looks mistyped, the answer begins with a suggestion.
func (b *Bound) AnswerRun(t engine.Trace, step int) string {
	for n := 0; n < len(t.Steps) && !b.ValuesSeen(); n++ {
		b.holds(t.View(n))
	}
	return prependWarning(b.unseenValueWarning("In this run ", true), Recorded(step))
}

// unseenValueWarning returns a warning about a value of the question that no state has had, or "". It prefers a
// likely typo: a value that resembles a value which did occur. With onlyTypos, it warns only of likely typos.
func (b *Bound) unseenValueWarning(prefix string, onlyTypos bool) string {
	unknown := ""
	for _, t := range b.terms {
		values, shown := t.seen.sortedValues()
		if t.Is == Differs || len(values) == 0 || t.met.Load() {
			continue
		}
		never := prefix + fmt.Sprintf("%s is never %s.", t.Key, quote.Input(t.Value))
		meant := similarNames(t.Value, values)
		if len(meant) == 0 {
			meant = similarNames(t.Value, shown)
		}
		if len(meant) > 0 {
			return never + " Did you mean " + joinWithOr(meant) + "?"
		}
		if unknown == "" && !onlyTypos {
			unknown = never + " It is " + joinSomeValues(values) + "."
		}
	}
	return unknown
}

// prependWarning puts a warning about the question, if there is one, before its answer.
func prependWarning(doubt, answer string) string {
	if doubt == "" {
		return answer
	}
	return doubt + " The answer to the question as written: " + answer
}

// joinSomeValues joins some values for a sentence.
func joinSomeValues(values []string) string {
	const most = 6
	if len(values) <= most {
		return joinWithOr(values)
	}
	return fmt.Sprintf("%s or %d others", joinWithOr(values[:most]), len(values)-most)
}

// valueSet has the values that a cell has had, each with the words that pages show for it. It is
// safe for concurrent use.
type valueSet struct{ shown sync.Map }

func (v *valueSet) add(c engine.Cell) {
	if _, known := v.shown.Load(c.Value); !known {
		v.shown.Store(c.Value, c.DisplayText())
	}
}

// sortedValues returns the values and their words, both sorted.
func (v *valueSet) sortedValues() (values, shown []string) {
	for value, words := range v.shown.Range {
		values = append(values, value.(string))
		shown = append(shown, words.(string))
	}
	slices.Sort(values)
	slices.Sort(shown)
	return values, shown
}
