// Package replicas compares the replicas of a run, place by place. If a model declares [scene.Data], pages take
// their signs, lane, ticks and tints from this comparison. JSON and the terminal use Model.Differs.
//
// Different content at a position that two replicas have both reached is divergence. A replica that is
// only behind lags. A model says what content and position are with [scene.Data].
package replicas

import (
	"slices"

	"interleave/engine"
	"interleave/engine/scene"
)

// Run holds the comparison for each step of a run. A step's comparison depends only on the states up to that step,
// and on the steps at which the system has recovered. A Run is immutable.
type Run struct {
	steps       []*Step
	settledFrom int
}

// Step is the comparison of one state. The zero Step compares nothing.
type Step struct {
	Columns []Column // the compared places, in the scene's order

	shot     snapshot
	diverged []divergence
}

// OfTrace compares the replicas at each step of t. If the model declares no [scene.Data], or its drawing
// panics, all steps are zero. recovered lists, in order, the steps at which a failure is over.
func OfTrace(s *engine.Scenario, t engine.Trace, recovered ...int) *Run {
	r := &Run{}
	if drawer, ok := t.Machine.(engine.Drawer); ok && t.ComparesReplicas() {
		_ = engine.CatchPanic(func() { r.steps = compareSteps(s, drawer, t.Steps, recovered) }) // the page that draws that step reports it
	}
	r.settledFrom = r.findSettledStep()
	return r
}

func compareSteps(s *engine.Scenario, drawer engine.Drawer, steps []engine.Step, recovered []int) (all []*Step) {
	draw := func(state engine.State) scene.Scene {
		drawing, _ := drawer.Scene(state, scene.Context{})
		return drawing
	}
	schema := newSchema(draw(steps[0].State), s.TitleOf)
	if !schema.hasData {
		return nil
	}
	var past history
	seen := map[engine.State]*Step{} // a long run repeats few states
	for n, step := range steps {
		now := seen[step.State]
		if now == nil {
			now = newStep(*schema.snapshot(draw(step.State)), past.diverged)
		}
		_, past.hasRecovered = slices.BinarySearch(recovered, n)
		past.advance(now.shot)
		if !slices.Equal(now.diverged, past.diverged) {
			now = newStep(now.shot, past.diverged)
		}
		seen[step.State] = now
		all = append(all, now)
	}
	return all
}

// OfScene compares the replicas of a scene without its run.
func OfScene(s *engine.Scenario, drawing scene.Scene) *Step {
	return compareAlone(*newSchema(drawing, s.TitleOf).snapshot(drawing))
}

func compareAlone(shot snapshot) *Step {
	var past history
	past.advance(shot)
	return newStep(shot, past.diverged)
}

func newStep(shot snapshot, diverged []divergence) *Step {
	s := &Step{shot: shot, diverged: diverged}
	for _, members := range shot.columns {
		s.Columns = append(s.Columns, compareColumn(members, diverged))
	}
	return s
}

// HasData reports whether the model says what its replicas hold.
func (r *Run) HasData() bool { return r.steps != nil }

// At returns the comparison of a step.
func (r *Run) At(step int) *Step {
	if !r.HasData() {
		return &Step{}
	}
	return r.steps[step]
}

// SettledFrom returns the step from which all replicas are up and agree until the end, after they have
// differed. It returns -1 if there is none.
func (r *Run) SettledFrom() int { return r.settledFrom }

func (r *Run) findSettledStep() int {
	n := len(r.steps)
	for n > 0 && r.steps[n-1].isSettled() {
		n--
	}
	differs := func(s *Step) bool { return !s.Relation().Agrees() }
	if n == len(r.steps) || !slices.ContainsFunc(r.steps[:n], differs) {
		return -1
	}
	return n
}

func (s *Step) isSettled() bool {
	return s.shot.down == nil && (s.Relation() == Same || s.Relation() == SameData)
}

// Among returns the comparison of a place on the given nodes only, for a picture that omits the others.
func (s *Step) Among(place string, nodes []string) Column {
	i := slices.IndexFunc(s.Columns, func(c Column) bool { return c.Key == place })
	if i < 0 {
		return Column{}
	}
	shown := slices.DeleteFunc(slices.Clone(s.shot.columns[i]), func(m member) bool { return !slices.Contains(nodes, m.node) })
	if len(shown) == 0 {
		return Column{}
	}
	return compareColumn(shown, s.diverged)
}

// Dismisses reports whether differences in a value can be ignored. That is so if exactly one compared place shows
// the value, as an item, and that place is Same or Uncompared. key is the key of the value's cell without the
// node.
func (s *Step) Dismisses(key string) bool {
	shows := func(m member) bool { return slices.Contains(m.AllCells(), m.node+"/"+key) }
	isItem := func(m member) bool {
		return slices.ContainsFunc(m.Items, func(item scene.Item) bool { return slices.Contains(item.Cells, m.node+"/"+key) })
	}
	places := 0
	isDismissed := false
	for i, members := range s.shot.columns {
		if slices.ContainsFunc(members, shows) {
			places++
			isDismissed = s.Columns[i].Relation <= Same && slices.ContainsFunc(members, isItem)
		}
	}
	return places == 1 && isDismissed
}

// ComparedCells returns the full keys of the cells in the compared places. It leaves out a place that does not count
// in this state, such as the memory of a replica that is down.
func (s *Step) ComparedCells() (keys []string) {
	for _, members := range s.shot.columns {
		for _, m := range members {
			if !m.isLeftOut() {
				keys = append(keys, m.AllCells()...)
			}
		}
	}
	return keys
}

// Relation returns the relation of the replicas as a whole.
func (s *Step) Relation() Relation { return s.decidingColumn().Relation }

// decidingColumn returns the first column with the gravest relation. Lag outranks damage here, since
// damage may last for a whole run, in which the lag is what changes.
func (s *Step) decidingColumn() Column {
	for _, relation := range []Relation{Diverged, Conflict, Lags, Damaged, Differs, SameData, Same} {
		if c, ok := s.firstColumn(relation); ok {
			return c
		}
	}
	return Column{}
}

func (s *Step) firstColumn(relation Relation) (Column, bool) {
	for _, c := range s.Columns {
		if c.Relation == relation {
			return c, true
		}
	}
	return Column{}, false
}
