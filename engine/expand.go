package engine

import "slices"

// batchSize is how many successors are looked up together, so that the waits
// for memory overlap.
const batchSize = 256

// worker is a Worker of a space. It keeps new states until its turn comes, and then adds them.
type worker[S comparable] struct {
	space *space[S]
	seen  found[S] // what was published when it was not its turn

	first, last int
	end         int      // the states of the range before it fit into the space
	turn        bool     // all states before the range are committed
	gists       []gist   // of each state of the range
	targets     []uint32 // with Limits.Edges, of all events that can happen
	totals      Totals

	now       int // the state that is judged or expanded
	parent    S   // a copy of the state that is expanded: a guard that writes is found out
	waiting   int // successors that are not looked up yet
	states    [batchSize]S
	successor [batchSize]successor
	slots     [batchSize]uint32 // of each successor: the first that is empty or has such a hash
	numbers   [batchSize]uint32 // and the number there plus one
	open      [batchSize]uint16 // successors that are not there
	touched   byte

	candidates []uint16 // room for the events that pass the filter
	happened   []bool   // of each event: the audit has a witness of it

	fresh []S         // what was not found: new, unless somebody adds it before
	about []successor // of each fresh state
}

// successor is where a state came from.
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
	w.clear()
	defer w.contain()
	for n := first; n < end; n++ {
		w.now, w.parent = n, *w.space.found.states.at(n)
		w.judge(n, &w.parent)
	}
	return w.totals
}

func (w *worker[S]) clear() {
	counts := w.totals.Properties
	for i := range counts {
		counts[i] = Count{First: -1}
	}
	w.totals = Totals{Properties: counts}
}

// judge evaluates the properties in state n, and gives the marks of it.
func (w *worker[S]) judge(n int, s *S) (g gist) {
	judged := w.space.judged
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
	w.first, w.last, w.end, w.turn = first, end, end, false
	w.gists, w.targets, w.fresh, w.about, w.waiting = w.gists[:0], w.targets[:0], w.fresh[:0], w.about[:0], 0
	w.clear()
	w.look()
	defer w.contain()
	for n := first; n < w.end; n++ {
		w.now = n
		w.expand(n)
	}
	w.lookUp()
}

// expand makes the successors of state n. It calls all guards for one state, then for the next.
// To call one guard for 64 states was no faster. A cache of their results would not be either:
// guards read too many different values.
func (w *worker[S]) expand(n int) {
	parent, stored, sampled := &w.parent, w.seen.states.at(n), isSampled(n)
	*parent = *stored
	g := w.judge(n, parent)
	for _, i := range w.space.candidates(parent, w.candidates) {
		step := &w.space.steps[i]
		if !step.unless(parent, step.at).Well() {
			continue
		}
		next := &w.states[w.waiting]
		*next = *parent
		step.do(next, step.at, nil)
		if sampled || !w.happened[i] {
			w.space.witness(witness{state: n, step: int(i), result: w.space.hash.sum(next), isFirst: !w.happened[i]})
			w.happened[i] = true
		}
		w.successor[w.waiting] = successor{parent: uint32(n), edge: uint32(w.totals.Transitions)}
		w.totals.Transitions++
		g = (g + 2) | step.fair
		if w.waiting++; w.waiting == batchSize {
			w.lookUp()
		}
	}
	if *parent != *stored {
		panic(stateWritten{})
	}
	if sampled {
		w.space.witness(witness{state: n, step: ofRules, result: uint64(g)})
	}
	w.gists = append(w.gists, g)
	if g.events() == 0 {
		w.totals.Ends++
	}
}

// look brings what the worker sees up to date, and begins its turn if that has
// come.
func (w *worker[S]) look() {
	if w.turn {
		return
	}
	w.turn = w.space.Expanded() == w.first
	w.seen = w.space.published()
	if w.turn {
		w.settle()
	}
}

// lookUp finds the successors that wait, or adds them.
func (w *worker[S]) lookUp() {
	w.look()
	f := &w.seen
	if w.turn {
		f = &w.space.found
	}
	if w.space.limits.Edges {
		w.targets = slices.Grow(w.targets, w.waiting)[:len(w.targets)+w.waiting]
	}
	for i := range w.waiting {
		w.successor[i].hash = w.space.hash.sum(&w.states[i])
	}
	w.resolve(f, w.states[:w.waiting], w.successor[:w.waiting])
	if w.turn {
		w.space.publish()
	}
	w.waiting = 0
}

// resolve finds up to batchSize successors, and adds or keeps what is not there.
func (w *worker[S]) resolve(f *found[S], states []S, about []successor) {
	w.readAhead(f, about)
	size := len(f.index.slots)
	for _, i := range w.open[:w.recognize(f, states, about)] {
		at := int(w.slots[i])
		if len(f.index.slots) != size { // it has grown
			at = f.index.begin(about[i].hash)
		}
		if w.turn && w.fits() {
			w.enter(&states[i], &about[i], at)
		} else if !w.turn {
			w.keep(&states[i], &about[i], at)
		}
	}
}

// readAhead reads what the search for each successor will read. No read depends on
// that for another one, so the processor overlaps them: the more, the shorter the loops.
func (w *worker[S]) readAhead(f *found[S], about []successor) {
	w.touched += f.index.touch(about)
	for i := range about {
		at, slot := f.index.candidate(f.index.begin(about[i].hash), about[i].hash)
		w.slots[i], w.numbers[i] = uint32(at), uint32(slot)
	}
	w.touched += f.states.touch(w.numbers[:len(about)])
}

// recognize finds the successors that are the first state with their hash, as most are.
// It puts the others into open, in order, and gives their number.
func (w *worker[S]) recognize(f *found[S], states []S, about []successor) (open int) {
	for i := range about {
		n := int(w.numbers[i]) - 1
		known := uint(n) < uint(f.states.n) && *f.states.at(n) == states[i]
		if known && w.space.limits.Edges {
			w.targets[about[i].edge] = uint32(n)
		}
		w.open[open] = uint16(i)
		more := 1
		if known {
			more = 0
		}
		open += more
	}
	return open
}

// keep keeps a successor for the worker's turn, if it is not found from a slot on.
func (w *worker[S]) keep(state *S, about *successor, at int) {
	n, known := w.seen.find(state, about.hash, at)
	if !known {
		w.fresh, w.about = append(w.fresh, *state), append(w.about, *about)
	} else if w.space.limits.Edges {
		w.targets[about.edge] = uint32(n)
	}
}

// contain is deferred around many calls of the model's functions. After a panic it calls each again
// in the same state, to find out which one failed.
func (w *worker[S]) contain() {
	cause := recover()
	if cause == nil {
		return
	}
	if _, ok := cause.(stateWritten); ok {
		panic(w.space.writer(w.now))
	}
	f := Failed(cause)
	f.What, f.Number = w.culprit(), w.now
	panic(f)
}

// culprit is the function that panics in the state; empty: none does.
func (w *worker[S]) culprit() string {
	c := w.space.machine
	for _, j := range w.space.judged {
		if panics(w.parent, func(s *S) { j.fails(s) }) {
			return c.propertyOf(j.property)
		}
	}
	if facts := c.model.Filter.Facts; facts != nil && panics(w.parent, func(s *S) { facts(s) }) {
		return "the filter"
	}
	for _, step := range w.space.steps {
		blocked := true
		if panics(w.parent, func(s *S) { blocked = !step.unless(s, step.at).Well() }) {
			return c.guardOf(step.event)
		}
		if !blocked && panics(w.parent, func(s *S) { step.do(s, step.at, nil) }) {
			return c.effectOf(step.event)
		}
	}
	return ""
}

// panics reports whether a function panics with a copy of a state.
func panics[S comparable](s S, call func(*S)) (panicked bool) {
	defer func() { panicked = recover() != nil }()
	call(&s)
	return false
}
