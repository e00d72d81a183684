package recorded

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"slices"
	"strings"

	"interleave/engine/value"
)

// Limits of the events of a state graph.
const (
	mostNamed = 4000   // with arguments: above it, one event stands for all arguments of an action
	mostKinds = 32_000 // in all
)

// class is a kind of edge, the same in all versions: the name of an action, and the process whose
// values change where the name alone does not tell its targets apart.
type class struct{ name, lane string }

// name gives each edge its class, and finds out which events there are.
func (a *atlas) name() error {
	short := a.labels() > mostNamed
	several := a.several(short)
	numbers := map[class]uint32{}
	var classes []class
	for i := range a.versions {
		v := &a.versions[i]
		owner := a.owner(v)
		names := make([]string, len(v.Graph.Labels))
		for n, label := range v.Graph.Labels {
			names[n] = kind(label, short)
		}
		v.ends = v.Graph.Sort(func(from, to int, label uint32) uint32 {
			c := class{name: names[label]}
			if several[c.name] {
				c.lane = owner(from, to)
			}
			n, known := numbers[c]
			if !known {
				n = uint32(len(classes))
				numbers[c], classes = n, append(classes, c)
			}
			return n
		})
	}
	a.begin()
	for n, c := range classes {
		most := 0
		for i := range a.versions {
			most = max(most, a.versions[i].ends[uint32(n)])
		}
		for i := range most {
			a.events = append(a.events, a.happening(uint32(n), c, i))
		}
	}
	a.makeNamesUnique()
	if len(a.events) > mostKinds {
		return fmt.Errorf("this state graph has %d different events, and at most %d can be shown: make the constants of the model smaller, and run TLC again", len(a.events), mostKinds)
	}
	return nil
}

// makeNamesUnique numbers the events that would have the same long name, such as two outcomes of
// one action that belong to different processes.
func (a *atlas) makeNamesUnique() {
	taken, clashes := map[string]bool{}, map[string]int{}
	for i := range a.events {
		h := &a.events[i]
		longName := func() string { return h.brief() + ":" + h.arguments() }
		for name, first := h.name, longName(); taken[longName()]; {
			clashes[first]++
			h.name = fmt.Sprintf("%s (%d)", name, clashes[first]+1)
		}
		taken[longName()] = true
	}
}

// labels returns how many names edges have in all versions.
func (a *atlas) labels() int {
	all := map[string]bool{}
	for _, v := range a.versions {
		for _, l := range v.Graph.Labels {
			all[l] = true
		}
	}
	return len(all)
}

// kind is the name of an edge, without its arguments if it has to be short.
func kind(label string, short bool) string {
	if name, _, ok := strings.Cut(label, "("); ok && short {
		return name
	}
	return label
}

// several finds the names that lead from one state to several ones.
func (a *atlas) several(short bool) map[string]bool {
	all := map[string]bool{}
	for _, v := range a.versions {
		for name := range v.Graph.Several(func(label string) string { return kind(label, short) }) {
			all[name] = true
		}
	}
	return all
}

// owner finds the process whose values an edge changes. It is empty where that is not one.
func (a *atlas) owner(v *version) func(from, to int) string {
	seed := maphash.MakeSeed()
	type known struct {
		variable int
		id       uint32
	}
	sums := map[known][]uint64{} // of the parts of a value, one for each process
	parts := func(variable int, id uint32) []uint64 {
		k := known{variable, id}
		if sums[k] == nil {
			for _, part := range a.lanes.split(parsed(v.Graph.Text(variable, id))) {
				sums[k] = append(sums[k], maphash.String(seed, part.String()))
			}
		}
		return sums[k]
	}
	return func(from, to int) string {
		owner := -1
		for i, at := range v.at {
			if at < 0 || !a.lanes.of[a.sample.States[0].Vars[i].Name] {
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
		return a.lanes.names[owner]
	}
}

// happening is event n of a class.
func (a *atlas) happening(number uint32, c class, n int) happening {
	name := cmp.Or(c.name, "unnamed action")
	h := happening{class: number, n: n, action: called(name), name: name, lane: c.lane}
	if c.lane != "" && !slices.Contains(h.action.Args, c.lane) {
		h.name += " at " + c.lane
	}
	if n > 0 {
		h.name += fmt.Sprintf(" (%d)", n+1)
	}
	for _, arg := range h.action.Args {
		if h.lane == "" && a.lanes.has(arg) {
			h.lane = arg
		}
	}
	if h.lane == "" {
		h.lane = noProcess
	}
	return h
}

// brief is the action alone.
func (h *happening) brief() string {
	if h.first != "" {
		return "start"
	}
	return h.action.Name
}

// arguments are what tells events of one action apart.
func (h *happening) arguments() string {
	if text := strings.TrimSpace(strings.TrimPrefix(h.name, h.action.Name)); text != "" {
		return text
	}
	return "1"
}

// equal reports whether two states agree in the values that both have. One may be from JSON.
func (s State) equal(other State) bool {
	for i, v := range s.Vars {
		if w := other.Vars[i].Value; v.Value.Kind != value.None && w.Kind != value.None && !alike(v.Value, w) {
			return false
		}
	}
	return true
}

// alike reports whether two values are the same in JSON. It has arrays for sets, and texts for names.
func alike(a, b value.Value) bool {
	if len(a.Items) != len(b.Items) || a.Text != b.Text {
		return false
	}
	for i, item := range a.Items {
		same := false
		switch {
		case len(a.Keys) > 0:
			other, ok := b.Part(a.Keys[i].Name())
			same = ok && alike(item, other)
		case a.Kind == value.Set || b.Kind == value.Set:
			same = slices.ContainsFunc(b.Items, func(other value.Value) bool { return alike(item, other) })
		default:
			same = alike(item, b.Items[i])
		}
		if !same {
			return false
		}
	}
	return true
}
