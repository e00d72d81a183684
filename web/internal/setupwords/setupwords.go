// Package setupwords names setups for readers of pages, by the titles of their choices. Links and
// the terminal use the keys.
package setupwords

import (
	"slices"
	"strings"

	"interleave/engine"
)

// Settings returns a phrase for each choice other than a version in which setup differs from base,
// such as "crashes", "replicas: three" or "log purge: up to the Ratis snapshot".
func Settings(setup, base engine.Setup) []string {
	var phrases []string
	sc := setup.Scenario()
	for _, sw := range sc.Settings {
		if setup.Get(sw.Key) != base.Get(sw.Key) {
			phrases = append(phrases, settingPhrase(sw.Title, Chosen(setup, sw)))
		}
	}
	for _, sw := range sc.Switches {
		if sw.Version || setup.Get(sw.Key) == base.Get(sw.Key) {
			continue
		}
		phrase := settingPhrase(sw.Title, Chosen(setup, sw))
		if components, isAll := componentsWithSameChoice(setup, sw); !isAll {
			phrase += " on " + joinWithAnd(components)
		}
		if !slices.Contains(phrases, phrase) {
			phrases = append(phrases, phrase)
		}
	}
	return phrases
}

// Case names the settings of a setup in one line: "default settings", or those that differ.
func Case(setup engine.Setup) string {
	if phrases := Settings(setup, setup.Scenario().Default()); len(phrases) > 0 {
		return Line(phrases)
	}
	return "default settings"
}

// Line joins phrases, which may have commas of their own.
func Line(phrases []string) string { return strings.Join(phrases, " · ") }

// The names of the code with the bug, and with its patch.
const (
	Unpatched = "unpatched"
	Patched   = "patched"
)

// ChoiceTitle returns what pages call a choice with a declared title. A title of the model's own, such
// as the number of a release, stays.
func ChoiceTitle(sc *engine.Scenario, declared string) string {
	if declared == sc.ShippedName() {
		return Unpatched
	}
	return declared
}

// Versions names the code that the components run: "unpatched", "patched", "patched on om1 only", or
// the titles of other versions.
func Versions(setup engine.Setup) string {
	sc := setup.Scenario()
	patched, hasPatch := sc.Patched()
	var names []string
	var onlyVersion string // the whole phrase, if names has one entry
	components, asShipped := map[string][]string{}, 0
	for _, sw := range sc.Switches {
		switch {
		case !sw.Version || isAbsent(setup, sw):
			continue
		case setup.Is(sw.Key, sw.Choices[0].Key):
			if !hasPatch || !sc.FromFile() && (isAbsent(patched, sw) || !patched.Is(sw.Key, sw.Choices[0].Key)) {
				asShipped++
			}
			continue
		}
		name := "“" + Chosen(setup, sw).Title + "”"
		onlyVersion = "with " + name
		if hasPatch && isPatchVersion(patched, setup.Get(sw.Key)) {
			name, onlyVersion = "the patch", Patched
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
		components[name] = append(components[name], sc.TitleOf(sw.Component))
	}
	switch {
	case len(names) == 0:
		return Unpatched
	case len(names) == 1 && asShipped == 0:
		return onlyVersion
	case len(names) == 1:
		return onlyVersion + " on " + joinWithAnd(components[names[0]]) + " only"
	}
	for i, name := range names {
		names[i] = name + " on " + joinWithAnd(components[name])
	}
	if asShipped > 0 {
		names = append(names, "the rest "+Unpatched)
	}
	return "with " + strings.Join(names, ", ")
}

// AreMixed reports whether a setup has several versions beside the shipped one.
func AreMixed(setup engine.Setup) bool {
	versions := map[string]bool{}
	for _, sw := range setup.Scenario().Switches {
		if sw.Version && !isAbsent(setup, sw) && !setup.Is(sw.Key, sw.Choices[0].Key) {
			versions[setup.Get(sw.Key)] = true
		}
	}
	return len(versions) > 1
}

// Whole names the versions of a setup, and the settings that differ from the default.
func Whole(setup engine.Setup) string {
	return Line(slices.Insert(Settings(setup, setup.Scenario().Default()), 0, Versions(setup)))
}

// Chosen returns the choice of a switch in a setup.
func Chosen(setup engine.Setup, sw engine.Switch) engine.Option {
	key := setup.Get(sw.Key)
	return sw.Choices[slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Key == key })]
}

// isPatchVersion reports whether a version is one that the patched setup gives to a component.
func isPatchVersion(patched engine.Setup, version string) bool {
	return slices.ContainsFunc(patched.Scenario().Switches, func(sw engine.Switch) bool { return sw.Version && patched.Is(sw.Key, version) })
}

func isAbsent(setup engine.Setup, sw engine.Switch) bool {
	return sw.Absent != nil && sw.Absent(setup) != ""
}

// settingPhrase words a choice so that it can stand alone.
func settingPhrase(title string, choice engine.Option) string {
	if choice.Key == "on" && choice.Title == choice.Key {
		return title
	}
	return title + ": " + choice.Title
}

// componentsWithSameChoice returns the components that have the same choice in a switch of the same
// title, and whether all that have such a switch do.
func componentsWithSameChoice(setup engine.Setup, like engine.Switch) (components []string, isAll bool) {
	isAll = true
	for _, sw := range setup.Scenario().Switches {
		switch {
		case sw.Title != like.Title || isAbsent(setup, sw):
		case setup.Get(sw.Key) == setup.Get(like.Key):
			components = append(components, setup.Scenario().TitleOf(sw.Component))
		default:
			isAll = false
		}
	}
	return components, isAll
}

func joinWithAnd(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}
