package engine

import (
	"cmp"
	"sync"
	"sync/atomic"
)

// Space is the set of states that a search has found, numbered from 0. It compares states
// with ==, so no two are ever taken for one. A search works with the numbers alone.
//
// Numbers are given in the order in which a breadth-first search comes to the
// states: by the number of the first state that leads there, then by the
// declaration order of the events.
type Space interface {
	// Len is the number of states that are found.
	Len() int
	// Expanded is the number of states whose successors are found too: those of
	// the states 0 to Expanded-1.
	Expanded() int
	// Bytes is the memory that states, index and edges take.
	Bytes() int64
	// Full says which limit stopped the last Commit; NotFull: none.
	Full() Fullness
	// Worker makes a worker, which can be used again and again.
	Worker() Worker
	// State gives a state by its number.
	State(n int) State
	// Find gives the number of a state.
	Find(s State) (n int, found bool)
	// Parent is the first state from which state n ≥ 1 was reached, and the first
	// event that leads from there to it. Going on to the parent's parent gives a
	// shortest way from state 0.
	Parent(n int) (parent, event int)
	// Fails reports whether the function of a property, by its position in
	// Machine.Check, gives a reason in a state.
	Fails(n, property int) bool
	// Enabled appends the numbers of the events that can happen in a state.
	Enabled(n int, events []int) []int
	// Targets are the states that the enabled events of an expanded state lead
	// to, in the same order. They are there only with Limits.Edges, and are not
	// to be changed.
	Targets(n int) []uint32
	// Idle reports whether no fair event can happen in an expanded state. It is
	// known only with Limits.Edges.
	Idle(n int) bool
	// Free reuses the memory for the next spaces. Only a State may be used after it.
	Free()
}

// Worker finds successors of states. Each worker is used by one goroutine at a
// time. Ranges of states are committed in order and without a gap: it is the turn of
// the worker whose range begins at Expanded.
type Worker interface {
	// Expand judges the states first..end-1 and finds their successors. In its turn
	// it adds those that are new at once, and a Commit must follow.
	Expand(first, end int)
	// Judge evaluates the always- and reachable-properties in the states
	// first..end-1 and nothing else.
	Judge(first, end int) Totals
	// Commit adds what the last Expand found new while it was the turn of others, and
	// passes the turn on. It reports false when the space is full; the totals and
	// Expanded then end before the state that did not fit.
	Commit() (Totals, bool)
}

// Totals is what was seen in a range of states.
type Totals struct {
	Transitions int     // events that can happen
	Ends        int     // states in which none can
	Found       int     // by Commit: as many states does the space have then,
	Expanded    int     // and so many of them are expanded
	Bytes       int64   // by Commit: the memory of the space then
	Properties  []Count // by the property's position; the worker's own, valid until its next call
}

// Count is how often a property was decided by a state: an always-property
// broken, a reachable one reached. Eventually-properties are never counted.
type Count struct {
	States int
	First  int // the lowest number of such a state, or -1
}

// Limits bound a space. The zero value has none but that numbers have 32 bits.
type Limits struct {
	States   int      // 0: no limit
	Bytes    int64    // of states, index and edges; 0: no limit
	Edges    bool     // keep the edges, for Targets
	Together Together // moves the index when it grows; nil: that is done in one part
}

// Together calls work for each i below some n, all at once if it can, and returns when
// they have: who has threads lends them so.
type Together func(work func(i, n int))

// Fullness says which limit a space has reached.
type Fullness string

// The limits.
const (
	NotFull       Fullness = ""
	FullOfStates  Fullness = "states"
	FullOfMemory  Fullness = "memory"
	mostStates             = 1 << 31 // the slots of an index are 1<<32 at most
	mostEdgeSlots          = 1<<32 - 1
)

// space is the Space of a model. It stores whole states. To store equal parts once, as SPIN's
// COLLAPSE does, took less than half the memory. But small models took 1.4 times as long.
//
// It does not store which event leads to a state. Trying the events of the parent finds it.
type space[S comparable] struct {
	machine *compiled[S]
	hash    hasher[S]
	limits  Limits
	steps   []spaceStep[S] // the events that exist in this setup
	judged  []judgement[S] // the always- and reachable-properties

	needs    []Facts  // of each step
	allSteps []uint16 // the positions in steps

	found    found[S]     // of the worker whose turn it is
	parents  list[uint32] // of each state but the first, at its number
	starts   list[uint32] // where the edges of an expanded state begin
	edges    list[uint32] // of each expanded state: its gist, then the targets
	expanded atomic.Int64
	full     Fullness
	scratch  sync.Pool // *scratch[S]: states are asked about side by side

	mu     sync.Mutex
	shared found[S] // what Expand may read: it does not change any more, but for slots

	witnesses []witness // for the audit; workers add to them under mu
}

// scratch is room for the questions about one state.
type scratch[S comparable] struct {
	state      S
	candidates []uint16
}

// found is the part of a space that tells whether a state is new.
type found[S comparable] struct {
	states list[S]
	index  index
}

// spaceStep is an event as the search runs it.
type spaceStep[S comparable] struct {
	unless func(*S, At) Reason
	do     func(*S, At, *Recorder)
	at     At
	event  int  // its number in Machine.Events
	fair   gist // 1 if it is
}

// gist is what is kept of an expanded state beside where its events lead: whether a fair one
// can happen, how many can, and from bit firstMark on the properties that the state is marked by.
type gist uint32

const (
	firstMark  = 16
	mostEvents = 1<<(firstMark-1) - 1
)

func (g gist) fair() bool  { return g&1 == 1 }
func (g gist) events() int { return int(g>>1) & mostEvents }

// judgement is a property as the search evaluates it. Few states are marked by one: those that
// break an always-property, reach a reachable one, or do not meet an eventually-property.
type judgement[S comparable] struct {
	fails    func(*S) Reason
	usual    bool // what Well says of its reason in a state that is not marked
	counted  bool
	mark     gist // 0: there are more properties than bits
	property int
}

func (c *compiled[S]) Space(start State, limits Limits) Space {
	s := &space[S]{machine: c, hash: newHasher[S]()}
	s.scratch.New = func() any { return &scratch[S]{candidates: make([]uint16, len(s.steps))} }
	for i, step := range c.steps {
		if c.events[i].Absent == "" {
			fair := gist(0)
			if c.events[i].Fair {
				fair = 1
			}
			if needs := c.model.Filter.Needs; needs != nil {
				s.needs = append(s.needs, needs(step.action.Name, step.at))
			} else {
				s.needs = append(s.needs, 0)
			}
			s.allSteps = append(s.allSteps, uint16(len(s.steps)))
			s.steps = append(s.steps, spaceStep[S]{step.action.Unless, step.action.Do, step.at, i, fair})
		}
	}
	for i := range c.model.Properties {
		if p := &c.model.Properties[i]; p.Kind != KindEventually || limits.Edges {
			s.judged = append(s.judged, judgement[S]{p.Fails, p.Kind != KindReachable, p.Kind != KindEventually, 1 << (firstMark + i), i})
		}
	}
	first := start.(S)
	s.found.index = newIndex(firstIndexBits)
	hash := s.hash.sum(&first)
	s.add(&first, hash, 0, s.found.index.begin(hash))
	s.limits = limits // the first state is there in any case
	s.publish()
	return s
}

// publish lets all workers see what the one whose turn it is has done.
func (s *space[S]) publish() {
	s.mu.Lock()
	s.shared = s.found
	s.mu.Unlock()
}

func (s *space[S]) published() found[S] {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.shared
}

func (s *space[S]) Len() int       { return s.found.states.n }
func (s *space[S]) Expanded() int  { return int(s.expanded.Load()) }
func (s *space[S]) Full() Fullness { return s.full }

func (s *space[S]) Bytes() int64 {
	return s.found.states.bytes() + s.parents.bytes() + s.starts.bytes() + s.edges.bytes() + s.found.index.bytes()
}

func (s *space[S]) State(n int) State { return *s.found.states.at(n) }

func (s *space[S]) Find(state State) (int, bool) {
	v := state.(S)
	hash := s.hash.sum(&v)
	n, known := s.found.find(&v, hash, s.found.index.begin(hash))
	return n, known
}

func (s *space[S]) Parent(n int) (parent, event int) {
	parent, event, ok := s.parent(n)
	if !ok {
		panic(cmp.Or(s.audit(), &Failure{Number: -1, Cause: "an action" + outside + "no event leads to a state from its parent any more" + keepInState}))
	}
	return parent, event
}

func (s *space[S]) parent(n int) (parent, event int, ok bool) {
	parent = int(*s.parents.at(n))
	from, to := s.found.states.at(parent), s.found.states.at(n)
	room := s.scratch.Get().(*scratch[S])
	defer s.scratch.Put(room)
	next := &room.state
	for _, step := range s.steps {
		*next = *from
		if !step.unless(next, step.at).Well() {
			continue
		}
		if step.do(next, step.at, nil); *next == *to {
			return parent, step.event, true
		}
	}
	return 0, 0, false
}

func (s *space[S]) Fails(n, property int) bool {
	if n < s.starts.n { // with edges every property is judged
		if j := &s.judged[property]; j.mark != 0 {
			return (s.gist(n)&j.mark != 0) == j.usual
		}
	}
	defer s.at(n, func() string { return s.machine.propertyOf(property) })
	return !s.machine.model.Properties[property].Fails(s.found.states.at(n)).Well()
}

func (s *space[S]) Enabled(n int, events []int) []int {
	room := s.scratch.Get().(*scratch[S])
	defer s.scratch.Put(room)
	state := &room.state
	*state = *s.found.states.at(n)
	for _, i := range s.candidates(state, room.candidates) {
		if step := &s.steps[i]; step.unless(state, step.at).Well() {
			events = append(events, step.event)
		}
	}
	return events
}

// at is deferred where a function of the model is asked about state n.
func (s *space[S]) at(n int, what func() string) {
	cause := recover()
	if cause == nil {
		return
	}
	f := Failed(cause)
	f.What, f.Number = what(), n
	panic(f)
}

func (s *space[S]) Targets(n int) []uint32 {
	at := int(*s.starts.at(n))
	return s.edges.run(at, 1+gist(*s.edges.at(at)).events())[1:]
}

func (s *space[S]) Idle(n int) bool { return !s.gist(n).fair() }

func (s *space[S]) Free() {
	s.found.states.free()
	s.found.index.free()
	s.parents.free()
	s.starts.free()
	s.edges.free()
	s.shared = found[S]{}
}

// gist is that of an expanded state of a space with edges.
func (s *space[S]) gist(n int) gist { return gist(*s.edges.at(int(*s.starts.at(n)))) }
