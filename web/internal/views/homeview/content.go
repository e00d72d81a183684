package homeview

import "cmp"

// startContent has the parts of the start page that never change.
type startContent struct {
	demo  demo
	cards map[string]reportCard // by scenario ID
}

func (h *Handler) newStartContent() startContent {
	content := startContent{cards: map[string]reportCard{}}
	if len(h.Catalog.Reports) == 0 {
		return content
	}
	walkthrough, _ := h.firstWalkthrough(false)
	played := cmp.Or(walkthrough.First.Scenario, h.Catalog.Reports[0])
	for _, sc := range h.Catalog.Reports {
		card, run := h.newReportCard(sc)
		content.cards[sc.ID] = card
		if sc == played && run != nil {
			h.PanicLog.CatchPanic(sc, func() { content.demo = newDemo(run) })
		}
	}
	return content
}
