package engine

// Commit ends the turn of the worker.
func (w *worker[S]) Commit() (Totals, bool) {
	s := w.space
	w.look()
	if s.limits.Edges {
		w.end = w.commitEdges(w.end)
	}
	if !w.fits() {
		w.recount()
	}
	w.totals.Found, w.totals.Expanded = s.found.states.n, w.end
	w.totals.Bytes = s.Bytes()
	s.publish()
	s.expanded.Store(int64(w.end))
	return w.totals, w.fits()
}

// fits reports whether there was room for everything that was found so far.
func (w *worker[S]) fits() bool { return w.end == w.last }

// settle adds the states that were kept while it was the turn of others.
func (w *worker[S]) settle() {
	for i := 0; i < len(w.fresh) && w.fits(); i += batchSize {
		end := min(i+batchSize, len(w.fresh))
		w.resolve(&w.space.found, w.fresh[i:end], w.about[i:end])
	}
}

// enter finds the number of a successor, or gives it one. If there is no room for
// it, the range ends before the state that it came from.
func (w *worker[S]) enter(state *S, about *successor, at int) {
	s := w.space
	n, known := s.found.find(state, about.hash, at)
	if !known {
		if n, known = s.add(state, about.hash, about.parent, n); !known {
			w.end = int(about.parent)
			return
		}
	}
	if s.limits.Edges {
		w.targets[about.edge] = uint32(n)
	}
}

// recount makes the totals those of the states that fit.
func (w *worker[S]) recount() {
	w.Judge(w.first, w.end)
	for _, g := range w.gists[:w.end-w.first] {
		w.totals.Transitions += g.events()
		if g.events() == 0 {
			w.totals.Ends++
		}
	}
}

// commitEdges keeps the edges of the states of the range before one, or of as
// many as fit.
func (w *worker[S]) commitEdges(end int) int {
	s, targets := w.space, w.targets
	for n := w.first; n < end; n++ {
		g := w.gists[n-w.first]
		s.edges.together(g.events() + 1)
		if !s.roomForEdges(g.events() + 1) {
			return n
		}
		*s.starts.next() = uint32(s.edges.n)
		edges := s.edges.add(g.events() + 1)
		edges[0] = uint32(g)
		copy(edges[1:], targets)
		targets = targets[g.events():]
	}
	return end
}

// add numbers a state, if there is room. The search for it ended at a slot.
func (s *space[S]) add(state *S, hash uint64, parent uint32, at int) (n int, added bool) {
	if !s.roomForState() {
		return 0, false
	}
	n = s.found.states.n
	if s.found.index.crowded(n) {
		s.found.index = s.found.index.grown(s.limits.Together)
		at = s.found.index.begin(hash)
	}
	*s.found.states.next() = *state
	*s.parents.next() = parent
	s.found.index.put(at, hash, n)
	return n, true
}

// roomForState reports whether one more state is within the limits. While the
// index grows there are two of them.
func (s *space[S]) roomForState() bool {
	n := s.found.states.n
	if n == mostStates || s.limits.States > 0 && n >= s.limits.States {
		s.full = FullOfStates
		return false
	}
	if s.limits.Bytes == 0 {
		return true
	}
	more := s.found.states.bytesOf(s.found.states.growth(1)) + s.parents.bytesOf(s.parents.growth(1))
	if s.found.index.crowded(n) {
		more += 8 << s.found.index.grownBits()
	}
	return s.roomFor(more)
}

func (s *space[S]) roomForEdges(many int) bool {
	if s.edges.n+many > mostEdgeSlots {
		s.full = FullOfMemory
		return false
	}
	return s.roomFor(s.edges.bytesOf(s.edges.growth(many)) + s.starts.bytesOf(s.starts.growth(1)))
}

func (s *space[S]) roomFor(more int64) bool {
	if more > 0 && s.limits.Bytes > 0 && s.Bytes()+more > s.limits.Bytes {
		s.full = FullOfMemory
		return false
	}
	return true
}
