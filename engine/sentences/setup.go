package sentences

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/systems"
)

var assignmentPattern = regexp.MustCompile(`([\w-]+)=([\w-]+)`)

// Spell replaces each choice in a sentence that is written as on the command line, such as "kinds=ec", by the
// titles from the page's menus. All other text stays.
func Spell(s *engine.Scenario, sentence string) string {
	if !strings.Contains(sentence, "=") {
		return sentence
	}
	return assignmentPattern.ReplaceAllStringFunc(sentence, func(written string) string {
		keys := assignmentPattern.FindStringSubmatch(written)
		for _, sw := range s.Choosable() {
			for _, o := range sw.Choices {
				if sw.Key == keys[1] && o.Key == keys[2] {
					return "“" + sw.Title + ": " + o.Title + "”"
				}
			}
		}
		return written
	})
}

// SetupVersions names the code that the components run: "unpatched", "patched", "patched on om1 only", or
// the titles of other versions.
func SetupVersions(setup engine.Setup) string {
	sc := setup.Scenario()
	patched, hasPatch := sc.Patched()
	isAbsent := func(in engine.Setup, sw engine.Switch) bool { return sw.Absent != nil && sw.Absent(in) != "" }
	var names []string
	var onlyVersion string // the whole phrase, if names has one entry
	components := map[string][]string{}
	isChangedByPatch := func(sw engine.Switch) bool {
		return isAbsent(patched, sw) || !patched.Is(sw.Key, sw.Choices[0].Key)
	}
	unpatched := 0
	for _, sw := range sc.Switches {
		switch {
		case !sw.Version || isAbsent(setup, sw):
			continue
		case setup.Is(sw.Key, sw.Choices[0].Key):
			if !hasPatch || (!sc.FromFile() && isChangedByPatch(sw)) {
				unpatched++
			}
			continue
		}
		chosen := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return setup.Is(sw.Key, o.Key) })
		name := "“" + sw.Choices[chosen].Title + "”"
		onlyVersion = "with " + name
		if hasPatch && isPatchVersion(patched, setup.Get(sw.Key)) {
			name = "the patch"
			onlyVersion = "patched"
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
		components[name] = append(components[name], sc.TitleOf(sw.Component))
	}
	switch {
	case len(names) == 0:
		return "unpatched"
	case len(names) == 1 && unpatched == 0:
		return onlyVersion
	case len(names) == 1:
		return onlyVersion + " on " + JoinWithAnd(components[names[0]]) + " only"
	}
	for i, name := range names {
		names[i] = name + " on " + JoinWithAnd(components[name])
	}
	if unpatched > 0 {
		names = append(names, "the rest unpatched")
	}
	return "with " + strings.Join(names, ", ")
}

// VersionsTitle is like [SetupVersions], but says "unpatched master" for an open bug of Ozone that no release has.
// Beside the versions of releases, "unpatched" alone would seem to include them.
func VersionsTitle(setup engine.Setup) string {
	sc := setup.Scenario()
	words := SetupVersions(setup)
	isOnMaster := sc.Unreleased && !sc.Standing.Fixed && systems.Of(sc).Name == "Ozone"
	if isOnMaster && words == "unpatched" {
		return "unpatched master"
	}
	return words
}

// isPatchVersion reports whether a version is one that the patched setup gives to a component.
func isPatchVersion(patched engine.Setup, version string) bool {
	return slices.ContainsFunc(patched.Scenario().Switches, func(sw engine.Switch) bool { return sw.Version && patched.Is(sw.Key, version) })
}

// JoinWithAnd lists names as a sentence does: "om1, om2 and om3".
func JoinWithAnd(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}
