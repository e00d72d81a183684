package engine

import (
	"fmt"
	"slices"
)

// stepOutput returns the lines that a story prints for step n, or nil for step 0. verbose adds what
// the step changed, sent and logged.
func (r *storyRunner) stepOutput(n int, verbose bool) []string {
	switch {
	case n == 0:
		return nil
	case verbose:
		lines := r.trace.stepLines(n)
		for _, line := range r.scenario.Details(r.trace, n) {
			lines = append(lines, "   "+line)
		}
		return lines
	}
	return r.trace.stepLines(n)
}

// stepLines formats step n ≥ 1 as a line, followed by an indented line for each property that it
// changed:
//
//	15 a2 om2 applies entry 4, DeleteBucket b
//	   ✕ agreement: entry 4: om1 answered OK, om2 answered CONTAINS_SNAPSHOT
func (t Trace) stepLines(n int) []string {
	step := t.Steps[n]
	lines := []string{fmt.Sprintf("%d %s %s", n, t.Event(n).Code, t.Words(n).Sentence)}
	if !step.Happened() {
		return append(lines, "   did not happen: "+step.Reason)
	}
	for _, r := range t.Turned(n) {
		if r.Optional {
			r.sign = "✕" // stories treat required and optional properties alike
		}
		lines = append(lines, "   "+r.String())
	}
	return lines
}

// Turned describes a property whose result a step has changed.
type Turned struct {
	sign     string // "✕": violated; "○": violated, not required; "✓": holds again or is reached; "·": reached, not required
	Property string
	says     string // the text that follows Property, with its separator
	Optional bool
	// IsProblem is set if a required property is violated, or a landmark such as a dead end is reached.
	IsProblem bool
}

func (t Turned) String() string { return t.sign + " " + t.Property + t.says }

// Turned returns the properties whose result step n changes: a property is now violated, or holds again, or is
// a [Reachable] property that no earlier step has met. For step 0 it returns those that are violated from
// the start.
func (t Trace) Turned(n int) []Turned {
	var all []Turned
	for i, v := range t.Steps[n].Properties {
		was := Holds
		if n > 0 {
			was = t.Steps[n-1].Properties[i].Result
		}
		r := Turned{sign: "✓", Property: v.Property}
		switch {
		case v.Result == was, v.Result == Unknown, n == 0 && v.Result != Violated:
			continue
		case v.Result == Violated:
			r.sign = "✕"
			r.says = ": " + v.Reason
			r.Optional = v.Optional
			r.IsProblem = !v.Optional
			if v.Optional {
				r.sign = "○"
			}
		case v.Result == Reached && v.Optional: // a mere landmark, such as the dead end of a graph
			r.sign = "·"
			r.IsProblem = true
			r.says = " reached"
		case v.Result == Reached:
			r.says = " reached"
		default:
			r.says = " holds again"
		}
		all = append(all, r)
	}
	return all
}

// Details returns what step n changed, sent and logged, a line each: "→ om1/applied 0 → 1".
func (s *Scenario) Details(t Trace, n int) []string {
	var lines []string
	for _, c := range t.Details(n) {
		value := c.Before + " → " + c.After
		switch c.Mark() {
		case Added:
			value = c.After
		case Removed:
			value = c.Before
		}
		lines = append(lines, fmt.Sprintf("%s %s %s", c.Mark(), c.Key, value))
	}
	for _, p := range t.MessageEvents(n) {
		lines = append(lines, s.PassageLine(p))
	}
	for _, l := range t.Steps[n].Effects.Log {
		lines = append(lines, s.Written(l))
	}
	return lines
}

// linesComparingRuns compares t with the trace before, which is the same schedule in another setup.
// It returns lines on the first difference, on the later steps that differ, and on the properties
// that are violated in either run.
func (t Trace) linesComparingRuns(before Trace) []string {
	first := t.findWhereRunsDiverge(before)
	switch {
	case first < 0:
		return append([]string{fmt.Sprintf("the same through step %d", t.Len())}, t.finalVerdictLines(before)...)
	case first == 0:
		return append(append([]string{"different from the start"}, t.linesComparingRunCells(0, before)...), t.laterDifferenceLines(1, before)...)
	}
	lines := []string{fmt.Sprintf("the same through step %d", first-1)}
	lines = append(append(lines, t.stepLines(first)...), t.linesComparingRunCells(first, before)...)
	return append(lines, t.laterDifferenceLines(first+1, before)...)
}

// laterDifferenceLines returns the story lines of each step from n on that is blocked or changes a
// property's result, unless it does the same in the trace before, the same schedule in another setup.
// The lines of finalVerdictLines follow.
func (t Trace) laterDifferenceLines(n int, before Trace) []string {
	var lines []string
	for ; n <= t.Len(); n++ {
		if own := t.stepLines(n); len(own) > 1 && !slices.Equal(own[1:], before.stepLines(n)[1:]) {
			lines = append(lines, own...)
		}
	}
	return append(lines, t.finalVerdictLines(before)...)
}

func (t Trace) findWhereRunsDiverge(before Trace) int {
	for n := range t.Steps {
		if t.Steps[n].Reason != before.Steps[n].Reason || len(t.linesComparingRunCells(n, before)) > 0 {
			return n
		}
	}
	return -1
}

// linesComparingRunCells returns an indented line "KEY = NEW, was OLD" for each cell that differs
// at step n between t and the trace before, the same schedule in another setup. It skips derived
// cells, which may differ although nothing else does.
func (t Trace) linesComparingRunCells(n int, before Trace) []string {
	was, is := before.View(n), t.View(n)
	var lines []string
	for _, c := range Diff(was, is) {
		old, _ := was.Cell(c.Key)
		if cell, _ := is.Cell(c.Key); !old.Derived && !cell.Derived {
			lines = append(lines, fmt.Sprintf("   %s = %s, was %s", c.Key, valueOrAbsent(c.After), valueOrAbsent(c.Before)))
		}
	}
	return lines
}

// valueOrAbsent returns value, or "no such cell" if it is empty.
func valueOrAbsent(value string) string {
	if value == "" {
		return "no such cell"
	}
	return value
}

// finalVerdictLines returns a line with t's last verdict, such as "agreement holds", for each
// property of t that is violated at the last step of t or of the trace before, the same schedule in
// another setup.
func (t Trace) finalVerdictLines(before Trace) []string {
	was := map[string]Outcome{}
	for _, v := range before.Steps[t.Len()].Properties {
		was[v.Property] = v.Result
	}
	var lines []string
	for _, v := range t.Steps[t.Len()].Properties {
		if v.Result == Violated || was[v.Property] == Violated {
			lines = append(lines, v.formatLine())
		}
	}
	return lines
}

// formatLine returns text such as "agreement holds", or "agreement violated: " and the reason.
func (s PropertyStatus) formatLine() string {
	line := fmt.Sprintf("%s %s", s.Property, s.Result.Word())
	if s.Reason != "" {
		line += ": " + s.Reason
	}
	return line
}
