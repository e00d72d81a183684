package export

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// distinctNames returns each name as simplify writes it for another tool. If two names would then be equal, one gets
// a number, as in "a-b_2". A name that simplify leaves alone is the last to get one.
func distinctNames(names []string, simplify func(string) string) []string {
	simple := make([]string, len(names))
	isTaken := map[string]bool{}
	var changed []int
	for i, name := range names {
		if simplify(name) == name && !isTaken[name] {
			simple[i] = name
			isTaken[name] = true
		} else {
			changed = append(changed, i)
		}
	}
	numbers := map[string]int{} // the last that each name has used
	for _, i := range changed {
		base := simplify(names[i])
		simple[i] = base
		for isTaken[simple[i]] {
			numbers[base]++
			simple[i] = fmt.Sprintf("%s_%d", base, numbers[base]+1)
		}
		isTaken[simple[i]] = true
	}
	return simple
}

// involvedComponents returns the components at which events happen or between which messages go,
// those of the scenario first.
func involvedComponents(s *engine.Scenario, t engine.Trace) []string {
	var used []string
	isUsed := map[string]bool{}
	use := func(components ...string) {
		for _, c := range components {
			if c != "" && !isUsed[c] {
				used = append(used, c)
				isUsed[c] = true
			}
		}
	}
	for n := 1; n <= t.Len(); n++ {
		use(t.Event(n).Component)
		for _, p := range t.MessageEvents(n) {
			use(p.From, p.To)
		}
	}
	for _, f := range t.InFlight(0) {
		use(f.From, f.To)
	}
	const maxIdle = 24 // processes of a file, beyond which only those that take part have a lane
	if panels := t.View(0).Panels; s.FromFile() && len(panels) <= maxIdle {
		for _, p := range panels {
			if p.Kind != p.Key || len(used) == 0 { // the shared variables are no process
				use(p.Key)
			}
		}
	}
	var declared []string
	isDeclared := map[string]bool{}
	for _, c := range s.Components {
		if len(used) == 0 || isUsed[c.Key] {
			declared = append(declared, c.Key)
			isDeclared[c.Key] = true
		}
	}
	return append(declared, slices.DeleteFunc(used, func(c string) bool { return isDeclared[c] })...)
}
