package compare

import "interleave/engine"

// FirstViolation returns the first step of a run at which a required property is violated, or -1. An empty name
// stands for any property. A liveness property counts as violated only in a trace from [engine.Trace.Finalized].
func FirstViolation(t engine.Trace, property string) int {
	for n := range t.Steps {
		for _, v := range t.Steps[n].Properties {
			if v.IsRequiredViolation() && (property == "" || v.Property == property) {
				return n
			}
		}
	}
	return -1
}

// Lost returns the steps of now whose event can no longer happen. A step that does not happen counts only if its
// event happens more often in before than in now.
func Lost(before, now engine.Trace) []int {
	happened := map[int]int{}
	for _, s := range before.Steps[1:] {
		if s.Happened() {
			happened[s.Event]++
		}
	}
	for _, s := range now.Steps[1:] {
		if s.Happened() {
			happened[s.Event]--
		}
	}
	var lost []int
	for n := 1; n <= now.Len(); n++ {
		if s := now.Steps[n]; !s.Happened() && happened[s.Event] > 0 {
			happened[s.Event]--
			lost = append(lost, n)
		}
	}
	return lost
}
