// Package statespace declares how a search stores and expands the states of a model. Package [interleave/engine]
// implements it for each type of state, and package [interleave/engine/explore] uses it.
package statespace

// Space is the set of states that a search has found, numbered from 0. It compares states with ==,
// so a hash collision never merges two of them. A search works with the numbers alone.
//
// States are numbered in breadth-first order: by the number of their parent, and then by the
// declaration order of the events.
type Space interface {
	// Len returns the number of states found so far.
	Len() int
	// Expanded returns how many states have had their successors computed. They are the states 0 to
	// Expanded-1.
	Expanded() int
	// Bytes returns the memory that states, index and edges take.
	Bytes() int64
	// Full returns the limit that stopped the last Commit, or NotFull.
	Full() Fullness
	// AllowStates raises Limits.States, so that a search which has filled the space can go on at
	// state Expanded. The states get the same numbers as in a space that began with that limit.
	AllowStates(limit int)
	// Worker returns a new, reusable worker.
	Worker() Worker
	// State returns state n.
	State(n int) any
	// Find returns the number of a state.
	Find(state any) (n int, found bool)
	// Parent returns the state from which state n ≥ 1 was first reached, and the event between
	// them. Following parents gives a shortest path from state 0.
	Parent(n int) (parent, event int)
	// Fails reports whether a property does not hold in state n. Properties are numbered as in
	// [interleave/engine.Machine.Check].
	Fails(n, property int) bool
	// Enabled appends the numbers of the events that can happen in a state.
	Enabled(n int, events []int) []int
	// Targets returns the states that the enabled events of an expanded state lead to, in the same
	// order. It requires Limits.Edges. The caller must not modify the result.
	Targets(n int) []uint32
	// Idle reports whether no fair event can happen in an expanded state. It requires Limits.Edges.
	Idle(n int) bool
	// Free releases the memory for reuse. Afterwards only values that State has returned may be
	// used.
	Free()
}

// Worker computes the successors of a range of states. It is not safe for concurrent use, but
// several workers can expand different ranges in parallel. For each range, call Expand and then Commit.
//
// Ranges must be committed in order and without gaps. It is a worker's turn when its range begins
// at [Space.Expanded], and only then does it add states to the space.
type Worker interface {
	// Expand checks the properties in the states first..end-1, and computes their successors. It
	// adds new states at once if it is the worker's turn, and buffers them otherwise. Commit must
	// follow.
	Expand(first, end int)
	// Judge checks the always- and reachable-properties in the states first..end-1, without
	// computing successors.
	Judge(first, end int) Totals
	// Commit adds the states that the last Expand has buffered, and ends the worker's turn. It must
	// be called in that turn. It returns false if the space is full. The totals and
	// [Space.Expanded] then stop before the first state whose results did not fit.
	Commit() (Totals, bool)
}

// Totals holds the counts for a range of states.
type Totals struct {
	Transitions int     // events that can happen
	Ends        int     // states in which no event can happen
	Found       int     // set by Commit: the number of states in the space
	Expanded    int     // set by Commit: how many of them are expanded
	Bytes       int64   // set by Commit: the memory that the space takes
	Properties  []Count // one for each property; valid until the worker's next call
}

// Count counts the states that violate an always-property, or that meet a reachable-property.
// Eventually-properties are never counted.
type Count struct {
	States int
	First  int // the lowest number of such a state, or -1
}

// Limits bounds the size of a space. The zero value allows 2³¹ states and any amount of memory.
type Limits struct {
	States   int      // 0: no limit
	Bytes    int64    // memory for states, index and edges; 0: no limit
	Edges    bool     // keep the edges, for Targets
	Together Together // parallelizes growing the index; if nil, one goroutine does it
}

// Together calls work(i, n) for each i below an n of its choice, in parallel if it can, and waits
// for all calls. It lets a space use the threads of a search.
type Together func(work func(i, n int))

// Fullness says which limit a space has reached.
type Fullness string

// The limits.
const (
	NotFull      Fullness = ""
	FullOfStates Fullness = "states"
	FullOfMemory Fullness = "memory"
)
