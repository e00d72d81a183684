package stepview

import (
	"cmp"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// menuItem is a choice in the menu of a component.
type menuItem struct {
	Label, Note string
	Rejected    string // why the report rejects it; empty: it does not, or that would tell too much
	Current     bool
	Link        page.Link
	OnAll       page.Link          // gives every component this version; unset: they have it, or it is the only one
	Found       page.SearchSummary // what a search of that setup has found; empty: nothing is known
}

// switchesOf are what a component can be given, its version first. A rule at its default is
// found in the menu of all settings.
func (u *Run) switchesOf(component string) []engine.Switch {
	var all []engine.Switch
	for _, sw := range u.a.Scenario.Switches {
		if sw.Component == component && u.absent(sw) == "" && (sw.Version || !u.setup.Is(sw.Key, sw.Choices[0].Key)) {
			all = append(all, sw)
		}
	}
	return all
}

// versionLabel returns the label of a component's menu. It names the choices that the patch switch
// does not show, and isOther reports whether there are any.
func (u *Run) versionLabel(component string, isSwitchedOn bool) (label string, isOther bool) {
	var titles []string
	for _, sw := range u.switchesOf(component) {
		if !u.setup.Is(sw.Key, sw.Choices[0].Key) && (!sw.Version || !isSwitchedOn) {
			titles = append(titles, setupwords.Chosen(u.setup, sw).Title)
		}
	}
	return cmp.Or(strings.Join(titles, ", "), "version"), len(titles) > 0
}

// items are the choices of a switch, each with what searches have found.
func (u *Run) items(sw engine.Switch) []menuItem {
	var all []menuItem
	versions := compare.Every(u.setup)
	for _, o := range sw.Choices {
		setup, err := u.setup.With(engine.Assignment{Key: sw.Key, Choice: o.Key})
		if err != nil {
			continue
		}
		item := menuItem{Label: o.Title, Note: o.Note, Current: setup == u.setup, Link: page.Link{Go: u.button() + "v." + sw.Key + "." + o.Key}, Found: u.searches.summary(setup)}
		if says := u.versionResults(sw, versions, o.Key, setup); says != "" {
			item.Found = page.SearchSummary{Sign: fix.Sign{Tone: fix.Neutral, Says: says}}
		}
		if sw.Version && u.a.Play.Name == "" {
			item.OnAll, item.Rejected = u.onAll(versions, o.Key, setup), o.Rejected
		}
		all = append(all, item)
	}
	return all
}

// onAll leads to the run with a version on every component, if that differs from having it on one.
func (u *Run) onAll(versions []compare.Version, version string, alone engine.Setup) page.Link {
	for _, v := range versions {
		if all, err := u.setup.With(v.Set...); v.Key == version && err == nil && all != alone {
			return page.Link{Go: u.button() + "all." + version}
		}
	}
	return page.Link{}
}

// versionResults says what searches have found about a version: on this component alone, and on all. It
// is empty for a setting, and where one of the two was never searched.
func (u *Run) versionResults(sw engine.Switch, versions []compare.Version, version string, alone engine.Setup) string {
	if !sw.Version {
		return ""
	}
	for _, v := range versions {
		if v.Key != version {
			continue
		}
		all, err := u.setup.With(v.Set...)
		one, every := u.searches.summary(alone).Says, u.searches.summary(all).Says
		if err != nil || all == alone || one == "" || every == "" {
			return ""
		}
		return sentences.Versions(u.a.Scenario.TitleOf(sw.Component), one, every)
	}
	return ""
}

// button begins what a button does to this run, if it is the second one.
func (u *Run) button() string {
	if u.second {
		return "w."
	}
	return ""
}

// valueLabel names a cell by its component and its label.
func (u *Run) valueLabel(key string) string {
	component, _, _ := strings.Cut(key, "/")
	cell, _ := u.cellAfter(key)
	return u.a.Scenario.TitleOf(component) + " · " + cmp.Or(cell.Label, cell.Key)
}

// absent says why only the default of a switch may be chosen; empty: all may.
func (u *Run) absent(sw engine.Switch) string {
	if sw.Absent == nil {
		return ""
	}
	return sw.Absent(u.setup)
}

// look leads to the two runs of an address, shown in another way.
func (u *Run) look(run string) page.Link {
	l := u.a.Look
	l.Run = run
	return u.link(u.a.Looking(l), "x."+run)
}

// sides are the values of a look that shows one of two runs alone.
var sides = [2]string{"a", "b"}

// comparing leads to this run beside the same schedule with the patch, or as shipped. It leads
// nowhere if there is no other version, or two runs are compared already.
func (u *Run) comparing() page.Link {
	other := compare.Counterpart(u.setup)
	if u.a.Compares() || !other.Exists() || !u.a.Scenario.Origin.CanBranch() {
		return page.Link{}
	}
	return u.link(u.a.Beside(other.Setup), "pair")
}
