//go:build long

package scenarios_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
)

func TestCourseOrder(t *testing.T) {
	course := walkthrough.Course(listed())
	if !course[0].IsPrimer || course[1].First.Scenario.ID != "hdds-17458" {
		t.Errorf("the course begins with %q and %q, want the primer and the walkthrough on hdds-17458", course[0].Title, course[1].Title)
	}
	for _, l := range course[1:] {
		if l.Place != 0 && l.Place != l.Number {
			t.Errorf("%s declares place %d, and is walkthrough %d", l.First.Scenario.ID, l.Place, l.Number)
		}
	}
}

var summaryForm = regexp.MustCompile(`^\*\*Failure:\*\* .+\n\n\*\*Cause:\*\* .+\n\n\*\*Fix:\*\* .+\n\n\*\*In general:\*\* .+$`)

// TestWalkthroughs checks what each walkthrough of the course has: a choice of order or an experiment, a patch that
// is flipped at a step which it changes, no skipped step, and a summary of four lines.
func TestWalkthroughs(t *testing.T) {
	eachWalkthrough(t, func(s *engine.Scenario, main []walkthrough.Chapter) {
		if !slices.ContainsFunc(main, func(c walkthrough.Chapter) bool { return c.Move.Rival() != nil || c.Experiment != nil }) {
			t.Errorf("%s has neither a rival nor an experiment", s.ID)
		}
		if text := main[len(main)-1].Shown.Text; !summaryForm.MatchString(text) {
			t.Errorf("%s sums up with %q, want a match of %s", s.ID, text, summaryForm)
		}
		for _, c := range main {
			if slices.ContainsFunc(c.Shown.Trace().Steps[1:], func(step engine.Step) bool { return !step.Happened() }) {
				t.Errorf("%s skips a step in %s", s.ID, c.Name)
			}
			if c.Move != nil && c.Move.IsFlip() && slices.Equal(c.Before.Values(), walkthrough.NewPart(c.Move.At, "").Values()) {
				t.Errorf("%s flips its patch in %s, where it changes nothing", s.ID, c.Name)
			}
		}
	})
}

// TestOrdersLookDifferent checks that two orders differ where they stop, in the role of a node or in a
// place that their texts bring forward.
func TestOrdersLookDifferent(t *testing.T) {
	eachWalkthrough(t, func(s *engine.Scenario, main []walkthrough.Chapter) {
		for _, c := range main {
			rival := c.Move.Rival()
			if rival == nil {
				continue
			}
			told, _ := c.Shown.Told()
			alsoTold, _ := rival.Told()
			told = append(told, alsoTold...)
			if one := foreground(c.Shown, told); slices.Equal(one, foreground(rival.NarratedState, told)) {
				t.Errorf("%s, %s: both orders show %q, want a visible difference", s.ID, c.Name, one)
			}
		}
	})
}

// foreground returns the roles on a part's diagram, and the contents of the places that show one of the cells.
func foreground(p walkthrough.NarratedState, cells []string) (words []string) {
	drawing, _ := p.Trace().Scene(p.Address.Step)
	for _, n := range drawing.Nodes {
		words = append(words, n.Role)
		for _, place := range n.Places {
			isTold := slices.ContainsFunc(place.AllCells(), func(key string) bool { return slices.Contains(cells, key) })
			if !isTold || p.IsBlank(n, place) || p.Omits(place) {
				continue
			}
			for _, item := range place.Items {
				words = append(words, fmt.Sprint(item.Text, item.Sub, item.Look))
			}
			for _, mark := range place.Marks {
				words = append(words, mark.Label)
			}
		}
	}
	return words
}

// TestSomethingHappens checks that after the failure each chapter plays a step or waits for the reader,
// and that the first walkthrough asks something early.
func TestSomethingHappens(t *testing.T) {
	eachWalkthrough(t, func(s *engine.Scenario, main []walkthrough.Chapter) {
		for i, c := range main[1 : len(main)-1] {
			if at := c.Shown.Address; !c.Waits() && (at.Step == 0 || at.String() == main[i].Shown.Address.String()) {
				t.Errorf("%s: nothing happens in %s", s.ID, c.Name)
			}
		}
		if s.ID == "hdds-17458" && !slices.ContainsFunc(main[:3], walkthrough.Chapter.Asks) {
			t.Error("the first three chapters of the first walkthrough ask nothing")
		}
	})
}

// TestAppliedComesInTurns checks that HDDS-17579's walkthrough contrasts two meanings of "applied" before it draws
// the third.
func TestAppliedComesInTurns(t *testing.T) {
	w, err := walkthrough.Read(engine.Find(listed(), "hdds-17579"))
	if err != nil {
		t.Fatal(err)
	}
	var counts []int
	for _, c := range w.Chapters[:w.Main()] {
		blank := []bool{
			c.Shown.IsBlankMark(scene.Mark{Label: "OM applied"}), c.Shown.IsBlankMark(scene.Mark{Label: "Ratis applied"}),
			c.Shown.IsBlank(scene.Node{}, scene.Place{Title: "Last applied index"}),
		}
		counts = append(counts, len(slices.DeleteFunc(blank, func(isBlank bool) bool { return isBlank })))
	}
	if got := slices.Compact(counts); !slices.Equal(got, []int{0, 2, 3}) {
		t.Errorf("the chapters draw %v of them, want [0 2 3]", got)
	}
}

// eachWalkthrough calls check with the main part of each walkthrough of the course.
func eachWalkthrough(t *testing.T, check func(s *engine.Scenario, main []walkthrough.Chapter)) {
	t.Helper()
	for _, l := range walkthrough.Course(listed()) {
		if l.Place == 0 {
			continue
		}
		w, err := walkthrough.Read(l.First.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		check(l.First.Scenario, w.Chapters[:w.Main()])
	}
}

// TestGapsAreNotChecked holds the point of HDDS-16810: two replicas with the same chunks end with
// different BCSIDs, so the walkthrough must not explain either of them by the gap.
func TestGapsAreNotChecked(t *testing.T) {
	text := prose(t, engine.Find(listed(), "hdds-16810"))
	if strings.Contains(text, "before the gap") || !strings.Contains(text, "does not check for gaps") {
		t.Error("the walkthrough does not say that nothing looks for gaps")
	}
}
