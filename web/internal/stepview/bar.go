package stepview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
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
		b.ownSettings = countOwnSettings(r)
		content := func() templ.Component { return settingsMenu(newSettingsPanel(r, settings)) }
		b.menus = append(b.menus, menu{id: "setup", class: "wide", label: "settings", content: content})
	}
	return b
}

// countOwnSettings returns how many settings the reader has changed, at the least. If r begins with a preset, it
// counts against that preset. Otherwise it takes the smallest count over the possible starting points: the defaults,
// the run on the start page, the ticket's run, and any preset that r follows or has left.
func countOwnSettings(r *Run) int {
	if hasOfferedSetup(r) {
		return 0
	}
	s := r.addr.Scenario
	if preset := r.presetName(); preset != "" {
		start, _, _ := s.Preset(preset)
		return len(setupwords.Settings(r.setup, start))
	}
	count := len(setupwords.Settings(r.setup, s.Default()))
	for _, preset := range s.Presets {
		start, events, err := s.Preset(preset.Name)
		if err != nil {
			continue
		}
		if preset.IsReport() || isFirstLook(preset) || hasPath(r.addr, events) {
			count = min(count, len(setupwords.Settings(r.setup, start)))
		}
	}
	return count
}

// hasPath reports whether the run of an address, or one of its branches, begins with the given events.
func hasPath(at address.Address, events engine.Schedule) bool {
	isOnBranch := func(b address.Branch) bool { return startsWith(at.Path(b), events) }
	return len(events) > 0 && (startsWith(at.Schedule, events) || slices.ContainsFunc(at.Branches, isOnBranch))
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
