package walkthroughview

import (
	"slices"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/render/timeline"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
)

// timelines returns the timeline of the chapter's run so far, or the timelines of both orders once the reader has
// seen one of them. The opening failure and the good run have no timeline, since it would name what later chapters
// explain. A chapter with two diagrams has no room for a timeline.
func (ch shownChapter) timelines() []timeline.Drawing {
	if ch.Overview || ch.isOpeningFailure() || ch.isGoodRun() || ch.showsVersus() {
		return nil
	}
	if ch.Move.Rival() != nil && !ch.hasOpenQuestion() {
		return ch.orderTimelines()
	}
	d, ok := ch.timelineOf(ch.shownPart())
	if !ok || d.Last == 0 {
		return nil
	}
	if ch.Move.Rival() == nil && !hasEventBy(d, ch.First().Address.Step) {
		return nil // still none after the reader's move, or the page would shift
	}
	d.Step = ch.shownState().Step
	d.Conceals = ch.hasOpenQuestion()
	return []timeline.Drawing{d}
}

// hasEventBy reports whether a drawing has a key event at or before a step.
func hasEventBy(d timeline.Drawing, step int) bool {
	return slices.ContainsFunc(d.Tracks[0].Run.Events, func(e timeline.Event) bool { return e.Step <= step })
}

// timelineOf draws the run of a part up to its step. ok is false if the run has no extended run, or the
// chapter looks at one node alone.
func (ch shownChapter) timelineOf(p walkthrough.NarratedState) (d timeline.Drawing, ok bool) {
	f := analysis.Analyze(ch.Replays.CachedOnly(), p.Address).Extended
	if f == nil {
		return d, false
	}
	run := timeline.OfExtendedRun(f)
	drawn := len(p.Address.Scenario.Components)
	for _, c := range p.Address.Scenario.Components {
		if p.OmitsNode(scene.Node{Key: c.Key}) {
			run = run.WithoutNode(c.Key)
			drawn--
		}
	}
	if drawn == 1 && p.IsArranged() {
		return d, false
	}
	if ch.whole.IsExplicit && !ch.hasNamedWindow() {
		run = run.WithoutWindow()
	}
	return timeline.Drawing{Tracks: []timeline.Track{{Run: run}}, Step: -1, Last: p.Address.Step}, true
}

// hasNamedWindow reports whether the walkthrough has spoken of the race window by now.
func (ch shownChapter) hasNamedWindow() bool {
	texts := []string{ch.Before.Text, ch.shownPart().Text}
	for _, c := range ch.whole.Chapters[:ch.index] {
		texts = append(texts, c.Before.Text, c.Shown.Text)
	}
	return strings.Contains(spacedWords(strings.Join(texts, " ")), " race window ")
}

// orderTimelines draws the two orders in the sequence of their buttons. They keep only the lanes that
// have a key event after the reader's choice.
func (ch shownChapter) orderTimelines() []timeline.Drawing {
	rival := ch.Move.Rival()
	failing, ok := ch.timelineOf(ch.Shown)
	other, hasOther := ch.timelineOf(rival.NarratedState)
	if !ok || !hasOther {
		return nil
	}
	failing.Tools = orderTitle(stripTags(ch.renderInline(ch.Move.Text, ch.Before)), true, !ch.showsHarmlessOrder())
	other.Tools = orderTitle(stripTags(ch.renderInline(rival.Label, ch.Before)), false, ch.showsHarmlessOrder())
	both := []timeline.Drawing{failing, other}
	var lanes []string
	for _, d := range both {
		for _, e := range d.Tracks[0].Run.Events {
			if rival.From < e.Step && e.Step <= d.Last {
				lanes = append(lanes, e.Node)
			}
		}
	}
	for _, d := range both {
		if len(lanes) > 0 {
			d.Tracks[0].Run = d.Tracks[0].Run.WithLanes(lanes)
		}
	}
	timeline.ShareAxis(both)
	if rival.Leads {
		slices.Reverse(both)
	}
	return both
}
