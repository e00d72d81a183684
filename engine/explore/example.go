package explore

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore/internal/walk"
)

// shorteningSteps limits the events replayed to shorten one example, so that an interrupted
// simulation returns soon.
const shorteningSteps = 400_000

// answerFromShortestRun fills in a with the number of random runs that violate or meet a property, and
// the shortest schedule that it can make from the ones kept. If there are none, a stays unknown.
func (s *simulation) answerFromShortestRun(property int, a *PropertyResult) {
	found := s.total.properties[property]
	a.Runs = found.runs
	if a.Runs == 0 {
		return
	}
	var best []int
	var tail int
	w := s.newWalker()
	w.Watched = []int{property}
	for i, e := range found.examples {
		w.RandomRun(s.options.Seed, e.run, s.options.MaxDepth)
		if w.InevitableAt[property] != e.steps {
			panic(nondeterminismPanic())
		}
		if f := engine.CatchPanic(func() { shortenRun(w, property) }); f != nil { // shortening tries new runs, which may panic
			panic(s.locatePanicByReplay(f, w.Events))
		}
		if i == 0 || len(w.Events) < len(best) {
			best = slices.Clone(w.Events)
			tail = w.TailStart
		}
	}
	s.replayAndAudit(best, map[int]bool{})
	s.confirmByReplay(s.toSchedule(best), tail, property, a)
}

// shortenRun removes events from the walker's run as long as it still violates or meets the property, and
// leaves the result in the walker. For an eventually-property, each attempt gets a new tail.
func shortenRun(w *walk.Walker, property int) {
	needed := w.InevitableAt[property]
	if w.Properties[property].Kind == engine.KindEventually {
		needed = w.TailStart
	}
	t := trimmer{eventsLeft: shorteningSteps}
	t.try = func(events []int) ([]int, bool) {
		w.ReplayUntilDecided(events, property)
		t.eventsLeft -= len(w.Events) - w.TailStart
		return slices.Clone(w.Events[:w.TailStart]), w.InevitableAt[property] != walk.Undecided
	}
	w.ReplayUntilDecided(t.removePairs(t.minimize(slices.Clone(w.Events[:needed]))), property)
}

// confirmByReplay replays schedule with [engine.Replay], as pages do, and sets a's verdict,
// schedule and reason for the given property. The tail, which begins at step tail, is cut where its
// loop first closes. It panics if the replay does not violate or meet the property.
func (s *simulation) confirmByReplay(schedule engine.Schedule, tail, property int, a *PropertyResult) {
	trace := engine.Replay(s.machine, schedule)
	seen := map[engine.State]bool{}
	for n, step := range trace.Steps {
		if !step.Happened() {
			break
		}
		if mayEnd := n == trace.Len() || n >= tail && seen[step.State]; !mayEnd {
			seen[step.State] = true
			continue
		}
		run := engine.Trace{Machine: s.machine, Steps: trace.Steps[:n+1]}
		if outcome := run.Finalized().Steps[n].Properties[property].Result; outcome == engine.Violated || outcome == engine.Reached {
			a.Verdict = outcome
			a.Schedule = schedule[:n]
			a.Reason = step.Properties[property].Reason
			if a.Kind == engine.KindEventually {
				a.Finish, a.Loop = run.Finish()
			}
			return
		}
	}
	panic(nondeterminismPanic())
}

func (s *simulation) toSchedule(events []int) engine.Schedule {
	schedule := make(engine.Schedule, len(events))
	for i, e := range events {
		schedule[i] = s.machine.Events()[e].Event
	}
	return schedule
}
