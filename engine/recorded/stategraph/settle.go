package stategraph

// groupEdgesByState puts the edges of each state together, and leaves out those to states that a
// cut file does not have. With one worker TLC writes them together.
func (r *reader) groupEdgesByState() {
	g := r.g
	degrees := make([]uint32, g.whole.n)
	together := true
	for i := range r.runs.n {
		at, end := r.edgeRunAt(i)
		together = together && degrees[at.state] == 0
		for n := int(at.first); n < end; n++ {
			if *g.whole.at(int(g.edges.at(n).To)) {
				degrees[at.state]++
			} else {
				together = false
			}
		}
	}
	if !together {
		r.copyEdgesInStateOrder(degrees)
		return
	}
	for i := range r.runs.n {
		at, end := r.edgeRunAt(i)
		*g.starts.at(int(at.state)) = at.first + 1
		g.edges.at(end - 1).Label |= lastEdgeBit
	}
}

// edgeRunAt returns run i of edges, and the position at which it ends.
func (r *reader) edgeRunAt(i int) (at edgeRun, end int) {
	if i+1 < r.runs.n {
		return *r.runs.at(i), int(r.runs.at(i + 1).first)
	}
	return *r.runs.at(i), r.g.edges.n
}

// copyEdgesInStateOrder copies the edges in the order of their states.
func (r *reader) copyEdgesInStateOrder(degrees []uint32) {
	g := r.g
	var edges blockList[Edge]
	for state, n := range degrees {
		if n > 0 {
			*g.starts.at(state) = uint32(edges.n) + 1
		}
		for range n {
			edges.add(Edge{})
		}
		if n > 0 {
			edges.at(edges.n - 1).Label = lastEdgeBit
		}
	}
	filled := make([]uint32, len(degrees))
	for i := range r.runs.n {
		at, end := r.edgeRunAt(i)
		for n := int(at.first); n < end; n++ {
			e := *g.edges.at(n)
			if !*g.whole.at(int(e.To)) {
				continue
			}
			to := edges.at(int(*g.starts.at(int(at.state)) - 1 + filled[at.state]))
			to.To = e.To
			to.Label |= e.Label
			filled[at.state]++
		}
	}
	g.edges = edges
}
