package sentences

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/systems"
)

var assignmentPattern = regexp.MustCompile(`([\w-]+)=([\w-]+)`)

// HumanizeSettings replaces each choice in a sentence that is written as on the command line, such as "kinds=ec", by the
// titles from the page's menus. All other text stays.
func HumanizeSettings(s *engine.Scenario, sentence string) string {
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
// the titles of other versions. A fix that consists of several switches has its [FixName].
func SetupVersions(setup engine.Setup) string {
	versions := nameVersions(setup)
	changes := followUpChanges(setup)
	if changes == nil {
		return versions
	}
	if _, isUniformFix := commonVersion(setup); isUniformFix {
		return "with “" + FixName(setup) + "”"
	}
	return versions + ", with “" + strings.Join(changes, " + ") + "”"
}

// FixName returns the name of a fix that all nodes of a setup have: the title of their version, and those of the other
// switches that belong to a follow-up, as in "patch + write the tree first".
func FixName(setup engine.Setup) string {
	version, _ := commonVersion(setup)
	if patched, ok := setup.Scenario().Patched(); ok && isPatchVersion(patched, version.Key) {
		version.Title = "patch"
	}
	return strings.Join(append([]string{version.Title}, followUpChanges(setup)...), " + ")
}

// FurtherChanges returns what the [FixName] of a setup adds to that of a smaller fix, or "" if it has another version.
func FurtherChanges(setup, smaller engine.Setup) string {
	version, _ := commonVersion(setup)
	if other, _ := commonVersion(smaller); other != version {
		return ""
	}
	shared := followUpChanges(smaller)
	return strings.Join(slices.DeleteFunc(followUpChanges(setup), func(title string) bool { return slices.Contains(shared, title) }), " + ")
}

// commonVersion returns the version of the first node that is not unpatched, or else the unpatched version. isUniformFix
// reports whether it is a fix, and all nodes run it.
func commonVersion(setup engine.Setup) (version engine.Option, isUniformFix bool) {
	keys := map[string]bool{}
	hasFix := false
	for _, sw := range setup.Scenario().Switches {
		if !sw.Version || isAbsent(setup, sw) {
			continue
		}
		chosen := setup.Chosen(sw)
		keys[chosen.Key] = true
		if !hasFix {
			version = chosen
			hasFix = chosen.Key != sw.Choices[0].Key
		}
	}
	return version, hasFix && len(keys) == 1
}

// followUpChanges returns the titles of a setup's choices that [IsFollowUpChoice] accepts.
func followUpChanges(setup engine.Setup) (titles []string) {
	for _, sw := range setup.Scenario().Switches {
		chosen := setup.Chosen(sw)
		if !slices.Contains(titles, chosen.Title) && IsFollowUpChoice(setup.Scenario(), sw, chosen.Key) {
			titles = append(titles, chosen.Title)
		}
	}
	return titles
}

func isAbsent(in engine.Setup, sw engine.Switch) bool { return sw.Absent != nil && sw.Absent(in) != "" }

// nameVersions is like [SetupVersions], but ignores the switches that are no versions.
func nameVersions(setup engine.Setup) string {
	sc := setup.Scenario()
	patched, hasPatch := sc.Patched()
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
		name := "“" + setup.Chosen(sw).Title + "”"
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

// isPatchVersion reports whether a version is one that the patched setup gives to a component, in place of the unpatched one.
func isPatchVersion(patched engine.Setup, version string) bool {
	return slices.ContainsFunc(patched.Scenario().Switches, func(sw engine.Switch) bool {
		return sw.Version && patched.Is(sw.Key, version) && version != sw.Choices[0].Key
	})
}

// JoinWithAnd lists names as a sentence does: "om1, om2 and om3".
func JoinWithAnd(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}
