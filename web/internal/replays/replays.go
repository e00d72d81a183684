// Package replays makes replays of long runs quick: a run goes on from the nearest state of one
// that was asked for lately. The result is always that of a replay from the start.
package replays

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/compare"
)

// Limits of what is kept. A step takes about 2 KB, most of them its verdicts.
const (
	mostSteps    = 20_000 // of all schedules; the longest has 2,000
	mostMachines = 100
)

// Replays are those that were asked for lately. Any number of requests may ask at once.
type Replays struct {
	steps   kept[engine.Setup, engine.Step]
	changes kept[engine.Setup, changes]
	alike   kept[[2]engine.Setup, bool]

	mu       sync.Mutex
	machines map[engine.Setup]engine.Machine
}

// New keeps nothing yet.
func New() *Replays { return keeping(mostSteps) }

func keeping(steps int) *Replays {
	return &Replays{steps: kept[engine.Setup, engine.Step]{most: steps}, changes: kept[engine.Setup, changes]{most: steps}, alike: kept[[2]engine.Setup, bool]{most: steps}, machines: map[engine.Setup]engine.Machine{}}
}

// Of replays a schedule in a setup, as engine.Replay does. The trace is shared: nobody may
// change its steps.
func (r *Replays) Of(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	m := r.machine(setup)
	return engine.Trace{Machine: m, Steps: r.steps.of(setup, schedule, func(known []engine.Step) []engine.Step {
		if len(known) == 0 {
			return engine.Replay(m, schedule).Steps
		}
		return engine.Trace{Machine: m, Steps: known}.Further(schedule[len(known)-1:]).Steps
	})}
}

// machine is that of a setup. To build one takes as long as some hundred steps.
func (r *Replays) machine(setup engine.Setup) engine.Machine {
	r.mu.Lock()
	m, ok := r.machines[setup]
	r.mu.Unlock()
	if ok {
		return m
	}
	m = setup.Machine()
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.machines) >= mostMachines {
		clear(r.machines) // those in use are soon back
	}
	r.machines[setup] = m
	return m
}

// Pair replays a schedule in two setups, and knows how long both show the same.
func (r *Replays) Pair(a, b engine.Setup, schedule engine.Schedule) compare.Pair {
	p := compare.Pair{A: r.Of(a, schedule), B: r.Of(b, schedule)}
	alike := r.alike.of([2]engine.Setup{a, b}, schedule, func(known []bool) []bool {
		all := slices.Clip(known)
		for n := len(known); n <= len(schedule); n++ {
			all = append(all, (n == 0 || all[n-1]) && p.Alike(n))
		}
		return all
	})
	if p.Same = slices.Index(alike, false); p.Same < 0 {
		p.Same = len(alike)
	}
	return p
}

// changes are the steps that changed the cells of a view last, in the order of its cells. 0:
// none did.
type changes []int16

// Changed returns the step that changed a cell last, up to step k of a schedule, by the cell's
// key. A cell that never changed is missing.
func (r *Replays) Changed(setup engine.Setup, schedule engine.Schedule, k int) map[string]int {
	t := r.Of(setup, schedule)
	all := r.changes.of(setup, schedule, func(known []changes) []changes {
		before := values(t.View(max(0, len(known)-1)))
		if len(known) == 0 {
			known = []changes{make(changes, len(before))}
		}
		all := slices.Clip(known)
		for n := len(known); n <= t.Len(); n++ {
			last := all[n-1]
			if t.Steps[n].State != t.Steps[n-1].State || len(t.Steps[n].Effects.Counted) > 0 {
				last = slices.Clone(last)
				now := values(t.View(n))
				for i := range now {
					if now[i] != before[i] {
						last[i] = int16(n)
					}
				}
				before = now
			}
			all = append(all, last)
		}
		return all
	})
	changed, i := map[string]int{}, 0
	for c := range t.View(k).Cells() {
		if n := all[k][i]; n > 0 {
			changed[c.Full()] = int(n)
		}
		i++
	}
	return changed
}

// values are a view's values in order.
func values(v engine.View) (all []string) {
	for c := range v.Cells() {
		all = append(all, c.Value)
	}
	return all
}
