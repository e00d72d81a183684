package recorded

import (
	"slices"

	"interleave/engine/scene"
)

// A rankedEdit is a line of the box of a step's changes.
type rankedEdit struct {
	scene.Edit
	rank rank
}

// listEdits lists the changes of the step by their paths, the most telling first.
func (d *drawing) listEdits(changes []change) (edits []scene.Edit) {
	var all []rankedEdit
	for _, c := range changes {
		if !d.isDrawn(Var{c.name, c.after}) {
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
func (d *drawing) valueEdits(c change) (all []rankedEdit) {
	ranking := d.ranking.inVariable(c)
	for s := range d.smallestChanges(memberPair{before: c.before, after: c.after}) {
		e := scene.Edit{Variable: d.wrappers.originalVariable(c.name), Path: s.pathFrom(c.name), Change: s.changeKind()}
		switch e.Change {
		case scene.Added:
			e.After = summarizeValue(s.after, maxEditText)
		case scene.Removed:
			e.Before = summarizeValue(s.before, maxEditText)
		default:
			e.Before, e.After = s.summarizeBothSides(maxEditText)
		}
		all = append(all, rankedEdit{e, ranking.rank(s)})
	}
	return all
}

// messageEdits returns the messages that have left a channel or entered it. It returns nil for any other change.
func (d *drawing) messageEdits(c change) (all []rankedEdit) {
	ch := d.channels[c.name]
	if ch == nil {
		return nil
	}
	came, went, present := d.changedEntries(ch, c)
	captions := captionsApart(slices.Concat(went, came, present), maxEditText/2)
	rank := d.ranking.inVariable(c).rank(smallestChange{})
	for i, l := range slices.Concat(went, came) {
		e := scene.Edit{Variable: d.wrappers.originalVariable(c.name), Path: c.name + l.selector}
		if i < len(went) {
			e.Change = scene.Removed
			e.Before = l.describe(captions[i])
		} else {
			e.Change = scene.Added
			e.After = l.describe(captions[i])
		}
		all = append(all, rankedEdit{e, rank})
	}
	return all
}
