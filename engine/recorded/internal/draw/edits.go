package draw

import (
	"slices"

	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
)

// A rankedEdit is a line of the box of a step's changes.
type rankedEdit struct {
	nested.Edit
	rank rank
}

// listEdits lists the changes of the step by their paths, the most telling first.
func (d *drawing) listEdits(changes []trace.Change) (edits []nested.Edit) {
	var all []rankedEdit
	for _, c := range changes {
		if !d.isDrawn(trace.Var{Name: c.Name, Value: c.After}) {
			continue
		}
		own := d.messageEdits(c)
		if own == nil {
			own = d.valueEdits(c)
		}
		all = append(all, own...)
	}
	slices.SortStableFunc(all, func(a, b rankedEdit) int { return a.rank.compare(b.rank) })
	for _, e := range all {
		edits = append(edits, e.Edit)
	}
	return edits
}

// valueEdits returns the smallest changes inside a variable.
func (d *drawing) valueEdits(c trace.Change) (all []rankedEdit) {
	ranking := d.ranking.inVariable(c)
	for s := range d.smallestChanges(trace.MemberPair{Before: c.Before, After: c.After}) {
		e := nested.Edit{Variable: d.Wrappers.OriginalVariable(c.Name), Path: s.pathFrom(c.Name), Change: changeKind(s.MemberPair)}
		switch e.Change {
		case nested.Added:
			e.After = trace.SummarizeValue(s.After, trace.MaxEditText)
		case nested.Removed:
			e.Before = trace.SummarizeValue(s.Before, trace.MaxEditText)
		default:
			e.Before, e.After = summarizeBothSides(s.MemberPair, trace.MaxEditText)
		}
		all = append(all, rankedEdit{e, ranking.rank(s)})
	}
	return all
}

// messageEdits returns the messages that have left a channel or entered it. It returns nil for any other change.
func (d *drawing) messageEdits(c trace.Change) (all []rankedEdit) {
	ch := d.Channels[c.Name]
	if ch == nil {
		return nil
	}
	came, went, present := d.ChangedEntries(ch, c)
	captions := infer.CaptionsApart(slices.Concat(went, came, present), trace.MaxEditText/2)
	rank := d.ranking.inVariable(c).rank(smallestChange{})
	for i, l := range slices.Concat(went, came) {
		e := nested.Edit{Variable: d.Wrappers.OriginalVariable(c.Name), Path: c.Name + l.Selector}
		if i < len(went) {
			e.Change = nested.Removed
			e.Before = describeEntry(l, captions[i])
		} else {
			e.Change = nested.Added
			e.After = describeEntry(l, captions[i])
		}
		all = append(all, rankedEdit{e, rank})
	}
	return all
}
