package stepview

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// Steps is the tab with the whole run.
type Steps struct {
	start, end stepControl
	forget     button   // the steps ahead
	diagram    *diagram // nil: the run is long, and nobody has asked for it
	missed     []string // the events that did not happen, in a sentence for each run
	recorder   string   // who has recorded the run, where that is all that is known

	// By the kind of page:
	branches *branchList
	effects  *effects
	edits    []edit
	action   *string // the step's action in the specification of a file; nil at the start
}

func newSteps(runs []*Run, at position) Steps {
	u, sc := runs[0], runs[0].addr.Scenario
	s := Steps{start: at.stepControlFor(0), end: at.stepControlFor(at.last)}
	if ahead := u.trace.Len() - u.addr.Step; ahead > 0 && !u.hidesAhead && sc.Origin.CanBranch() {
		s.forget = button{label: "Forget " + sentences.Count(ahead, "step", "steps") + " ahead", link: u.link(u.addr.Dropped(), "drop")}
	}
	if !u.hasLongAddress() || u.addr.Look.Diagram { // drawing walks through the whole run, at every step
		s.diagram = newDiagram(u)
	}
	for _, r := range runs {
		if sentence := skippedStepsSentence(r); sentence != "" {
			s.missed = append(s.missed, sentence)
		}
	}
	if !sc.Origin.CanBranch() {
		s.recorder = strings.TrimSpace(fmt.Sprintf("Recorded by %s: other orders are not in this file. %s", sc.Recorded, sc.Mechanic))
	}
	return s
}

// skippedStepsSentence returns a sentence that lists the steps whose event did not happen, or "".
func skippedStepsSentence(u *Run) string {
	const most = 10
	if len(u.stepIndex().missed) == 0 {
		return ""
	}
	steps := skippedSteps(u.trace)
	return sentences.MissedSteps(sentences.Capitalize(cmp.Or(u.caption, "here")), len(steps), truncateList(steps, most))
}

// skippedSteps returns the steps of a run whose event did not happen.
func skippedSteps(t engine.Trace) []string {
	var steps []string
	for n := 1; n <= t.Len(); n++ {
		if !t.Steps[n].Happened() {
			steps = append(steps, fmt.Sprint(n))
		}
	}
	return steps
}

// truncateList returns at most most items, followed by a count of the rest.
func truncateList(all []string, most int) []string {
	if len(all) <= most {
		return all
	}
	return append(all[:most:most], fmt.Sprintf("and %d more", len(all)-most))
}
