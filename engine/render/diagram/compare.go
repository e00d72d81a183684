package diagram

import (
	"slices"

	"interleave/engine"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// A sign says how the replicas compare in a column, such as "= same". It stands in the column's caption.
type sign struct{ class, text string }

// relationClasses has the CSS class that colours a sign, or the head of a slot.
var relationClasses = [...]string{
	replicas.Same: "same", replicas.SameData: "same", replicas.Differs: "differs", replicas.Lags: "lags",
	replicas.Damaged: damagedClass, replicas.Conflict: "differs", replicas.Diverged: "diverged",
}

const (
	convergedClass = "again"
	damagedClass   = "is-damaged"
)

// compareReplicas returns the comparison at one step of t.
func compareReplicas(s *engine.Scenario, t engine.Trace, step int) *replicas.Step {
	if run := replicas.OfTrace(s, engine.Trace{Machine: t.Machine, Steps: t.Steps[:step+1]}); run.HasData() {
		return run.At(step)
	}
	return replicas.OfScene(s, sceneAt(t, step))
}

// compareColumn compares a column across the replicas that have a place in it. While a value is hidden, it reports
// no divergence, which would give that value away.
func (r *renderer) compareColumn(t *table, c *column) replicas.Column {
	var nodes []string
	for _, row := range t.rowsIn([]*column{c}) {
		nodes = append(nodes, t.replicas[row].Key)
	}
	result := r.comparison().Among(c.ID(), nodes)
	if result.Relation == replicas.Diverged && slices.ContainsFunc(t.replicas, r.hidesValueOf) {
		return replicas.Column{}
	}
	return result
}

func (r *renderer) hidesValueOf(n scene.Node) bool {
	return slices.ContainsFunc(n.Places, func(p scene.Place) bool { return selectsAny(r.Hide, p.AllCells()) })
}

// signOf returns the sign for the comparison of a column, or the zero sign if it has none.
func (d *Diagram) signOf(c replicas.Column) sign {
	switch {
	case c.Sign() == "":
		return sign{}
	case c.Relation.Agrees() && d.hasConverged:
		return sign{convergedClass, "✓ " + c.Equality()}
	case c.Relation == replicas.Differs && d.replicasAgree:
		return sign{"harmless", c.Sign()}
	}
	return sign{relationClasses[c.Relation], c.Sign()}
}

// headClass returns the CSS classes that highlight the head of a slot in which the replicas differ.
func (c shownColumn) headClass(slot int) string {
	if slot >= len(c.comparison.Slots) {
		return ""
	}
	switch relation := c.comparison.Slots[slot]; relation {
	case replicas.Uncompared:
		return ""
	case replicas.SameData:
		return textIf(!c.isLog, "unlike harmless") // a purged entry is no difference
	case replicas.Differs:
		return "unlike"
	default:
		return "unlike " + relationClasses[relation]
	}
}
