package scenarios_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/walk"
	"interleave/scenarios"
)

func TestCourseOrder(t *testing.T) {
	course := walk.Course(scenarios.All())
	if !course[0].IsPrimer || course[1].First.Scenario.ID != "hdds-17458" {
		t.Errorf("the course begins with %q and %q", course[0].Title, course[1].Title)
	}
	for _, l := range course[1:] {
		if l.Place != 0 && l.Place != l.Number {
			t.Errorf("%s declares place %d, and is lesson %d", l.First.Scenario.ID, l.Place, l.Number)
		}
	}
}

var summaryForm = regexp.MustCompile(`^\*\*Harm:\*\* .+\n\n\*\*Cause:\*\* .+\n\n\*\*Fix:\*\* .+\n\n\*\*In general:\*\* .+$`)

// TestLessons checks what each lesson of the course has: a choice of order, a patch that is flipped
// at a step which it changes, no skipped step, and a summary of four lines.
func TestLessons(t *testing.T) {
	for _, l := range walk.Course(scenarios.All()) {
		s := l.First.Scenario
		if l.Place == 0 {
			continue
		}
		w, err := walk.Read(s)
		if err != nil {
			t.Fatal(err)
		}
		main := w.Chapters[:w.Main()]
		if !slices.ContainsFunc(main, func(c walk.Chapter) bool { return c.Move.Rival() != nil }) {
			t.Errorf("%s has no rival", s.ID)
		}
		if text := main[len(main)-1].Shown.Text; !summaryForm.MatchString(text) {
			t.Errorf("%s sums up with %q", s.ID, text)
		}
		for _, c := range main {
			if slices.ContainsFunc(c.Shown.Trace().Steps[1:], func(step engine.Step) bool { return !step.Happened() }) {
				t.Errorf("%s skips a step in %s", s.ID, c.Name)
			}
			if c.Move != nil && c.Move.IsFlip() && slices.Equal(c.Before.Values(), walk.NewPart(c.Move.At, "").Values()) {
				t.Errorf("%s flips its patch in %s, where it changes nothing", s.ID, c.Name)
			}
		}
	}
}

// TestGapsAreNotChecked holds the point of HDDS-16810: two replicas with the same chunks end with
// different BCSIDs, so the lesson must not explain either of them by the gap.
func TestGapsAreNotChecked(t *testing.T) {
	text := prose(t, engine.Find(scenarios.All(), "hdds-16810"))
	if strings.Contains(text, "before the gap") || !strings.Contains(text, "Nobody looked for gaps") {
		t.Error("the lesson does not say that nothing looks for gaps")
	}
}
