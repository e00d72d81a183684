package homeview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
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
	c.signs = judgement.Signs()
	if judgement.Fixed == fix.Yes && judgement.Scope != "" {
		c.signs = append(c.signs, fix.Sign{Tone: fix.Neutral, Says: "scope: " + judgement.Scope})
	}
	return c
}

// firstStepURL returns the address at which the first run of a report begins.
func (h *Handler) firstStepURL(sc *engine.Scenario) string {
	return h.Href(places.FirstRun(h.Places, sc))
}

// moreLinks returns the other links into a report.
func (h *Handler) moreLinks(sc *engine.Scenario) []page.NavLink {
	var all []page.NavLink
	add := func(is bool, label, href string) {
		if is {
			all = append(all, page.NavLink{Label: label, Href: href})
		}
	}
	add(true, "Begin a run of your own", h.Href(address.Of(sc, sc.Default(), nil)))
	if both, ok := h.Compared(sc, engine.ReportPresetName); ok {
		add(true, "Compare with the patch", h.Href(both))
	}
	for _, p := range []struct{ preset, label string }{
		{"patched", "The same run with the patch"},
		{"control", "A run without harm"},
	} {
		if a, ok := h.Preset(sc, p.preset); ok {
			add(true, p.label, h.Href(a))
		}
	}
	if a, ok := places.MainLimitRun(h.Places, sc); ok {
		add(true, "What the patch does not fix", h.Href(a))
	}
	add(h.HasWalk(sc), "Worksheet to print", h.Path(address.Whole(sc)))
	add(true, "The report and its claims", h.About(sc))
	return all
}
