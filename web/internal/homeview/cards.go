package homeview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/web/internal/aboutview"
	"interleave/web/internal/page"
	"interleave/web/internal/results"
)

// reportCard is a report on the start page.
type reportCard struct {
	*engine.Scenario
	boxes     []engine.Held
	failed    string // why there are no boxes: the model failed
	signs     []fix.Sign
	isEarlier bool // a result is from an earlier search
}

func hasEarlierResult(all []reportCard) bool {
	return slices.ContainsFunc(all, func(c reportCard) bool { return c.isEarlier })
}

// newcomerReport returns the report for newcomers: the one with the shortest way in, or else any that
// has a walkthrough.
func (h *Handler) newcomerReport() *engine.Scenario {
	if sc := engine.Find(h.Catalog.Reports, "hdds-17458"); sc != nil && h.HasWalk(sc) {
		return sc
	}
	if i := slices.IndexFunc(h.Catalog.Reports, h.HasWalk); i >= 0 {
		return h.Catalog.Reports[i]
	}
	return nil
}

func (h *Handler) newCard(sc *engine.Scenario) reportCard {
	c := reportCard{Scenario: sc}
	c.boxes, c.failed = aboutview.Thumbnail(h.Places, h.Failures, sc)
	c.signs = h.Results.JudgePatch(sc, func(u engine.Setup) (explore.Result, bool) {
		snap := h.Results.SearchStatus(u)
		c.isEarlier = c.isEarlier || snap.Stage == results.Stale
		return snap.Result, snap.Stage.HasResult()
	}).Signs()
	return c
}

// firstStepURL returns the address of a report's first step.
func (h *Handler) firstStepURL(sc *engine.Scenario) string {
	return h.Href(address.Of(sc, sc.Default(), nil))
}

// moreLinks returns the other links into a report.
func (h *Handler) moreLinks(sc *engine.Scenario) []page.NavLink {
	var all []page.NavLink
	add := func(is bool, label, href string) {
		if is {
			all = append(all, page.NavLink{Label: label, Href: href})
		}
	}
	add(h.HasWalk(sc), "Take the tour", h.Tour(sc, false))
	add(len(sc.Challenges) > 0, "Cause the bug yourself", h.Challenges(sc))
	add(true, "Step through it", h.firstStepURL(sc))
	if both, ok := h.Compared(sc, "report"); ok {
		add(true, "Compare with the patch", h.Href(both))
	}
	for _, p := range []struct{ preset, label string }{
		{"patched", "The same run with the patch"},
		{"control", "A run without harm"},
		{"limit", "What the patch does not fix"},
	} {
		if a, ok := h.Preset(sc, p.preset); ok {
			add(true, p.label, h.Href(a))
		}
	}
	add(h.HasWalk(sc), "Worksheet to print", h.Path(address.Whole(sc)))
	add(true, "The report and its claims", h.About(sc))
	return all
}
