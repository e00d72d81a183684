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
	forget     button   // drops the steps after the one shown
	diagram    *diagram // nil: the run is long, and nobody has asked for it
	skipped    []string // the events that did not happen, in a sentence for each run
	recorder   string   // for a trace or a log, a sentence on what recorded it

	// Set only by some kinds of page:
	branches *branchList
	effects  *effects
	edits    []edit
	action   *string // the step's action in the specification of a file; nil at the start
}

func newSteps(runs []*Run, at position) Steps {
	first, sc := runs[0], runs[0].addr.Scenario
	s := Steps{start: at.stepControlFor(0), end: at.stepControlFor(at.last)}
	if ahead := first.trace.Len() - first.addr.Step; ahead > 0 && !first.hidesSpoilers && sc.Origin.CanBranch() {
		s.forget = button{label: "Forget " + sentences.Count(ahead, "step", "steps") + " ahead", link: first.link(first.addr.Dropped(), "drop")}
	}
	if !first.hasLongAddress() || first.addr.Look.Diagram { // drawing walks through the whole run, at every step
		s.diagram = newDiagram(first)
	}
	for _, r := range runs {
		if sentence := skippedStepsSentence(r); sentence != "" {
			s.skipped = append(s.skipped, sentence)
		}
	}
	if !sc.Origin.CanBranch() {
		s.recorder = strings.TrimSpace(fmt.Sprintf("Recorded by %s: other orders are not in this file. %s", sc.Recorded, sc.Mechanic))
	}
	return s
}

// skippedStepsSentence returns a sentence that lists the steps whose event did not happen, or "".
func skippedStepsSentence(r *Run) string {
	const most = 10
	if len(r.stepIndex().skipped) == 0 {
		return ""
	}
	steps := skippedSteps(r.trace)
	return sentences.MissedSteps(sentences.Capitalize(cmp.Or(r.caption, "here")), len(steps), truncateList(steps, most))
}

// skippedSteps returns the numbers, as text, of the steps of t whose event did not happen.
func skippedSteps(t engine.Trace) []string {
	var steps []string
	for n := 1; n <= t.Len(); n++ {
		if !t.Steps[n].Happened() {
			steps = append(steps, fmt.Sprint(n))
		}
	}
	return steps
}

// truncateList returns the first limit items, followed by "and N more" if there are others.
func truncateList(all []string, limit int) []string {
	if len(all) <= limit {
		return all
	}
	return append(all[:limit:limit], fmt.Sprintf("and %d more", len(all)-limit))
}
