package explore

import "slices"

// fairCycle returns events that lead from the entry of a fair component back to it, through members
// only. Each fair event happens on the way, or is impossible somewhere on it.
func (c *component) fairCycle() []int {
	owed := map[int]bool{} // fair events for which nothing is done yet
	for _, e := range c.fairs {
		owed[e] = true
	}
	c.dropDisabled(c.entry, owed)
	var events []int
	at := c.entry
	for len(owed) > 0 {
		for _, s := range c.shortestPathTo(at, func(e int, to uint32) bool { return owed[e] || c.disablesAny(to, owed) }) {
			delete(owed, s.event)
			c.dropDisabled(s.to, owed)
			events, at = append(events, s.event), s.to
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

// shortestPathTo returns a shortest path within the component whose last edge is wanted. There must
// be one.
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
				way := []edge{{enabled[k], to}}
				for ; queue[i].before >= 0; i = queue[i].before {
					way = append(way, queue[i].edge)
				}
				slices.Reverse(way)
				return way
			}
			if !seen[to] {
				seen[to] = true
				queue = append(queue, reached{edge{enabled[k], to}, i})
			}
		}
	}
}

// dropDisabled removes from owed the events that are disabled in state n.
func (u *subgraph) dropDisabled(n uint32, owed map[int]bool) {
	u.enabled = u.space.Enabled(int(n), u.enabled[:0])
	for _, e := range u.fairs {
		if owed[e] && !slices.Contains(u.enabled, e) {
			delete(owed, e)
		}
	}
}

// disablesAny reports whether any event in owed is disabled in state n.
func (u *subgraph) disablesAny(n uint32, owed map[int]bool) bool {
	u.enabled = u.space.Enabled(int(n), u.enabled[:0])
	return slices.ContainsFunc(u.fairs, func(e int) bool { return owed[e] && !slices.Contains(u.enabled, e) })
}
