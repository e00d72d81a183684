package patch

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore/checkplan"
	"interleave/engine/sentences"
)

// HasFollowUps reports whether the report declares a follow-up.
func (p *Plan) HasFollowUps() bool {
	return slices.ContainsFunc(p.Table.Grid.Columns, checkplan.Column.IsFollowUp)
}

// FollowUpOf returns the column of the follow-up that all nodes of a setup have, with no further change.
func (p *Plan) FollowUpOf(setup engine.Setup) (column int, ok bool) {
	plain := compare.Plain(setup)
	for i, c := range p.Table.Grid.Columns {
		if with, isAllowed := c.In(plain); c.IsFollowUp() && isAllowed && with == setup {
			return i, true
		}
	}
	return 0, false
}

// Addition names what a follow-up adds to the patch, to follow "the patch plus".
func (c Column) Addition() string {
	return cmp.Or(c.FollowUp.Value("short"), "the follow-up “"+c.Title+"”")
}

// Explain returns the sentence that says what a follow-up does.
func (c Column) Explain() string {
	return sentences.Sentence(cmp.Or(c.FollowUp.Value("headline"), c.FollowUp.Says))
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
