package export

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
)

// maxReplayedSteps bounds the steps that are replayed to find dependencies. Replaying that many takes about a
// second.
const maxReplayedSteps = 20_000

// findDependencies returns, for each step, the steps that it depends on: at most one for each other component, the
// latest. A step depends on an earlier step if leaving that step out changes its effect. In a long run, steps that
// are far apart are not compared.
func findDependencies(out *output, t engine.Trace) [][]int {
	needs := make([][]int, t.Len()+1)
	as := make([]string, t.Len()+1)
	for n := range out.steps(1, t.Len()) {
		as[n] = describeStepEffect(t, n)
	}
	for left := t.Len() - 1; left >= 1 && !out.hasStopped(); left-- { // backwards, so that a step's latest dependency is found first
		last := min(t.Len(), left+maxReplayedSteps/t.Len())
		var more engine.Schedule
		for n := left + 1; n <= last; n++ {
			more = append(more, t.Event(n).Event)
		}
		without := engine.Trace{Machine: t.Machine, Steps: t.Steps[left-1 : left : left]}.Further(more)
		of := t.Event(left).Component
		for n := left + 1; n <= last; n++ {
			known := func(step int) bool { return t.Event(step).Component == of }
			if t.Event(n).Component != of && !slices.ContainsFunc(needs[n], known) && describeStepEffect(without, n-left) != as[n] {
				needs[n] = append(needs[n], left)
			}
		}
	}
	return needs
}

// describeStepEffect returns a text that identifies what step n does: why it did not happen, the
// values that it changes, and the properties that it violates or restores.
func describeStepEffect(t engine.Trace, n int) string {
	var b strings.Builder
	b.WriteString(t.Steps[n].Reason)
	for _, c := range t.Changes(n) {
		fmt.Fprintf(&b, "\n%s=%s", c.Key, c.After)
	}
	for i, v := range t.Steps[n].Properties {
		if v.Result != t.Steps[n-1].Properties[i].Result {
			fmt.Fprintf(&b, "\n%s: %v", v.Property, v.Result)
		}
	}
	return b.String()
}
