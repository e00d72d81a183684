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
func (ch shownChapter) isAtRest() bool { return !ch.addr.HasStep && !ch.isReaderNote() }

// captionsShownStep reports whether the event of the step shown is the caption of the diagram. That is so in a reader's
// note, and while a chapter's steps play, but only if the diagram draws the event's node.
func (ch shownChapter) captionsShownStep() bool {
	if ch.isAtRest() || !ch.drawsRun() {
		return false
	}
	step := ch.shownState().Step
	return step == 0 || !ch.shownPart().OmitsNode(scene.Node{Key: ch.shownPart().Trace().Event(step).Component})
}

// restingCaption returns the caption of a chapter whose steps have played, or "".
func (ch shownChapter) restingCaption() string {
	if step := ch.captionedStep(); step > 0 {
		return ch.stepSentence(step)
	}
	return ""
}

// captionedStep returns the step that the caption of a chapter at rest names, or 0. That is the last step played that
// has changed the picture, or that the patch has altered. Later steps are about things that the reader cannot see.
// The steps of a node with which the title begins come first. If there is no such step, the last one counts if the
// timeline names it. A summary has no caption, since one step does not describe its two runs.
func (ch shownChapter) captionedStep() int {
	played := ch.playbackRange()
	if !ch.isAtRest() || !ch.drawsRun() || ch.Summary {
		return 0
	}
	if played.to <= played.from {
		return 0
	}
	run := ch.shownPart().Trace()
	lastChange := 0
	for step := played.to; step > played.from; step-- {
		if !ch.changesPicture(run, step) && !ch.isAlteredByPatch(step) {
			continue
		}
		if strings.HasPrefix(ch.Title, ch.addr.Scenario.TitleOf(run.Event(step).Component)+" ") {
			return step
		}
		lastChange = max(lastChange, step)
	}
	if lastChange > 0 {
		return lastChange
	}
	isDrawn := !ch.shownPart().OmitsNode(scene.Node{Key: run.Event(played.to).Component})
	if isDrawn && run.KeyEvent(played.to).Name != "" {
		return played.to
	}
	return 0
}

// isAlteredByPatch reports whether a step that changes nothing drawn goes differently without the patch: it has other
// words there, or changes the picture. Such a step is the point of its chapter, as "d3 keeps BCSID 0" is.
func (ch shownChapter) isAlteredByPatch(step int) bool {
	narrated := ch.shownPart()
	setup, ok := compare.WithRole(narrated.Address.Setup, engine.SetupUnpatched)
	if !ok || setup == narrated.Address.Setup {
		return false
	}
	unpatched := ch.Replays.Replay(setup, narrated.Address.Schedule)
	hasOtherWords := unpatched.Words(step).Sentence != narrated.Trace().Words(step).Sentence
	return hasOtherWords || ch.changesPicture(unpatched, step)
}

// changesPicture reports whether a step of a run changes a value, a role or a condition that the chapter draws.
func (ch shownChapter) changesPicture(run engine.Trace, step int) bool {
	return !slices.Equal(ch.drawnContents(run, step-1), ch.drawnContents(run, step))
}

// A content is one thing that a reader sees in a node: its role, its condition, an item, a mark or a hint.
type content struct {
	node, place string
	text, sub   string
	state       string
	look        scene.Look
}

// drawnContents returns all that the chapter would draw of a step of a run, without highlights.
func (ch shownChapter) drawnContents(run engine.Trace, step int) (all []content) {
	narrated := ch.shownPart()
	drawing, ok := run.Scene(step)
	if !ok {
		drawing = diagram.New(ch.addr.Scenario, run, step, step).Scene
	}
	for _, n := range ch.onlyDrawnParts(drawing).Nodes {
		all = append(all, content{node: n.Key, text: n.Role, sub: n.Paused, state: string(n.Condition)})
		for _, p := range n.Places {
			if narrated.IsBlank(n, p) {
				continue
			}
			all = append(all, content{node: n.Key, place: p.ID(), text: p.Hint, sub: p.Cover.Label})
			for _, item := range p.Items {
				all = append(all, content{n.Key, p.ID(), item.Text, item.Sub, item.State, item.Look})
			}
			for _, m := range p.Marks {
				if !narrated.IsBlankMark(m) {
					all = append(all, content{node: n.Key, place: p.ID(), text: m.Label})
				}
			}
		}
	}
	return all
}
