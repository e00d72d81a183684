package draw

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// Limits beyond which a log has [engine.Scenario.Excerpts].
const (
	maxWholeValues   = 100_000 // in all states together
	maxExcerptFields = 24      // with more fields, an excerpt has only those of its line
)

// NeedsExcerpts reports whether t is a log whose whole states would cost far more to draw than its size suggests. A
// line sets a few values, but its state has every field of every process.
func NeedsExcerpts(t *trace.Trace) bool {
	j := t.Journal
	if j == nil {
		return false
	}
	isWide := len(j.Processes) > maxNodes || len(j.Fields) > maxExcerptFields
	return isWide && len(t.States)*len(j.Fields)*max(1, len(j.Processes)) > maxWholeValues
}

// An excerpt is the part of a log's state that is drawn for one line: the block of processes that has the line's
// own, and some or all fields.
type excerpt struct {
	first, end int // positions of processes, without end
	fields     []int
}

func excerptOfLine(j *trace.Journal, state int) excerpt {
	process, written := j.LineAt(state)
	e := excerpt{first: process / maxNodes * maxNodes}
	e.end = min(e.first+maxNodes, len(j.Processes))
	if len(j.Fields) <= maxExcerptFields || state == 0 {
		for field := range min(len(j.Fields), maxExcerptFields) {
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

// varsOfExcerpt is like [trace.Trace.VarsAt], but has only the values of an excerpt.
func varsOfExcerpt(j *trace.Journal, e excerpt, state int) []trace.Var {
	vars := make([]trace.Var, len(e.fields))
	for i, field := range e.fields {
		vars[i] = trace.Var{Name: j.Fields[field], Value: j.VariableOfProcesses(field, state, e.first, e.end)}
	}
	return vars
}

// describeDrawnPart says which processes and fields a scene has, or returns "" if it has all.
func (d *drawing) describeDrawnPart() string {
	var parts []string
	end, total := min(d.first+maxNodes, len(d.Names)), len(d.Names)
	if total > maxNodes {
		parts = append(parts, fmt.Sprintf("processes %d to %d of %d", d.first+1, end, total))
	}
	if d.excerpt != nil && len(d.excerpt.fields) < len(d.Trace.Journal.Fields) {
		parts = append(parts, fmt.Sprintf("%d of %d fields", len(d.excerpt.fields), len(d.Trace.Journal.Fields)))
	}
	if parts == nil {
		return ""
	}
	return strings.Join(parts, ", and ") + " are drawn"
}

// splitByNode is like SplitByProcess, but returns only the parts of the processes that have a node.
func (d *drawing) splitByNode(v value.Value) []value.Value {
	parts := make([]value.Value, len(d.nodes))
	for i, name := range slices.Backward(v.Parts()) {
		if at, ok := d.Positions[name]; ok && d.first <= at && at < d.first+len(parts) {
			parts[at-d.first] = v.Items[i]
		}
	}
	return parts
}
