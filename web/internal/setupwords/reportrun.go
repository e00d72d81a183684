package setupwords

import (
	"strings"

	"interleave/engine"
)

// ReportRun returns what pages call the preset "report", without the article. That is "ticket’s run", or, if the
// preset has a label such as "The counterexample", the label without "The".
func ReportRun(s *engine.Scenario) string {
	preset, _ := s.ReportPreset()
	if name, ok := strings.CutPrefix(preset.Label, "The "); ok {
		return name
	}
	return "ticket’s run"
}
