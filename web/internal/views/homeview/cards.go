package homeview

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/report/assess"
	"interleave/engine/systems"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/urls"
)

// listedReports are the IDs of the built-in reports that the start page shows in a list, beside the cards of
// the Ozone tickets. Every other report gets a card, including drafts and the reports of another module.
var listedReports = []string{"hdds-13086", "hdds-16092", "etcd-13766", "kafka-kip-101"}

// reportCard is a report on the start page.
type reportCard struct {
	*engine.Scenario
	hasRun   bool
	outcomes []outcome
	action   string      // what a click on the card does
	patch    assess.Sign // what Check says of the patch; empty without one
	failed   string      // why the model cannot show any of this
}

// newReportCard returns the card of a report, and the run that it describes, or nil.
func (h *Handler) newReportCard(sc *engine.Scenario) (reportCard, *shownRun) {
	c := reportCard{Scenario: sc, action: "Open"}
	var run *shownRun
	failed := h.PanicLog.CatchPanic(sc, func() {
		if sc.Mistakes != nil {
			panic(new(*sc.Mistakes)) // the card shows it like any failure of a model
		}
		if at, ok := urls.PictureRun(h.URLs, sc); ok {
			run = newShownRun(at)
			c.hasRun = true
			c.outcomes = run.outcomes()
			c.action = run.action()
		}
	})
	if failed != "" {
		return reportCard{Scenario: sc, action: "Open", failed: failed}, nil
	}
	return c, run
}

// withPatchLine adds the only part of a card that can change, since the searches of a draft end later.
func (h *Handler) withPatchLine(c reportCard) reportCard {
	if c.failed != "" {
		return c
	}
	h.PanicLog.CatchPanic(c.Scenario, func() {
		if result := patch.Of(c.Scenario).JudgeRows(h.searched); result.HasPatch() {
			c.patch = result.CardLine()
		}
	})
	return c
}

// section has the cards of one system, and the reports that are listed after them.
type section struct {
	engine.System
	cards  []reportCard
	listed []*engine.Scenario
}

// sections returns the reports grouped by system. The list of reports without a card belongs to Ozone's
// section. If no Ozone report has a card, there is no such list, and every report gets a card.
func (h *Handler) sections() []section {
	var withCard, listed []*engine.Scenario
	for _, sc := range h.Catalog.Reports {
		if slices.Contains(listedReports, sc.ID) && h.content().cards[sc.ID].failed == "" {
			listed = append(listed, sc)
		} else {
			withCard = append(withCard, sc)
		}
	}
	if !slices.ContainsFunc(withCard, systems.IsOzone) {
		withCard = h.Catalog.Reports
		listed = nil
	}
	var all []section
	for _, g := range systems.Groups(withCard) {
		s := section{System: g.System}
		for _, sc := range g.Reports {
			s.cards = append(s.cards, h.withPatchLine(h.content().cards[sc.ID]))
		}
		if systems.IsOzone(g.Reports[0]) {
			s.listed = listed
		}
		all = append(all, s)
	}
	return all
}

// pageTitle returns the title of the start page, which names the system of the first section.
func pageTitle(sections []section) string {
	if len(sections) == 0 {
		return "Interleave: bugs, one step at a time"
	}
	return "Interleave: bugs of " + sections[0].Title + ", one step at a time"
}

// cardURL returns the URL that plays a report's failure, or else opens its first run.
func (h *Handler) cardURL(sc *engine.Scenario) string {
	return cmp.Or(h.Watch(sc), h.Href(urls.FirstRun(h.URLs, sc)))
}

// ozoneAbbreviation matches the keys of longForms, and the "s" of a plural.
var ozoneAbbreviation = regexp.MustCompile(`\b(OMs?|SCM|BCSID)\b`)

var longForms = map[string]string{"OM": "Ozone Manager", "SCM": "the cluster manager", "BCSID": "commit ID (BCSID)"}

// spellOut returns the text of a card with Ozone's abbreviations spelled out, such as "Ozone Manager" for "OM".
func spellOut(sc *engine.Scenario, text string) string {
	if !systems.IsOzone(sc) {
		return text
	}
	return ozoneAbbreviation.ReplaceAllStringFunc(text, func(short string) string {
		name := strings.TrimSuffix(short, "s")
		return longForms[name] + short[len(name):]
	})
}
