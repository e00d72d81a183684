package findings

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
)

// Nearest returns a warning of the finding that has most in common with a run that the patch fixes, and the preset
// that shows the finding. property is the one that the run violates unpatched. What the report's main runs have too
// does not count, so the result is "" until a reader chooses a setting that belongs to a finding. The warning has the
// form of [Warning].
func Nearest(setup engine.Setup, property string) (warning, preset string) {
	usual := usualChoices(setup.Scenario())
	var best kinship
	for _, f := range Of(setup.Scenario()) {
		if k := f.kinshipWith(setup, property, usual); k.isCloserThan(best) {
			best = k
			warning = cmp.Or(f.warnOfOption(setup), f.warn(f.shortestClause()))
			preset = f.preset
		}
	}
	return warning, preset
}

// warnOfOption names the server option that the finding needs. It returns "" unless that is off in a setup. In
// HDDS-17579, the patch stops a local-lease read while the option is off, although the ticket lists such reads as a gap.
func (f Finding) warnOfOption(setup engine.Setup) string {
	option, missed, _ := strings.Cut(f.needs, ": ")
	key, choice, _ := strings.Cut(option, "=")
	for _, sw := range setup.Scenario().Settings {
		if sw.Key == key && setup.Get(key) != choice {
			return sentences.Sentence("with the server option “" + sw.Title + "” (off here), the patch misses " + missed + f.origin())
		}
	}
	return ""
}

// shortestClause returns the statement, or its headline on Check if that is shorter. The headline of a new finding
// does not count, since it may continue the one before it.
func (f Finding) shortestClause() string {
	if !f.isNew && len(f.Headline) < len(f.statement) {
		return f.Headline
	}
	return f.statement
}

// usualChoices returns the default choices, and those of the ticket's run and of the walkthrough's.
func usualChoices(s *engine.Scenario) []engine.Assignment {
	usual := s.Default().All()
	for _, name := range []string{engine.ReportPresetName, "lesson"} {
		if main, _, err := s.Preset(name); err == nil {
			usual = append(usual, main.All()...)
		}
	}
	return usual
}

// A kinship compares a run with the preset of a finding.
type kinship struct {
	shared    int // the unusual settings that both have; an unusual property that both violate counts as one more
	differing int // the settings that a reader would have to change
}

func (k kinship) isCloserThan(other kinship) bool {
	if k.shared != other.shared {
		return k.shared > other.shared
	}
	return k.differing < other.differing
}

func (f Finding) kinshipWith(setup engine.Setup, property string, usual []engine.Assignment) (k kinship) {
	s := setup.Scenario()
	theirs, _, err := s.Preset(f.preset)
	if f.preset == "" || err != nil || f.kind == fix.OtherBug {
		return k
	}
	report, _ := s.ReportPreset()
	violatesProperty := func(p engine.Preset) bool { return p.Name == f.preset && p.Headline == property }
	if property != report.Headline && slices.ContainsFunc(s.Presets, violatesProperty) {
		k.shared++
	}
	for _, sw := range s.Settings {
		choice := engine.Assignment{Key: sw.Key, Choice: theirs.Get(sw.Key)}
		if !setup.Is(choice.Key, choice.Choice) {
			k.differing++
		} else if !slices.Contains(usual, choice) {
			k.shared++
		}
	}
	return k
}
