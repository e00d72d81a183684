//go:build long

package scenarios_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/teach/walkthrough"
)

func TestLectures(t *testing.T) { enginetest.Lectures(t, listed()) }

// "Why replicas diverge" fits into a lesson. What it says of lag, divergence and waiting is what the signs of its
// diagrams say, at each failure and at the end of its tail.
func TestLectureOnDivergence(t *testing.T) {
	all := listed()
	waiting, err := address.ParseChapter(all, "/s/hdds-17458/walk/diverge/waiting", "")
	if err != nil {
		t.Fatal(err)
	}
	lecture, i := walkthrough.FindStop(walkthrough.Lectures(all), waiting)
	if i < 0 {
		t.Fatalf("no lecture has %s", waiting)
	}
	if got := lecture.Minutes(); got > 50 {
		t.Errorf("the lecture takes %d minutes, want at most 50", got)
	}
	w, err := lecture.Stops[i].Read()
	if err != nil {
		t.Fatal(err)
	}
	got := map[string][2]bool{}
	for _, panel := range w.Chapters[0].Panels {
		replicas := analysis.Analyze(nil, panel.Waited.Address).Extended.Replicas()
		hasDiverged := func(p walkthrough.NarratedState) bool {
			for _, column := range replicas.At(p.Address.Step).Columns {
				if strings.HasPrefix(column.Sign(), "✕") {
					return true
				}
			}
			return false
		}
		got[panel.At.Scenario.ID] = [2]bool{hasDiverged(panel.Failure), hasDiverged(panel.Waited)}
	}
	want := map[string][2]bool{"hdds-17458": {true, true}, "hdds-17579": {false, false}, "hdds-16810": {true, true}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("whether the replicas have diverged, before and after waiting (-want +got):\n%s", diff)
	}
}

// In each bug of the lecture, the class predicts what a fix does.
func TestLectureTriesEachFix(t *testing.T) {
	lecture := walkthrough.Lectures(listed())[0]
	triesFix := map[*engine.Scenario]bool{}
	for _, stop := range lecture.Stops {
		w, err := stop.Read()
		if err != nil {
			t.Fatal(err)
		}
		i, _ := walkthrough.Find(w.Abouts(), stop.At)
		c := w.Chapters[i]
		if c.Asks() && c.Shown.Address.Setup != c.Before.Address.Setup {
			triesFix[stop.At.Scenario] = true
		}
	}
	for _, bug := range lecture.Bugs {
		if !triesFix[bug] {
			t.Errorf("no chapter on %s asks about another version", bug.ID)
		}
	}
}
