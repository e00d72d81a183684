package findings

import (
	"slices"

	"interleave/engine"
	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// Nearest returns a warning of the finding that has most in common with a run that the patch fixes, and the preset
// that shows the finding. rule is the property that the run violates unpatched. What the report's main runs have too
// does not count, so the result is "" until a reader chooses a setting that belongs to a finding.
//
// Such a setting may cause no failure without a second one. In HDDS-17579, the patch stops a local-lease read as long
// as the server's option is off. So the warning also names the settings that only the preset has changed.
func Nearest(setup engine.Setup, rule string) (warning, preset string) {
	usual := usualChoices(setup.Scenario())
	var best kinship
	for _, f := range Of(setup.Scenario()) {
		if k := f.kinshipWith(setup, rule, usual); k.isCloserThan(best) {
			best = k
			warning = f.warn(f.statement)
			preset = f.preset
		}
	}
	if best.further != nil {
		warning += " That run also has " + sentences.JoinWithAnd(best.further) + "."
	}
	return warning, preset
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

// A kinship says what a run and the preset of a finding have in common, apart from what is usual.
type kinship struct {
	sharesRule     bool
	sharedSettings int
	further        []string // the settings that only the preset has changed, in words
}

func (k kinship) isCloserThan(other kinship) bool {
	if k.sharesRule != other.sharesRule {
		return k.sharesRule
	}
	return k.sharedSettings > other.sharedSettings
}

func (f Finding) kinshipWith(setup engine.Setup, rule string, usual []engine.Assignment) (k kinship) {
	s := setup.Scenario()
	theirs, _, err := s.Preset(f.preset)
	if f.preset == "" || err != nil || f.kind == fix.OtherBug {
		return k
	}
	report, _ := s.ReportPreset()
	violatesRule := func(p engine.Preset) bool { return p.Name == f.preset && p.Headline == rule }
	k.sharesRule = rule != report.Headline && slices.ContainsFunc(s.Presets, violatesRule)

	isUsual := func(in engine.Setup, key string) bool {
		return slices.Contains(usual, engine.Assignment{Key: key, Choice: in.Get(key)})
	}
	for _, sw := range s.Settings {
		if isUsual(theirs, sw.Key) {
			continue
		}
		choice := theirs.Get(sw.Key)
		if setup.Is(sw.Key, choice) {
			k.sharedSettings++
		} else if isUsual(setup, sw.Key) {
			i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Key == choice })
			k.further = append(k.further, "“"+sw.Title+": "+sw.Choices[i].Title+"”")
		}
	}
	return k
}
