package explore

import (
	"context"
	"math/bits"
	"slices"

	"interleave/engine/internal/memory"
	"interleave/engine/internal/yield"
)

// sccFinder finds strongly connected components by Pearce's variant of Tarjan's algorithm ("A
// space-efficient algorithm for finding strongly connected components", 2016), which reads only one
// number for each edge. It uses an explicit stack instead of recursion. A position is an index into
// subgraph.order.
type sccFinder struct {
	*subgraph
	// rank is 0 for an unvisited position. During the search it is the earliest visit time, from 1,
	// that the position leads back to. Once its component is finished, it is the component's
	// number. Those count down from the maximum, so they never collide with visit times.
	rank   []uint32
	clock  uint32
	stack  []uint32 // fully explored positions whose component is not finished
	frames []dfsFrame
	lowest uint32 // the number of the next component
}

// A dfsFrame is a state on the depth-first stack, with the edges that remain to be followed.
type dfsFrame struct {
	at          uint32   // position
	isRoot      bool     // no state visited earlier is known to be in its component
	hasSelfLoop bool     // an edge leads from it to itself
	edges       []uint32 // the targets that remain to be followed
}

// A component is a strongly connected set of states.
type component struct {
	*sccFinder
	number uint32
	entry  uint32 // the state that is nearest to the start, once that is known
}

// contains reports whether state n belongs to the component.
func (c *component) contains(n uint32) bool {
	at := c.position[n]
	return at < excluded && c.rank[at] == c.number
}

// findFairComponent returns the nearest strongly connected component in which a run can loop
// without starving a fair event, or nil. Only components with a state whose index in sub.order is
// less than before count. It returns false if ctx ends first.
func (sub *subgraph) findFairComponent(ctx context.Context, before uint32) (*component, bool) {
	var best *component
	ok := sub.forEachCycle(ctx, &before, func(c component, members []uint32) {
		if first := slices.Min(members); first < before && c.isFair(members) {
			found := c // a copy, so that c escapes to the heap only if it is the best so far
			before = first
			best = &found
		}
	})
	if best != nil {
		best.entry = sub.order[before]
	}
	return best, ok
}

// forEachCycle calls the given function for the strongly connected components that contain a cycle.
// It may skip those with no member below *before, which the function may lower. Its argument
// members holds indexes into sub.order, and is valid only during the call. It returns false if ctx
// ends first.
//
// Every cycle has an edge to the same or a lower index, so searches begin only at the targets of
// such edges.
func (sub *subgraph) forEachCycle(ctx context.Context, before *uint32, each func(c component, members []uint32)) bool {
	var s *sccFinder
	for word, roots := range sub.backTargets {
		for ; roots != 0; roots &= roots - 1 {
			root := uint32(word*64 + bits.TrailingZeros64(roots))
			if root >= *before {
				return true
			}
			if s == nil {
				s = &sccFinder{subgraph: sub, rank: memory.Make[uint32](len(sub.order)), lowest: noPosition}
			}
			if s.rank[root] == 0 && !s.searchFrom(ctx, root, each) {
				return false
			}
		}
	}
	return true
}

// searchFrom finds the components reachable from root, and passes those with a cycle to the given
// function. It returns false if ctx ends first.
func (s *sccFinder) searchFrom(ctx context.Context, root uint32, each func(c component, members []uint32)) bool {
	s.pushFrame(root)
	for steps := 1; len(s.frames) > 0; steps++ {
		if steps%contextCheckInterval == 0 && yield.Stopped(ctx) {
			return false
		}
		f := &s.frames[len(s.frames)-1]
		to, more := s.nextEdge(f)
		if !more {
			s.popFrame(each)
		} else if s.rank[to] == 0 {
			s.pushFrame(to)
		} else {
			s.lowerRank(f, to)
		}
	}
	return true
}

func (s *sccFinder) pushFrame(at uint32) {
	s.clock++
	s.rank[at] = s.clock
	f := dfsFrame{at: at, isRoot: true}
	if n := int(s.order[at]); s.isExpanded(n) {
		f.edges = s.space.Targets(n)
	}
	s.frames = append(s.frames, f)
}

// nextEdge consumes the next edge of f that stays in the subgraph, and returns its target as an
// index into s.order. more is false if no such edge is left.
func (s *sccFinder) nextEdge(f *dfsFrame) (to uint32, more bool) {
	for len(f.edges) > 0 {
		to = s.position[f.edges[0]]
		f.edges = f.edges[1:]
		if to < excluded {
			return to, true
		}
	}
	return 0, false
}

// lowerRank handles an edge from f to the visited state s.order[to]. It notes a self-loop, and
// lowers f's rank (the low-link of Tarjan's algorithm) to the target's if that is lower.
func (s *sccFinder) lowerRank(f *dfsFrame, to uint32) {
	f.hasSelfLoop = f.hasSelfLoop || to == f.at
	if s.rank[to] < s.rank[f.at] {
		s.rank[f.at] = s.rank[to]
		f.isRoot = false
	}
}

// popFrame pops the top state off the depth-first stack. If that completes a strongly connected
// component with a cycle, it passes the component to the given function.
func (s *sccFinder) popFrame(each func(c component, members []uint32)) {
	f := s.frames[len(s.frames)-1]
	s.frames = s.frames[:len(s.frames)-1]
	if f.isRoot {
		s.finishComponent(&f, each)
	} else {
		s.stack = append(s.stack, f.at)
	}
	if len(s.frames) > 0 {
		s.lowerRank(&s.frames[len(s.frames)-1], f.at)
	}
}

// finishComponent numbers the component whose root is f, and calls the given function if it
// contains a cycle.
func (s *sccFinder) finishComponent(f *dfsFrame, each func(c component, members []uint32)) {
	begin := len(s.stack)
	for begin > 0 && s.rank[s.stack[begin-1]] >= s.rank[f.at] {
		begin--
	}
	s.stack = append(s.stack, f.at)
	members := s.stack[begin:]
	for _, at := range members {
		s.rank[at] = s.lowest
	}
	if len(members) > 1 || f.hasSelfLoop {
		each(component{sccFinder: s, number: s.lowest}, members)
	}
	s.stack = s.stack[:begin]
	s.clock -= uint32(len(members))
	s.lowest--
}

// isFair reports whether a schedule can stay in c for ever without starving a fair event. members
// lists c's states, as indexes into c.order. It is false if the successors of one are not known.
func (c *component) isFair(members []uint32) bool {
	if slices.ContainsFunc(members, func(at uint32) bool { return !c.isExpanded(int(c.order[at])) }) {
		return false
	}
	if slices.ContainsFunc(members, c.hasNoExit) {
		return true
	}
	waiting := append(c.waiting[:0], c.fairEvents...) // fair events that are always enabled and always leave c, so far
	c.waiting = waiting
	for _, at := range members {
		n := int(c.order[at])
		c.enabled = c.space.Enabled(n, c.enabled[:0])
		targets := c.space.Targets(n)
		waiting = slices.DeleteFunc(waiting, func(e int) bool {
			i, possible := slices.BinarySearch(c.enabled, e)
			return !possible || c.contains(targets[i])
		})
		if len(waiting) == 0 {
			return true
		}
	}
	return false
}

// hasNoExit reports whether every event enabled in state c.order[at] leads to a state of c. That
// proves the component fair without computing the enabled events, and is the common case.
func (c *component) hasNoExit(at uint32) bool {
	return !slices.ContainsFunc(c.space.Targets(int(c.order[at])), func(n uint32) bool { return !c.contains(n) })
}
