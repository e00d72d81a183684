package explore

import "slices"

// fairCycle returns events that lead from state c.entry back to it without leaving c. Each fair
// event happens on the way, or is disabled somewhere on it. c must have such a cycle.
func (c *component) fairCycle() []int {
	waiting := map[int]bool{} // fair events that have neither happened nor been disabled yet
	for _, e := range c.fairEvents {
		waiting[e] = true
	}
	c.removeDisabledEvents(c.entry, waiting)
	var events []int
	at := c.entry
	for len(waiting) > 0 {
		for _, s := range c.shortestPathTo(at, func(e int, to uint32) bool { return waiting[e] || c.hasDisabledEvent(to, waiting) }) {
			delete(waiting, s.event)
			c.removeDisabledEvents(s.to, waiting)
			events = append(events, s.event)
			at = s.to
		}
	}
	if at == c.entry && len(events) > 0 {
		return events
	}
	for _, s := range c.shortestPathTo(at, func(_ int, to uint32) bool { return to == c.entry }) {
		events = append(events, s.event)
	}
	return events
}

// An edge is an event and the state that it leads to.
type edge struct {
	event int
	to    uint32
}

// shortestPathTo returns a shortest path within the component whose last edge satisfies the given
// function. Such a path must exist.
func (c *component) shortestPathTo(from uint32, wanted func(event int, to uint32) bool) []edge {
	type reached struct {
		edge
		before int
	}
	queue := []reached{{edge{-1, from}, -1}}
	seen := map[uint32]bool{from: true}
	for i := 0; ; i++ {
		n := int(queue[i].to)
		enabled := c.space.Enabled(n, nil)
		for k, to := range c.space.Targets(n) {
			if !c.contains(to) {
				continue
			}
			if wanted(enabled[k], to) {
				path := []edge{{enabled[k], to}}
				for ; queue[i].before >= 0; i = queue[i].before {
					path = append(path, queue[i].edge)
				}
				slices.Reverse(path)
				return path
			}
			if !seen[to] {
				seen[to] = true
				queue = append(queue, reached{edge{enabled[k], to}, i})
			}
		}
	}
}

// removeDisabledEvents deletes from the given set of fair events those that cannot happen in state
// n.
func (sub *subgraph) removeDisabledEvents(n uint32, waiting map[int]bool) {
	sub.enabled = sub.space.Enabled(int(n), sub.enabled[:0])
	for _, e := range sub.fairEvents {
		if waiting[e] && !slices.Contains(sub.enabled, e) {
			delete(waiting, e)
		}
	}
}

// hasDisabledEvent reports whether any of the given fair events cannot happen in state n.
func (sub *subgraph) hasDisabledEvent(n uint32, waiting map[int]bool) bool {
	sub.enabled = sub.space.Enabled(int(n), sub.enabled[:0])
	return slices.ContainsFunc(sub.fairEvents, func(e int) bool { return waiting[e] && !slices.Contains(sub.enabled, e) })
}
