package recorded

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// addStartEvents makes the events that choose a first state, where there are several.
func (g *graphSet) addStartEvents() {
	if !g.choosesFirstState {
		return
	}
	known := map[string]bool{}
	for i := range g.versions {
		v := &g.versions[i]
		v.firstStates = map[string]int{}
		v.firstStateTitles = map[string]string{}
		special := v.varsDifferingAtStart()
		seen := map[string]int{}
		differences := v.firstStateDifferences(special)
		for k, n := range v.Graph.First {
			what := v.describeFirstState(n, special)
			for text := what; v.firstStates[what] > 0; {
				seen[text]++
				what = fmt.Sprintf("%s (%d)", text, seen[text]+1)
			}
			v.firstStates[what] = n + 1
			v.firstStateTitles[what] = "Start with " + what
			if strings.Contains(what, "…") && len(differences[k]) > 0 {
				v.firstStateTitles[what] = "Start with " + trace.Abbreviate(strings.Join(differences[k], ", "), 400)
			}
			if !known[what] {
				known[what] = true
				g.events = append(g.events, graphEvent{name: v.firstStateTitles[what], first: what, lane: infer.NoProcess})
			}
		}
	}
}

// varsDifferingAtStart returns the positions of the variables in which the first states differ.
func (v *version) varsDifferingAtStart() []int {
	var all []int
	for i := range v.Graph.Vars {
		first := v.Graph.ID(v.Graph.First[0], i)
		if slices.ContainsFunc(v.Graph.First, func(n int) bool { return v.Graph.ID(n, i) != first }) {
			all = append(all, i)
		}
	}
	return all
}

// describeFirstState returns the values of the given variables in a first state as one text, which
// identifies the state across versions.
func (v *version) describeFirstState(n int, special []int) string {
	const longest = 80 // letters
	var all []string
	for _, i := range special {
		all = append(all, v.Graph.Vars[i]+" = "+trace.ParseOrOpaque(v.Graph.Value(n, i)).String())
	}
	text := strings.Join(all, ", ")
	if r := []rune(text); len(r) > longest {
		text = string(r[:longest]) + "…"
	}
	if text == "" {
		return "the first state"
	}
	return text
}

// firstStateDifferences returns for each first state the innermost parts in which first states
// differ, as "pc[n2] = 1". They tell apart states whose whole values are too long to read.
func (v *version) firstStateDifferences(special []int) [][]string {
	found := make([][]string, len(v.Graph.First))
	for _, variable := range special {
		values := make([]value.Value, len(found))
		for k, n := range v.Graph.First {
			values[k] = trace.ParseOrOpaque(v.Graph.Value(n, variable))
		}
		appendDifferingParts(found, v.Graph.Vars[variable], values)
	}
	return found
}

// appendDifferingParts appends to found[k] the innermost parts of values[k] in which the values
// differ, each as "path = value".
func appendDifferingParts(found [][]string, path string, values []value.Value) {
	if !slices.ContainsFunc(values, func(v value.Value) bool { return !v.Equal(values[0]) }) {
		return
	}
	keys := values[0].Parts()
	if len(keys) == 0 || slices.ContainsFunc(values, func(v value.Value) bool { return !slices.Equal(v.Parts(), keys) }) {
		for k, v := range values {
			found[k] = append(found[k], path+" = "+v.String())
		}
		return
	}
	parts := make([]value.Value, len(values))
	for i, key := range keys {
		for k, v := range values {
			parts[k] = v.Items[i]
		}
		appendDifferingParts(found, path+"["+key+"]", parts)
	}
}
