package storyview

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/scene"
	"interleave/engine/stage"
	"interleave/engine/walk"
)

// state returns the address of what the stage shows.
func (l lesson) state() address.Address {
	if l.at.Way {
		return l.part().At.At(l.at.Step)
	}
	return l.part().At
}

// newStage draws the state. A step on the way marks its own changes, and the end of the way those
// of all its steps.
func (l lesson) newStage() *stage.Stage {
	at, since := l.state(), l.way().from
	switch {
	case l.at.Way:
		since = max(since, at.Step-1)
	case l.way().isOptional:
		since = at.Step
	}
	run := analysis.ReplayWith(l.Replays.Replay, at).Trace
	if d := l.detour(); d != nil && d.Ending.IsHarmless() {
		run = d.Trace() // the verdict of a run would mark what only the model's budget leaves undone
	}
	st := stage.New(at.Scenario, run, at.Step, since).Cut(l.withoutOmitted)
	if account := analysis.NewAccount(l.Replays.Known(), at); !l.isOpen() || !l.Asks() {
		stage.NewAnnotator(account).Annotate(st, at.Step)
	} else if account.Forecast != nil {
		st.Judge(account.Forecast.At(at.Step)) // a mark of the patch might give the answer away
	}
	if l.isOpening() {
		st = st.Cut(l.withoutBlanks)
	}
	if l.isOpen() && l.Asks() || l.isOpening() {
		return st.Cut(withoutCause) // the reader is still to find it
	}
	return st
}

// isOpening reports whether the chapter shows the harm with which a lesson begins.
func (l lesson) isOpening() bool { return l.i == 0 && l.hasOpening() }

// hasOpening reports whether the walkthrough begins with its harm, as those with a summary do.
func (l lesson) hasOpening() bool { return l.version.Chapters[max(0, l.version.Main()-1)].Summary }

// withoutBlanks closes the gaps that a scene keeps for what later chapters introduce.
func (l lesson) withoutBlanks(drawing scene.Scene) scene.Scene {
	var nodes []scene.Node
	for _, node := range drawing.Nodes {
		all := node.Places
		node.Places = slices.DeleteFunc(slices.Clone(all), func(p scene.Place) bool { return l.Shown.IsBlank(node, p) })
		for i := range node.Places {
			if p := &node.Places[i]; len(node.Places) < len(all) {
				p.Span, p.Flows = 0, false
			}
		}
		if len(node.Places) > 0 || len(all) == 0 {
			nodes = append(nodes, node)
		}
	}
	drawing.Nodes = nodes
	return drawing
}

// withoutOmitted takes the nodes and places off a scene that the walkthrough does without.
func (l lesson) withoutOmitted(drawing scene.Scene) scene.Scene {
	drawing.Nodes = slices.DeleteFunc(slices.Clone(drawing.Nodes), l.part().OmitsNode)
	for i, node := range drawing.Nodes {
		drawing.Nodes[i].Places = slices.DeleteFunc(slices.Clone(node.Places), l.part().Omits)
	}
	return drawing
}

// withoutCause takes the marks of the cause off a scene.
func withoutCause(drawing scene.Scene) scene.Scene {
	for _, node := range drawing.Nodes {
		for _, p := range node.Places {
			for i, item := range p.Items {
				p.Items[i].Flag = item.Flag.If(item.Flag != scene.Cause)
			}
			for i, mark := range p.Marks {
				p.Marks[i].Flag = mark.Flag.If(mark.Flag != scene.Cause)
			}
		}
	}
	return drawing
}

// subject returns the key of the component that acts in the chapter: in the reader's move, or in the
// last step before the text, if that speaks of it.
func (l lesson) subject() string {
	switch first := l.First(); {
	case l.isOnRival():
		return l.detour().Trace().Event(l.detour().From + 1).Component
	case l.Move != nil:
		return l.Move.Components()[len(l.Move.Components())-1]
	case first.At.Step > 0:
		actor := first.Trace().Event(first.At.Step).Component
		if slices.ContainsFunc(l.toldCells(), func(key string) bool { return strings.HasPrefix(key, actor+"/") }) {
			return actor
		}
	}
	return ""
}

// drawing renders the stage. The places that the chapter speaks of are in front, and the values
// that have no place follow it.
func (l lesson) drawing(st *stage.Stage, id string) templ.Component {
	if l.Overview {
		return overview()
	}
	return templ.Join(st.Render(l.stageOptions(st, id)), valueList(l.undrawnValues(st.Scene)))
}

func (l lesson) stageOptions(st *stage.Stage, id string) stage.Options {
	hidden, part := l.hiddenCells(), l.part()
	o := stage.Options{
		ID: id, Head: l.nodeHead, Foot: l.nodeFoot, First: l.subject(), Blank: part.IsBlank, BlankMark: part.IsBlankMark,
		Hide: func(key string) bool { return slices.Contains(hidden, key) },
	}
	told := l.toldCells()
	if peers := withPeers(st.Scene, told); len(peers) > 0 {
		o.Focus = func(key string) bool { return slices.Contains(told, key) }
		o.Beside = func(key string) bool { return slices.Contains(peers, key) }
	}
	return o
}

// toldCells returns the cells that the chapter speaks of or asks for. Those from before the
// reader's turn stay after it, because they are the evidence.
func (l lesson) toldCells() []string {
	cells, _ := l.First().Told()
	if l.Ask != nil {
		cells = append(cells, l.Ask.Cells...)
	}
	if l.isDone() || l.detour() != nil {
		later, _ := l.part().Told()
		cells = append(cells, later...)
	}
	if l.isOnRival() { // the same places as after the other order, so that one can compare
		other, _ := l.Shown.Told()
		cells = append(cells, other...)
	}
	return cells
}

// labelledValue is the value of a cell in words.
type labelledValue struct{ label, value string }

// undrawnValues returns the cells that the text speaks of, but for which the scene has no place.
func (l lesson) undrawnValues(drawing scene.Scene) []labelledValue {
	var seen []string
	for _, node := range drawing.Nodes {
		for _, p := range node.Places {
			seen = append(seen, p.AllCells()...)
		}
	}
	told, _ := l.part().Told()
	view := l.part().Trace().View(l.state().Step)
	var all []labelledValue
	for _, key := range told {
		component, _, _ := strings.Cut(key, "/")
		if cell, ok := view.Cell(key); ok && !slices.Contains(seen, key) {
			all = append(all, labelledValue{l.at.Scenario.TitleOf(component) + ", " + cell.Label, cell.Said()})
			seen = append(seen, key)
		}
	}
	return all
}

// withPeers returns those of the cells that the scene shows, and the same cells of other replicas.
func withPeers(drawing scene.Scene, cells []string) []string {
	var places []scene.Place
	for _, node := range drawing.Nodes {
		places = append(places, node.Places...)
	}
	var all []string
	for _, p := range places {
		told := slices.DeleteFunc(p.AllCells(), func(key string) bool { return !slices.Contains(cells, key) })
		all = append(all, told...)
		for _, peer := range places {
			if peer.Title == p.Title {
				all = append(all, sameRows(peer.AllCells(), told)...)
			}
		}
	}
	return all
}

// sameRows returns the keys that differ from one of the others only in their component.
func sameRows(keys, others []string) []string {
	row := func(key string) string {
		_, rest, _ := strings.Cut(key, "/")
		return rest
	}
	return slices.DeleteFunc(keys, func(key string) bool {
		return !slices.ContainsFunc(others, func(other string) bool { return row(other) == row(key) })
	})
}

// hiddenCells returns the cells with which the opening chapter, which shows the harm, would give
// away later answers. Those that it speaks of stay.
func (l lesson) hiddenCells() []string {
	if l.i > 0 || l.Asks() {
		return nil
	}
	told := l.toldCells()
	var hidden []string
	for _, c := range l.version.Chapters[1:max(1, l.version.Main())] {
		for _, key := range askedCells(c) {
			now := cellValue(l.Shown, key)
			if now == cellValue(c.Shown, key) && now != cellValue(c.Before, key) && !slices.Contains(told, key) {
				hidden = append(hidden, key)
			}
		}
	}
	return hidden
}

// askedCells returns the cells that have the answer to what a chapter asks.
func askedCells(c walk.Chapter) (cells []string) {
	switch {
	case c.Ask != nil:
		cells = c.Ask.Cells
	case c.Asks():
		cells, _ = c.Shown.Told()
	}
	return cells
}

func cellValue(p walk.Part, key string) string {
	cell, _ := p.Cell(key)
	return cell.Value
}
