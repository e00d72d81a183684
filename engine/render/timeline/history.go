package timeline

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/render/curve"
	"interleave/engine/scene"
)

// Limits of a history and of the menu that offers them.
const (
	maxWaves       = 64
	maxValueLength = 80
	maxMenuValues  = 24
)

// History is one value on each component that has it, over a whole run. It must not be modified.
type History struct {
	label   string
	waves   []wave
	differs []span // the steps at which two components of one kind have different values that count
	changes []int  // the steps that change it anywhere
	omitted int    // components that count in differs and changes, but have no wave
	// lines has a line for each wave if the value is a number on few components. Otherwise it is nil.
	lines []curve.Line
}

// A wave is the history on one component.
type wave struct {
	node, title, kind string
	segments          []segment
}

// A segment is a value that lasts from a step until the next segment.
type segment struct {
	first int
	text  string
}

// History returns the history of a value, or nil if the run has no such value. The key is that of
// its cell without the component, such as "container/bcsid".
func (r *Run) History(key string) *History {
	h := &History{}
	index := map[string]int{}
	drawn := scenes{now: r.declaredScene(r.trace.Len()), initial: r.declaredScene(0)}
	for c := range r.trace.View(r.trace.Len()).Cells() {
		if c.Row() == key {
			h.label = drawn.label(c.Full(), valueLabel(c))
			index[c.Full()] = len(h.waves)
			h.waves = append(h.waves, wave{node: c.Panel.Key, title: c.Panel.Title, kind: c.Panel.Kind})
		}
	}
	if h.waves == nil {
		return nil
	}
	for _, v := range r.trace.MainValues() {
		if v.Key == key {
			h.label = v.Label
		}
	}
	values := newReplicaValues(h.waves)
	h.beginLines()
	for n := range r.trace.Steps {
		hasChanged := false
		drawn.now = r.declaredScene(n)
		r.visitCells(n, index, func(i int, c engine.Cell) {
			w := &h.waves[i]
			cell := w.node + "/" + key
			text := r.cellText(drawn, cell, c)
			h.addPoint(i, curve.Point{Step: n, IsFalse: r.overstates(n, cell)}, c.Value, text)
			if n == 0 || c.Value != values.now[i] || text != w.segments[len(w.segments)-1].text {
				values.set(i, w.kind, c.Value)
				w.segments = append(w.segments, segment{n, text})
				hasChanged = true
			}
		})
		if hasChanged {
			h.changes = append(h.changes, n)
		}
		if values.differ() && !r.isDismissed(n, key) {
			h.differs = extendSpans(h.differs, n)
		}
	}
	h.omitWaves()
	h.endLines()
	return h
}

// isDismissed reports whether the comparison behind the diagram's signs finds no difference in a value.
func (r *Run) isDismissed(step int, key string) bool {
	return r.extended != nil && r.extended.Replicas().At(step).Dismisses(key)
}

// omitWaves keeps at most maxWaves waves, in their order. It groups the waves by their sequence of values and
// takes one from each group in turn, smallest group first. So a component that differs from the rest keeps its
// lane.
func (h *History) omitWaves() {
	h.omitted = max(0, len(h.waves)-maxWaves)
	if h.omitted == 0 {
		return
	}
	alike := map[string][]int{}
	for i, w := range h.waves {
		var sequence strings.Builder
		for _, s := range w.segments {
			sequence.WriteString(s.text + "\x00")
		}
		alike[sequence.String()] = append(alike[sequence.String()], i)
	}
	type rank struct{ turn, alike, wave int }
	var ranks []rank
	for _, group := range alike {
		for turn, i := range group {
			ranks = append(ranks, rank{turn, len(group), i})
		}
	}
	slices.SortFunc(ranks, func(a, b rank) int { return cmp.Or(a.turn-b.turn, a.alike-b.alike, a.wave-b.wave) })
	slices.SortFunc(ranks[:maxWaves], func(a, b rank) int { return a.wave - b.wave })
	kept := make([]wave, maxWaves)
	for i := range kept {
		kept[i] = h.waves[ranks[i].wave]
	}
	h.waves = kept
}

// OmittedLanes returns the number of components that have the value, but no lane.
func (h *History) OmittedLanes() int { return h.omitted }

// declaredScene returns the scene that a model declares for a step. It is empty for a file.
func (r *Run) declaredScene(step int) (declared scene.Scene) {
	if r.extended != nil {
		declared, _ = r.trace.Scene(step)
	}
	return declared
}

// cellText returns the value of the cell with the given full key, in the diagram's words. For an opened file it
// uses the canonical value, because the changes of a step have only that form.
func (r *Run) cellText(drawn scenes, key string, c engine.Cell) string {
	if r.extended == nil {
		c.Says = ""
	}
	return shorten(drawn.text(key, c.DisplayText()), maxValueLength)
}

// visitCells calls visit for at least those cells of index that step n has changed.
func (r *Run) visitCells(n int, index map[string]int, visit func(wave int, c engine.Cell)) {
	if n > 0 && r.extended == nil { // the whole view of a file may be huge
		for _, change := range r.trace.Changes(n) {
			if i, ok := index[change.Key]; ok {
				visit(i, engine.Cell{Value: change.After})
			}
		}
		return
	}
	view := r.trace.View(n)
	for key, i := range index {
		cell, _ := view.Cell(key)
		visit(i, cell)
	}
}

// replicaValues holds the current value of each wave. It counts the holders of each value, so that a
// step costs the same with any number of components.
type replicaValues struct {
	now     []string
	holders map[[2]string]int // by kind and value
	kinds   int
}

func newReplicaValues(waves []wave) *replicaValues {
	v := &replicaValues{now: make([]string, len(waves)), holders: map[[2]string]int{}}
	for _, w := range waves {
		v.holders[[2]string{w.kind, ""}]++
	}
	v.kinds = len(v.holders)
	return v
}

func (v *replicaValues) set(wave int, kind, value string) {
	old := [2]string{kind, v.now[wave]}
	v.holders[old]--
	if v.holders[old] == 0 {
		delete(v.holders, old)
	}
	v.now[wave] = value
	v.holders[[2]string{kind, value}]++
}

// differ reports whether two components of one kind have different values.
func (v *replicaValues) differ() bool { return len(v.holders) > v.kinds }

// LastChange returns the latest step up to the given one that changes the value, or 0.
func (h *History) LastChange(step int) int {
	i, _ := slices.BinarySearch(h.changes, step+1)
	return h.changes[i-1]
}

// MainValues returns the values whose history a menu offers: those of the model's main values that
// the view has, or else the first values of the view.
func (r *Run) MainValues(view engine.View) (all []engine.MainValue) {
	for _, v := range r.trace.MainValues() {
		if slices.ContainsFunc(view.Panels, func(p engine.Panel) bool {
			_, ok := view.Cell(p.Key + "/" + v.Key)
			return ok
		}) {
			all = append(all, v)
		}
	}
	if all != nil {
		return all
	}
	for c := range view.Cells() {
		if key := c.Row(); !slices.ContainsFunc(all, func(v engine.MainValue) bool { return v.Key == key }) {
			all = append(all, engine.MainValue{Key: key, Label: valueLabel(c)})
			if len(all) == maxMenuValues {
				break
			}
		}
	}
	return all
}

// valueLabel names a cell without its component: "RocksDB, bucket b".
func valueLabel(c engine.Placed) string {
	label := cmp.Or(c.Label, c.Key)
	if c.Table.Key == "" || c.Table.Title == "" || strings.Contains(strings.ToLower(label), strings.ToLower(c.Table.Title)) {
		return label
	}
	return c.Table.Title + ", " + label
}
