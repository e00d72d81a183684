package enginetest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/systems"
)

// The random runs of each setup on which [Scenes] checks the drawing.
const (
	sceneRuns      = 3
	sceneRunLength = 40
)

// Scenes checks the declared drawing on every preset and on random runs of every declared setup.
// Its layout must be the same in all states of a setup. Each place must follow from the cells that
// it names, unless it recalls the run. The failure must be marked while a property is violated, and nothing otherwise.
// Each term must be in the glossary, and the subject of each key event must be drawn. A draft may have no Scene.
//
// If agree is not nil, it gets each state and returns an error where drawing and cells disagree.
func Scenes(t *testing.T, s *engine.Scenario, agree func(engine.Setup, engine.View, scene.Scene) error) {
	t.Helper()
	defer failTestOnModelPanic(t)
	if isUndrawnDraft(s) {
		reportUnfinished(t, s, "the model has no Scene")
	}
	for _, fault := range sceneFaults(s, agree) {
		t.Error(fault)
	}
}

func isUndrawnDraft(s *engine.Scenario) bool {
	_, draws := engine.Replay(s.Default().Machine(), nil).Scene(0)
	return s.Draft && !draws
}

// sceneFaults returns each fault of the drawing once, with the first run that shows it.
func sceneFaults(s *engine.Scenario, agree func(engine.Setup, engine.View, scene.Scene) error) (faults []string) {
	if isUndrawnDraft(s) {
		return nil
	}
	checkers := map[engine.Setup]*sceneChecker{}
	named := map[string]bool{}
	check := func(name string, setup engine.Setup, schedule engine.Schedule) {
		if checkers[setup] == nil {
			checkers[setup] = &sceneChecker{setup: setup, agree: agree, drawn: map[string]string{}}
		}
		run := engine.Replay(setup.Machine(), schedule).Finalized()
		for n := range run.Steps {
			if err := checkers[setup].check(run, n); err != nil {
				if !named[err.Error()] {
					faults = append(faults, fmt.Sprintf("%s, %s, after %q: %v", s.ID, name, s.Codes(schedule[:n]), err))
				}
				named[err.Error()] = true
				return
			}
		}
	}
	for _, p := range s.Presets {
		if setup, schedule, err := s.Preset(p.Name); err == nil {
			check("preset "+p.Name, setup, schedule)
		}
	}
	random := rand.New(rand.NewPCG(1, 2))
	for _, n := range s.Setups {
		setup, err := s.Setup(n.Set) // a test may have added it after Ready
		if err != nil {
			return append(faults, err.Error())
		}
		for range sceneRuns {
			check("setup "+n.Name, setup, randomSchedule(setup.Machine(), random))
		}
	}
	return faults
}

func randomSchedule(m engine.Machine, random *rand.Rand) engine.Schedule {
	var schedule engine.Schedule
	state := m.Start()
	events := m.Events()
	for range sceneRunLength {
		for _, n := range random.Perm(len(events)) {
			if next, _, reason := m.Step(state, n); reason == "" {
				state = next
				schedule = append(schedule, events[n].Event)
				break
			}
		}
	}
	return schedule
}

// sceneChecker remembers what the states of one setup have looked like.
type sceneChecker struct {
	setup  engine.Setup
	agree  func(engine.Setup, engine.View, scene.Scene) error
	layout []layoutPart
	drawn  map[string]string // the contents of a place, by its name and the values of its cells
}

func (c *sceneChecker) check(run engine.Trace, n int) error {
	drawing, ok := run.Scene(n)
	if !ok {
		return fmt.Errorf("the model has no Scene")
	}
	layout := layoutOf(drawing)
	if c.layout != nil && !slices.Equal(layout, c.layout) {
		return fmt.Errorf("the layout has changed: %s. Draw the same places in every state of a setup, also empty ones", describeLayoutChange(c.layout, layout))
	}
	c.layout = layout
	view := run.View(n)
	if err := cmp.Or(checkFailureMatchesVerdicts(drawing, run.Steps[n].Properties), checkTimeline(c.setup.Scenario(), run, n)); err != nil {
		return err
	}
	if err := checkKeyEvent(drawing, run.KeyEvent(n)); err != nil {
		return err
	}
	ids := map[string]bool{}
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			if err := cmp.Or(c.checkPlace(node, place, view, ids), checkTerms(c.setup.Scenario(), place)); err != nil {
				return fmt.Errorf("%q of %s: %w", place.Title, node.Key, err)
			}
		}
	}
	if c.agree != nil {
		return c.agree(c.setup, view, drawing)
	}
	return nil
}

// checkTimeline returns an error if step n has a key event or a race window that no lane can show.
func checkTimeline(s *engine.Scenario, run engine.Trace, n int) error {
	fact, nodes := run.RaceWindow(n)
	if fact == "" && nodes != nil {
		return fmt.Errorf("the Timeline has InWindow, but no Window that says what it means")
	}
	for _, node := range append(nodes, run.KeyEvent(n).Node) {
		if node != "" && !slices.ContainsFunc(s.Components, func(c engine.Component) bool { return c.Key == node }) {
			return fmt.Errorf("the Timeline names %q, which is not a component", node)
		}
	}
	return nil
}

// checkKeyEvent returns an error if a key event names something that is not drawn.
func checkKeyEvent(drawing scene.Scene, key engine.KeyEvent) error {
	return cmp.Or(
		checkDrawn(drawing, "Subject", key.Subject),
		checkDrawn(drawing, "From", key.From),
		checkDrawn(drawing, "DecidedBy", key.DecidedBy),
	)
}

// checkDrawn returns an error if the subject in a field of a key event is not drawn. The diagram would silently mark
// something else.
func checkDrawn(drawing scene.Scene, field, subject string) error {
	if subject == "" {
		return nil
	}
	isFirstOf := func(cells []string) bool { return slices.Index(cells, subject) == 0 }
	shows := func(p scene.Place) bool {
		return isFirstOf(p.Cells) ||
			slices.ContainsFunc(p.Items, func(item scene.Item) bool { return item.ID == subject || isFirstOf(item.Cells) }) ||
			slices.ContainsFunc(p.Marks, func(mark scene.Mark) bool { return isFirstOf(mark.Cells) })
	}
	for _, node := range drawing.Nodes {
		if node.Key == subject || slices.ContainsFunc(node.Places, shows) {
			return nil
		}
	}
	return fmt.Errorf("the %s %q of a key event is not drawn: name a node, or the first cell of a place, an item or a mark", field, subject)
}

// checkTerms returns an error if a place names a term that the glossary lacks. The diagram would
// silently show no definition.
func checkTerms(s *engine.Scenario, place scene.Place) error {
	names := []string{place.Term}
	for _, item := range place.Items {
		names = append(names, item.Term)
	}
	for _, mark := range place.Marks {
		names = append(names, mark.Term)
	}
	for _, name := range names {
		if _, ok := systems.Of(s).Term(name); name != "" && !ok {
			return fmt.Errorf("the glossary has no term %q: add it to the Glossary of the scenario's System", name)
		}
	}
	return nil
}

// A layoutPart is a node or a place, with everything that decides its size.
type layoutPart struct{ name, size string }

func layoutOf(drawing scene.Scene) []layoutPart {
	parts := []layoutPart{}
	for _, node := range drawing.Nodes {
		parts = append(parts, layoutPart{"the node " + node.Key, fmt.Sprint("size ", node.Size)})
		for _, p := range node.Places {
			slots := len(p.Items)
			if p.Shape == scene.Queue {
				slots = 0
			}
			const sizeFormat = "(slots %d, marks %d, shape %v, span %d, rows %d, essential %v, large %v)"
			parts = append(parts, layoutPart{
				name: fmt.Sprintf("the place %q of %s", p.Title, node.Key),
				size: fmt.Sprintf(sizeFormat, slots, len(p.Marks), p.Shape, p.Span, p.Rows, p.Essential, p.Large),
			})
		}
	}
	return parts
}

// describeLayoutChange names one difference between two layouts.
func describeLayoutChange(before, after []layoutPart) string {
	find := func(parts []layoutPart, name string) int {
		return slices.IndexFunc(parts, func(p layoutPart) bool { return p.name == name })
	}
	for _, was := range before {
		if i := find(after, was.name); i < 0 {
			return was.name + " has gone"
		} else if !slices.Contains(after, was) {
			return fmt.Sprintf("%s had %s, and has %s", was.name, was.size, after[i].size)
		}
	}
	for _, is := range after {
		if find(before, is.name) < 0 {
			return is.name + " has appeared"
		}
	}
	return "the places are in another order"
}

// checkFailureMatchesVerdicts returns an error if a scene marks a failure or a cause while no property is
// violated, or marks no failure while one is. A violated property needs no flag if it names a cell that the
// scene shows, because the diagram marks that.
func checkFailureMatchesVerdicts(drawing scene.Scene, verdicts []engine.PropertyStatus) error {
	violated := slices.DeleteFunc(slices.Clone(verdicts), func(v engine.PropertyStatus) bool { return !v.IsRequiredViolation() })
	switch hasFailure := drawing.HasFlag(scene.Harm); {
	case len(violated) == 0 && (hasFailure || drawing.HasFlag(scene.Cause)):
		return fmt.Errorf("the scene marks a failure or a cause, but no property is violated")
	case len(violated) == 0 || hasFailure:
		return nil
	}
	for _, v := range violated {
		for _, node := range drawing.Nodes {
			for _, place := range node.Places {
				if slices.ContainsFunc(place.AllCells(), func(key string) bool { return slices.Contains(v.Cells, key) }) {
					return nil
				}
			}
		}
	}
	return fmt.Errorf("%s is violated, but the scene marks no failure and shows none of the cells %v", violated[0].Property, violated[0].Cells)
}

func (c *sceneChecker) checkPlace(node scene.Node, place scene.Place, view engine.View, ids map[string]bool) error {
	isValue := place.Shape == scene.Value || place.Shape == scene.BigValue
	switch {
	case isValue && len(place.Items) != 1:
		return fmt.Errorf("a value has one item, not %d", len(place.Items))
	case node.Size == scene.Outside && !isValue:
		return fmt.Errorf("a node of the size Outside has only values")
	case place.Cover.Through < 0 || place.Cover.Through > len(place.Items):
		return fmt.Errorf("%q covers %d of %d slots", place.Cover.Label, place.Cover.Through, len(place.Items))
	case len(place.AllCells()) == 0:
		return fmt.Errorf("it names no cell")
	}
	values := []string{node.Key, place.Title}
	contents := ""
	for _, key := range place.AllCells() {
		cell, ok := view.Cell(key)
		if !ok {
			return fmt.Errorf("there is no cell %s", key)
		}
		values = append(values, key+"="+cell.Value)
	}
	for _, item := range place.Items {
		if item.ID != "" && ids[item.ID] {
			return fmt.Errorf("two items have the ID %s", item.ID)
		}
		ids[item.ID] = true
		contents += fmt.Sprintf("[%s|%s|look %d]", item.Text, item.Sub, item.Look)
	}
	for _, mark := range place.Marks {
		if mark.Through < 0 || mark.Through > len(place.Items) {
			return fmt.Errorf("the mark %q covers %d of %d slots", mark.Label, mark.Through, len(place.Items))
		}
		if !showsOnlyPosition(place, mark) {
			contents += fmt.Sprintf("(%s|%d)", mark.Label, mark.Through)
		}
	}
	key := strings.Join(values, " ")
	if earlier, ok := c.drawn[key]; ok && earlier != contents && !place.Recalls {
		return fmt.Errorf("the same cells are drawn as %s and as %s: %s", earlier, contents, key)
	}
	c.drawn[key] = contents
	return nil
}

// showsOnlyPosition reports whether a mark stands for the position in its place's data, which needs no cell.
func showsOnlyPosition(place scene.Place, mark scene.Mark) bool {
	return mark.Cells == nil && place.Data != nil && place.Data.Position == mark.Through
}
