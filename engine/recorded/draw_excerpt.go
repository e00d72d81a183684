package recorded

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/value"
)

// Limits beyond which a log has [engine.Scenario.Excerpts].
const (
	maxWholeValues   = 100_000 // in all states together
	maxExcerptFields = 24      // with more fields, an excerpt has only those of its line
)

// needsExcerpts reports whether t is a log whose whole states would cost far more to draw than its size suggests. A
// line sets a few values, but its state has every field of every process.
func needsExcerpts(t *stateTrace) bool {
	j := t.journal
	if j == nil {
		return false
	}
	isWide := len(j.processes) > maxNodes || len(j.fields) > maxExcerptFields
	return isWide && len(t.States)*len(j.fields)*max(1, len(j.processes)) > maxWholeValues
}

// An excerpt is the part of a log's state that is drawn for one line: the block of processes that has the line's
// own, and some or all fields.
type excerpt struct {
	first, end int // positions of processes, without end
	fields     []int
}

func (j *journal) excerptOfLine(state int) excerpt {
	process, written := j.lineAt(state)
	e := excerpt{first: process / maxNodes * maxNodes}
	e.end = min(e.first+maxNodes, len(j.processes))
	if len(j.fields) <= maxExcerptFields || state == 0 {
		for field := range min(len(j.fields), maxExcerptFields) {
			e.fields = append(e.fields, field)
		}
		return e
	}
	for _, field := range written {
		e.fields = append(e.fields, int(field))
	}
	slices.Sort(e.fields)
	e.fields = slices.Compact(e.fields)
	return e
}

// varsOfExcerpt is like varsAt, but has only the values of an excerpt.
func (j *journal) varsOfExcerpt(e excerpt, state int) []Var {
	vars := make([]Var, len(e.fields))
	for i, field := range e.fields {
		vars[i] = Var{j.fields[field], j.variableOfProcesses(field, state, e.first, e.end)}
	}
	return vars
}

// describeDrawnPart says which processes and fields a scene has, or returns "" if it has all.
func (d *drawing) describeDrawnPart() string {
	var parts []string
	end, total := min(d.first+maxNodes, len(d.names)), len(d.names)
	if d.excerpt != nil && total == 0 { // the processes are the keys of shared variables
		end, total = d.excerpt.end, len(d.trace.journal.processes)
	}
	if total > maxNodes {
		parts = append(parts, fmt.Sprintf("processes %d to %d of %d", d.first+1, end, total))
	}
	if d.excerpt != nil && len(d.excerpt.fields) < len(d.trace.journal.fields) {
		parts = append(parts, fmt.Sprintf("%d of %d fields", len(d.excerpt.fields), len(d.trace.journal.fields)))
	}
	if parts == nil {
		return ""
	}
	return strings.Join(parts, ", and ") + " are drawn"
}

// splitByNode is like splitByProcess, but returns only the parts of the processes that have a node.
func (d *drawing) splitByNode(v value.Value) []value.Value {
	parts := make([]value.Value, len(d.nodes))
	for i, name := range slices.Backward(v.Parts()) {
		if at, ok := d.positions[name]; ok && d.first <= at && at < d.first+len(parts) {
			parts[at-d.first] = v.Items[i]
		}
	}
	return parts
}
