package walkthroughview

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// isAtRest reports whether a chapter of a walkthrough shows the end of its steps.
func (l shownChapter) isAtRest() bool { return !l.at.HasStep && !l.isReaderNote() }

// captionsShownStep reports whether the event of the step shown is the caption of the diagram. That is so in a reader's
// note, and while a chapter's steps play, but only if the diagram draws the event's node.
func (l shownChapter) captionsShownStep() bool {
	if l.isAtRest() || !l.drawsRun() {
		return false
	}
	step := l.shownState().Step
	return step == 0 || !l.shownPart().OmitsNode(scene.Node{Key: l.shownPart().Trace().Event(step).Component})
}

// restingCaption returns the caption of a chapter whose steps have played, or "".
func (l shownChapter) restingCaption() string {
	if step := l.captionedStep(); step > 0 {
		return l.stepSentence(step)
	}
	return ""
}

// captionedStep returns the step that the caption of a chapter at rest names, or 0. That is the last step played that
// has changed the picture, or that the patch has altered. Later steps are about things that the reader cannot see.
// The steps of a node with which the title begins come first. If there is no such step, the last one counts if the
// timeline names it. A summary has no caption, since one step does not describe its two runs.
func (l shownChapter) captionedStep() int {
	played := l.playbackRange()
	if !l.isAtRest() || !l.drawsRun() || l.Summary {
		return 0
	}
	if played.to <= played.from {
		return 0
	}
	run := l.shownPart().Trace()
	lastChange := 0
	for step := played.to; step > played.from; step-- {
		if !l.changesPicture(run, step) && !l.isAlteredByPatch(step) {
			continue
		}
		if strings.HasPrefix(l.Title, l.at.Scenario.TitleOf(run.Event(step).Component)+" ") {
			return step
		}
		lastChange = max(lastChange, step)
	}
	if lastChange > 0 {
		return lastChange
	}
	isDrawn := !l.shownPart().OmitsNode(scene.Node{Key: run.Event(played.to).Component})
	if isDrawn && run.KeyEvent(played.to).Name != "" {
		return played.to
	}
	return 0
}

// isAlteredByPatch reports whether a step that changes nothing drawn goes differently without the patch: it has other
// words there, or changes the picture. Such a step is the point of its chapter, as "d3 keeps BCSID 0" is.
func (l shownChapter) isAlteredByPatch(step int) bool {
	part := l.shownPart()
	setup, ok := compare.WithRole(part.At.Setup, engine.SetupUnpatched)
	if !ok || setup == part.At.Setup {
		return false
	}
	unpatched := l.Replays.Replay(setup, part.At.Schedule)
	hasOtherWords := unpatched.Words(step).Sentence != part.Trace().Words(step).Sentence
	return hasOtherWords || l.changesPicture(unpatched, step)
}

// changesPicture reports whether a step of a run changes a value, a role or a condition that the chapter draws.
func (l shownChapter) changesPicture(run engine.Trace, step int) bool {
	return !slices.Equal(l.drawnContents(run, step-1), l.drawnContents(run, step))
}

// A content is one thing that a reader sees in a node: its role, its condition, an item, a mark or a hint.
type content struct {
	node, place string
	text, sub   string
	state       string
	look        scene.Look
}

// drawnContents returns all that the chapter would draw of a step of a run, without highlights.
func (l shownChapter) drawnContents(run engine.Trace, step int) (all []content) {
	part := l.shownPart()
	drawing, ok := run.Scene(step)
	if !ok {
		drawing = diagram.New(l.at.Scenario, run, step, step).Scene
	}
	for _, n := range l.onlyDrawnParts(drawing).Nodes {
		all = append(all, content{node: n.Key, text: n.Role, sub: n.Paused, state: string(n.Condition)})
		for _, p := range n.Places {
			if part.IsBlank(n, p) {
				continue
			}
			all = append(all, content{node: n.Key, place: p.ID(), text: p.Hint, sub: p.Cover.Label})
			for _, item := range p.Items {
				all = append(all, content{n.Key, p.ID(), item.Text, item.Sub, item.State, item.Look})
			}
			for _, m := range p.Marks {
				if !part.IsBlankMark(m) {
					all = append(all, content{node: n.Key, place: p.ID(), text: m.Label})
				}
			}
		}
	}
	return all
}
