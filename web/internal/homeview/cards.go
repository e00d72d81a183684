package homeview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/results"
)

// reportCard is a report on the start page.
type reportCard struct {
	*engine.Scenario
	picture   cardPicture
	signs     []fix.Sign
	isEarlier bool // a result is from an earlier search
}

// section has the cards of one system.
type section struct {
	engine.System
	cards []reportCard
}

func (s section) hasEarlierResult() bool {
	return slices.ContainsFunc(s.cards, func(c reportCard) bool { return c.isEarlier })
}

// pageTitle names the first system.
func pageTitle(sections []section) string {
	if len(sections) == 0 {
		return "Interleave: bugs, one step at a time"
	}
	return "Interleave: bugs of " + sections[0].Title + ", one step at a time"
}

// newCard returns the card of a report. It calls search for a setup without a result.
func (h *Handler) newCard(sc *engine.Scenario, search fix.Found) reportCard {
	c := reportCard{Scenario: sc, picture: h.drawings().cards[sc.ID]}
	judgement := h.Results.JudgePatch(sc, func(u engine.Setup) (explore.Result, bool) {
		snap := h.Results.SearchStatus(u)
		if snap.Stage == results.Pending {
			return search(u)
		}
		c.isEarlier = c.isEarlier || snap.Stage == results.Stale
		return snap.Result, snap.Stage.HasResult()
	})
	c.signs = page.CardSigns(judgement)
	return c
}

// cardLink is a link from a card into its report.
type cardLink struct{ class, label, href string }

// cardLinks returns the links of a report's card, the main one first.
func (h *Handler) cardLinks(sc *engine.Scenario) []cardLink {
	steps := cardLink{"steps", "Step through it", h.Href(places.FirstRun(h.Places, sc))}
	report := cardLink{"about", "Report", h.About(sc)}
	ways := []cardLink{steps, report}
	if h.HasWalk(sc) {
		ways = []cardLink{{"walkthrough", "Walkthrough", h.Tour(sc, false)}, report}
	}
	first := cardLink{"btn watch", "Watch it fail", h.Watch(sc)}
	if first.href == "" {
		first, ways = cardLink{"btn steps", steps.label, steps.href}, slices.DeleteFunc(ways, func(w cardLink) bool { return w == steps })
	}
	return append([]cardLink{first}, ways...)
}
