package analysis_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
)

// result returns that of a link like "hdds-17458?p=report".
func result(t *testing.T, link string) *analysis.Result {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	a, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil || a.Unknown != nil {
		t.Fatalf("parsing %s gives the error %v and the unknown events %v, want neither", link, err, a.Unknown)
	}
	return analysis.Analyze(nil, a)
}

// TestClaimsOfRandomRuns checks what results say by replays, and by whole graphs where those are small.
func TestClaimsOfRandomRuns(t *testing.T) { checkRandomRuns(t, 6) }

func checkRandomRuns(t *testing.T, runs int) {
	counts := map[any]int{}
	for _, s := range reports() {
		random := rand.New(rand.NewPCG(53, 1))
		for range runs {
			a := analysis.Analyze(nil, enginetest.RandomRun(s, random))
			checkOutlook(t, a, counts)
			checkEnding(t, a, counts)
			checkMissingPatches(t, a, counts)
			checkVersions(t, a, counts)
			checkOneDecidingStep(t, a.Extended, counts)
			if e := a.Explain(""); e.Of != nil {
				checkExplanation(t, e, counts)
			}
		}
	}
	t.Log(counts)
	for _, kind := range []any{
		analysis.FailurePossible, analysis.FailureImpossible, analysis.Good,
		"escape", "decision", "endings", "outlooks", "way", "flag",
	} {
		if counts[kind] < runs/6 {
			t.Errorf("only %d claims of the kind %v were checked, want at least %d", counts[kind], kind, runs/6)
		}
	}
}

func causesFailure(setup engine.Setup, schedule engine.Schedule) bool {
	return analysis.Extend(nil, setup, schedule).Landmarks.Failure >= 0
}

func checkEnding(t *testing.T, a *analysis.Result, counts map[any]int) {
	t.Helper()
	e := endingBox(a)
	counts[e.Sign]++
	if e.Sign != analysis.Good {
		return
	}
	if causesFailure(a.Address.Setup, a.Address.Schedule) || a.Address.Setup.Rejected() != "" || endsHalted(a.Extended) {
		t.Errorf("%s ends %q, want no tick for a run that fails, halts or uses a rejected version", a.Address, e)
	}
	unpatched := analysis.Extend(nil, a.WithRole(engine.SetupUnpatched).Address.Setup, a.Address.Schedule)
	sameState := func(x, y engine.Step) bool { return x.State == y.State }
	if slices.EqualFunc(unpatched.Trace.Steps, a.Extended.Trace.Steps, sameState) && unpatched.End == analysis.OK {
		t.Errorf("%s ends %s, but does the same as the unpatched version", a.Address, e)
	}
}

func checkMissingPatches(t *testing.T, a *analysis.Result, counts map[any]int) {
	t.Helper()
	missing := a.MissingPatches()
	if missing == nil {
		return
	}
	counts["missing patch"]++
	setup := a.Address.Setup
	patched := a.WithRole(engine.SetupPatched)
	for _, sw := range a.Address.Scenario.Switches {
		if sw.Version && slices.Contains(missing, sw.Component) {
			setup, _ = setup.With(engine.Assignment{Key: sw.Key, Choice: patched.Address.Setup.Get(sw.Key)})
		}
	}
	if causesFailure(setup, a.Address.Schedule) || endingBox(patched).Sign == analysis.Bad {
		t.Errorf("%s: the patch on %v does not help", a.Address, missing)
	}
}

func checkExplanation(t *testing.T, e analysis.Explanation, counts map[any]int) {
	t.Helper()
	f := e.Of.Extended
	violates := func(v engine.PropertyStatus) bool { return v.Property == e.Property }
	if step := max(e.FailureStep, e.Deciding); !slices.ContainsFunc(f.Trace.Breaks(step), violates) {
		t.Errorf("step %d of %s does not violate %s", step, e.Of.Address, e.Property)
	}
	if to, ok := e.Of.EscapeLink(); ok {
		counts["escape"]++
		other := resultOf(to.Setup, to.Schedule).Extended
		if other.Landmarks.Failure >= 0 || f.Escape.EndsWell != (other.End == analysis.OK && other.Stop != analysis.AtModelBound) {
			t.Errorf("%s offers %s, which ends %s with EndsWell = %v, want no failure and an EndsWell that agrees",
				e.Of.Address, to, other.End, f.Escape.EndsWell)
		}
	}
	if e.FailureStep < 0 {
		return
	}
	o := newOracle(f.Setup, f.Trace.Machine)
	o.only = e.Property
	var at point
	for n, step := range f.Trace.Steps[:e.FailureStep] {
		at = o.arrive(at, step.State)
		claimedInevitable := n == e.Deciding
		claimedOpen := n == e.Deciding-1 && !e.MayBeEarlier
		if !claimedInevitable && !claimedOpen {
			continue
		}
		if !o.expand(at) {
			continue
		}
		counts["decision"]++
		if got := o.isInevitable(); got != claimedInevitable {
			t.Errorf("%s: step %d is said to decide %s; the oracle finds step %d decided: %v, want %v",
				e.Of.Address, e.Deciding, e.Property, n, got, claimedInevitable)
		}
	}
}

func TestWhyNamesItsVersion(t *testing.T) {
	for link, want := range map[string]string{
		"hdds-17458?v=om1.wait.om2.wait&e=a1.a1.a1.a1": "unpatched",
		"hdds-17458?p=limit":                           "unpatched",
		"hdds-17458?p=report":                          "",
		allCapped + "&p=report":                        "unpatched",
	} {
		a := result(t, link)
		if e := a.Explain(""); e.Of != a.WithRole(engine.SetupUnpatched) || e.Version != want {
			t.Errorf("%s explains %s, and calls it %q, want the unpatched run and %q", link, e.Of.Address, e.Version, want)
		}
	}
}

func TestFaultAndItsUndoingAreNoLoop(t *testing.T) {
	a := result(t, "hdds-17458?v=om1.wait.om2.wait.pause.on&e=a1.a1.a1.a1.a2.a2.a2.a2.p1.p2.u1.u2")
	if f := a.Extended; f.End != analysis.OK || f.Trace.Len() == f.StepsBeforeTail || f.OutcomeAt(f.StepsBeforeTail) != analysis.OK {
		t.Errorf("the run ends %q after %d steps, and its last own step is %q, want no failure and more than %d steps",
			f.End, f.Trace.Len(), f.OutcomeAt(f.StepsBeforeTail), f.StepsBeforeTail)
	}
}

func TestMissingPatchMustHelp(t *testing.T) {
	for link, want := range map[string][]string{
		"hdds-17458?v=om1.wait&p=report":                  {"om2"},
		"hdds-17579?v=om1.term-check.om2.shipped&p=limit": nil,
	} {
		if got := result(t, link).MissingPatches(); !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", link, got, want)
		}
	}
}

func TestDecisionKeepsToItsProperty(t *testing.T) {
	e := result(t, "hdds-16804?v=d1.no-term-check.terms.3.kinds.replication.time.on&e=s1-1-p2.dp1.fo2.hb1.p1.f1-1-p2-1.tk0.s1-2-p2.tk0.tk0.tk0.s1-2-p2.dp1.dp1.p1.cl1-2-p2-2").Explain("")
	checkExplanation(t, e, map[any]int{})
	if e.Deciding <= 8 {
		t.Errorf("step %d decides %s, want a step after 8, in which its command is sent", e.Deciding, e.Property)
	}
	for _, link := range []string{"hdds-16810?v=d1-start.gone-b0.failures.2&e=st2-1-3.f2-1.rp2-1-1.ra2", "hdds-16810?p=limit-order"} {
		e := result(t, link).Explain("")
		checkExplanation(t, e, map[any]int{})
		if e.Deciding == 0 && !strings.Contains(e.Held, "left alone") {
			t.Errorf("%s has no deciding step and Held = %q, want it to contain %q", link, e.Held, "left alone")
		}
	}
}

func TestDefectDecidesNothing(t *testing.T) {
	e := result(t, "hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.a2").Explain("")
	if e.FailureStep >= 0 || e.Lines[1].Step != e.Deciding || strings.Contains(e.Lines[1].Lead+e.Lines[1].Text, "decide") {
		t.Errorf("FailureStep = %d, Lines = %+v, want no failure, and a second line at step %d that does not say \"decide\"",
			e.FailureStep, e.Lines, e.Deciding)
	}
}

func TestEscapeEndsWell(t *testing.T) {
	a := result(t, "hdds-17458?p=reverse")
	to, _ := a.EscapeLink()
	if end := resultOf(to.Setup, to.Schedule).Extended.End; end != analysis.OK || !a.Extended.Escape.EndsWell {
		t.Errorf("the escape %s ends %q with EndsWell = %v, want %q and true", to, end, a.Extended.Escape.EndsWell, analysis.OK)
	}
}

func TestIdlePatchGetsNoCredit(t *testing.T) {
	patched := result(t, "hdds-16804?v=d1.no-term-check&e=s1-1-r.dp1.fo2.s1-2-r.p1.f1-1-r-1.s1-2-r.dp1").WithRole(engine.SetupPatched)
	if e := endingBox(patched); e.Sign != analysis.NoSign {
		t.Errorf("the patched run ends %q, want no sign", e)
	}
}

func TestFailureOfThePatchAlone(t *testing.T) {
	patched := result(t, "hdds-13086?e=rq1.mv4.rq1.rq1.dp1.p1.x3.dp1.p1.dp1.f4").WithRole(engine.SetupPatched)
	if e := endingBox(patched); e.Sign != analysis.Bad || !patched.RunEnding().Conclusion.IsRegression {
		t.Errorf("the patched run ends %q, want the sign %s for a regression", e.Conclusion, analysis.Bad)
	}
}

// TestWhyOfASecondProperty has a report about one property, and a run that rests without meeting another.
func TestWhyOfASecondProperty(t *testing.T) {
	next := map[[2]int]int{{0, 0}: 1, {1, 1}: 2, {0, 1}: 3}
	s := *toy(2, 1, func(s, e int) int {
		if to, ok := next[[2]int{s, e}]; ok {
			return to
		}
		return -1
	}, engine.Always("safe", "Safe", failsIn(3)), engine.Eventually("done", "Done", failsIn(0, 1)))
	s.Mechanic = "b comes first."
	s.Presets = []engine.Preset{{Name: engine.ReportPresetName, Title: "Report", Events: "b1", Headline: "safe"}}
	ready, err := s.Ready()
	if err != nil {
		t.Fatal(err)
	}
	explain := func(codes string) analysis.Explanation {
		schedule, _ := ready.Schedule(codes)
		return resultOf(ready.Default(), schedule).Explain("")
	}
	if e := explain("b1"); e.Lines[0].Text != s.Mechanic {
		t.Errorf("the report's run has the cause %q, want %q", e.Lines[0].Text, s.Mechanic)
	}
	e := explain("a1")
	if e.Property != "done" {
		t.Fatalf("the run a1 is explained by the property %q, want done", e.Property)
	}
	if e.Lines[0].Text == s.Mechanic {
		t.Errorf("the run a1 has the report's cause %q, want a cause of its own", s.Mechanic)
	}
	if want := "left alone"; !strings.Contains(e.Held, want) {
		t.Errorf("the run a1 has Held = %q, want it to contain %q", e.Held, want)
	}
	if want := "does b"; !strings.Contains(e.Failure, want) {
		t.Errorf("the run a1 has Failure = %q, want it to contain %q", e.Failure, want)
	}
}
