package engine

import "slices"

// batchSize is how many successors are looked up together, so that the waits
// for memory overlap.
const batchSize = 256

// A worker is the [Worker] of a space. It keeps new states until its turn comes, and then adds
// them.
type worker[S comparable] struct {
	space *space[S]
	seen  stateSet[S] // a snapshot of the space, for lookups outside the worker's turn

	first, last int
	end         int            // the states from first up to here fit into the space
	hasTurn     bool           // all states before the range are committed
	summaries   []stateSummary // one for each state of the range
	targets     []uint32       // with Limits.Edges, the target of each transition
	totals      Totals

	current   int // the state that is judged or expanded
	parent    S   // a copy of the state being expanded, to detect a guard that writes
	waiting   int // successors that are not looked up yet
	states    [batchSize]S
	successor [batchSize]successor
	slots     [batchSize]uint32 // for each successor, the first slot that is empty or matches its hash
	numbers   [batchSize]uint32 // the state number in that slot, plus one
	missing   [batchSize]uint16 // positions of the successors that were not found at once
	touched   byte

	candidates []uint16 // room for the events that pass the filter
	happened   []bool   // for each event, whether the audit has an observation of it

	deferred        []S         // successors that were not found, kept until the worker's turn
	deferredOrigins []successor // the origin of each deferred state
}

// A successor holds the hash and the origin of a state that an event has led to.
type successor struct {
	hash   uint64
	parent uint32
	edge   uint32 // its place in targets
}

func (s *space[S]) Worker() Worker {
	w := &worker[S]{space: s, candidates: make([]uint16, len(s.steps)), happened: make([]bool, len(s.steps))}
	w.totals.Properties = make([]Count, len(s.machine.model.Properties))
	return w
}

func (w *worker[S]) Judge(first, end int) Totals {
	w.resetTotals()
	defer w.repanicWithCulprit()
	for n := first; n < end; n++ {
		w.current, w.parent = n, *w.space.found.states.at(n)
		w.checkProperties(n, &w.parent)
	}
	return w.totals
}

func (w *worker[S]) resetTotals() {
	counts := w.totals.Properties
	for i := range counts {
		counts[i] = Count{First: -1}
	}
	w.totals = Totals{Properties: counts}
}

// checkProperties evaluates the properties in state n, counts the results, and returns the state's
// marks.
func (w *worker[S]) checkProperties(n int, s *S) (g stateSummary) {
	judged := w.space.checks
	for i := range judged {
		j := &judged[i]
		if j.fails(s).Well() == j.usual {
			continue
		}
		g |= j.mark
		if !j.counted {
			continue
		}
		c := &w.totals.Properties[j.property]
		if c.States++; c.First < 0 {
			c.First = n
		}
	}
	return g
}

func (w *worker[S]) Expand(first, end int) {
	w.first, w.last, w.end, w.hasTurn = first, end, end, false
	w.summaries, w.targets, w.deferred, w.deferredOrigins, w.waiting = w.summaries[:0], w.targets[:0], w.deferred[:0], w.deferredOrigins[:0], 0
	w.resetTotals()
	w.refreshSnapshot()
	defer w.repanicWithCulprit()
	for n := first; n < w.end; n++ {
		w.current = n
		w.expandState(n)
	}
	w.flushBatch()
}

// expandState computes the successors of state n. It calls all guards for one state, then for the
// next. To call one guard for 64 states was no faster. A cache of their results would not be
// either: guards read too many different values.
func (w *worker[S]) expandState(n int) {
	parent, stored, sampled := &w.parent, w.seen.states.at(n), isSampled(n)
	*parent = *stored
	g := w.checkProperties(n, parent)
	for _, i := range w.space.filterSteps(parent, w.candidates) {
		step := &w.space.steps[i]
		if !step.unless(parent, step.at).Well() {
			continue
		}
		next := &w.states[w.waiting]
		*next = *parent
		step.do(next, step.at, nil)
		if sampled || !w.happened[i] {
			w.space.recordObservation(observation{state: n, step: int(i), result: w.space.hash.hashState(next), isFirst: !w.happened[i]})
			w.happened[i] = true
		}
		w.successor[w.waiting] = successor{parent: uint32(n), edge: uint32(w.totals.Transitions)}
		w.totals.Transitions++
		g = (g + 2) | step.fair
		if w.waiting++; w.waiting == batchSize {
			w.flushBatch()
		}
	}
	if *parent != *stored {
		panic(stateWritten{})
	}
	if sampled {
		w.space.recordObservation(observation{state: n, step: rulesStep, result: uint64(g)})
	}
	w.summaries = append(w.summaries, g)
	if g.eventCount() == 0 {
		w.totals.Ends++
	}
}

// refreshSnapshot updates the worker's snapshot of the space, and begins its turn if that has come.
func (w *worker[S]) refreshSnapshot() {
	if w.hasTurn {
		return
	}
	w.hasTurn = w.space.Expanded() == w.first
	w.seen = w.space.snapshot()
	if w.hasTurn {
		w.addDeferred()
	}
}

// flushBatch hashes the waiting successors and resolves them.
func (w *worker[S]) flushBatch() {
	w.refreshSnapshot()
	f := &w.seen
	if w.hasTurn {
		f = &w.space.found
	}
	if w.space.limits.Edges {
		w.targets = slices.Grow(w.targets, w.waiting)[:len(w.targets)+w.waiting]
	}
	for i := range w.waiting {
		w.successor[i].hash = w.space.hash.hashState(&w.states[i])
	}
	w.resolveBatch(f, w.states[:w.waiting], w.successor[:w.waiting])
	if w.hasTurn {
		w.space.publish()
	}
	w.waiting = 0
}

// resolveBatch looks up at most batchSize successors. It adds the new ones in the worker's turn,
// and defers them otherwise.
func (w *worker[S]) resolveBatch(f *stateSet[S], states []S, about []successor) {
	w.prefetch(f, about)
	size := len(f.index.slots)
	for _, i := range w.missing[:w.matchFirstCandidates(f, states, about)] {
		at := int(w.slots[i])
		if len(f.index.slots) != size { // it has grown
			at = f.index.firstSlot(about[i].hash)
		}
		if w.hasTurn && w.hasRoom() {
			w.addSuccessor(&states[i], &about[i], at)
		} else if !w.hasTurn {
			w.deferSuccessor(&states[i], &about[i], at)
		}
	}
}

// prefetch loads the memory that the lookup of each successor will read. The loads are independent
// and the loops short, so the processor overlaps them.
func (w *worker[S]) prefetch(f *stateSet[S], about []successor) {
	w.touched += f.index.prefetch(about)
	for i := range about {
		at, slot := f.index.findCandidate(f.index.firstSlot(about[i].hash), about[i].hash)
		w.slots[i], w.numbers[i] = uint32(at), uint32(slot)
	}
	w.touched += f.states.prefetch(w.numbers[:len(about)])
}

// matchFirstCandidates resolves the successors that equal the first stored state with their hash,
// as most do. It lists the others in w.missing, and returns their number.
func (w *worker[S]) matchFirstCandidates(f *stateSet[S], states []S, about []successor) (open int) {
	for i := range about {
		n := int(w.numbers[i]) - 1
		known := uint(n) < uint(f.states.n) && *f.states.at(n) == states[i]
		if known && w.space.limits.Edges {
			w.targets[about[i].edge] = uint32(n)
		}
		w.missing[open] = uint16(i)
		more := 1
		if known {
			more = 0
		}
		open += more
	}
	return open
}

// deferSuccessor saves a successor for the worker's turn, unless a lookup from slot at finds it.
func (w *worker[S]) deferSuccessor(state *S, about *successor, at int) {
	n, known := w.seen.find(state, about.hash, at)
	if !known {
		w.deferred, w.deferredOrigins = append(w.deferred, *state), append(w.deferredOrigins, *about)
	} else if w.space.limits.Edges {
		w.targets[about.edge] = uint32(n)
	}
}

// repanicWithCulprit must be deferred around calls of the model's functions. It turns a panic into
// a [Failure] that names the function at fault.
func (w *worker[S]) repanicWithCulprit() {
	cause := recover()
	if cause == nil {
		return
	}
	if _, ok := cause.(stateWritten); ok {
		panic(w.space.stateWriteFailure(w.current))
	}
	f := Failed(cause)
	f.What, f.Number = w.findCulprit(), w.current
	panic(f)
}

// findCulprit calls each function of the model in the current state, and returns the name of the
// first that panics, or "".
func (w *worker[S]) findCulprit() string {
	c := w.space.machine
	for _, j := range w.space.checks {
		if panicsOnCopy(w.parent, func(s *S) { j.fails(s) }) {
			return c.propertyName(j.property)
		}
	}
	if facts := c.model.Filter.Facts; facts != nil && panicsOnCopy(w.parent, func(s *S) { facts(s) }) {
		return "the filter"
	}
	for _, step := range w.space.steps {
		blocked := true
		if panicsOnCopy(w.parent, func(s *S) { blocked = !step.unless(s, step.at).Well() }) {
			return c.guardName(step.event)
		}
		if !blocked && panicsOnCopy(w.parent, func(s *S) { step.do(s, step.at, nil) }) {
			return c.effectName(step.event)
		}
	}
	return ""
}

// panicsOnCopy reports whether a function panics with a copy of a state.
func panicsOnCopy[S comparable](s S, call func(*S)) (panicked bool) {
	defer func() { panicked = recover() != nil }()
	call(&s)
	return false
}
