package walkthroughview

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
)

// shownState returns the address of the state that the diagram shows.
func (l shownChapter) shownState() address.Address {
	if l.at.HasStep {
		return l.shownPart().At.At(l.at.Step)
	}
	return l.shownPart().At
}

// newDiagram draws the state shown. During playback it marks the changes of the current step, and
// afterwards those of all steps played.
func (l shownChapter) newDiagram() *diagram.Diagram {
	at := l.shownState()
	since := l.playbackRange().from
	switch {
	case l.at.HasStep:
		since = max(since, at.Step-1)
	case l.playbackRange().isOptional || l.showsVersus():
		since = at.Step
	}
	if l.isTurnPending() && l.picture().isCauseKnown {
		at = l.continuedToFailure(at)
	}
	run := analysis.ReplayWith(l.Replays.Replay, at).Trace
	if d := l.chosenDetour(); d != nil && d.Ending.IsHarmless() {
		run = d.Trace() // the analysed trace would show a violation that only the model's bounds cause
	}
	st := diagram.New(at.Scenario, run, at.Step, since).Cut(l.withoutOmittedParts)
	if result := analysis.Analyze(l.Replays.Known(), at); !l.isTurnPending() || !l.Asks() {
		diagram.NewAnnotator(result).Annotate(st, at.Step)
	} else if result.Extended != nil {
		st.Judge(result.Extended.At(at.Step)) // no annotations, since those of the patch might give the answer away
	}
	if l.showsVersus() {
		return st.Cut(l.onlyComparedPlaces)
	}
	if !l.isReaderNote() {
		st = st.Cut(l.picture().cut)
	}
	votesOnFix := l.votedTrial() != nil && at.Setup != l.Before.At.Setup // marking a cause would reveal that the fix fails
	asksForCause := false
	if l.isTurnPending() {
		asksForCause = votesOnFix || (l.Asks() && !l.picture().isCauseKnown)
	}
	if asksForCause || l.isOpeningFailure() {
		return st.Cut(withoutCauseFlags) // the reader is still to find it
	}
	return st
}

// continuedToFailure takes a state before the reader's turn, and returns the same state as a step of the chapter's
// run that goes on to fail. Only such a run has a cause to mark. If the chapter has no such run, it returns the
// address unchanged.
func (l shownChapter) continuedToFailure(at address.Address) address.Address {
	runs := []address.Address{l.Shown.At}
	for i := 0; l.Experiment != nil && i < len(l.Experiment.Trials); i++ {
		if t := l.Experiment.Trials[i]; t.Mark == "✕" {
			runs = append(runs, t.At)
		}
	}
	for _, run := range runs {
		if run.Setup == at.Setup && len(run.Schedule) >= at.Step && slices.Equal(run.Schedule[:at.Step], at.Schedule[:at.Step]) {
			run.Step = at.Step
			return run
		}
	}
	return at
}

// isOpeningFailure reports whether the chapter shows the failure with which a walkthrough begins.
func (l shownChapter) isOpeningFailure() bool { return l.index == 0 && l.beginsWithFailure() }

// isGoodRun reports whether the chapter shows how the system normally works, right after the failure with which
// the walkthrough opens. Such a chapter has a move but no question, and the next chapter does not continue its run. The
// walkthrough has not explained the steps of that run yet.
func (l shownChapter) isGoodRun() bool {
	followsOpeningFailure := l.whole.IsExplicit && l.index == 1 && l.beginsWithFailure()
	if !followsOpeningFailure || l.isFinalChapter() {
		return false
	}
	if l.Move == nil || l.Asks() {
		return false
	}
	_, fresh, back := l.whole.Chapters[2].First().Since(l.Shown)
	return fresh || back
}

// beginsWithFailure reports whether the walkthrough opens by showing its failure. It tests whether the main part ends
// with a summary, because every walkthrough with a summary opens that way.
func (l shownChapter) beginsWithFailure() bool {
	return l.whole.Chapters[max(0, l.whole.Main()-1)].Summary
}

// onlyDrawnParts returns the part of a scene that a chapter's diagram shows.
func (l shownChapter) onlyDrawnParts(drawing scene.Scene) scene.Scene {
	drawing = l.withoutOmittedParts(drawing)
	if l.showsVersus() {
		return l.onlyComparedPlaces(drawing)
	}
	return l.picture().cut(drawing)
}

// withoutOmittedParts returns the scene without the nodes and places that the walkthrough omits.
func (l shownChapter) withoutOmittedParts(drawing scene.Scene) scene.Scene {
	part := l.shownPart()
	drawing.Nodes = slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool {
		if part.OmitsNode(n) {
			return true
		}
		return part.IsArranged() && n.Places != nil && len(part.Drawn(n)) == 0
	})
	for i, node := range drawing.Nodes {
		drawing.Nodes[i].Places = part.Drawn(node)
	}
	if part.IsArranged() {
		compactCards(drawing)
	}
	return drawing
}

// withoutCauseFlags clears the flags that mark the cause of the bug. It changes the scene's items
// in place.
func withoutCauseFlags(drawing scene.Scene) scene.Scene {
	for _, node := range drawing.Nodes {
		for at, p := range node.Places {
			for i, item := range p.Items {
				if item.Flag == scene.Cause && slices.Contains(p.Heads, item.Sub) {
					node.Places[at].Hint = "" // the diagram would draw the hint on this item, and so explain the cause
				}
				p.Items[i].Flag = item.Flag.If(item.Flag != scene.Cause)
			}
			for i, mark := range p.Marks {
				p.Marks[i].Flag = mark.Flag.If(mark.Flag != scene.Cause)
			}
		}
	}
	return drawing
}

// actingComponent returns the key of the component that acts in the reader's move, or else in the
// last step if the text mentions one of its cells. Otherwise it returns "".
func (l shownChapter) actingComponent() string {
	switch first := l.First(); {
	case l.showsHarmlessOrder():
		return l.chosenDetour().Trace().Event(l.chosenDetour().From + 1).Component
	case l.Move != nil:
		return l.Move.Components()[len(l.Move.Components())-1]
	case first.At.Step > 0:
		actor := first.Trace().Event(first.At.Step).Component
		if slices.ContainsFunc(l.mentionedCells(), func(key string) bool { return strings.HasPrefix(key, actor+"/") }) {
			return actor
		}
	}
	return ""
}

// renderDiagram renders the diagram with the places that the chapter mentions highlighted, followed by
// the mentioned values that have no place. id is the prefix of its element IDs.
func (l shownChapter) renderDiagram(st *diagram.Diagram, id string) templ.Component {
	if l.Overview {
		return l.ozoneMap()
	}
	if l.Panels != nil {
		return l.panelRow()
	}
	if l.showsVersus() {
		return templ.Join(l.versusDiagrams(st, id), labelledValueList(l.undrawnValues(st.Scene)))
	}
	return templ.Join(st.Render(l.diagramOptions(st, id)), labelledValueList(l.undrawnValues(st.Scene)))
}

func (l shownChapter) diagramOptions(st *diagram.Diagram, id string) diagram.Options {
	hidden := l.spoilerCells()
	part := l.shownPart()
	isHidden := func(key string) bool { return slices.Contains(hidden, key) }
	o := diagram.Options{
		ID: id, Head: l.nodeHeaderControls, Foot: l.nodeFooterButton, First: l.actingComponent(), Hide: isHidden,
		BlankMark: func(m scene.Mark) bool { return part.IsBlankMark(m) || slices.ContainsFunc(m.Cells, isHidden) },
	}
	if !l.isReaderNote() {
		discussed := discussedPlaces(l.Chapter)
		if l.Experiment != nil {
			discussed = l.picture().places
		}
		o.Large = part.IsArranged()
		o.Blank = part.IsBlank
		o.Discussed = func(p scene.Place) bool { return discussed[p.ID()] || l.namesTitleOf(p) }
	}
	if step := l.captionedStep(); step > 0 && l.shownTrial() == nil && !l.playbackRange().isOptional {
		o.Acting = part.Trace().Event(step).Component
	}
	if l.notedPlaces != nil {
		o.Outlined = l.isNoted // this makes the place visible, even if it is folded or summarized
	}
	if l.Versus != nil && l.Move == nil {
		o.Head = nil // the reader is still to choose a version
	}
	if l.whole.IsExplicit {
		o.Outlined = part.Outlines
		o.Attrs = cellAttributes
		if l.chosenDetour() != nil { // outline the same places as after the intended move, for comparison
			o.Outlined = l.Shown.Outlines
		}
	}
	told := l.mentionedCells()
	if peers := drawnCellsWithPeers(st.Scene, told); len(peers) > 0 {
		o.Focus = func(key string) bool { return slices.Contains(told, key) }
		o.Beside = func(key string) bool { return slices.Contains(peers, key) }
	}
	return o
}

// mentionedCells returns the keys of the cells that the chapter mentions or asks about. Those from
// before the reader's turn stay after it, because they are the evidence.
func (l shownChapter) mentionedCells() []string {
	cells, _ := l.First().Told()
	if l.Ask != nil {
		cells = append(cells, l.Ask.Cells...)
	}
	if l.isTurnDone() || l.chosenDetour() != nil {
		later, _ := l.shownPart().Told()
		cells = append(cells, later...)
	}
	if l.showsHarmlessOrder() { // highlight the same cells as after the failing order, for comparison
		other, _ := l.Shown.Told()
		cells = append(cells, other...)
	}
	return cells
}

// labelledValue is the value of a cell in words.
type labelledValue struct{ label, value string }

// undrawnValues returns the values that the text mentions, but for which the scene has no place.
func (l shownChapter) undrawnValues(drawing scene.Scene) []labelledValue {
	var seen []string
	for _, node := range drawing.Nodes {
		for _, p := range node.Places {
			seen = append(seen, p.AllCells()...)
		}
	}
	told, _ := l.shownPart().Told()
	view := l.shownPart().Trace().View(l.shownState().Step)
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

// drawnCellsWithPeers returns those of the given cells that the scene shows, and the same cells of
// other replicas.
func drawnCellsWithPeers(drawing scene.Scene, cells []string) []string {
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
				all = append(all, keysInSameRows(peer.AllCells(), told)...)
			}
		}
	}
	return all
}

// keysInSameRows returns the keys that match a key in others when the component before the first "/" is ignored. It
// overwrites keys.
func keysInSameRows(keys, others []string) []string {
	row := func(key string) string {
		_, rest, _ := strings.Cut(key, "/")
		return rest
	}
	return slices.DeleteFunc(keys, func(key string) bool {
		return !slices.ContainsFunc(others, func(other string) bool { return row(other) == row(key) })
	})
}

// spoilerCells returns the cells that the first chapter hides, because they would give away later
// answers. It never hides one that the chapter mentions.
func (l shownChapter) spoilerCells() []string {
	if l.index > 0 || l.Asks() {
		return nil
	}
	told := l.mentionedCells()
	var hidden []string
	for _, c := range l.whole.Chapters[1:max(1, l.whole.Main())] {
		for _, key := range answerCells(c) {
			now := cellValue(l.Shown, key)
			isAnswer := c.Ask != nil || now != cellValue(c.Before, key)
			if isAnswer && now == cellValue(c.Shown, key) && !slices.Contains(told, key) {
				hidden = append(hidden, key)
			}
		}
	}
	return hidden
}

// answerCells returns the cells that hold the answer to a chapter's question.
func answerCells(c walkthrough.Chapter) (cells []string) {
	switch {
	case c.Ask != nil:
		cells = c.Ask.Cells
	case c.Asks():
		cells, _ = c.Shown.Told()
	}
	return cells
}

func cellValue(p walkthrough.Part, key string) string {
	cell, _ := p.Cell(key)
	return cell.Value
}

// drawsFewPlaces reports whether this is a main chapter of a walkthrough whose author has arranged what is drawn.
func (l shownChapter) drawsFewPlaces() bool {
	return l.index < l.whole.Main() && slices.ContainsFunc(l.whole.Chapters, func(c walkthrough.Chapter) bool { return c.Shown.IsArranged() })
}
