package explore

import (
	"slices"

	"interleave/engine"
)

// shorteningSteps limits the events replayed to shorten one example, so that an interrupted
// simulation returns soon.
const shorteningSteps = 400_000

// answerFromShortestRun fills in a with the number of random runs that violate or meet a property, and
// the shortest schedule that it can make from the ones kept. If there are none, a stays unknown.
func (s *simulation) answerFromShortestRun(property int, a *Answer) {
	found := s.total.properties[property]
	a.Runs = found.runs
	if a.Runs == 0 {
		return
	}
	var best []int
	var tail int
	w := s.newWalker()
	w.watched = []int{property}
	for i, e := range found.examples {
		w.randomRun(s.options.Seed, e.run, s.options.MaxDepth)
		if w.decidedAt[property] != e.steps {
			panic(nondeterminismPanic())
		}
		if f := engine.Contain(func() { w.shortenRun(property) }); f != nil { // shortening tries new runs, which may panic
			panic(s.locatePanicByReplay(f, w.events))
		}
		if i == 0 || len(w.events) < len(best) {
			best = slices.Clone(w.events)
			tail = w.tailStart
		}
	}
	s.replayAndAudit(best, map[int]bool{})
	s.confirmByReplay(s.toSchedule(best), tail, property, a)
}

// shortenRun removes events from the walker's run as long as it still violates or meets the property, and
// leaves the result in the walker. For an eventually-property, each attempt gets a new tail.
func (w *walker) shortenRun(property int) {
	needed := w.decidedAt[property]
	if w.properties[property].Kind == engine.KindEventually {
		needed = w.tailStart
	}
	t := trimmer{eventsLeft: shorteningSteps}
	t.try = func(events []int) ([]int, bool) {
		w.replayUntilDecided(events, property)
		t.eventsLeft -= len(w.events) - w.tailStart
		return slices.Clone(w.events[:w.tailStart]), w.decidedAt[property] != undecided
	}
	w.replayUntilDecided(t.removePairs(t.minimize(slices.Clone(w.events[:needed]))), property)
}

// replayUntilDecided replays events, skipping disabled ones, until the property is violated or met. For
// an eventually-property it then adds the tail.
func (w *walker) replayUntilDecided(events []int, property int) {
	w.reset()
	for _, event := range events {
		if w.decidedAt[property] != undecided {
			break
		}
		if w.cursor.Allows(event) {
			w.applyEvent(event)
		}
	}
	w.tailStart = len(w.events)
	if w.properties[property].Kind == engine.KindEventually {
		w.runTail()
	}
}

// confirmByReplay replays schedule with [engine.Replay], as pages do, and sets a's verdict,
// schedule and reason for the given property. The tail, which begins at step tail, is cut where its
// loop first closes. It panics if the replay does not violate or meet the property.
func (s *simulation) confirmByReplay(schedule engine.Schedule, tail, property int, a *Answer) {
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
		if outcome := run.Ended().Steps[n].Verdicts[property].Outcome; outcome == engine.Broken || outcome == engine.Reached {
			a.Verdict = outcome
			a.Schedule = schedule[:n]
			a.Reason = step.Verdicts[property].Reason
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
