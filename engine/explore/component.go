package explore

import (
	"context"
	"math/bits"
	"slices"

	"interleave/engine/internal/yield"
	"interleave/engine/pages"
)

// components finds strongly connected components by Pearce's variant of Tarjan's
// algorithm (A space-efficient algorithm for finding strongly connected components, 2016),
// with its own stack in place of recursion: what is looked at for each edge is one number.
type components struct {
	*unmet
	// rank of a position: 0 before it is visited. Then it is the time, from 1, of the earliest
	// visit to which it leads back. In a finished component it is the component's number. These
	// fall from the highest one, so the two never meet.
	rank   []uint32
	clock  uint32
	stack  []uint32 // positions that are left, and whose component is not finished
	frames []frame
	lowest uint32 // the number of the next component
}

// frame is a state whose edges are being followed.
type frame struct {
	at    uint32   // position
	first bool     // nothing that was come to before is in its component, as far as is known
	turns bool     // an edge leads back to it
	edges []uint32 // that are not followed yet
}

// component is a set of states.
type component struct {
	*components
	number uint32
	entry  uint32 // the state that is nearest to the start, once that is known
}

// has reports whether a state is a member.
func (c *component) has(n uint32) bool {
	at := c.position[n]
	return at < outside && c.rank[at] == c.number
}

// fairComponent finds, among the components in which every fair event is
// impossible somewhere or happens, the one whose entry is nearest to the start;
// nil when there is none before a position. It reports false when ctx ended before.
func (u *unmet) fairComponent(ctx context.Context, before uint32) (*component, bool) {
	var best *component
	ok := u.rounds(ctx, &before, func(c component, members []uint32) {
		if first := slices.Min(members); first < before && c.fair(members) {
			found := c // apart, so that only those are kept that are the best so far
			before, best = first, &found
		}
	})
	if best != nil {
		best.entry = u.order[before]
	}
	return best, ok
}

// rounds calls each for the components in which a schedule can repeat, at least for those that begin
// before a position. The members are positions, valid during the call. It reports false when ctx ended
// before. A repetition has an edge to the same or a lower position, so it begins at those alone.
func (u *unmet) rounds(ctx context.Context, before *uint32, each func(c component, members []uint32)) bool {
	var c *components
	for word, roots := range u.back {
		for ; roots != 0; roots &= roots - 1 {
			root := uint32(word*64 + bits.TrailingZeros64(roots))
			if root >= *before {
				return true
			}
			if c == nil {
				c = &components{unmet: u, rank: pages.Make[uint32](len(u.order)), lowest: nowhere}
			}
			if c.rank[root] == 0 && !c.from(ctx, root, each) {
				return false
			}
		}
	}
	return true
}

// from finds the components of what a position leads to, and tells of those in which a
// schedule can go round.
func (c *components) from(ctx context.Context, root uint32, each func(c component, members []uint32)) bool {
	c.enter(root)
	for steps := 1; len(c.frames) > 0; steps++ {
		if steps%patience == 0 && yield.Stopped(ctx) {
			return false
		}
		f := &c.frames[len(c.frames)-1]
		if to, more := c.next(f); !more {
			c.leave(each)
		} else if c.rank[to] == 0 {
			c.enter(to)
		} else {
			c.leads(f, to)
		}
	}
	return true
}

func (c *components) enter(at uint32) {
	c.clock++
	c.rank[at] = c.clock
	f := frame{at: at, first: true}
	if n := int(c.order[at]); c.known(n) {
		f.edges = c.space.Targets(n)
	}
	c.frames = append(c.frames, f)
}

// next follows the next edge that stays in this part of the graph.
func (c *components) next(f *frame) (to uint32, more bool) {
	for len(f.edges) > 0 {
		to = c.position[f.edges[0]]
		f.edges = f.edges[1:]
		if to < outside {
			return to, true
		}
	}
	return 0, false
}

// leads notes that a state leads to a position that was come to.
func (c *components) leads(f *frame, to uint32) {
	f.turns = f.turns || to == f.at
	if c.rank[to] < c.rank[f.at] {
		c.rank[f.at], f.first = c.rank[to], false
	}
}

// leave ends a state whose edges are all followed, and with the first of a
// component the component.
func (c *components) leave(each func(c component, members []uint32)) {
	f := c.frames[len(c.frames)-1]
	c.frames = c.frames[:len(c.frames)-1]
	if f.first {
		c.complete(&f, each)
	} else {
		c.stack = append(c.stack, f.at)
	}
	if len(c.frames) > 0 {
		c.leads(&c.frames[len(c.frames)-1], f.at)
	}
}

// complete numbers the component whose first state is left.
func (c *components) complete(f *frame, each func(c component, members []uint32)) {
	begin := len(c.stack)
	for begin > 0 && c.rank[c.stack[begin-1]] >= c.rank[f.at] {
		begin--
	}
	c.stack = append(c.stack, f.at)
	members := c.stack[begin:]
	for _, at := range members {
		c.rank[at] = c.lowest
	}
	if len(members) > 1 || f.turns {
		each(component{components: c, number: c.lowest}, members)
	}
	c.stack = c.stack[:begin]
	c.clock -= uint32(len(members))
	c.lowest--
}

// fair reports whether a schedule can stay in the component for ever without
// passing over a fair event that stays possible.
func (c *component) fair(members []uint32) bool {
	if slices.ContainsFunc(members, func(at uint32) bool { return !c.known(int(c.order[at])) }) {
		return false
	}
	if slices.ContainsFunc(members, c.stays) {
		return true
	}
	owed := append(c.owed[:0], c.fairs...) // possible in each state so far, and never followed
	c.owed = owed
	for _, at := range members {
		n := int(c.order[at])
		c.enabled = c.space.Enabled(n, c.enabled[:0])
		targets := c.space.Targets(n)
		owed = slices.DeleteFunc(owed, func(e int) bool {
			i, possible := slices.BinarySearch(c.enabled, e)
			return !possible || c.has(targets[i])
		})
		if len(owed) == 0 {
			return true
		}
	}
	return false
}

// stays reports whether no event leads from a member out of the component: there each event is
// impossible or followed. Most fair components have such a member, and it is found without
// asking what can happen.
func (c *component) stays(at uint32) bool {
	return !slices.ContainsFunc(c.space.Targets(int(c.order[at])), func(n uint32) bool { return !c.has(n) })
}
