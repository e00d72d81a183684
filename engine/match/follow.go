package match

import (
	"context"
	"fmt"

	"interleave/engine"
	"interleave/engine/internal/yield"
	"interleave/engine/statespace"
)

// Danger is an invariant that no fitting schedule violates, but that can be violated after such a schedule ends.
type Danger struct {
	Name     string
	Title    string
	Events   int             // the number of events from the last explained line to the violation
	Schedule engine.Schedule // a fitting schedule, continued with the shortest sequence of events to the violation
}

// Ahead holds what can follow the schedules that fit.
type Ahead struct {
	Dangers []Danger
	Every   bool // the search continued from all fitting schedules, not just from the one that is shown
	Within  int  // how many events ahead the search looked; -1 if it was complete
	Left    int  // the number of end states from which it did not search, because a limit was reached
}

// scheduleEnd is a state in which a schedule that fits ends, with a shortest path to it.
type scheduleEnd struct {
	state engine.State
	path  []int32
}

const (
	maxStatesPerEnd    = 100_000 // states explored after the end of one schedule
	maxStatesOfAllEnds = 400_000 // states explored after all ends together
	maxFutureBytes     = 1 << 30 // bytes of these states
	chunk              = 256     // states that are expanded together
)

// future holds the states that were explored after the end of a schedule.
type future struct {
	statespace.Space
	events   []engine.EventInfo
	depth    []int // for each state, the number of events that lead to it
	within   int   // if the search is incomplete, the depth that it reached
	complete bool
}

// Follow searches what can come after the schedules that fit. It ends soon after ctx.
func (f *Fit) Follow(ctx context.Context) Ahead {
	m := f.search.states.machine
	kept := f.unviolatedProperties(m)
	found := map[int]Danger{}
	a := Ahead{Every: f.Every, Within: -1}
	covered := make([]bool, len(f.ends))
	left := maxStatesOfAllEnds
	for i, e := range f.ends {
		switch {
		case covered[i]:
			continue
		case left <= 0 || yield.Stopped(ctx):
			a.Left++
			continue
		}
		after := exploreFuture(ctx, m, e.state, min(left, maxStatesPerEnd))
		left -= after.Len()
		for p, events := range after.shortestViolations(kept) {
			if d, known := found[p]; !known || len(events) < d.Events {
				found[p] = Danger{
					Name:     kept[p].Property,
					Title:    kept[p].Title,
					Events:   len(events),
					Schedule: append(f.search.scheduleOfPath(e.path), events...),
				}
			}
		}
		a.limitToSearchDepth(after.within, after.complete)
		for j := i + 1; j < len(f.ends); j++ { // an end that was reached from this one may need no search of its own
			if n, reached := after.Find(f.ends[j].state); reached && (after.complete || 2*after.depth[n] <= after.within) {
				covered[j] = true
				a.limitToSearchDepth(after.within-after.depth[n], after.complete)
			}
		}
	}
	for p := range kept {
		if d, violated := found[p]; violated {
			a.Dangers = append(a.Dangers, d)
		}
	}
	return a
}

// limitToSearchDepth lowers a.Within to the depth of a search, unless that search was complete.
func (a *Ahead) limitToSearchDepth(events int, complete bool) {
	if !complete && (a.Within < 0 || events < a.Within) {
		a.Within = events
	}
}

// unviolatedProperties returns a verdict for each property of the machine. Only invariants that no fitting schedule
// is known to violate keep their verdict. All other verdicts are zero.
func (f *Fit) unviolatedProperties(m engine.Machine) []engine.PropertyStatus {
	violated := map[string]bool{}
	for _, p := range f.Properties {
		violated[p.Name] = p.Violated != None
	}
	for _, step := range engine.Replay(m, f.Schedule).Steps {
		for _, v := range step.Properties {
			violated[v.Property] = violated[v.Property] || v.Result == engine.Violated
		}
	}
	all := m.Check(m.Start())
	for i, v := range all {
		if v.Kind != engine.KindAlways || violated[v.Property] {
			all[i] = engine.PropertyStatus{}
		}
	}
	return all
}

func exploreFuture(ctx context.Context, m engine.Machine, from engine.State, most int) future {
	f := future{Space: m.Space(from, statespace.Limits{States: most, Bytes: maxFutureBytes}), events: m.Events(), depth: []int{0}}
	worker := f.Worker()
	for first := 0; first < f.Len() && f.Full() == statespace.NotFull && !yield.Stopped(ctx); first = f.Expanded() {
		worker.Expand(first, min(first+chunk, f.Len()))
		worker.Commit()
	}
	for n := 1; n < f.Len(); n++ {
		parent, _ := f.Parent(n)
		f.depth = append(f.depth, f.depth[parent]+1)
	}
	f.complete = f.Expanded() == f.Len()
	if !f.complete {
		f.within = f.depth[f.Expanded()]
	}
	return f
}

// shortestViolations returns a shortest counterexample for each property in kept that can be violated. The key is
// the property's position.
func (f future) shortestViolations(kept []engine.PropertyStatus) map[int]engine.Schedule {
	all := map[int]engine.Schedule{}
	for i, count := range f.Worker().Judge(0, f.Len()).Properties {
		if kept[i].Property != "" && count.States > 0 {
			all[i] = f.scheduleTo(count.First)
		}
	}
	return all
}

// scheduleTo returns a shortest schedule to state n.
func (f future) scheduleTo(n int) engine.Schedule {
	schedule := make(engine.Schedule, f.depth[n])
	for i := len(schedule) - 1; i >= 0; i-- {
		var event int
		n, event = f.Parent(n)
		schedule[i] = f.events[event].Event
	}
	return schedule
}

// Sentence returns the heading above the list of dangers. If there are none, it does not claim that the cluster
// is safe, because a cluster can do things that the run's settings leave out.
func (a Ahead) Sentence() string {
	switch {
	case a.Dangers == nil:
		return "The run ends at the last line that it explains. It says nothing about what came after"
	case a.Every:
		return "What can happen after a run that fits"
	}
	return "What can happen after this run"
}

// Sentence says when the property can be violated.
func (d Danger) Sentence() string {
	return fmt.Sprintf("“%s” can be violated %s later", d.Title, countWithNoun(d.Events, "event"))
}
