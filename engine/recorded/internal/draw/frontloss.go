package draw

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// compactionName matches the values that a specification advances as it cuts the front off a log.
var compactionName = regexp.MustCompile(`(?i)snap|compact|purge|checkpoint|included|offset`)

// frontLosses records when the sequences of a column first lose entries at their front.
type frontLosses struct {
	certain  int            // the first step that certainly removes entries from the front, or 0
	possible map[string]int // by process: the first step that shortens it, which may also be a truncation
}

// frontLoss says that a step removes entries from the front of a process's sequence, or may have done so.
type frontLoss struct {
	column    int
	process   string
	isCertain bool
}

// size returns about how many bytes the loss takes in a cache.
func (l frontLoss) size() int { return 48 + len(l.process) }

// findFrontLosses returns the losses of each column in a run. lossesOf returns those of a step.
func findFrontLosses(columns []*columnPlan, steps int, lossesOf func(step int) []frontLoss) []frontLosses {
	all := make([]frontLosses, len(columns))
	for i := range all {
		all[i].possible = map[string]int{}
	}
	if !slices.ContainsFunc(columns, (*columnPlan).isSequence) {
		return all
	}
	for step := 1; step <= steps; step++ {
		for _, loss := range lossesOf(step) {
			first := &all[loss.column]
			if first.certain > 0 && first.certain < step {
				continue
			}
			if loss.isCertain {
				first.certain = step
			} else if first.possible[loss.process] == 0 {
				first.possible[loss.process] = step
			}
		}
	}
	return all
}

// lossesOfStep returns the losses among the changes of one step.
func (dr *Drawer) lossesOfStep(columns []*columnPlan, changes []trace.Change) (all []frontLoss) {
	for i, column := range columns {
		at := slices.IndexFunc(changes, func(c trace.Change) bool { return c.Name == column.variable })
		if at < 0 || !column.isSequence() {
			continue
		}
		for _, part := range trace.ChangedParts(changes[at].Before, changes[at].After) {
			before := column.valueIn(part.Before)
			after := column.valueIn(part.After)
			was, is := trimVacant(before.Items), trimVacant(after.Items)
			if before.Kind != value.Sequence || after.Kind != value.Sequence {
				continue // numbered slots keep their positions
			}
			isCertain := hasMovedForward(was, is) || mayHaveLostFront(was, is) && dr.advancesCompaction(changes, part.Name)
			if isCertain || len(is) < len(was) {
				all = append(all, frontLoss{i, strings.Clone(part.Name), isCertain})
			}
		}
	}
	return all
}

// hasMovedForward reports whether a sequence has lost its first entry, and has kept its last ones at
// lower positions.
func hasMovedForward(before, after []value.Value) bool {
	if len(before) == 0 || len(after) == 0 || before[0].Equal(after[0]) {
		return false
	}
	leastKept := 2 // One may be equal by chance, unless the sequence shrinks.
	if len(after) < len(before) {
		leastKept = 1
		if after[len(after)-1].Equal(before[len(before)-1]) {
			return true
		}
	}
	for shift := 1; shift+leastKept <= len(before); shift++ {
		if trace.HasPrefix(after, before[shift:]) {
			return true
		}
	}
	return false
}

// mayHaveLostFront reports whether a sequence has shrunk, and may have lost its first entry. There are two signs:
// the first entry has changed, or exactly the last entries remain. If all entries are equal, only the second sign
// shows the loss.
func mayHaveLostFront(before, after []value.Value) bool {
	lost := len(before) - len(after)
	return lost > 0 && (trace.HasPrefix(before[lost:], after) || !before[0].Equal(after[0]))
}

// advancesCompaction reports whether a step adds to a value of a process that is named like a snapshot.
func (dr *Drawer) advancesCompaction(changes []trace.Change, process string) bool {
	for _, change := range changes {
		if !dr.IsPerProcess[change.Name] || dr.Channels[change.Name] != nil {
			continue
		}
		before, _ := change.Before.Part(process)
		after, _ := change.After.Part(process)
		for _, d := range value.Inside(before, after) {
			was, _ := strconv.Atoi(d.Old.Text)
			is, _ := strconv.Atoi(d.Now.Text)
			if is >= was && !isVacant(d.Now) && compactionName.MatchString(change.Name+d.Path) {
				return true
			}
		}
	}
	return false
}

// mayMisalign reports whether the positions of the processes' sequences may not match at a step.
func (l frontLosses) mayMisalign(step int, processes []string, grid sequenceGrid) bool {
	hasHappened := func(loss int) bool { return loss > 0 && loss <= step }
	for i, process := range processes {
		if hasHappened(l.possible[process]) && grid.looksShifted(grid[i]) {
			return true
		}
	}
	return hasHappened(l.certain)
}
