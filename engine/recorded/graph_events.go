package recorded

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
)

// Limits of the events of a state graph.
const (
	maxEventsWithArguments = 4000   // above this, all calls of an action share one event, whatever their arguments
	maxGraphEvents         = 32_000 // in all
)

// edgeClass is a kind of edge, and is the same in all versions. name is the action. If that action can lead from
// one state to several, lane is the process whose values the edge changes.
type edgeClass struct{ name, lane string }

// buildEvents gives each edge its class, and makes the events of all classes. It fails if there are
// too many.
func (g *graphSet) buildEvents() error {
	short := g.countLabels() > maxEventsWithArguments
	several := g.namesWithSeveralTargets(short)
	numbers := map[edgeClass]uint32{}
	var classes []edgeClass
	for i := range g.versions {
		v := &g.versions[i]
		owner := g.newEdgeOwnerFinder(v)
		names := make([]string, len(v.Graph.Labels))
		for n, label := range v.Graph.Labels {
			names[n] = edgeName(label, short)
		}
		v.maxEventsOfClass = v.Graph.Sort(func(from, to int, label uint32) uint32 {
			c := edgeClass{name: names[label]}
			if several[c.name] {
				c.lane = owner(from, to)
			}
			n, known := numbers[c]
			if !known {
				n = uint32(len(classes))
				numbers[c] = n
				classes = append(classes, c)
			}
			return n
		})
	}
	g.addStartEvents()
	for n, c := range classes {
		most := 0
		for i := range g.versions {
			most = max(most, g.versions[i].maxEventsOfClass[uint32(n)])
		}
		for i := range most {
			g.events = append(g.events, g.newEvent(uint32(n), c, i))
		}
	}
	g.makeNamesUnique()
	if len(g.events) > maxGraphEvents {
		return fmt.Errorf("this state graph has %d different events, and at most %d can be shown: make the constants of the model smaller, and run TLC again", len(g.events), maxGraphEvents)
	}
	return nil
}

// makeNamesUnique numbers the events that would have the same long name, such as two outcomes of
// one action that belong to different processes.
func (g *graphSet) makeNamesUnique() {
	taken := map[string]bool{}
	clashes := map[string]int{}
	for i := range g.events {
		h := &g.events[i]
		longName := func() string { return h.actionName() + ":" + h.argumentText() }
		name := h.name
		first := longName()
		for taken[longName()] {
			clashes[first]++
			h.name = fmt.Sprintf("%s (%d)", name, clashes[first]+1)
		}
		taken[longName()] = true
	}
}

// countLabels returns the number of distinct edge labels in all versions.
func (g *graphSet) countLabels() int {
	all := map[string]bool{}
	for _, v := range g.versions {
		for _, l := range v.Graph.Labels {
			all[l] = true
		}
	}
	return len(all)
}

// edgeName returns the label of an edge, without its arguments if short is set.
func edgeName(label string, short bool) string {
	if name, _, ok := strings.Cut(label, "("); ok && short {
		return name
	}
	return label
}

// namesWithSeveralTargets finds the names that lead from one state to several ones.
func (g *graphSet) namesWithSeveralTargets(short bool) map[string]bool {
	all := map[string]bool{}
	for _, v := range g.versions {
		for name := range v.Graph.Several(func(label string) string { return edgeName(label, short) }) {
			all[name] = true
		}
	}
	return all
}

// newEdgeOwnerFinder returns a function that finds the only process whose values an edge changes.
// That function returns "" if there is none, or several.
func (g *graphSet) newEdgeOwnerFinder(v *version) func(from, to int) string {
	seed := maphash.MakeSeed()
	type known struct {
		variable int
		id       uint32
	}
	sums := map[known][]uint64{} // of the parts of a value, one for each process
	parts := func(variable int, id uint32) []uint64 {
		k := known{variable, id}
		if sums[k] == nil {
			for _, part := range g.lanes.SplitByProcess(trace.ParseOrOpaque(v.Graph.Text(variable, id))) {
				sums[k] = append(sums[k], maphash.String(seed, part.String()))
			}
		}
		return sums[k]
	}
	return func(from, to int) string {
		owner := -1
		for i, at := range v.variablePositions {
			if at < 0 || !g.lanes.IsPerProcess[g.sample.States[0].Vars[i].Name] {
				continue
			}
			x, y := v.Graph.ID(from, at), v.Graph.ID(to, at)
			if x == y {
				continue
			}
			before, after := parts(at, x), parts(at, y)
			for lane := range before {
				if before[lane] != after[lane] && owner != lane {
					if owner >= 0 {
						return "" // it changes several
					}
					owner = lane
				}
			}
		}
		if owner < 0 {
			return ""
		}
		return g.lanes.Names[owner]
	}
}

// newEvent returns the event for the nth edge of a class.
func (g *graphSet) newEvent(number uint32, c edgeClass, n int) graphEvent {
	name := cmp.Or(c.name, "unnamed action")
	h := graphEvent{class: number, n: n, action: trace.ParseActionCall(name), name: name, lane: c.lane}
	if c.lane != "" && !slices.Contains(h.action.Args, c.lane) {
		h.name += " at " + c.lane
	}
	if n > 0 {
		h.name += fmt.Sprintf(" (%d)", n+1)
	}
	for _, arg := range h.action.Args {
		if h.lane == "" && g.lanes.Has(arg) {
			h.lane = arg
		}
	}
	if h.lane == "" {
		h.lane = infer.NoProcess
	}
	return h
}

// actionName returns the name of the action without its arguments, or "start" for an event that
// chooses a first state.
func (e *graphEvent) actionName() string {
	if e.first != "" {
		return "start"
	}
	return e.action.Name
}

// argumentText returns the text that tells this event from the others of its action.
func (e *graphEvent) argumentText() string {
	if text := strings.TrimSpace(strings.TrimPrefix(e.name, e.action.Name)); text != "" {
		return text
	}
	return "1"
}
