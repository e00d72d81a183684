package storyview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/scene"
	"interleave/engine/walk"
)

func rendered(t *testing.T, c templ.Component) string {
	t.Helper()
	var html strings.Builder
	if err := c.Render(t.Context(), &html); err != nil {
		t.Fatal(err)
	}
	return html.String()
}

// TestGridKeepsItsResults checks that a page has the results of earlier chapters and of its own cell, and no other.
func TestGridKeepsItsResults(t *testing.T) {
	told := regexp.MustCompile(`<a class="outcome-cell trial( ok| bad)?" [^>]*id="try-(\w+)"`)
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walk.Walk) {
		for _, l := range chaptersOf(t, s, whole) {
			if l.Experiment == nil {
				continue
			}
			var got, want []string
			for _, m := range told.FindAllStringSubmatch(rendered(t, l.experimentPanel()), -1) {
				got = append(got, m[2])
			}
			for _, trial := range l.Experiment.Trials {
				if trial.IsKnown || trial.Key == l.at.Answer {
					want = append(want, trial.Key)
				}
			}
			if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
				t.Errorf("%s tells the results of %q, want %q", l.at, got, want)
			}
			if strings.ContainsAny(rendered(t, l.experimentGrid(emptyTrial)), "✕✓○") {
				t.Errorf("the worksheet's grid of %s has a result", l.at)
			}
		}
	})
}

// TestVoteShowsTheStartOfItsCell checks that a class sees the versions and data that it is asked about, and no hint.
func TestVoteShowsTheStartOfItsCell(t *testing.T) {
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walk.Walk) {
		for _, l := range chaptersOf(t, s, whole) {
			if l.Experiment == nil || l.at.Answer != "" {
				continue
			}
			for _, trial := range l.Experiment.Trials {
				l.at.Guess = trial.Key
				if at := l.shownState(); at.Setup != trial.At.Setup || !slices.Equal(at.Schedule, trial.At.Schedule[:trial.From]) {
					t.Errorf("%s shows %s, want the first %d steps of %s", l.at, at, trial.From, trial.At)
				}
				for _, n := range l.newStage().Scene.Nodes {
					if tag := rendered(t, l.nodeHeaderControls(n)); strings.Contains(tag, "patched") && l.Experiment.Rows[trial.Row] != "Patched" {
						t.Errorf("%s tells which fix is the patch: %s", l.at, tag)
					}
				}
				if trial.At.Setup != l.Before.At.Setup && l.newStage().Scene.HasFlag(scene.Cause) {
					t.Errorf("%s marks a cause, which only a fix that fails has", l.at)
				}
			}
		}
	})
}

// TestForwardKeyPlaysBothOutcomes follows the main button through each experiment.
func TestForwardKeyPlaysBothOutcomes(t *testing.T) {
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walk.Walk) {
		for _, c := range whole.Chapters {
			if c.Experiment == nil {
				continue
			}
			canFail := slices.ContainsFunc(c.Experiment.Trials, func(t walk.Trial) bool { return t.Mark == "✕" && !t.IsKnown })
			played := map[bool]bool{}
			for at := (address.Chapter{Scenario: s, Name: c.Name}); at.Name == c.Name; at, _, _ = (View{}).newLessonChapter(whole, at).nextButtonTarget() {
				if trial := c.Experiment.Trial(at.Answer); trial != nil {
					played[trial.Mark == "✕"] = true
				}
			}
			if !played[false] || played[true] != canFail {
				t.Errorf("%s plays a cell that passes: %v, and one that fails: %v", c.Name, played[false], played[true])
			}
		}
	})
}

// TestKnownCauseStays checks a question and an experiment that come after the cause has been shown.
func TestKnownCauseStays(t *testing.T) {
	s := engine.Find(reports, "hdds-16832")
	whole, err := readLesson(s)
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]bool{"nobody-can-write": false, "second-om": false, "stranded": true, "fixes": true}
	for _, l := range chaptersOf(t, s, whole) {
		if isMarked, ok := want[l.Name]; ok && l.at.Answer == "" && l.newStage().Scene.HasFlag(scene.Cause) != isMarked {
			t.Errorf("%s marks the cause: %v", l.at, !isMarked)
		}
	}
}

// TestShowMeReachesThePatch follows the main button through an experiment whose first point is a fix that fails.
func TestShowMeReachesThePatch(t *testing.T) {
	s := engine.Find(reports, "hdds-17458")
	whole, err := readLesson(s)
	if err != nil {
		t.Fatal(err)
	}
	var way []string
	for at := (address.Chapter{Scenario: s, Name: "fixes"}); at.Name == "fixes" && len(way) < 9; {
		at, _, _ = View{}.newLessonChapter(whole, at).nextButtonTarget()
		way = append(way, at.Answer)
	}
	if want := []string{"trustearly", "waitearly", ""}; !slices.Equal(way, want) {
		t.Errorf("the main button leads through %q, want %q", way, want)
	}
}
