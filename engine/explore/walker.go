package explore

import (
	"slices"

	"interleave/engine"
	"interleave/engine/internal/turns"
)

// maxTail limits the length of a tail: the fair events that end a run, after its random events. Pages
// follow a tail for 500 events, and detecting a loop can take three times as many events as closing it.
const maxTail = 1500

// undecided is the value of walker.decidedAt for a property that no step has decided.
const undecided = -1

// walker executes one run at a time, and checks properties after each event.
type walker struct {
	cursor     engine.Cursor
	start      engine.State
	properties []engine.PropertyStatus
	watched    []int // the indexes of the properties that are checked
	order      turns.Order
	picker     eventPicker
	usedUp     func(engine.State) string // or nil

	events    []int // of the run
	tailStart int   // the index in events at which the tail begins
	settled   bool  // the tail has come to rest or to a loop
	isExcused bool  // the tail misses an eventually-property, but a bound of the model is used up
	decidedAt []int // for each property, the step that violates it, or that meets a reachable one

	open        []int // properties that a state may still violate, or meet for the first time
	unmetInLoop []int // recurring properties that the tail has not met since markLoopStart
}

func newWalker(m engine.Machine, properties []engine.PropertyStatus) *walker {
	w := &walker{
		cursor:     engine.NewCursor(m),
		start:      m.Start(),
		properties: properties,
		order:      turns.Of(m),
		picker:     newEventPicker(m.Events()),
		decidedAt:  make([]int, len(properties)),
	}
	for i := range properties {
		w.watched = append(w.watched, i)
	}
	return w
}

// randomRun executes the random run with the given number: at most maxDepth random events, and then
// the tail. It leaves the events in w.events. The same arguments always give the same run.
func (w *walker) randomRun(seed uint64, run, maxDepth int) {
	w.reset()
	for range w.picker.beginRun(seed, run, maxDepth) {
		event, ok := w.picker.pick(w.cursor)
		if !ok {
			break
		}
		w.applyEvent(event)
	}
	w.runTail()
}

func (w *walker) reset() {
	w.cursor.Reset(w.start)
	w.events = w.events[:0]
	w.open = w.open[:0]
	w.unmetInLoop = w.unmetInLoop[:0]
	for _, i := range w.watched {
		w.decidedAt[i] = undecided
		if !w.properties[i].Again {
			w.open = append(w.open, i)
		}
	}
	w.checkUndecidedProperties()
}

// applyEvent applies an event and checks the properties in the new state. It appends the event to
// w.events first, so that the list includes it even if the model panics.
func (w *walker) applyEvent(event int) {
	w.events = append(w.events, event)
	w.cursor.Do(event)
	w.checkUndecidedProperties()
}

// checkUndecidedProperties tests each property in w.open against the current state. It removes an
// always-property that is violated, and a reachable- or eventually-property that is met. For the first two
// kinds, it records the step in w.decidedAt. For an eventually-property, an entry there means
// "violated", which judgeLivenessAtEnd decides after the tail.
func (w *walker) checkUndecidedProperties() {
	for k := len(w.open) - 1; k >= 0; k-- {
		i := w.open[k]
		kind := w.properties[i].Kind
		if w.cursor.Fails(i) != (kind == engine.KindAlways) {
			continue
		}
		w.open = slices.Delete(w.open, k, k+1)
		if kind != engine.KindEventually {
			w.decidedAt[i] = len(w.events)
		}
	}
}

// runTail runs rounds of fair events until a round begins in the same state as an earlier one, or
// maxTail is exceeded. The rounds in between are a fair loop, or empty if the system is at rest. It
// keeps only one state to compare with, as in Brent's cycle detection.
func (w *walker) runTail() {
	w.tailStart = len(w.events)
	w.settled = false
	w.isExcused = false
	fair := w.order.After(-1)
	if w.tailStart > 0 {
		fair = w.order.After(w.events[w.tailStart-1])
	}
	for rounds := 1; len(w.events)-w.tailStart <= maxTail; rounds *= 2 {
		w.markLoopStart()
		for n := 0; n < rounds && len(w.events)-w.tailStart <= maxTail; n++ {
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
func (w *walker) runFairRound(fair []int) (moved bool) {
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
func (w *walker) markLoopStart() {
	w.cursor.Mark()
	w.unmetInLoop = w.unmetInLoop[:0]
	for _, i := range w.watched {
		if w.properties[i].Again && w.cursor.Fails(i) {
			w.unmetInLoop = append(w.unmetInLoop, i)
		}
	}
}

// judgeLivenessAtEnd judges a run that has come to rest or to a loop. Each eventually-property that
// is still unmet is violated, unless a used-up bound excuses the run.
func (w *walker) judgeLivenessAtEnd() {
	w.settled = true
	isMissed := len(w.unmetInLoop) > 0 || slices.ContainsFunc(w.open, func(i int) bool { return w.properties[i].Kind == engine.KindEventually })
	w.isExcused = isMissed && w.usedUp != nil && w.usedUp(w.cursor.State()) != ""
	if w.isExcused {
		return
	}
	for _, i := range w.open {
		if w.properties[i].Kind == engine.KindEventually {
			w.decidedAt[i] = len(w.events)
		}
	}
	for _, i := range w.unmetInLoop {
		w.decidedAt[i] = len(w.events)
	}
}
