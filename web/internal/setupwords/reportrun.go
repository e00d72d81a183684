package setupwords

import (
	"strings"

	"interleave/engine"
)

// ReportRun returns the name of the preset "report", to follow "the". That is "ticket’s run", unless the preset has
// a label such as "The counterexample".
func ReportRun(s *engine.Scenario) string {
	preset, _ := s.ReportPreset()
	if name, ok := strings.CutPrefix(preset.Label, "The "); ok {
		return name
	}
	return "ticket’s run"
}
