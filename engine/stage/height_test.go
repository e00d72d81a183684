package stage_test

import (
	"regexp"
	"strings"
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/stage"
)

// TestMainRunsFoldNoSubject checks that a low window shows what each caption of Play names.
func TestMainRunsFoldNoSubject(t *testing.T) {
	folded, subject := regexp.MustCompile(`^[^"]* folded\b[^>]*`), regexp.MustCompile(`class="[^"]*\bsubject\b`)
	folds, subjects := 0, 0
	for _, s := range reports() {
		for _, preset := range []string{"report", "patched", "converges"} {
			setup, schedule, err := s.Preset(preset)
			if err != nil {
				continue
			}
			trace := analysis.Predict(nil, setup, schedule).Trace
			for step := 1; step < len(trace.Steps); step++ {
				markup := render(t, stage.New(s, trace, step, step-1).Render(stage.Options{}))
				for column := range strings.SplitSeq(markup, `<div class="column `) {
					switch isFolded, isNamed := folded.MatchString(column), subject.MatchString(column); {
					case isFolded && isNamed:
						t.Errorf("%s, %s, step %d: the subject is in %s", s.ID, preset, step, folded.FindString(column))
					case isFolded:
						folds++
					case isNamed:
						subjects++
					}
				}
			}
		}
	}
	if folds == 0 || subjects == 0 {
		t.Errorf("found %d folds and %d subjects, want some of each", folds, subjects)
	}
}
