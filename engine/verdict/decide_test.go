package verdict

import (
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
	box.Outcome = analysis.Latent
	if kind, _, _ := decide(box); kind != Defect {
		t.Errorf("a run that ends with a latent defect is %q, want %q", kind, Defect)
	}
}
