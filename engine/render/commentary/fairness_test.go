package commentary_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/render/commentary"
	"interleave/engine/verdict"
)

func TestEqualResultsHaveEqualWords(t *testing.T) {
	testEqualResults(t, engine.Find(reports(), "hdds-17458"), 12)
}

// testEqualResults judges seeded random runs that have mixed versions, and often faults.
func testEqualResults(t *testing.T, s *engine.Scenario, runs int) {
	random := rand.New(rand.NewPCG(1, 2))
	pairs := 0
	for range runs {
		at := randomMixedRun(s, random)
		for _, judge := range []func(*analysis.Result) *verdict.Verdict{verdict.Of, verdict.OfEnding} {
			n := commentary.New(judge(analysis.Analyze(nil, at)))
			pairs += compareBoxes(t, n)
			checkWarning(t, n)
		}
	}
	if pairs < runs/2 {
		t.Errorf("%d runs of %s have only %d pairs of boxes with equal results", runs, s.ID, pairs)
	}
}

// randomMixedRun returns a random run in which some nodes have random versions.
func randomMixedRun(s *engine.Scenario, random *rand.Rand) address.Address {
	at := enginetest.RandomRun(s, random)
	for _, sw := range s.Switches {
		if !sw.Version || random.IntN(2) == 0 {
			continue
		}
		choice := sw.Choices[random.IntN(len(sw.Choices))]
		if setup, err := at.Setup.With(engine.Assignment{Key: sw.Key, Choice: choice.Key}); err == nil {
			at = at.WithSetup(setup)
		}
	}
	return at
}

// compareBoxes checks each pair of boxes with equal results, and returns their number.
func compareBoxes(t *testing.T, n commentary.Commentary) (pairs int) {
	boxes := n.Verdict.Boxes
	words := n.Outcomes()
	if _, isWarned := n.FailingOrder(); isWarned { // see checkWarning
		boxes = boxes[:2]
	}
	for i, a := range boxes {
		if (a.Outlook == nil) != n.Verdict.GivesEndings {
			t.Errorf("%s: box %d answers another question", n.Result.Address, i)
		}
		for j, b := range boxes[:i] {
			if !haveEqualResults(a, b) {
				continue
			}
			isTickWithheld := verdict.IsPartialUpgrade(a.Setup) && i == 2 && words[j].Sign == analysis.Good && words[i].Sign == analysis.NoSign
			hasSameSign := words[i].Sign == words[j].Sign || isTickWithheld // see testPartialUpgrades
			pairs++
			if !hasSameSign || words[i].Label != words[j].Label {
				t.Errorf("%s (endings: %v) has %q beside %q, want the same sign and label",
					n.Result.Address, n.Verdict.GivesEndings, words[j], words[i])
			}
		}
	}
	return pairs
}

// haveEqualResults compares what replays and searches have found for two boxes. It does not read their conclusions.
func haveEqualResults(a, b verdict.Box) bool {
	if (a.Rejected == "") != (b.Rejected == "") {
		return false
	}
	if a.Outlook != nil {
		return describeSearch(a) == describeSearch(b) && (a.Outlook.Failure == analysis.FailurePossible || endAlike(a, b))
	}
	return endAlike(a, b)
}

func describeSearch(box verdict.Box) string {
	o := box.Outlook
	return fmt.Sprint(o.Failure, o.Property, o.Spent, o.Conclusion.IsOtherProblem, o.Conclusion.Caveat == analysis.Stalls)
}

// endAlike reports whether two runs come to the same state, after violating the same properties.
func endAlike(a, b verdict.Box) bool {
	x := a.Result.Extended
	y := b.Result.Extended
	isSameEnd := x.End == y.End && x.Trace.Steps[x.Trace.Len()].State == y.Trace.Steps[y.Trace.Len()].State
	return isSameEnd && slices.Equal(violations(x.Trace), violations(y.Trace))
}

func violations(t engine.Trace) (properties []string) {
	for step := range t.Steps {
		for _, v := range t.Breaks(step) {
			if v.IsRequiredViolation() {
				properties = append(properties, v.Property)
			}
		}
	}
	return properties
}

// checkWarning replays the order of which a story warns.
func checkWarning(t *testing.T, n commentary.Commentary) {
	order, isWarned := n.FailingOrder()
	if !isWarned {
		return
	}
	if sign := n.Outcomes()[0].Sign; sign != analysis.Bad && sign != analysis.Warning {
		t.Errorf("%s warns, although there is nothing to cure: %v", n.Result.Address, n.Outcomes()[0])
	}
	failing := analysis.Analyze(analysis.ReplayOnly(), order)
	if failing.Extended.Landmarks.Failure < 0 || failing.WithRole(engine.SetupPatched).Extended.Landmarks.Failure >= 0 {
		t.Errorf("%s warns of %s, which must fail, and pass with the whole patch", n.Result.Address, order)
	}
}

// TestStoredProofChangesNoWords uses settings in which no version can fail, and only the unpatched one has a stored search.
func TestStoredProofChangesNoWords(t *testing.T) {
	at := parse(t, "kafka-kip-101?v=crashes.1&e=p1.f2.d1-2.d2-1.f2.d1-2.p1")
	n := commentary.New(verdict.Of(analysis.Analyze(nil, at)))
	if pairs := compareBoxes(t, n); pairs != 1 {
		t.Errorf("the results differ: %v", n.Outcomes())
	}
}
