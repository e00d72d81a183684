package stepview

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/sentences"
	"interleave/web/internal/setupwords"
)

// maxMainSettings is the number of settings shown above "more settings".
const maxMainSettings = 4

// settingsPanel is the menu of all settings.
type settingsPanel struct {
	main, others []setting
}

// setting is an entry of the settings menu, with an explanation for each choice.
type setting struct {
	key, title     string
	isChanged      bool
	disabledReason string // why only its default can be chosen; empty: all choices can
	choices        []settingChoice
}

type settingChoice struct {
	key, title, explanation string
	isChosen                bool
}

func newSettingsPanel(r *Run, switches []engine.Switch) settingsPanel {
	var panel settingsPanel
	main, others := splitSettings(r, slices.Clone(switches))
	for _, sw := range main {
		panel.main = append(panel.main, newSetting(r, sw))
	}
	for _, sw := range others {
		panel.others = append(panel.others, newSetting(r, sw))
	}
	return panel
}

func newSetting(r *Run, sw engine.Switch) setting {
	s := setting{
		key:            sw.Key,
		title:          settingTitle(r, sw),
		isChanged:      isNonDefault(r, sw),
		disabledReason: sentences.Spell(r.addr.Scenario, settingDisabledReason(r, sw)),
	}
	for _, o := range sw.Choices {
		s.choices = append(s.choices, settingChoice{
			key:         o.Key,
			title:       setupwords.ChoiceTitle(r.addr.Scenario, o.Title),
			explanation: setupwords.Ticket(choiceExplanation(sw, o)),
			isChosen:    r.setup.Is(sw.Key, o.Key),
		})
	}
	return s
}

// hasChangedOthers reports whether a setting under "more settings" differs from its default.
func (p settingsPanel) hasChangedOthers() bool {
	return slices.ContainsFunc(p.others, func(s setting) bool { return s.isChanged })
}

// panelSettings returns the switches for the settings menu: all except the versions that are chosen
// on a node.
func panelSettings(r *Run, all []engine.Switch) []engine.Switch {
	return slices.DeleteFunc(slices.Clone(all), func(sw engine.Switch) bool {
		return sw.Version && slices.ContainsFunc(r.Stage().Scene.Nodes, func(n scene.Node) bool { return n.Key == sw.Component })
	})
}

// splitSettings divides the given switches, which it may reorder and overwrite, into the main
// settings and those under "more settings". As main ones it prefers switches that belong to no
// component, then those that the report's run changes, then those that most presets change. If
// there are few, all are main.
func splitSettings(r *Run, all []engine.Switch) (main, others []engine.Switch) {
	s := r.addr.Scenario
	weights := map[string]int{}
	for _, preset := range s.Presets {
		setup, _, err := s.Preset(preset.Name)
		if err != nil || preset.Ours {
			continue
		}
		for _, a := range setup.Against(s.Default()) {
			weights[a.Key]++
			if preset.IsReport() {
				weights[a.Key] += len(s.Presets)
			}
		}
	}
	isOfComponent := func(sw engine.Switch) int { return min(1, len(sw.Component)) }
	slices.SortStableFunc(all, func(a, b engine.Switch) int { return isOfComponent(a) - isOfComponent(b) })
	if len(all) <= maxMainSettings+1 {
		return all, nil
	}
	ranked := slices.Clone(all)
	slices.SortStableFunc(ranked, func(a, b engine.Switch) int {
		return cmp.Or(isOfComponent(a)-isOfComponent(b), weights[b.Key]-weights[a.Key])
	})
	main = ranked[:maxMainSettings]
	return main, slices.DeleteFunc(all, func(sw engine.Switch) bool {
		return slices.ContainsFunc(main, func(m engine.Switch) bool { return m.Key == sw.Key })
	})
}

func isNonDefault(r *Run, sw engine.Switch) bool { return !r.setup.Is(sw.Key, sw.Choices[0].Key) }

// settingTitle returns the title of sw in the settings menu, such as "om1: version" if it belongs
// to a component.
func settingTitle(r *Run, sw engine.Switch) string {
	if sw.Component != "" {
		return r.addr.Scenario.TitleOf(sw.Component) + ": " + sw.Title
	}
	return r.capitalize(sw.Title)
}

// choiceExplanation returns the note of choice, unchanged. A choice without one, such as "off",
// gets "with “TITLE”: NOTE" from the first choice of sw that has a note, or "" if none has.
func choiceExplanation(sw engine.Switch, choice engine.Option) string {
	if i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Note != "" }); choice.Note == "" && i >= 0 {
		return "with “" + sw.Choices[i].Title + "”: " + sw.Choices[i].Note
	}
	return choice.Note
}

func moreSettingsLabel(n int) string { return sentences.Count(n, "more setting", "more settings") }
