package stepview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// Bar is the top of a page, with its menus.
type Bar struct {
	Report page.Report

	runName         string // empty: there are no other runs to choose
	hasSettings     bool
	changedSettings []string // those that differ from the default
	ownSettings     int      // how many of them the reader has chosen, and not a preset
	canPresent      bool
	canBranch       bool
	compare         button // leads to two runs side by side
	challengesURL   string // empty if the scenario has none
	menus           []menu
}

// menu is a popover. Its content is built only when it is sent.
type menu struct {
	id, class, label string
	content          func() templ.Component
}

// newBar returns the top bar of a page that shows one or two runs. Its settings menu lists
// settings, except the versions that are chosen on a node of the stage.
func newBar(runs []*Run, report page.Report, settings []engine.Switch) Bar {
	r := runs[0]
	s := r.addr.Scenario
	settings = panelSettings(r, settings)
	b := Bar{Report: report, canPresent: len(runs) == 1, canBranch: s.Origin.CanBranch()}
	if link := compareLink(r); link.IsSet() && r.offers(withVariables) {
		b.compare = button{label: "Compare two versions", link: link}
	} else if r.offers(withWayToPair) {
		b.compare = button{label: "Show both versions again", link: r.otherPairViewLink("")}
	}
	if len(s.Challenges) > 0 {
		b.challengesURL = r.places.Challenges(s)
	}
	if b.canBranch {
		content := func() templ.Component { return randomEventsMenu(cellDropDownOptions(r)) }
		b.menus = append(b.menus, menu{id: "random", label: "random events", content: content})
	}
	b.hasSettings = len(settings) > 0
	if b.hasSettings {
		b.changedSettings = setupwords.Settings(r.setup, s.Default())
		b.ownSettings = len(setupwords.Settings(r.setup, startingSetup(r)))
		content := func() templ.Component { return settingsMenu(newSettingsPanel(r, settings)) }
		b.menus = append(b.menus, menu{id: "setup", class: "wide", label: "settings", content: content})
	}
	return b
}

func startsWith(whole, part engine.Schedule) bool {
	return slices.Equal(whole[:min(len(whole), len(part))], part)
}

// cellDropDownOptions returns a drop-down option, with key and label, for each cell of the state
// shown.
func cellDropDownOptions(r *Run) []page.Option {
	var all []page.Option
	for _, v := range r.after.Values() {
		all = append(all, page.Option{Value: v.Key, Label: valueLabel(r, v.Key)})
	}
	return all
}

// valueLabel returns "COMPONENT · LABEL" for the cell with this full key, such as "om1/bucket/b".
func valueLabel(r *Run, key string) string {
	component, _, _ := strings.Cut(key, "/")
	cell, _ := r.cellAfter(key)
	return r.addr.Scenario.TitleOf(component) + " · " + cmp.Or(cell.Label, cell.Key)
}

// compareLink returns the link that shows r beside the same schedule with the patch, or as shipped
// if r is patched. It returns the zero link if there is no other version, if the address compares
// two runs already, or for a trace or a log.
func compareLink(r *Run) page.Link {
	other := compare.Counterpart(r.setup)
	if r.addr.Compares() || !other.Exists() || !r.addr.Scenario.Origin.CanBranch() {
		return page.Link{}
	}
	return r.link(r.addr.Beside(other.Setup), "pair")
}
