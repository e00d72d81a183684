package stepview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/sentences"
)

// maxMainSettings is the number of settings that the panel shows before its fold.
const maxMainSettings = 4

// panelSettings returns what the panel offers: all but the versions that are chosen on a node.
func (p *Page) panelSettings() []engine.Switch {
	return slices.DeleteFunc(slices.Clone(p.Settings), func(sw engine.Switch) bool {
		return sw.Version && slices.ContainsFunc(p.Stage().Scene.Nodes, func(n scene.Node) bool { return n.Key == sw.Component })
	})
}

// splitSettings returns the settings that the report is about, and the others. The first are those
// that the report's own run changes, and then those that most of its other runs change.
func (p *Page) splitSettings() (main, others []engine.Switch) {
	s, all := p.a.Scenario, p.panelSettings()
	weights := map[string]int{}
	for _, preset := range s.Presets {
		at, ok := p.places.Preset(s, preset.Name)
		if !ok || preset.Ours {
			continue
		}
		for _, a := range at.Setup.Against(s.Default()) {
			if weights[a.Key]++; preset.IsReport() {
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

func (u *Run) isChanged(sw engine.Switch) bool { return !u.setup.Is(sw.Key, sw.Choices[0].Key) }

// settingTitle names a setting, or a switch with its component.
func (u *Run) settingTitle(sw engine.Switch) string {
	if sw.Component != "" {
		return u.a.Scenario.TitleOf(sw.Component) + ": " + sw.Title
	}
	return u.capitalize(sw.Title)
}

// explanation says what a choice means. One without a note, such as "off", is explained by what
// the first other choice would do.
func (u *Run) explanation(sw engine.Switch, choice engine.Option) string {
	if choice.Note != "" {
		if word, _, _ := strings.Cut(choice.Note, " "); strings.Contains(word, ".") {
			return choice.Note // the name of a property
		}
		return u.capitalize(strings.TrimSuffix(choice.Note, ".")) + "."
	}
	if i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Note != "" }); i >= 0 {
		return "With “" + sw.Choices[i].Title + "”: " + strings.TrimSuffix(sw.Choices[i].Note, ".") + "."
	}
	return ""
}

// absence says in words why a switch cannot be chosen, without the keys that the terminal adds.
func (u *Run) absence(sw engine.Switch) string {
	reason, _, _ := strings.Cut(u.absent(sw), ". ")
	if strings.Contains(reason, "=") {
		return "It does not apply with these settings."
	}
	return strings.TrimSuffix(reason, ".") + "."
}

func moreSettingsLabel(n int) string { return sentences.Count(n, "more setting", "more settings") }
