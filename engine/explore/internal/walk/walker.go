// Package walk makes the random runs of a simulation, one at a time.
package walk

import (
	"slices"

	"interleave/engine"
	"interleave/engine/internal/turns"
)

// maxTail limits the length of a tail: the fair events that end a run, after its random events. Pages
// follow a tail for 500 events, and detecting a loop can take three times as many events as closing it.
const maxTail = 1500

// Undecided is the value of Walker.InevitableAt for a property that no step has decided.
const Undecided = -1

// Walker executes one run at a time, and checks properties after each event.
type Walker struct {
	cursor     engine.Cursor
	Start      engine.State
	Properties []engine.PropertyStatus
	Watched    []int // the indexes of the properties that are checked
	order      turns.Order
	picker     eventPicker
	UsedUp     func(engine.State) string // or nil

	Events       []int // of the run
	TailStart    int   // the index in Events at which the tail begins
	IsSettled    bool  // the tail has come to rest or to a loop
	IsExcused    bool  // the tail misses an eventually-property, but a bound of the model is used up
	InevitableAt []int // for each property, the step that violates it, or that meets a reachable one

	open        []int // properties that a state may still violate, or meet for the first time
	unmetInLoop []int // recurring properties that the tail has not met since markLoopStart
}

// New returns a walker that watches all properties. They are the verdicts in the first state.
func New(m engine.Machine, properties []engine.PropertyStatus) *Walker {
	w := &Walker{
		cursor:       engine.NewCursor(m),
		Start:        m.Start(),
		Properties:   properties,
		order:        turns.Of(m),
		picker:       newEventPicker(m.Events()),
		InevitableAt: make([]int, len(properties)),
	}
	for i := range properties {
		w.Watched = append(w.Watched, i)
	}
	return w
}

// RandomRun executes the random run with the given number: at most maxDepth random events, and then
// the tail. It leaves the events in w.Events. The same arguments always give the same run.
func (w *Walker) RandomRun(seed uint64, run, maxDepth int) {
	w.reset()
	for range w.picker.beginRun(seed, run, maxDepth) {
		event, ok := w.picker.pick(w.cursor)
		if !ok {
			break
		}
		w.applyEvent(event)
	}
	w.RunTail()
}

func (w *Walker) reset() {
	w.cursor.Reset(w.Start)
	w.Events = w.Events[:0]
	w.open = w.open[:0]
	w.unmetInLoop = w.unmetInLoop[:0]
	for _, i := range w.Watched {
		w.InevitableAt[i] = Undecided
		if !w.Properties[i].Again {
			w.open = append(w.open, i)
		}
	}
	w.checkUndecidedProperties()
}

// applyEvent applies an event and checks the properties in the new state. It appends the event to
// w.Events first, so that the list includes it even if the model panics.
func (w *Walker) applyEvent(event int) {
	w.Events = append(w.Events, event)
	w.cursor.Do(event)
	w.checkUndecidedProperties()
}

// checkUndecidedProperties tests each property in w.open against the current state. It removes an
// always-property that is violated, and a reachable- or eventually-property that is met. For the first two
// kinds, it records the step in w.InevitableAt. For an eventually-property, an entry there means
// "violated", which judgeLivenessAtEnd decides after the tail.
func (w *Walker) checkUndecidedProperties() {
	for k := len(w.open) - 1; k >= 0; k-- {
		i := w.open[k]
		kind := w.Properties[i].Kind
		if w.cursor.Fails(i) != (kind == engine.KindAlways) {
			continue
		}
		w.open = slices.Delete(w.open, k, k+1)
		if kind != engine.KindEventually {
			w.InevitableAt[i] = len(w.Events)
		}
	}
}

// RunTail runs rounds of fair events until a round begins in the same state as an earlier one, or
// maxTail is exceeded. The rounds in between are a fair loop, or empty if the system is at rest. It
// keeps only one state to compare with, as in Brent's cycle detection.
func (w *Walker) RunTail() {
	w.TailStart = len(w.Events)
	w.IsSettled = false
	w.IsExcused = false
	fair := w.order.After(-1)
	if w.TailStart > 0 {
		fair = w.order.After(w.Events[w.TailStart-1])
	}
	for rounds := 1; len(w.Events)-w.TailStart <= maxTail; rounds *= 2 {
		w.markLoopStart()
		for n := 0; n < rounds && len(w.Events)-w.TailStart <= maxTail; n++ {
			if !w.runFairRound(fair) {
				w.markLoopStart() // no fair event is enabled, so the run stays in this state
			}
			if w.cursor.AtMark() {
				w.judgeLivenessAtEnd()
				return
			}
		}
	}
}

// runFairRound applies each of the given fair events once, in order, if it is enabled. It reports
// whether it applied any.
func (w *Walker) runFairRound(fair []int) (moved bool) {
	for _, event := range fair {
		if !w.cursor.Allows(event) {
			continue
		}
		w.applyEvent(event)
		moved = true
		for k := len(w.unmetInLoop) - 1; k >= 0; k-- {
			if !w.cursor.Fails(w.unmetInLoop[k]) {
				w.unmetInLoop = slices.Delete(w.unmetInLoop, k, k+1)
			}
		}
	}
	return moved
}

// markLoopStart remembers the current state as the possible start of a loop.
func (w *Walker) markLoopStart() {
	w.cursor.Mark()
	w.unmetInLoop = w.unmetInLoop[:0]
	for _, i := range w.Watched {
		if w.Properties[i].Again && w.cursor.Fails(i) {
			w.unmetInLoop = append(w.unmetInLoop, i)
		}
	}
}

// judgeLivenessAtEnd judges a run that has come to rest or to a loop. Each eventually-property that
// is still unmet is violated, unless a used-up bound excuses the run.
func (w *Walker) judgeLivenessAtEnd() {
	w.IsSettled = true
	isMissed := len(w.unmetInLoop) > 0 || slices.ContainsFunc(w.open, func(i int) bool { return w.Properties[i].Kind == engine.KindEventually })
	w.IsExcused = isMissed && w.UsedUp != nil && w.UsedUp(w.cursor.State()) != ""
	if w.IsExcused {
		return
	}
	for _, i := range w.open {
		if w.Properties[i].Kind == engine.KindEventually {
			w.InevitableAt[i] = len(w.Events)
		}
	}
	for _, i := range w.unmetInLoop {
		w.InevitableAt[i] = len(w.Events)
	}
}

// ReplayUntilDecided replays events, skipping disabled ones, until the property is violated or met. For
// an eventually-property it then adds the tail.
func (w *Walker) ReplayUntilDecided(events []int, property int) {
	w.reset()
	for _, event := range events {
		if w.InevitableAt[property] != Undecided {
			break
		}
		if w.cursor.Allows(event) {
			w.applyEvent(event)
		}
	}
	w.TailStart = len(w.Events)
	if w.Properties[property].Kind == engine.KindEventually {
		w.RunTail()
	}
}

// State returns the state at the end of the run.
func (w *Walker) State() engine.State { return w.cursor.State() }

// ReplayEnabled replays events from the start, skipping disabled ones. It adds no tail.
func (w *Walker) ReplayEnabled(events []int) {
	w.reset()
	for _, event := range events {
		if w.cursor.Allows(event) {
			w.applyEvent(event)
		}
	}
}

// CanBeginWith reports whether an event can happen at the start. It discards the current run.
func (w *Walker) CanBeginWith(event int) bool {
	w.reset()
	return w.cursor.Allows(event)
}
