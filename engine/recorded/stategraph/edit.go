package stategraph

import (
	"slices"
	"strings"
)

// labelEdgesByChangedVariables gives each edge of a graph without labels the names of the variables
// that it changes: "change(door, heat)".
func (g *Graph) labelEdgesByChangedVariables() {
	const maxNames = 10_000
	g.Unlabelled = true
	g.Labels = nil
	labels := map[string]uint32{}
	var changed []string
	for from := range g.starts.n {
		for at := int(*g.starts.at(from)) - 1; at >= 0; at++ {
			e := g.edges.at(at)
			changed = changed[:0]
			for v, name := range g.Vars {
				if g.ID(from, v) != g.ID(int(e.To), v) {
					changed = append(changed, name)
				}
			}
			name := "change(" + strings.Join(changed, ", ") + ")"
			if _, known := labels[name]; len(changed) == 0 {
				name = "no change"
			} else if !known && len(labels) >= maxNames {
				name = "change(several variables)"
			}
			label, known := labels[name]
			if !known {
				label = uint32(len(g.Labels))
				labels[name] = label
				g.Labels = append(g.Labels, name)
			}
			e.Label = label | e.Label&lastEdgeBit
			if e.Label&lastEdgeBit != 0 {
				break
			}
		}
	}
}

// AddSuccessor adds a state that the file lacks, with an edge to it. values are in the notation of
// TLA+, in the order of Vars. It must be called before Sort.
func (g *Graph) AddSuccessor(from int, label string, values []string) error {
	to := g.whole.n
	for v, text := range values {
		if !g.values[v].appendText([]byte(strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text))) {
			return errValuesTooLarge
		}
		g.cells.add(uint32(g.values[v].starts.n - 1))
	}
	g.whole.add(true)
	g.starts.add(0)
	g.states++
	n := slices.Index(g.Labels, label)
	if n < 0 {
		n = len(g.Labels)
		g.Labels = append(g.Labels, label)
	}
	edges := append(g.Edges(from, nil), Edge{To: uint32(to), Label: uint32(n) | lastEdgeBit})
	*g.starts.at(from) = uint32(g.edges.n) + 1
	for _, e := range edges {
		g.edges.add(e)
	}
	return nil
}
