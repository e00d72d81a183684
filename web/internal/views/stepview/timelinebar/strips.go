package timelinebar

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/timeline"
	"interleave/engine/reorder"
	"interleave/engine/report/assess"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// drawStrip returns the drawing of strip i. Neighbouring moments with the same result are joined into one stretch.
func (m *movedEvent) drawStrip(i int) timeline.Strip {
	strip := m.Strips[i]
	drawn := timeline.Strip{Title: cmp.Or(steprun.RoleWord(strip.Setup), "this version")}
	if i == m.ShownStrip {
		drawn.Shown = m.Moment.To
		drawn.Result = m.result.Timeline()
		drawn.ResultStep = m.Moment.Step
	}
	blocks := m.blocks()[i]
	for _, moment := range strip.Moments {
		part := timeline.Stretch{First: moment.To, Last: moment.To, Text: m.whyImpossible(i)}
		if moment.IsPossible() {
			part = m.stretchOf(moment)
			part.Links = []string{m.original.URLs().Href(m.original.Addr().Moved(address.Move{To: moment.To, IsPatched: i > 0}))}
		}
		if j := slices.IndexFunc(blocks, func(b reorder.Block) bool { return b.First <= moment.To && moment.To <= b.Last }); j >= 0 {
			part = m.blockedStretch(part, blocks[j], i)
		}
		drawn.Stretches = appendStretch(drawn.Stretches, part)
	}
	return drawn
}

// blocks returns the [reorder.Block] values of each strip: the ranges of moments to which the event cannot move. A
// strip whose version lacks the event has none.
func (m *movedEvent) blocks() [][]reorder.Block {
	r := m.original
	return steprun.Summarize(r, fmt.Sprint("blocks ", r.Addr().Step), func() [][]reorder.Block {
		all := make([][]reorder.Block, len(m.Strips))
		for i, strip := range m.Strips {
			if slices.ContainsFunc(strip.Moments, reorder.Moment.IsPossible) {
				all[i] = reorder.Blocks(r.OwnExtendedRun(), r.Addr().Step, strip, keySteps(r))
			}
		}
		return all
	})
}

// blockedStretch adds a link to a stretch at which the event cannot happen. If delaying the other event gives the
// wanted order, the link makes that move. Otherwise, on the strip of the run's own versions, it leads to the page
// that explains why the two events cannot be swapped.
func (m *movedEvent) blockedStretch(part timeline.Stretch, b reorder.Block, strip int) timeline.Stretch {
	r := m.original
	if b.Remedy == reorder.DelayOther {
		part.Sign = "↔"
		part.Text = "swap"
		part.Instead = r.URLs().Href(r.Addr().AtStep(b.Other).Moved(address.Move{To: r.Addr().Step, IsPatched: strip > 0}))
		return part
	}
	if m.Strips[strip].Setup != r.Setup() { // the reason is known only in the run's own versions
		return part
	}
	if b.Remedy == reorder.NeedsOther {
		part.Text = fmt.Sprint("needs step ", b.Other)
	}
	part.Instead = r.URLs().Href(r.Addr().Moved(address.Move{To: b.Other, IsPatched: strip > 0}))
	return part
}

// appendStretch appends the stretch of one moment. If the last stretch says the same, it extends that stretch
// instead.
func appendStretch(all []timeline.Stretch, part timeline.Stretch) []timeline.Stretch {
	last := len(all) - 1
	if last < 0 || !saysTheSame(all[last], part) {
		return append(all, part)
	}
	all[last].Last = part.Last
	all[last].Links = append(all[last].Links, part.Links...)
	return all
}

func saysTheSame(a, b timeline.Stretch) bool {
	return a.Sign == b.Sign && a.Text == b.Text && a.Instead == b.Instead
}

// whyImpossible returns the text for the parts of a strip where the event cannot happen.
func (m *movedEvent) whyImpossible(strip int) string {
	switch {
	case slices.ContainsFunc(m.Strips[strip].Moments, reorder.Moment.IsPossible):
		return "cannot happen"
	case strip > 0:
		return "the patch removes this event"
	}
	return "only the patched run has this event"
}

// stretchOf returns the stretch for a possible moment, which says whether the run fails with the event there. The
// stretch is green only if the page of that run shows ✓.
func (m *movedEvent) stretchOf(moment reorder.Moment) timeline.Stretch {
	part := timeline.Stretch{First: moment.To, Last: moment.To, Text: page.JoinNonEmpty(": ", "no failure", m.resultOf(moment))}
	switch {
	case moment.Failure != "":
		part.Tone = string(assess.Bad)
		part.Sign = string(analysis.Bad)
		part.Text = moment.Failure
	case moment.Outcome == analysis.Latent:
		part.Sign = string(analysis.Warning)
		part.Text = page.JoinNonEmpty(": ", "latent defect", m.resultOf(moment))
	case moment.Sign == analysis.Good:
		part.Tone = string(assess.Good)
		part.Sign = string(analysis.Good)
	}
	return part
}

// resultOf says what the event does at a moment, such as "refused". It returns "" if the event does the same at
// every moment.
func (m *movedEvent) resultOf(moment reorder.Moment) string {
	doesOther := func(other reorder.Moment) bool { return other.Name != "" && other.Name != moment.Name }
	if !slices.ContainsFunc(m.Strips, func(s reorder.Strip) bool { return slices.ContainsFunc(s.Moments, doesOther) }) {
		return ""
	}
	_, result, _ := strings.Cut(moment.Name, ": ")
	return result
}
