package stage_test

import (
	"regexp"
	"slices"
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

// TestComparedColumnsNeverFold checks that neither a low window nor a phone hides a comparison of replicas.
func TestComparedColumnsNeverFold(t *testing.T) {
	column := regexp.MustCompile(`<div class="column ([^"]*)"[^>]*`)
	folds, comparisons := 0, 0
	for _, s := range reports() {
		setup, schedule, err := s.Preset("report")
		if err != nil {
			t.Fatal(err)
		}
		markup := render(t, stage.New(s, analysis.Predict(nil, setup, schedule).Trace, 0, 0).Render(stage.Options{}))
		for _, m := range column.FindAllStringSubmatch(markup, -1) {
			has := func(class string) bool { return slices.Contains(strings.Fields(m[1]), class) }
			switch isFolded := has("folded") || has("minor"); {
			case isFolded && has("compared"):
				t.Errorf("%s folds %s", s.ID, m[0])
			case isFolded:
				folds++
			case has("compared"):
				comparisons++
			}
		}
	}
	if folds == 0 || comparisons == 0 {
		t.Errorf("found %d folds and %d comparisons, want some of each", folds, comparisons)
	}
}
