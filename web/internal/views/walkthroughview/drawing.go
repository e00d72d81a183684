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
func (ch shownChapter) shownState() address.Address {
	if ch.addr.HasStep {
		return ch.shownPart().Address.AtStep(ch.addr.Step)
	}
	return ch.shownPart().Address
}

// newDiagram draws the state shown. During playback it marks the changes of the current step, and
// afterwards those of all steps played.
func (ch shownChapter) newDiagram() *diagram.Diagram {
	at := ch.shownState()
	since := ch.playbackRange().from
	switch {
	case ch.addr.HasStep:
		since = max(since, at.Step-1)
	case ch.playbackRange().isOptional || ch.showsVersus():
		since = at.Step
	}
	if ch.isTurnPending() && ch.picture().isCauseKnown {
		at = ch.continuedToFailure(at)
	}
	run := analysis.ReplayWith(ch.Replays.Replay, at).Trace
	if d := ch.chosenDetour(); d != nil && d.Ending.IsHarmless() {
		run = d.Trace() // the analysed trace would show a violation that only the model's bounds cause
	}
	st := diagram.New(at.Scenario, run, at.Step, since).Cut(ch.withoutOmittedParts)
	if result := analysis.Analyze(ch.Replays.CachedOnly(), at); !ch.isTurnPending() || !ch.Asks() {
		diagram.NewAnnotator(result).Annotate(st, at.Step)
	} else if result.Extended != nil {
		st.Judge(result.Extended.OutcomeAt(at.Step)) // no annotations, since those of the patch might give the answer away
	}
	if ch.showsVersus() {
		return st.Cut(ch.onlyComparedPlaces)
	}
	if !ch.isReaderNote() {
		st = st.Cut(ch.picture().cut)
	}
	votesOnFix := ch.votedTrial() != nil && at.Setup != ch.Before.Address.Setup // marking a cause would reveal that the fix fails
	asksForCause := false
	if ch.isTurnPending() {
		asksForCause = votesOnFix || (ch.Asks() && !ch.picture().isCauseKnown)
	}
	if asksForCause || ch.isOpeningFailure() {
		return st.Cut(withoutCauseFlags) // the reader is still to find it
	}
	return st
}

// continuedToFailure takes a state before the reader's turn, and returns the same state as a step of the chapter's
// run that goes on to fail. Only such a run has a cause to mark. If the chapter has no such run, it returns the
// address unchanged.
func (ch shownChapter) continuedToFailure(at address.Address) address.Address {
	runs := []address.Address{ch.Shown.Address}
	for i := 0; ch.Experiment != nil && i < len(ch.Experiment.Trials); i++ {
		if t := ch.Experiment.Trials[i]; t.Mark == "✕" {
			runs = append(runs, t.Address)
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
func (ch shownChapter) isOpeningFailure() bool { return ch.index == 0 && ch.beginsWithFailure() }

// isGoodRun reports whether the chapter shows how the system normally works, right after the failure with which
// the walkthrough opens. Such a chapter has a move but no question, and the next chapter does not continue its run. The
// walkthrough has not explained the steps of that run yet.
func (ch shownChapter) isGoodRun() bool {
	followsOpeningFailure := ch.whole.IsExplicit && ch.index == 1 && ch.beginsWithFailure()
	if !followsOpeningFailure || ch.isFinalChapter() {
		return false
	}
	if ch.Move == nil || ch.Asks() {
		return false
	}
	_, fresh, back := ch.whole.Chapters[2].First().Since(ch.Shown)
	return fresh || back
}

// beginsWithFailure reports whether the walkthrough opens by showing its failure. It tests whether the main part ends
// with a summary, because every walkthrough with a summary opens that way.
func (ch shownChapter) beginsWithFailure() bool {
	return ch.whole.Chapters[max(0, ch.whole.Main()-1)].Summary
}

// onlyDrawnParts returns the part of a scene that a chapter's diagram shows.
func (ch shownChapter) onlyDrawnParts(drawing scene.Scene) scene.Scene {
	drawing = ch.withoutOmittedParts(drawing)
	if ch.showsVersus() {
		return ch.onlyComparedPlaces(drawing)
	}
	return ch.picture().cut(drawing)
}

// withoutOmittedParts returns the scene without the nodes and places that the walkthrough omits.
func (ch shownChapter) withoutOmittedParts(drawing scene.Scene) scene.Scene {
	narrated := ch.shownPart()
	drawing.Nodes = slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool {
		if narrated.OmitsNode(n) {
			return true
		}
		return narrated.IsArranged() && n.Places != nil && len(narrated.Drawn(n)) == 0
	})
	for i, node := range drawing.Nodes {
		drawing.Nodes[i].Places = narrated.Drawn(node)
	}
	if narrated.IsArranged() {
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
func (ch shownChapter) actingComponent() string {
	switch first := ch.First(); {
	case ch.showsHarmlessOrder():
		return ch.chosenDetour().Trace().Event(ch.chosenDetour().From + 1).Component
	case ch.Move != nil:
		return ch.Move.Components()[len(ch.Move.Components())-1]
	case first.Address.Step > 0:
		actor := first.Trace().Event(first.Address.Step).Component
		if slices.ContainsFunc(ch.mentionedCells(), func(key string) bool { return strings.HasPrefix(key, actor+"/") }) {
			return actor
		}
	}
	return ""
}

// renderDiagram renders the diagram with the places that the chapter mentions highlighted, followed by
// the mentioned values that have no place. id is the prefix of its element IDs.
func (ch shownChapter) renderDiagram(st *diagram.Diagram, id string) templ.Component {
	if ch.Overview {
		return ch.ozoneMap()
	}
	if ch.Panels != nil {
		return ch.panelRow()
	}
	if ch.showsVersus() {
		return templ.Join(ch.versusDiagrams(st, id), labelledValueList(ch.undrawnValues(st.Scene)))
	}
	return templ.Join(st.Render(ch.diagramOptions(st, id)), labelledValueList(ch.undrawnValues(st.Scene)))
}

func (ch shownChapter) diagramOptions(st *diagram.Diagram, id string) diagram.Options {
	hidden := ch.spoilerCells()
	narrated := ch.shownPart()
	isHidden := func(key string) bool { return slices.Contains(hidden, key) }
	o := diagram.Options{
		ID: id, Head: ch.nodeHeaderControls, Foot: ch.nodeFooterButton, First: ch.actingComponent(), Hide: isHidden,
		BlankMark: func(m scene.Mark) bool { return narrated.IsBlankMark(m) || slices.ContainsFunc(m.Cells, isHidden) },
	}
	if !ch.isReaderNote() {
		discussed := discussedPlaces(ch.Chapter)
		if ch.Experiment != nil {
			discussed = ch.picture().places
		}
		o.Large = narrated.IsArranged()
		o.Blank = narrated.IsBlank
		o.Discussed = func(p scene.Place) bool { return discussed[p.ID()] || ch.namesTitleOf(p) }
	}
	if step := ch.captionedStep(); step > 0 && ch.shownTrial() == nil && !ch.playbackRange().isOptional {
		o.Acting = narrated.Trace().Event(step).Component
	}
	if ch.notedPlaces != nil {
		o.Outlined = ch.isNoted // this makes the place visible, even if it is folded or summarized
	}
	if ch.Versus != nil && ch.Move == nil {
		o.Head = nil // the reader is still to choose a version
	}
	if ch.whole.IsExplicit {
		o.Outlined = narrated.Outlines
		o.Attrs = cellAttributes
		if ch.chosenDetour() != nil { // outline the same places as after the intended move, for comparison
			o.Outlined = ch.Shown.Outlines
		}
	}
	told := ch.mentionedCells()
	if peers := drawnCellsWithPeers(st.Scene, told); len(peers) > 0 {
		o.Focus = func(key string) bool { return slices.Contains(told, key) }
		o.Beside = func(key string) bool { return slices.Contains(peers, key) }
	}
	return o
}

// mentionedCells returns the keys of the cells that the chapter mentions or asks about. Those from
// before the reader's turn stay after it, because they are the evidence.
func (ch shownChapter) mentionedCells() []string {
	cells, _ := ch.First().Told()
	if ch.Ask != nil {
		cells = append(cells, ch.Ask.Cells...)
	}
	if ch.isTurnDone() || ch.chosenDetour() != nil {
		later, _ := ch.shownPart().Told()
		cells = append(cells, later...)
	}
	if ch.showsHarmlessOrder() { // highlight the same cells as after the failing order, for comparison
		other, _ := ch.Shown.Told()
		cells = append(cells, other...)
	}
	return cells
}

// labelledValue is the value of a cell in words.
type labelledValue struct{ label, value string }

// undrawnValues returns the values that the text mentions, but for which the scene has no place.
func (ch shownChapter) undrawnValues(drawing scene.Scene) []labelledValue {
	var seen []string
	for _, node := range drawing.Nodes {
		for _, p := range node.Places {
			seen = append(seen, p.AllCells()...)
		}
	}
	told, _ := ch.shownPart().Told()
	view := ch.shownPart().Trace().View(ch.shownState().Step)
	var all []labelledValue
	for _, key := range told {
		component, _, _ := strings.Cut(key, "/")
		if cell, ok := view.Cell(key); ok && !slices.Contains(seen, key) {
			all = append(all, labelledValue{ch.addr.Scenario.TitleOf(component) + ", " + cell.Label, cell.DisplayText()})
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
func (ch shownChapter) spoilerCells() []string {
	if ch.index > 0 || ch.Asks() {
		return nil
	}
	told := ch.mentionedCells()
	var hidden []string
	for _, c := range ch.whole.Chapters[1:max(1, ch.whole.Main())] {
		for _, key := range answerCells(c) {
			now := cellValue(ch.Shown, key)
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

func cellValue(p walkthrough.NarratedState, key string) string {
	cell, _ := p.Cell(key)
	return cell.Value
}

// drawsFewPlaces reports whether this is a main chapter of a walkthrough whose author has arranged what is drawn.
func (ch shownChapter) drawsFewPlaces() bool {
	return ch.index < ch.whole.Main() && slices.ContainsFunc(ch.whole.Chapters, func(c walkthrough.Chapter) bool { return c.Shown.IsArranged() })
}
