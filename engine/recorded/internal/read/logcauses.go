package read

import (
	"sort"
	"strconv"
	"sync"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// lineClock is the vector clock of a line: the count for each process or position.
type lineClock map[string]int64

// precedes reports whether c happened before other: no count of c is greater, and at least one is less.
func (c lineClock) precedes(other lineClock) bool {
	var sum, otherSum int64
	for key, n := range c {
		sum += n
		if n > other[key] {
			return false
		}
	}
	for _, n := range other {
		otherSum += n
	}
	return sum < otherSum
}

// parseLineClock returns nil unless v is a field with the name and the shape of a vector clock.
func parseLineClock(name string, v value.Value) lineClock {
	if !trace.ContainsFold(vectorNames, trace.LastPathElement(name)) || len(v.Items) == 0 {
		return nil
	}
	c := lineClock{}
	for i, entry := range v.Items {
		n, err := strconv.ParseInt(entry.Text, 10, 64)
		if err != nil {
			return nil
		}
		c[v.PartName(i)] = n
	}
	return c
}

// clockOfLine returns the vector clock of the process that wrote a line, or nil. A clock inside a message belongs
// to the sender, and does not count.
func clockOfLine(j *trace.Journal, state int) (found lineClock) {
	_, fields := j.LineAt(state)
	for _, field := range fields {
		name := j.Fields[field]
		v := j.LineValue(int(field), state)
		if c := parseLineClock(name, v); c != nil {
			return c
		}
		_, isMessage := trace.FindMessageField(v, trace.ReceiverFields)
		for i := 0; i < len(v.Keys) && found == nil && !isMessage && !trace.ContainsFold(trace.PayloadFields, name); i++ {
			found = parseLineClock(v.Keys[i].Text, v.Items[i])
		}
	}
	return found
}

// CauseFinder returns the function for [engine.Scenario.Causes], or nil if the run is not a log.
func (r *ParsedTrace) CauseFinder() func(step int) ([]int, bool) {
	j := r.Journal
	if j == nil {
		return nil
	}
	type stampedLine struct {
		state int
		clock lineClock
	}
	byProcess := sync.OnceValue(func() [][]stampedLine {
		all := make([][]stampedLine, max(1, len(j.Processes)))
		for state := 1; state < len(r.States); state++ {
			if c := clockOfLine(j, state); c != nil {
				process, _ := j.LineAt(state)
				all[process] = append(all[process], stampedLine{state, c})
			}
		}
		return all
	})
	return func(step int) (causes []int, ok bool) {
		if step < 1 || step >= len(r.States) {
			return nil, false
		}
		clock := clockOfLine(j, step)
		if clock == nil {
			return nil, false
		}
		own, _ := j.LineAt(step)
		for process, lines := range byProcess() {
			n := sort.Search(len(lines), func(i int) bool { return lines[i].state >= step || !lines[i].clock.precedes(clock) })
			if n > 0 && process != own {
				causes = append(causes, lines[n-1].state)
			}
		}
		return causes, true
	}
}
