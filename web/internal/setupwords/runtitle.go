package setupwords

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// TitlesNameSituations reports whether the titles of a scenario's presets stay true when a reader switches the patch.
// An author promises that by setting a group: see [engine.Preset.Label].
func TitlesNameSituations(s *engine.Scenario) bool {
	return slices.ContainsFunc(s.Presets, func(p engine.Preset) bool { return p.Group != 0 })
}

// RunTitle returns the title of a preset in the menu of runs and in the top bar. That is its label, or else is made
// from its name.
func RunTitle(s *engine.Scenario, p engine.Preset) string {
	report, hasReport := s.ReportPreset()
	isPatchedReport := hasReport && p.Name == "patched" && p.Label == ""
	if isPatchedReport && TitlesNameSituations(s) {
		p = report // it is the same situation in another version
	}
	return cmp.Or(p.Label, commonTitles[p.Name], sentences.Capitalize(strings.ReplaceAll(p.Name, "-", " ")))
}

// commonTitles has the titles of the presets that most reports have.
var commonTitles = map[string]string{
	engine.ReportPresetName: "The ticket’s run",
	"lesson":                "A short run",
	"shortest":              "The shortest run",
	"minimal":               "A minimal run",
	"control":               "The control run",
	"patched":               "The patched run",
	"limit":                 "A limitation",
}
