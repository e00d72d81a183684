package engine

import (
	"fmt"
	"slices"
)

// lines are step n in words; none at the start.
func (t *teller) lines(n int, verbose bool) []string {
	switch {
	case n == 0:
		return nil
	case verbose:
		lines := t.trace.told(n)
		for _, line := range t.scenario.Details(t.trace, n) {
			lines = append(lines, "   "+line)
		}
		return lines
	}
	return t.trace.told(n)
}

// told is step n ≥ 1 as a line, with what it did to the properties indented
// under it:
//
//	15 a2 om2 applies entry 4, DeleteBucket b
//	   ✕ agreement: entry 4: om1 answered OK, om2 answered CONTAINS_SNAPSHOT
func (t Trace) told(n int) []string {
	step := t.Steps[n]
	lines := []string{fmt.Sprintf("%d %s %s", n, t.Event(n).Code, t.Words(n).Sentence)}
	if !step.Happened() {
		return append(lines, "   did not happen: "+step.Reason)
	}
	for _, r := range t.Turned(n) {
		if r.Unpromised {
			r.Sign = "✕" // stories do not ask who promises a rule
		}
		lines = append(lines, "   "+r.String())
	}
	return lines
}

// Turned is a rule whose result a step has changed.
type Turned struct {
	Sign       string // "✕": it is broken, "✓": it holds again or is reached, "○": nobody promises it
	Property   string
	Says       string
	Unpromised bool
}

func (r Turned) String() string { return r.Sign + " " + r.Property + r.Says }

// Turned are the rules whose results step n has changed. At the start only a broken one counts.
func (t Trace) Turned(n int) []Turned {
	var all []Turned
	for i, v := range t.Steps[n].Verdicts {
		was := Holds
		if n > 0 {
			was = t.Steps[n-1].Verdicts[i].Outcome
		}
		r := Turned{Sign: "✓", Property: v.Property}
		switch {
		case v.Outcome == was, v.Outcome == Unknown, n == 0 && v.Outcome != Broken:
			continue
		case v.Outcome == Broken:
			r.Sign, r.Says, r.Unpromised = "✕", ": "+v.Reason, v.Unpromised
			if v.Unpromised {
				r.Sign = "○"
			}
		case v.Outcome == Reached:
			r.Says = " reached"
		default:
			r.Says = " holds again"
		}
		all = append(all, r)
	}
	return all
}

// Details lists what step n changed, sent and logged, a line each: "→ om1/applied 0 → 1".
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
	for _, p := range t.Passages(n) {
		lines = append(lines, s.PassageLine(p))
	}
	for _, l := range t.Steps[n].Effects.Log {
		lines = append(lines, s.Written(l))
	}
	return lines
}

// against compares a run with the same schedule in another setup, before: up
// to where they are the same, the cells of the first difference, the steps
// that stand out from there on, and in the end the properties that are broken
// here or were before.
func (t Trace) against(before Trace) []string {
	first := t.firstDifference(before)
	switch {
	case first < 0:
		return append([]string{fmt.Sprintf("the same through step %d", t.Len())}, t.verdicts(before)...)
	case first == 0:
		return append(append([]string{"different from the start"}, t.differs(0, before)...), t.later(1, before)...)
	}
	lines := []string{fmt.Sprintf("the same through step %d", first-1)}
	lines = append(append(lines, t.told(first)...), t.differs(first, before)...)
	return append(lines, t.later(first+1, before)...)
}

// later are the steps from n on that do not happen or change a property, and
// did not so before; then the properties.
func (t Trace) later(n int, before Trace) []string {
	var lines []string
	for ; n <= t.Len(); n++ {
		if told := t.told(n); len(told) > 1 && !slices.Equal(told[1:], before.told(n)[1:]) {
			lines = append(lines, told...)
		}
	}
	return append(lines, t.verdicts(before)...)
}

func (t Trace) firstDifference(before Trace) int {
	for n := range t.Steps {
		if t.Steps[n].Reason != before.Steps[n].Reason || len(t.differs(n, before)) > 0 {
			return n
		}
	}
	return -1
}

// differs are the cells of step n that have another value than before. Cells
// that follow from others are left out: they may say what would be, and that
// can differ while nothing has happened.
func (t Trace) differs(n int, before Trace) []string {
	was, is := before.View(n), t.View(n)
	var lines []string
	for _, c := range Diff(was, is) {
		old, _ := was.Cell(c.Key)
		if cell, _ := is.Cell(c.Key); !old.Derived && !cell.Derived {
			lines = append(lines, fmt.Sprintf("   %s = %s, was %s", c.Key, orAbsent(c.After), orAbsent(c.Before)))
		}
	}
	return lines
}

// orAbsent names the value of a cell that the view does not have.
func orAbsent(value string) string {
	if value == "" {
		return "no such cell"
	}
	return value
}

// verdicts are the properties that are broken in the last step, here or before.
// A setup need not have all the properties of another one.
func (t Trace) verdicts(before Trace) []string {
	was := map[string]Outcome{}
	for _, v := range before.Steps[t.Len()].Verdicts {
		was[v.Property] = v.Outcome
	}
	var lines []string
	for _, v := range t.Steps[t.Len()].Verdicts {
		if v.Outcome == Broken || was[v.Property] == Broken {
			lines = append(lines, v.line())
		}
	}
	return lines
}

// line is "agreement broken: the clause that fails" or "agreement holds".
func (v Verdict) line() string {
	line := fmt.Sprintf("%s %s", v.Property, v.Outcome)
	if v.Reason != "" {
		line += ": " + v.Reason
	}
	return line
}
