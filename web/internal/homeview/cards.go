package homeview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/systems"
	"interleave/web/internal/places"
)

// listedReports are the IDs of the built-in reports that stand in a list beside the cards of the
// Ozone tickets. Every other report has a card, such as a draft or one of another module.
var listedReports = []string{"hdds-13086", "hdds-16092", "etcd-13766", "kafka-kip-101"}

// reportCard is a report on the start page.
type reportCard struct {
	*engine.Scenario
	picture cardPicture
}

// section has the cards of one system, and the reports that are listed after them.
type section struct {
	engine.System
	cards  []reportCard
	listed []*engine.Scenario
}

// sections returns the reports by system. Without a card of Ozone to stand beside, no report is listed.
func (h *Handler) sections() []section {
	var withCard, listed []*engine.Scenario
	for _, sc := range h.Catalog.Reports {
		if slices.Contains(listedReports, sc.ID) && h.drawings().cards[sc.ID].failed == "" {
			listed = append(listed, sc)
		} else {
			withCard = append(withCard, sc)
		}
	}
	if !slices.ContainsFunc(withCard, systems.IsOzone) {
		withCard, listed = h.Catalog.Reports, nil
	}
	var all []section
	for _, g := range systems.Groups(withCard) {
		s := section{System: g.System}
		for _, sc := range g.Reports {
			s.cards = append(s.cards, reportCard{sc, h.drawings().cards[sc.ID]})
		}
		if systems.IsOzone(g.Reports[0]) {
			s.listed = listed
		}
		all = append(all, s)
	}
	return all
}

// pageTitle names the first system.
func pageTitle(sections []section) string {
	if len(sections) == 0 {
		return "Interleave: bugs, one step at a time"
	}
	return "Interleave: bugs of " + sections[0].Title + ", one step at a time"
}

// cardLink is a link from a card into its report.
type cardLink struct{ class, label, href string }

// cardLinks returns the links of a report's card, the main one first.
func (h *Handler) cardLinks(sc *engine.Scenario) []cardLink {
	steps := cardLink{"btn quiet steps", "Step through it", h.Href(places.FirstRun(h.Places, sc))}
	report := cardLink{"btn quiet about", "Report", h.About(sc)}
	ways := []cardLink{steps, report}
	if h.HasWalk(sc) {
		ways = []cardLink{{"btn quiet walkthrough", "Walkthrough", h.Tour(sc, false)}, report}
	}
	first := cardLink{"btn accent watch", "Watch it fail", h.Watch(sc)}
	if first.href == "" {
		first, ways = cardLink{"btn accent steps", steps.label, steps.href}, slices.DeleteFunc(ways, func(w cardLink) bool { return w == steps })
	}
	return append([]cardLink{first}, ways...)
}
