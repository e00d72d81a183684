package engine

import (
	"interleave/engine/internal/stateset"
	"interleave/engine/statespace"
)

// Commit adds the states that the last Expand has buffered, and ends the worker's turn. It returns
// the totals of the expanded states, and false if the space is full. See [statespace.Worker].
func (w *worker[S]) Commit() (statespace.Totals, bool) {
	s := w.space
	w.refreshSnapshot()
	if s.limits.Edges {
		w.fitEnd = w.commitEdges(w.fitEnd)
	}
	if !w.allStatesFitLimits() {
		w.recountTotals()
	}
	w.totals.Found = s.found.Len()
	w.totals.Expanded = w.fitEnd
	w.totals.Bytes = s.Bytes()
	s.publishSnapshot()
	s.expanded.Store(int64(w.fitEnd))
	return w.totals, w.allStatesFitLimits()
}

// allStatesFitLimits reports whether the space has had room for everything that the worker has found
// so far.
func (w *worker[S]) allStatesFitLimits() bool { return w.fitEnd == w.rangeEnd }

// addDeferredStates adds the successors that the worker had to buffer while it was another worker's
// turn to add states. It stops when the space is full.
func (w *worker[S]) addDeferredStates() {
	for i := 0; i < len(w.deferred) && w.allStatesFitLimits(); i += batchSize {
		end := min(i+batchSize, len(w.deferred))
		w.lookUpBatch(&w.space.found, w.deferred[i:end], w.deferredInfos[i:end])
	}
}

// addSuccessor looks state up, starting at the index slot at, and adds it to the space if it is new. If the
// space is full, it sets w.fitEnd to info.Parent: the expansion of that parent stays unfinished.
func (w *worker[S]) addSuccessor(state *S, info *stateset.Successor, at int) {
	s := w.space
	n, known := s.found.Find(state, info.Hash, at)
	if !known {
		n, known = s.addState(state, info.Hash, info.Parent, n)
		if !known {
			w.fitEnd = int(info.Parent)
			return
		}
	}
	if s.limits.Edges {
		w.targets[info.Edge] = uint32(n)
	}
}

// recountTotals recomputes the totals for only those states that fit into the space.
func (w *worker[S]) recountTotals() {
	w.Judge(w.first, w.fitEnd)
	for _, summary := range w.summaries[:w.fitEnd-w.first] {
		w.totals.Transitions += summary.eventCount()
		if summary.eventCount() == 0 {
			w.totals.Ends++
		}
	}
}

// commitEdges stores the edges of the states from w.first to end-1. It returns end, or the first
// state whose edges did not fit.
func (w *worker[S]) commitEdges(end int) int {
	s := w.space
	targets := w.targets
	for n := w.first; n < end; n++ {
		summary := w.summaries[n-w.first]
		s.edges.ReserveContiguous(summary.eventCount() + 1)
		if !s.hasRoomForEdges(summary.eventCount() + 1) {
			return n
		}
		*s.edgeStarts.AddOne() = uint32(s.edges.Len())
		edges := s.edges.Add(summary.eventCount() + 1)
		edges[0] = uint32(summary)
		copy(edges[1:], targets)
		targets = targets[summary.eventCount():]
	}
	return end
}

// addState stores a new state and returns its number, or false if the space is full. The index slot
// at is where the lookup of the state ended.
func (s *space[S]) addState(state *S, hash uint64, parent uint32, at int) (n int, added bool) {
	if !s.hasRoomForState() {
		return 0, false
	}
	*s.parents.AddOne() = parent
	return s.found.Add(state, hash, at, s.limits.Together), true
}

// hasRoomForState reports whether one more state is within the limits.
func (s *space[S]) hasRoomForState() bool {
	n := s.found.Len()
	if n == maxSpaceStates || s.limits.States > 0 && n >= s.limits.States {
		s.full = statespace.FullOfStates
		return false
	}
	if s.limits.Bytes == 0 {
		return true
	}
	return s.hasRoomForBytes(s.found.BytesToAdd() + s.parents.BytesToAdd(1))
}

func (s *space[S]) hasRoomForEdges(count int) bool {
	if s.edges.Len()+count > maxEdgeSlots {
		s.full = statespace.FullOfMemory
		return false
	}
	return s.hasRoomForBytes(s.edges.BytesToAdd(count) + s.edgeStarts.BytesToAdd(1))
}

// hasRoomForBytes reports whether the space stays within its memory limit if it grows by the given
// number of bytes.
func (s *space[S]) hasRoomForBytes(more int64) bool {
	if more > 0 && s.limits.Bytes > 0 && s.Bytes()+more > s.limits.Bytes {
		s.full = statespace.FullOfMemory
		return false
	}
	return true
}
