package verdict

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"interleave/engine/analysis"
)

func boxWith(c analysis.Conclusion) Box {
	return Box{VersionResult: analysis.VersionResult{Ending: analysis.Ending{Conclusion: c}}}
}

func TestCaveatCostsTheTick(t *testing.T) {
	safe := analysis.Conclusion{Kind: analysis.CannotFail, EndsWell: true}
	kind, _, plainLabel := decide(boxWith(safe))
	if kind != Safe {
		t.Fatalf("%+v is %q, want %q", safe, kind, Safe)
	}
	for caveat := analysis.LatentDefect; caveat <= analysis.WorkUndone; caveat++ {
		for _, conclusion := range []analysis.ConclusionKind{analysis.CannotFail, analysis.RunPasses} {
			c := analysis.Conclusion{Kind: conclusion, Caveat: caveat, Detail: "a detail"}
			if _, sign, label := decide(boxWith(c)); sign == analysis.Good || label == "" || label == plainLabel {
				t.Errorf("%+v gets %q %q, want no tick, and a label that claims less than %q", c, sign, label, plainLabel)
			}
		}
	}
	safe.MayStall = true
	if _, _, label := decide(boxWith(safe)); label == plainLabel {
		t.Errorf("a model that may stall gets the label %q, want one that claims less", label)
	}
}

func TestLastingDefectIsNotCalledSafe(t *testing.T) {
	box := boxWith(analysis.Conclusion{Kind: analysis.CannotFail, EndsWell: true})
	box.Outcome = analysis.Dormant
	if kind, _, _ := decide(box); kind != Defect {
		t.Errorf("a run that ends with a latent defect is %q, want %q", kind, Defect)
	}
}

func TestManualListsTheKindsInOrder(t *testing.T) {
	manual, err := os.ReadFile("../../docs/reference.md")
	if err != nil {
		t.Fatal(err)
	}
	want := []Kind{Pending, Fails, MayFail, Waiting, Stalled, Undone, Inconclusive, Defect, Lucky, Passes, Safe}
	table := regexp.MustCompile(`(?s)# Signs of a box\n.*?\n\|---(.*?)\n\n`).FindSubmatch(manual)
	if table == nil {
		t.Fatal("the manual has no table of signs")
	}
	var got []Kind
	for _, cell := range regexp.MustCompile("\\| `([a-z-]+)` \\|").FindAllSubmatch(table[1], -1) {
		got = append(got, Kind(cell[1]))
	}
	if !slices.Equal(got, want) {
		t.Errorf("the manual's table has the kinds %q, want %q", got, want)
	}
}
