package stategraph

import (
	"bytes"
	"cmp"
	"slices"
	"sort"
)

// Sort gives each edge a class, and sorts the edges of each state by class. Within a class, edges are sorted by
// label, and then by the values of their target. So equal states in two graphs have their edges in the same order.
// For each class, Sort returns the largest number of such edges that one state has.
func (g *Graph) Sort(class func(from, to int, label uint32) uint32) map[uint32]int {
	most := map[uint32]int{}
	g.wide = map[int]int{}
	var all []Edge
	for from := range g.starts.n {
		at := int(*g.starts.at(from)) - 1
		if at < 0 {
			continue
		}
		all = g.Edges(from, all[:0])
		for i := range all {
			all[i].Class = class(from, int(all[i].To), all[i].Label)
		}
		slices.SortFunc(all, g.compareEdges)
		all = slices.Compact(all)
		n := 0 // the number of edges so far that have the class of edge i
		for i := range all {
			n++
			if i == 0 || all[i].Class != all[i-1].Class {
				n = 1
			}
			if most[all[i].Class] < n {
				most[all[i].Class] = n
			}
			*g.edges.at(at + i) = all[i]
		}
		g.edges.at(at + len(all) - 1).Label |= lastEdgeBit
		if len(all) > maxScanned {
			g.wide[from] = len(all)
		}
	}
	return most
}

// maxScanned is the number of edges of a state up to which a linear scan is faster than a binary search.
const maxScanned = 64

// searchEdge is like [Graph.Edge], but uses a binary search, for a state with many edges.
func (g *Graph) searchEdge(state, count int, class uint32, n int) (Edge, bool) {
	first := int(*g.starts.at(state)) - 1
	i := n + sort.Search(count, func(i int) bool { return g.edges.at(first+i).Class >= class })
	if i >= count || g.edges.at(first+i).Class != class {
		return Edge{}, false
	}
	e := *g.edges.at(first + i)
	e.Label &^= lastEdgeBit
	return e, true
}

func (g *Graph) compareEdges(a, b Edge) int {
	switch {
	case a.Class != b.Class:
		return cmp.Compare(a.Class, b.Class)
	case a.Label != b.Label:
		return cmp.Compare(g.Labels[a.Label], g.Labels[b.Label])
	case a.To == b.To:
		return 0
	}
	return g.compareStates(int(a.To), int(b.To))
}

// compareStates orders states by their values.
func (g *Graph) compareStates(a, b int) int {
	for v := range g.Vars {
		if x, y := g.ID(a, v), g.ID(b, v); x != y {
			return bytes.Compare(g.values[v].text(x), g.values[v].text(y))
		}
	}
	return cmp.Compare(a, b)
}

// Several returns the edge names that lead from some state to more than one state. name maps a label to its name.
func (g *Graph) Several(name func(label string) string) map[string]bool {
	type seen struct {
		from int
		to   uint32
	}
	numbers := make([]int, len(g.Labels))
	names := map[string]int{}
	for i, label := range g.Labels {
		n, known := names[name(label)]
		if !known {
			n = len(names)
			names[name(label)] = n
		}
		numbers[i] = n
	}
	newest := make([]seen, len(names))
	several := make([]bool, len(names))
	var all []Edge
	for from := range g.starts.n {
		all = g.Edges(from, all[:0])
		for _, e := range all {
			n := numbers[e.Label]
			if was := newest[n]; was.from == from+1 && was.to != e.To {
				several[n] = true
			}
			newest[n] = seen{from + 1, e.To}
		}
	}
	found := map[string]bool{}
	for name, n := range names {
		if several[n] {
			found[name] = true
		}
	}
	return found
}
