// Package setupwords names setups for readers of pages, by the titles of their choices. Links and
// the terminal use the keys.
package setupwords

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// Settings returns a phrase for each choice other than a version in which setup differs from base,
// such as "crashes", "replicas: three" or "log purge: up to the Ratis snapshot".
func Settings(setup, base engine.Setup) []string {
	var phrases []string
	sc := setup.Scenario()
	for _, sw := range sc.Settings {
		if setup.Get(sw.Key) != base.Get(sw.Key) {
			phrases = append(phrases, settingPhrase(sw.Title, setup.Chosen(sw)))
		}
	}
	for _, sw := range sc.Switches {
		if sw.Version || setup.Get(sw.Key) == base.Get(sw.Key) {
			continue
		}
		phrase := settingPhrase(sw.Title, setup.Chosen(sw))
		if components, isAll := componentsWithSameChoice(setup, sw); !isAll {
			phrase += " on " + sentences.JoinWithAnd(components)
		}
		if !slices.Contains(phrases, phrase) {
			phrases = append(phrases, phrase)
		}
	}
	return phrases
}

// AllSettings returns a phrase for the value of each setting.
func AllSettings(setup engine.Setup) (phrases []string) {
	for _, sw := range setup.Scenario().Settings {
		phrases = append(phrases, settingPhrase(sw.Title, setup.Chosen(sw)))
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

// Whole names the versions of a setup, and the settings that differ from the default.
func Whole(setup engine.Setup) string {
	sc := setup.Scenario()
	settings := Settings(setup, sc.Default())
	if isSingleFile := sc.FromFile() && len(sc.Switches) == 0; isSingleFile && len(settings) > 0 { // it has no patch
		return Line(settings)
	}
	return Line(slices.Insert(settings, 0, sentences.SetupVersions(setup)))
}

// MayUpgrade reports whether an event can change the version of a component. Its node then keeps room for a label.
func MayUpgrade(setup engine.Setup, component string) (may bool) {
	sc := setup.Scenario()
	isItsVersion := func(sw engine.Switch) bool { return sw.Version && sw.Component == component }
	if sc.Ending != nil && slices.ContainsFunc(sc.Switches, isItsVersion) {
		_ = engine.CatchPanic(func() { may = sc.Ending(setup).UpgradedTo != nil }) // the analysis of the run reports a panic
	}
	return may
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

// componentsWithSameChoice looks at all switches with the same title as like. It returns the components whose switch
// has the same choice as like. isAll reports whether all of these switches have that choice.
func componentsWithSameChoice(setup engine.Setup, like engine.Switch) (components []string, isAll bool) {
	isAll = true
	for _, sw := range setup.Scenario().Switches {
		if sw.Title != like.Title || isAbsent(setup, sw) {
			continue
		}
		if setup.Get(sw.Key) == setup.Get(like.Key) {
			components = append(components, setup.Scenario().TitleOf(sw.Component))
		} else {
			isAll = false
		}
	}
	return components, isAll
}
