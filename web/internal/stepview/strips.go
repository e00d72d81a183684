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
		drawn.Shown = m.Moment.To
	}
	for _, moment := range strip.Moments {
		part := m.stretchOf(moment)
		if moment.IsPossible() {
			part.Links = []string{m.original.places.Href(m.original.addr.Moved(address.Move{To: moment.To, IsPatched: i > 0}))}
		}
		drawn.Stretches = appendStretch(drawn.Stretches, part)
	}
	return drawn
}

// appendStretch adds the stretch of one moment. It bridges impossible moments between two equal results,
// since those are only steps that wait for the event. They lead to the moment before them.
func appendStretch(all []timeline.Stretch, part timeline.Stretch) []timeline.Stretch {
	continues := func(i int) bool { return i >= 0 && all[i].Sign == part.Sign && all[i].Text == part.Text }
	last := len(all) - 1
	if continues(last-1) && all[last].Links == nil {
		before, gap := &all[last-1], all[last]
		before.Links = append(before.Links, slices.Repeat(before.Links[len(before.Links)-1:], gap.Last-gap.First+1)...)
		all, last = all[:last], last-1
	}
	if !continues(last) {
		return append(all, part)
	}
	all[last].Last, all[last].Links = part.Last, append(all[last].Links, part.Links...)
	return all
}

// stretchOf words a moment. It is green only with the ✓ of its page.
func (m *movedEvent) stretchOf(moment reorder.Moment) timeline.Stretch {
	part := timeline.Stretch{First: moment.To, Last: moment.To, Text: cmp.Or(m.resultOf(moment), "no failure")}
	switch {
	case !moment.IsPossible():
		part.Text = "cannot happen"
	case moment.Failure != "":
		part.Tone, part.Sign, part.Text = string(fix.Bad), string(analysis.Bad), moment.Failure
	case moment.Outcome == analysis.Dormant:
		part.Sign, part.Text = string(analysis.Warning), joinNonEmpty(": ", m.resultOf(moment), "latent defect")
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
	return cmp.Or(result, moment.Name)
}
