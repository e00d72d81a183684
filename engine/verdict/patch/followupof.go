package patch

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/explore/rollout"
	"interleave/engine/sentences"
)

// HasFollowUps reports whether the report declares a follow-up.
func (p *Plan) HasFollowUps() bool {
	return slices.ContainsFunc(p.Table.Grid.Columns, rollout.Column.IsFollowUp)
}

// FollowUpOf returns the column of the follow-up that all nodes of a setup have.
func (p *Plan) FollowUpOf(setup engine.Setup) (column int, ok bool) {
	for i, c := range slices.Backward(p.Table.Grid.Columns) { // a later one may include an earlier one
		if with, isAllowed := c.In(setup); c.IsFollowUp() && isAllowed && with == setup {
			return i, true
		}
	}
	return 0, false
}

// Addition names what a follow-up adds to the patch, to follow "the patch plus".
func (c Column) Addition() string {
	return cmp.Or(c.FollowUp.Value("short"), "the follow-up “"+c.Title+"”")
}

// Explain returns the sentences that say what a follow-up does, and why no smaller part of it is enough.
func (g Grid) Explain(column int) string {
	followUp := g.Columns[column]
	text := sentences.Sentence(cmp.Or(followUp.FollowUp.Value("headline"), followUp.FollowUp.Says))
	for _, i := range g.FollowUps() {
		part := g.Columns[i]
		if added := g.BeyondPatch(i); added != nil && g.IsSafe(column) && sentences.FurtherChanges(followUp.Setup, part.Setup) != "" {
			text += " " + sentences.Sentence("by itself, “"+part.Title+"” fails in runs that the patch passes: "+added[0].Name)
		}
	}
	return text
}

// Remaining returns a hint at a failure that a column still has, or none.
func (g Grid) Remaining(column int) Hint {
	rows := g.filter(func(r Row) bool { return r.Cells[column].Sign.IsFailure() && r.Group.Effect != OtherBug })
	if rows == nil {
		return Hint{}
	}
	if len(rows) > 1 {
		return Hint{Condition: "In other runs,", Rest: fmt.Sprintf("%d failures remain, such as %s.", len(rows), rows[0].Name)}
	}
	return Hint{Condition: "In other runs,", Rest: "a failure remains: " + rows[0].Name + "."}
}
