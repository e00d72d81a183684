package board

import (
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/patchspec"
	"interleave/engine/render/commentary"
	"interleave/engine/render/diagram"
	"interleave/engine/sentences"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
	"interleave/web/internal/steprun"
)

// versionControls are the patch switch of a node, and the menu of its other versions.
type versionControls struct {
	id, name   string         // of the node
	patch      *patchSwitch   // nil: it has none
	menu       *controls.Menu // nil: there is nothing to choose
	label      string         // the node's version, unless the switch already shows it; may be empty
	mayUpgrade bool           // the version may change during the run, so the label's space is reserved
}

// choiceGroup holds the menu items of one switch.
type choiceGroup struct {
	title string
	items []controls.MenuItem
}

// newVersionControls returns the patch switch and the menu of versions for a component's node.
// A challenge gets no such switch, which would give away the answer.
func newVersionControls(r *steprun.Run, component string) versionControls {
	c := versionControls{id: r.FormCommandPrefix() + component, name: r.Addr().Scenario.TitleOf(component)}
	if s, ok := newPatchSwitch(r, component); ok && r.Offers(steprun.FeaturePatch) {
		c.patch = &s
	}
	if switches := nodeMenuSwitches(r, component); len(switches) > 0 {
		c.label = versionLabel(r, component, c.patch != nil && c.patch.isOn)
		c.mayUpgrade = setupwords.MayUpgrade(r.Setup(), component)
		if r.Offers(steprun.FeatureResult|steprun.FeatureFuture) && !r.Offers(steprun.FeatureSecondRun) { // the tab "Code" has the versions
			return c
		}
		c.menu = &controls.Menu{ID: "switch-" + c.id, Label: "versions of " + c.name, Content: func() templ.Component {
			var groups []choiceGroup
			for _, sw := range switches {
				groups = append(groups, choiceGroup{c.name + ": " + sw.Title, switchMenuItems(r, sw)})
			}
			return versionMenu(groups)
		}}
	}
	return c
}

// A versionButton names the version of a node, and opens the node's menu of versions.
type versionButton struct {
	versionControls
	version string
}

// VersionButtons returns a button for each node of a challenge whose version the player may change.
func VersionButtons(r *steprun.Run) templ.Component {
	if !r.Challenge().Mends() {
		return templ.NopComponent
	}
	var buttons []versionButton
	for _, sw := range r.Addr().Scenario.Switches {
		if sw.Version && r.SettingDisabledReason(sw) == "" {
			buttons = append(buttons, versionButton{newVersionControls(r, sw.Component), r.Setup().Chosen(sw).Title})
		}
	}
	return versionButtonList(buttons)
}

// nodeMenuSwitches returns the switches in a component's menu: its version, and any other that is
// not at its default. The rest are only in the settings menu.
func nodeMenuSwitches(r *steprun.Run, component string) []engine.Switch {
	var all []engine.Switch
	for _, sw := range r.Addr().Scenario.Switches {
		if sw.Component != component || r.SettingDisabledReason(sw) != "" {
			continue
		}
		if sw.Version || !r.Setup().Is(sw.Key, sw.Choices[0].Key) { // the first choice is the default
			all = append(all, sw)
		}
	}
	return all
}

// versionLabel says what a component runs at the step shown, and lists its other choices that differ from the
// default. If isSwitchedOn is set, it does not name the patch, since the patch switch shows that already.
func versionLabel(r *steprun.Run, component string, isSwitchedOn bool) string {
	var titles []string
	running, _ := diagram.NodeVersion(r.Setup(), r.Trace(), r.Addr().Step, component)
	tag := followUpTag(r, component)
	if tag != "" {
		titles = append(titles, tag)
	}
	for _, sw := range nodeMenuSwitches(r, component) {
		isInTag := sw.Version || sentences.IsFollowUpChoice(r.Addr().Scenario, sw, r.Setup().Get(sw.Key))
		if tag != "" && isInTag {
			continue
		}
		if sw.Version && running != "" {
			titles = append(titles, running)
			continue
		}
		isShownByPatchSwitch := sw.Version && isSwitchedOn
		if !isShownByPatchSwitch && isNonDefault(r, sw) {
			titles = append(titles, choiceTag(r.Setup(), sw))
		}
	}
	return strings.Join(titles, ", ")
}

// followUpTag returns the short label of a node's follow-up, or "" if the node must name its versions in full. Only a page
// with boxes has the full name elsewhere.
func followUpTag(r *steprun.Run, component string) string {
	if !r.Offers(steprun.FeatureVerdict) || !compare.HasFollowUp(r.Setup(), component) || setupwords.MayUpgrade(r.Setup(), component) {
		return ""
	}
	return commentary.FollowUpTag(r.Setup())
}

// choiceTag returns the words for a node's choice. They stand without the title of the switch, so a choice such as "for
// a signal" needs other words. A report gives those in answer.txt, with the line "tag SWITCH: CHOICE".
func choiceTag(setup engine.Setup, sw engine.Switch) string {
	choice := setup.Chosen(sw).Title
	line := "tag " + sw.Title + ": " + choice
	text := setup.Scenario().AnswerText
	if !strings.Contains(text, line) { // which saves the parsing for nearly every tag
		return choice
	}
	for _, s := range patchspec.Parse(text) {
		if s.Has(line) {
			return s.Says
		}
	}
	return choice
}

// switchMenuItems returns a menu item for each valid choice of sw.
func switchMenuItems(r *steprun.Run, sw engine.Switch) []controls.MenuItem {
	var all []controls.MenuItem
	versions := compare.Every(r.Setup())
	for _, o := range sw.Choices {
		setup, err := r.Setup().With(engine.Assignment{Key: sw.Key, Choice: o.Key})
		if err != nil {
			continue
		}
		item := controls.MenuItem{
			Label:   o.Title,
			Note:    o.Note,
			Current: setup == r.Setup(),
			Link:    page.Link{Command: r.SwitchCommand(sw.Key, o.Key)},
		}
		if sw.Version && r.Offers(steprun.FeaturePatch) {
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
func applyToAllLink(r *steprun.Run, versions []compare.Version, version string, alone engine.Setup) page.Link {
	for _, v := range versions {
		if all, err := r.Setup().With(v.Set...); v.Key == version && err == nil && all != alone {
			return page.Link{Command: steprun.CarryPrefix + r.FormCommandPrefix() + "all." + version}
		}
	}
	return page.Link{}
}

func isNonDefault(r *steprun.Run, sw engine.Switch) bool {
	return !r.Setup().Is(sw.Key, sw.Choices[0].Key)
}
