package stepview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/timeline"
	"interleave/web/internal/reorder"
)

// drawStrip joins the moments of a strip that have the same result.
func (m *movedEvent) drawStrip(i int) timeline.Strip {
	strip := m.Strips[i]
	drawn := timeline.Strip{Title: cmp.Or(roleWord(strip.Setup), "this version")}
	if i == m.ShownStrip {
		drawn.Shown, drawn.Result, drawn.ResultStep = m.Moment.To, m.result.timeline(), m.Moment.Step
	}
	for _, moment := range strip.Moments {
		part := timeline.Stretch{First: moment.To, Last: moment.To, Text: m.whyImpossible(i)}
		if moment.IsPossible() {
			part = m.stretchOf(moment)
			part.Links = []string{m.original.places.Href(m.original.addr.Moved(address.Move{To: moment.To, IsPatched: i > 0}))}
		}
		drawn.Stretches = appendStretch(drawn.Stretches, part)
	}
	return drawn
}

// appendStretch adds the stretch of one moment, or lets the last one go on.
func appendStretch(all []timeline.Stretch, part timeline.Stretch) []timeline.Stretch {
	last := len(all) - 1
	if last < 0 || all[last].Sign != part.Sign || all[last].Text != part.Text {
		return append(all, part)
	}
	all[last].Last, all[last].Links = part.Last, append(all[last].Links, part.Links...)
	return all
}

// whyImpossible words the moments at which the event cannot happen in a strip.
func (m *movedEvent) whyImpossible(strip int) string {
	switch {
	case slices.ContainsFunc(m.Strips[strip].Moments, reorder.Moment.IsPossible):
		return "cannot happen"
	case strip > 0:
		return "the patch removes this event"
	}
	return "only the patched run has this event"
}

// stretchOf says whether the run of a possible moment fails. It is green only with the ✓ of its page.
func (m *movedEvent) stretchOf(moment reorder.Moment) timeline.Stretch {
	part := timeline.Stretch{First: moment.To, Last: moment.To, Text: joinNonEmpty(": ", "no failure", m.resultOf(moment))}
	switch {
	case moment.Failure != "":
		part.Tone, part.Sign, part.Text = string(fix.Bad), string(analysis.Bad), moment.Failure
	case moment.Outcome == analysis.Dormant:
		part.Sign, part.Text = string(analysis.Warning), joinNonEmpty(": ", "latent defect", m.resultOf(moment))
	case moment.Sign == analysis.Good:
		part.Tone, part.Sign = string(fix.Good), string(analysis.Good)
	}
	return part
}

// resultOf says what the event does at a moment, such as "refused". It is "" if it does the same at all.
func (m *movedEvent) resultOf(moment reorder.Moment) string {
	doesOther := func(other reorder.Moment) bool { return other.Name != "" && other.Name != moment.Name }
	if !slices.ContainsFunc(m.Strips, func(s reorder.Strip) bool { return slices.ContainsFunc(s.Moments, doesOther) }) {
		return ""
	}
	_, result, _ := strings.Cut(moment.Name, ": ")
	return result
}
