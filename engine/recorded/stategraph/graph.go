// Package stategraph reads the graphs of all states that TLC writes with
// -dump dot,actionlabels. It keeps each value of a variable once, as text.
package stategraph

import "encoding/hex"

// Graph is a state graph. States are numbered in the order of the file.
type Graph struct {
	Vars   []string // names of the variables
	Labels []string // of edges, in the order of the file
	First  []int    // states in which a run can begin
	// Cut reports that the file ends early: its last states may lack edges.
	Cut bool
	// Unlabelled reports that the file names no action. Labels then say what each edge changes.
	Unlabelled bool
	// Skipped counts the lines that are neither a state nor an edge, and SkippedLines has the first ones.
	Skipped      int
	SkippedLines []int
	// NextLine is the number of the first line that follows the graph in its file, or 0 if there is none.
	NextLine int
	// Refused counts the edges at which TLC found a guard or a constraint false. They are no steps of the graph.
	Refused int

	sum []byte // SHA-256 of the file, up to the end of its states and edges

	states int               // that have values
	cells  blockList[uint32] // of each state, the number of each variable's value
	values []valueColumn     // of each variable
	starts blockList[uint32] // of each state, the position of its first edge plus 1; 0: it has none
	edges  blockList[Edge]
	wide   map[int]int     // the number of edges of each state that has more than maxScanned, after Sort
	whole  blockList[bool] // whether a state has values: the last ones of a cut file have none
}

// Edge leads from a state to another one.
type Edge struct {
	To    uint32
	Label uint32 // position in Labels
	Class uint32 // as Sort has found it
}

// lastEdgeBit marks the last edge of a state, in its label.
const lastEdgeBit = 1 << 31

// Len returns the number of states.
func (g *Graph) Len() int { return g.states }

// Bound returns a number that is greater than every state's number. It exceeds Len in a cut file, where edges lead
// to states whose values are missing.
func (g *Graph) Bound() int { return g.whole.n }

// Has reports whether the file has the values of a state.
func (g *Graph) Has(state int) bool { return *g.whole.at(state) }

// ID returns the number of a variable's value in a state. Equal values have equal numbers.
func (g *Graph) ID(state, variable int) uint32 {
	return *g.cells.at(state*len(g.Vars) + variable)
}

// Text returns a value by its number, in the notation of TLA+.
func (g *Graph) Text(variable int, id uint32) string {
	return unescapeLabel(g.values[variable].text(id))
}

// Value returns the value of a variable in a state, in the notation of TLA+.
func (g *Graph) Value(state, variable int) string { return g.Text(variable, g.ID(state, variable)) }

// Edges appends the edges of a state to all.
func (g *Graph) Edges(state int, all []Edge) []Edge {
	for at := *g.starts.at(state); at > 0; at++ {
		e := *g.edges.at(int(at - 1))
		end := e.Label&lastEdgeBit != 0
		e.Label &^= lastEdgeBit
		all = append(all, e)
		if end {
			break
		}
	}
	return all
}

// Edge returns a state's nth edge of a class, counting from 0. [Graph.Sort] must have been called.
func (g *Graph) Edge(state int, class uint32, n int) (e Edge, ok bool) {
	if count, ok := g.wide[state]; ok {
		return g.searchEdge(state, count, class, n)
	}
	for at := *g.starts.at(state); at > 0; at++ {
		e = *g.edges.at(int(at - 1))
		if e.Class > class {
			break
		}
		if e.Class == class {
			if n == 0 {
				e.Label &^= lastEdgeBit
				return e, true
			}
			n--
		}
		if e.Label&lastEdgeBit != 0 {
			break
		}
	}
	return Edge{}, false
}

// Leads reports whether a state has an outgoing edge.
func (g *Graph) Leads(state int) bool { return *g.starts.at(state) > 0 }

// Find returns the state in which every variable has the given value, or -1. values is keyed by variable name.
func (g *Graph) Find(values map[string]string) int {
	ids := make([]uint32, len(g.Vars))
	for v, name := range g.Vars {
		found := false
		for id := range g.values[v].starts.n {
			found = g.Text(v, uint32(id)) == values[name]
			if found {
				ids[v] = uint32(id)
				break
			}
		}
		if !found {
			return -1
		}
	}
	for n := range g.whole.n {
		same := g.Has(n)
		for v := 0; same && v < len(ids); v++ {
			same = g.ID(n, v) == ids[v]
		}
		if same {
			return n
		}
	}
	return -1
}

// Summary returns a text that no other graph has: a hash of the file's states and edges.
func (g *Graph) Summary() string { return hex.EncodeToString(g.sum) }

// Bytes returns the memory that the graph takes.
func (g *Graph) Bytes() int64 {
	n := g.cells.memorySize(4) + g.starts.memorySize(4) + g.edges.memorySize(12) + g.whole.memorySize(1)
	for i := range g.values {
		n += g.values[i].memorySize()
	}
	return n
}
