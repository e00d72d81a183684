package explore

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/explore/internal/walk"
)

// keptExamples is how many runs are shortened for each property. Shortening often ends in a local
// minimum, so the best of several is much shorter than one.
const keptExamples = 8

// tally sums up random runs. The sum does not depend on their order.
type tally struct {
	runs, steps, unsettled int
	atBound                int
	longest                int // the number of steps in the longest run
	properties             []propertyTally
	panicked               *engine.Panic // of the first run in which the model panicked
	failedRun              int
}

// propertyTally counts the runs that violate a property, or meet a reachable one.
type propertyTally struct {
	runs     int
	examples []example // the shortest of those runs, shortest first
}

// example identifies a run that violates or meets a property. The run's number and the seed reproduce it.
type example struct{ steps, run int }

func newTally(properties int) tally { return tally{properties: make([]propertyTally, properties)} }

func (t *tally) clear() {
	for i := range t.properties {
		t.properties[i] = propertyTally{examples: t.properties[i].examples[:0]}
	}
	*t = tally{properties: t.properties}
}

// addRun adds to t's counts the random run that w has just made. run is its number, by which it can
// be repeated.
func (t *tally) addRun(run int, w *walk.Walker) {
	t.runs++
	t.steps += len(w.Events)
	t.longest = max(t.longest, len(w.Events))
	if !w.IsSettled {
		t.unsettled++
	}
	if w.IsExcused {
		t.atBound++
	}
	for i, step := range w.InevitableAt {
		if step != walk.Undecided {
			t.properties[i].runs++
			t.properties[i].keepIfShort(example{step, run})
		}
	}
}

func (t *tally) merge(other *tally) {
	t.runs += other.runs
	t.steps += other.steps
	t.unsettled += other.unsettled
	t.atBound += other.atBound
	t.longest = max(t.longest, other.longest)
	for i, property := range other.properties {
		t.properties[i].runs += property.runs
		for _, e := range property.examples {
			t.properties[i].keepIfShort(e)
		}
	}
	if other.panicked != nil && (t.panicked == nil || other.failedRun < t.failedRun) {
		t.panicked = other.panicked
		t.failedRun = other.failedRun
	}
}

// keepIfShort adds e to t.examples if it is among the keptExamples shortest runs so far.
func (t *propertyTally) keepIfShort(e example) {
	at, _ := slices.BinarySearchFunc(t.examples, e, func(a, b example) int {
		return cmp.Or(cmp.Compare(a.steps, b.steps), cmp.Compare(a.run, b.run))
	})
	if at < keptExamples {
		t.examples = slices.Insert(t.examples[:min(len(t.examples), keptExamples-1)], at, e)
	}
}
