// Package compare puts two runs of one schedule side by side: the same events under two
// setups, and where they differ. It also lists the versions in which a run can be replayed.
//
// Its functions panic with an [engine.Panic] if the model does. See [engine.CatchPanic].
package compare

import (
	"slices"

	"interleave/engine"
)

// Pair is one schedule replayed under two setups. Both traces have the same length.
type Pair struct {
	A, B engine.Trace
	Same int // the number of leading steps that are known to be Alike; First and Telling skip them
}

// Of replays a schedule under two setups of one scenario.
func Of(a, b engine.Setup, schedule engine.Schedule) Pair {
	return Pair{A: engine.Replay(a.Machine(), schedule).Finalized(), B: engine.Replay(b.Machine(), schedule).Finalized()}
}

// Difference describes how two runs differ at a step.
type Difference struct {
	Step int
	// Missed is the run in which the step's event did not happen, "a" or "b", and Reason
	// says why. Missed is empty if the event happened in both runs, or in neither.
	Missed, Reason string
	// Key is a cell whose value differs between the runs, or "" if there is none. A and B are
	// that cell in each run. A run that does not have the cell has the zero Cell.
	Key  string
	A, B engine.Cell
}

// First returns the first step at which the runs differ, either in whether its event happens or in
// a cell. It returns false if the steps that both have are alike. Explanations and tallies do not
// count. Of several cells it prefers one that was asked for, and then a pinned one.
func (p Pair) First(asked ...string) (d Difference, ok bool) {
	for n := p.Same; n < min(len(p.A.Steps), len(p.B.Steps)); n++ {
		if d := p.At(n, asked...); d.Missed != "" || d.Key != "" {
			return d, true
		}
	}
	return Difference{}, false
}

// Telling returns the first difference that matters to a reader: an event that happens in only one
// run, or a cell that is asked for or pinned. Without one it returns the result of First.
func (p Pair) Telling(asked ...string) (d Difference, ok bool) {
	for n := p.Same; n < min(len(p.A.Steps), len(p.B.Steps)); n++ {
		d := p.At(n, asked...)
		isInBoth := d.A.Key != "" && d.B.Key != ""
		isWanted := d.A.Pinned || slices.Contains(asked, d.Key)
		if d.Missed != "" || isInBoth && isWanted {
			return d, true
		}
	}
	return p.First(asked...)
}

// Alike reports whether nothing at all tells the runs apart at a step.
func (p Pair) Alike(n int) bool {
	return p.A.Steps[n].Happened() == p.B.Steps[n].Happened() && len(engine.Diff(p.A.View(n), p.B.View(n))) == 0
}

// At returns how the runs differ at step n. It chooses the cell as First does.
func (p Pair) At(n int, asked ...string) Difference {
	d := Difference{Step: n}
	switch a, b := p.A.Steps[n], p.B.Steps[n]; {
	case a.Happened() && !b.Happened():
		d.Missed = "b"
		d.Reason = b.Reason
	case b.Happened() && !a.Happened():
		d.Missed = "a"
		d.Reason = a.Reason
	}
	a, b := p.A.View(n), p.B.View(n)
	d.Key = mainDifferingCellKey(a, b, asked)
	if d.Key != "" {
		d.A, _ = a.Cell(d.Key)
		d.B, _ = b.Cell(d.Key)
	}
	return d
}

// Cells returns the keys of all cells that two views show differently, in the order of the first
// view. Those that only the second has come last.
func Cells(a, b engine.View) []string {
	var keys []string
	for _, c := range engine.Diff(b, a) {
		keys = append(keys, c.Key)
	}
	return keys
}

// mainDifferingCellKey returns the key of the most important cell in which two views differ, or "".
// It prefers a cell in asked, and then a pinned one. It skips other cells that are derived or
// tallies.
func mainDifferingCellKey(a, b engine.View, asked []string) string {
	first := ""
	pinned := ""
	for _, key := range Cells(a, b) {
		c, ok := a.Cell(key)
		if !ok {
			c, _ = b.Cell(key)
		}
		if slices.Contains(asked, key) {
			return key
		}
		if c.Derived || c.Tally {
			continue
		}
		switch {
		case c.Pinned && pinned == "":
			pinned = key
		case first == "":
			first = key
		}
	}
	if pinned != "" {
		return pinned
	}
	return first
}
