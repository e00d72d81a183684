package walkthroughview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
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
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		for _, l := range chaptersOf(t, s, whole) {
			if l.Experiment == nil {
				continue
			}
			var got, want []string
			for _, m := range told.FindAllStringSubmatch(rendered(t, l.experimentPanel()), -1) {
				got = append(got, m[2])
			}
			for _, trial := range l.Experiment.Trials {
				if trial.IsKnown || trial.Key == l.addr.Answer {
					want = append(want, trial.Key)
				}
			}
			slices.Sort(got)
			if !slices.Equal(got, slices.Sorted(slices.Values(want))) {
				t.Errorf("%s tells the results of %q, want %q", l.addr, got, want)
			}
			if strings.ContainsAny(rendered(t, l.experimentGrid(emptyTrial)), "✕✓○") {
				t.Errorf("the worksheet's grid of %s has a result", l.addr)
			}
		}
	})
}

// TestVoteShowsTheStartOfItsCell checks that a class sees the versions and data that it is asked about, and no hint.
func TestVoteShowsTheStartOfItsCell(t *testing.T) {
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		for _, l := range chaptersOf(t, s, whole) {
			if l.Experiment == nil || l.addr.Answer != "" {
				continue
			}
			for _, trial := range l.Experiment.Trials {
				l.addr.Guess = trial.Key
				if at := l.shownState(); at.Setup != trial.Address.Setup || !slices.Equal(at.Schedule, trial.Address.Schedule[:trial.From]) {
					t.Errorf("%s shows %s, want the first %d steps of %s", l.addr, at, trial.From, trial.Address)
				}
				for _, n := range l.newDiagram().Scene.Nodes {
					if tag := rendered(t, l.nodeHeaderControls(n)); strings.Contains(tag, "patched") && l.Experiment.Rows[trial.Row] != "Patched" {
						t.Errorf("%s tells which fix is the patch: %s", l.addr, tag)
					}
				}
				if trial.Address.Setup != l.Before.Address.Setup && l.newDiagram().Scene.HasFlag(scene.Cause) {
					t.Errorf("%s marks a cause, which only a fix that fails has", l.addr)
				}
			}
		}
	})
}

// followMainButton returns the pages of a chapter, from the page l until the main button leaves that chapter.
func followMainButton(t *testing.T, l shownChapter) (pages []shownChapter) {
	t.Helper()
	for at := l.addr; at.Name == l.Name; at, _, _ = pages[len(pages)-1].nextButtonTarget() {
		pages = append(pages, l.newShownChapter(l.whole, at))
		if len(pages) > 1+len(l.Experiment.Trials) {
			t.Fatalf("from %s, the main button comes to no end", l.addr)
		}
	}
	return pages
}

// TestMainButtonShowsEveryPoint starts each experiment at each of its cells, and at none.
func TestMainButtonShowsEveryPoint(t *testing.T) {
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		for _, start := range chaptersOf(t, s, whole) {
			if start.Experiment == nil {
				continue
			}
			pages := followMainButton(t, start)
			shown := map[string]int{}
			for _, l := range pages {
				shown[l.addr.Answer]++
			}
			for _, trial := range start.Experiment.Trials {
				if trial.IsPoint && shown[trial.Key] != 1 {
					t.Errorf("from %s, the point %s is shown %d times, want once", start.addr, trial.Key, shown[trial.Key])
				}
			}
			if last := pages[len(pages)-1]; strings.Contains(rendered(t, last.experimentPanel()), "untried") {
				t.Errorf("from %s, the last page still has a cell without its result", start.addr)
			}
		}
	})
}

// TestPointsHaveBothOutcomes checks that the main button plays a cell that passes, and one that fails if there is any.
func TestPointsHaveBothOutcomes(t *testing.T) {
	eachArc(t, func(t *testing.T, _ *engine.Scenario, whole *walkthrough.Walkthrough) {
		for _, c := range whole.Chapters {
			if c.Experiment == nil {
				continue
			}
			canFail := false
			played := map[bool]bool{}
			for _, trial := range c.Experiment.Trials {
				isFailure := trial.Mark == "✕"
				canFail = canFail || isFailure && !trial.IsKnown
				played[isFailure] = played[isFailure] || trial.IsPoint
			}
			if !played[false] || played[true] != canFail {
				t.Errorf("%s plays a cell that passes: %v, and one that fails: %v; want true and %v",
					c.Name, played[false], played[true], canFail)
			}
		}
	})
}

// TestKnownCauseStays checks a question and an experiment that come after the cause has been shown.
func TestKnownCauseStays(t *testing.T) {
	s := engine.Find(reports, "hdds-16832")
	whole, err := readWalkthrough(s)
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]bool{"nobody-can-write": false, "second-om": false, "stranded": true, "fixes": true}
	for _, l := range chaptersOf(t, s, whole) {
		if isMarked, ok := want[l.Name]; ok && l.addr.Answer == "" && l.newDiagram().Scene.HasFlag(scene.Cause) != isMarked {
			t.Errorf("%s marks the cause: %v, want %v", l.addr, !isMarked, isMarked)
		}
	}
}

// The introduction of an experiment shrinks at the first result, and stays small while the next cell plays.
func TestIntroductionStaysSmall(t *testing.T) {
	t.Parallel()
	l := chapterOf(t, reportOf("hdds-17458"), "timing", "oldearly")
	l.addr.HasStep = true
	l.addr.Step = l.playbackRange().from
	for seen, want := range map[string]bool{"": false, "oldevicted": true} {
		l.addr.Seen = seen
		if got := l.premiseHTML() != ""; got != want {
			t.Errorf("after the cells %q, the introduction is small: %v, want %v", seen, got, want)
		}
		if got := l.narrationHTML() == ""; got != want {
			t.Errorf("after the cells %q, the large text is absent: %v, want %v", seen, got, want)
		}
	}
}
