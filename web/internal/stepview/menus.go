package stepview

import (
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/stage"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// menuItem is a choice in the menu of a component.
type menuItem struct {
	Label, Note string
	Rejected    string // why the report rejects it; empty if it does not, and in a challenge
	Current     bool
	Link        page.Link
	OnAll       page.Link // applies the version to all components; unset if that equals Link
}

// versionControls are the patch switch of a node, and the menu of its other versions.
type versionControls struct {
	id, name   string       // of the node
	patch      *patchSwitch // nil: it has none
	menu       *menu        // nil: there is nothing to choose
	label      string       // the node's version, unless the switch already shows it; may be empty
	mayUpgrade bool         // the version may change during the run, so the label's space is reserved
}

// choiceGroup holds the menu items of one switch.
type choiceGroup struct {
	title string
	items []menuItem
}

// newVersionControls returns the patch switch and the menu of versions for a component's node.
// A challenge gets no such switch, which would give away the answer.
func newVersionControls(r *Run, component string) versionControls {
	c := versionControls{id: r.formCommandPrefix() + component, name: r.addr.Scenario.TitleOf(component)}
	if s, ok := newPatchSwitch(r, component); ok && r.offers(withPatch) {
		c.patch = &s
	}
	if switches := nodeMenuSwitches(r, component); len(switches) > 0 {
		c.label = versionLabel(r, component, c.patch != nil && c.patch.isOn)
		c.mayUpgrade = setupwords.MayUpgrade(r.setup, component)
		if r.offers(withAccount|withFuture) && !r.offers(withSecondRun) { // the tab "Code" has the versions
			return c
		}
		c.menu = &menu{id: "switch-" + c.id, label: "versions of " + c.name, content: func() templ.Component {
			var groups []choiceGroup
			for _, sw := range switches {
				groups = append(groups, choiceGroup{c.name + ": " + sw.Title, switchMenuItems(r, sw)})
			}
			return versionMenu(groups)
		}}
	}
	return c
}

// nodeMenuSwitches returns the switches in a component's menu: its version, and any other that is
// not at its default. The rest are only in the settings menu.
func nodeMenuSwitches(r *Run, component string) []engine.Switch {
	var all []engine.Switch
	for _, sw := range r.addr.Scenario.Switches {
		if sw.Component != component || settingDisabledReason(r, sw) != "" {
			continue
		}
		if sw.Version || !r.setup.Is(sw.Key, sw.Choices[0].Key) { // the first choice is the default
			all = append(all, sw)
		}
	}
	return all
}

// versionLabel says what a component runs at the step shown, and lists its other choices that differ from the
// default. If isSwitchedOn is set, it does not name the patch, since the patch switch shows that already.
func versionLabel(r *Run, component string, isSwitchedOn bool) string {
	var titles []string
	running, _ := stage.NodeVersion(r.setup, r.trace, r.addr.Step, component)
	for _, sw := range nodeMenuSwitches(r, component) {
		if sw.Version && running != "" {
			titles = append(titles, running)
			continue
		}
		isShownByPatchSwitch := sw.Version && isSwitchedOn
		if !isShownByPatchSwitch && isNonDefault(r, sw) {
			titles = append(titles, setupwords.Chosen(r.setup, sw).Title)
		}
	}
	return strings.Join(titles, ", ")
}

// switchMenuItems returns a menu item for each valid choice of sw.
func switchMenuItems(r *Run, sw engine.Switch) []menuItem {
	var all []menuItem
	versions := compare.Every(r.setup)
	for _, o := range sw.Choices {
		setup, err := r.setup.With(engine.Assignment{Key: sw.Key, Choice: o.Key})
		if err != nil {
			continue
		}
		item := menuItem{
			Label:   setupwords.ChoiceTitle(r.addr.Scenario, o.Title),
			Note:    setupwords.Ticket(o.Note),
			Current: setup == r.setup,
			Link:    page.Link{Go: r.switchCommand(sw.Key, o.Key)},
		}
		if sw.Version && r.offers(withPatch) {
			item.OnAll = applyToAllLink(r, versions, o.Key, setup)
			item.Rejected = o.Rejected
		}
		all = append(all, item)
	}
	return all
}

// applyToAllLink returns the link "on all", which gives every component the version with the given key. alone is the
// setup in which only one component gets that version. The link is zero if the version cannot be applied, or if the
// result would equal alone.
func applyToAllLink(r *Run, versions []compare.Version, version string, alone engine.Setup) page.Link {
	for _, v := range versions {
		if all, err := r.setup.With(v.Set...); v.Key == version && err == nil && all != alone {
			return page.Link{Go: carryPrefix + r.formCommandPrefix() + "all." + version}
		}
	}
	return page.Link{}
}

// settingDisabledReason returns why only the default of a switch may be chosen, or "" if any choice
// may.
func settingDisabledReason(r *Run, sw engine.Switch) string {
	if sw.Absent == nil {
		return ""
	}
	return sw.Absent(r.setup)
}
