package analysis

import (
	"slices"
	"strconv"

	"interleave/engine"
)

// A system has halted if it cannot go on by itself: see [engine.Ending.Halted]. This file finds what it waits for.

func isElection(e engine.EventInfo) bool { return !e.Fair && e.Sign == engine.Election }

// findEndOfHalt returns what a run waits for whose tail ends in a halt.
//
// An election comes before the end of a fault, even if the bound on terms forbids that election. Say that the leader of
// three nodes is partitioned. The other two are a majority, so it would be wrong to say that they wait for the leader.
func (ext *ExtendedRun) findEndOfHalt(replay Replayer) wait {
	if ext.awaitsElection() {
		return wait{event: anElection}
	}
	w := newWalker(ext.Trace.Machine)
	end := ext.Trace.Steps[ext.Trace.Len()].State
	halt := ext.halt(end)
	laxer := ext.haltsWithHigherBounds(replay)
	if slices.ContainsFunc(laxer, haltedRun.canElect) {
		return wait{event: anElection, needsSetting: true}
	}

	remedies := w.findRemedies(end)
	for _, m := range remedies {
		if ext.halt(m.state) != halt {
			return ext.waitForRemedy(m)
		}
	}
	if len(remedies) == 0 {
		return wait{}
	}

	// No single remedy is enough.
	repaired := haltedRun{walker: w, state: end, halt: ext.halt}.withoutFaults()
	switch {
	case !ext.halt(repaired.state).holds:
		return ext.waitForRemedy(remedies[0])
	case repaired.canElect():
		return wait{event: anElection}
	case slices.ContainsFunc(laxer, func(r haltedRun) bool { return r.withoutFaults().canElect() }):
		return wait{event: anElection, needsSetting: true}
	}
	return wait{}
}

// A haltedRun is the last state of a run that has halted, in one setup.
type haltedRun struct {
	*walker
	state engine.State
	halt  func(engine.State) condition
}

// canElect reports whether an election would end the halt.
func (r haltedRun) canElect() bool {
	return slices.ContainsFunc(r.successors(r.state, r.allEvents()), func(m move) bool {
		return isElection(r.events[m.event]) && !r.halt(m.state).holds
	})
}

// withoutFaults returns r after all its faults have ended, and the tail has followed.
func (r haltedRun) withoutFaults() haltedRun {
	if remedies := r.findRemedies(r.state); len(remedies) > 0 {
		path, _ := r.endFaults(remedies)
		r.state = path[len(path)-1].state
	}
	return r
}

// haltsWithHigherBounds replays ext with one numeric setting raised at a time. It returns the replays that take the same
// events and end in the same halt. A number that is no bound, such as the size of the cluster, changes one or the other.
func (ext *ExtendedRun) haltsWithHigherBounds(replay Replayer) (all []haltedRun) {
	if !slices.ContainsFunc(ext.Trace.Machine.Events(), isElection) {
		return nil
	}
	halt := ext.halt(ext.Trace.Steps[ext.Trace.Len()].State)
	for _, setup := range raiseEachNumber(ext.Setup) {
		_ = engine.CatchPanic(func() { // a panic is reported if the reader opens that setup
			start := replay(setup, nil)
			r := haltedRun{walker: newWalker(start.Machine), state: start.Steps[0].State}
			for _, step := range ext.Trace.Steps[1:] {
				next, happens := r.quiet.Next(r.state, step.Event)
				if happens != step.Happened() {
					return
				}
				r.state = next
			}
			declared := newDeclarations(setup, start.Steps[0].Properties)
			r.halt = declared.halt
			if r.halt(r.state) == halt {
				all = append(all, r)
			}
		})
	}
	return all
}

// raiseEachNumber returns a setup for each numeric setting that has a higher choice, with the next such choice.
func raiseEachNumber(setup engine.Setup) (all []engine.Setup) {
	for _, sw := range setup.Scenario().Settings {
		now, err := strconv.Atoi(setup.Get(sw.Key))
		if err != nil {
			continue
		}
		var higher []int
		for _, choice := range sw.Choices {
			if n, err := strconv.Atoi(choice.Key); err == nil && n > now {
				higher = append(higher, n)
			}
		}
		if higher == nil {
			continue
		}
		if raised, err := setup.With(engine.Assignment{Key: sw.Key, Choice: strconv.Itoa(slices.Min(higher))}); err == nil {
			all = append(all, raised)
		}
	}
	return all
}

// stopsForElection reports whether the tail ends only because nobody starts an election that the settings allow. That
// is also so if a client keeps retrying meanwhile.
func (ext *ExtendedRun) stopsForElection() bool {
	isAwaited := ext.finalWait().holds && ext.awaited == wait{event: anElection}
	switch ext.Stop {
	case AtRest:
		return isAwaited || ext.awaitsElection()
	case InLoop:
		return isAwaited
	}
	return false
}

// awaitsElection reports whether the tail ends in a halt that an election would end.
func (ext *ExtendedRun) awaitsElection() bool {
	end := ext.Trace.Steps[ext.Trace.Len()].State
	if !ext.halt(end).holds {
		return false
	}
	return resultOrZero(haltedRun{walker: newWalker(ext.Trace.Machine), state: end, halt: ext.halt}.canElect)
}
