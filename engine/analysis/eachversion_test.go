package analysis_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
)

// checkVersions checks that both boxes answer one question, and that Next begins the announced counterexample.
func checkVersions(t *testing.T, a *analysis.Result, counts map[any]int) {
	t.Helper()
	g := verdict.Of(a)
	hasFailed := false
	for _, box := range g.Versions {
		if (box.Outlook == nil) != g.GivesEndings || box.IsPending || box.Conclusion.String() == "" {
			t.Errorf("%s gives endings: %v, but has the box %+v", a.Address, g.GivesEndings, box.Ending)
		}
		hasFailed = hasFailed || box.Result.Extended.End == analysis.Failed || box.Result.Extended.End == analysis.Recovered
	}
	if g.GivesEndings {
		counts["endings"]++
		if g.Counterexample != nil {
			t.Errorf("%s gives endings and follows a counterexample, want only the endings", a.Address)
		}
		return
	}
	o := g.Versions[slices.IndexFunc(g.Versions, func(b analysis.VersionResult) bool { return b.Result == a })].Outlook
	counts["outlooks"]++
	if hasFailed || (g.Counterexample != nil) != (o.Failure == analysis.FailurePossible) {
		t.Fatalf("%s has the outlook %q, fails: %v, follows a counterexample: %v, want false and %v",
			a.Address, o.Failure, hasFailed, g.Counterexample != nil, o.Failure == analysis.FailurePossible)
	}
	if g.Counterexample == nil {
		return
	}
	counts["way"]++
	f := g.Counterexample.Extended
	own := len(a.Address.Schedule)
	got := f.Schedule[:f.StepsBeforeTail]
	if want := slices.Concat(a.Address.Schedule, o.Counterexample); !slices.Equal(got, want) {
		t.Errorf("%s: Next follows %v, want the run and its announced counterexample %v", a.Address, got, want)
	}
	if want := own + len(o.Counterexample); f.Landmarks.Failure != want {
		t.Errorf("%s: Next leads to a failure at step %d, want step %d as announced", a.Address, f.Landmarks.Failure, want)
	} else if got := f.PropertyAt(f.Landmarks.Failure); got != o.Property {
		t.Errorf("%s: Next leads to a violation of %q, want %q as announced", a.Address, got, o.Property)
	}
	towardsFailure := []analysis.Label{analysis.CausesFailure, analysis.MakesFailureInevitable, analysis.BeginsCounterexample}
	if label := o.Labels[f.Schedule[own]]; !slices.Contains(towardsFailure, label) {
		t.Errorf("%s: the event of Next has the label %q, want one of %q", a.Address, label, towardsFailure)
	}
}

// checkOneDecidingStep checks that the flag, the line and the explanation name the same step.
func checkOneDecidingStep(t *testing.T, f *analysis.ExtendedRun, counts map[any]int) {
	t.Helper()
	flagged := flagOf(f, analysis.FlagInevitable).Step
	for n := range f.Trace.Steps {
		if n != flagged && strings.Contains(f.Now(n), "decided") {
			t.Errorf("%v: step %d says %q, but the flag is at %d", f.Schedule, n, f.Now(n), flagged)
		}
	}
	if flagged < 0 {
		return
	}
	counts["flag"]++
	if flagged != f.Why(f.PropertyAt(f.Landmarks.Failure)).Deciding {
		t.Errorf("%v: the flag is at step %d, which does not make the first failure inevitable", f.Schedule, flagged)
	}
}

// flagOf returns the flag of some kind, or one at step -1.
func flagOf(f *analysis.ExtendedRun, kind analysis.FlagKind) analysis.Flag {
	for _, flag := range f.Flags() {
		if flag.Kind == kind {
			return flag
		}
	}
	return analysis.Flag{Step: -1}
}

// endsHalted asks the model itself.
func endsHalted(f *analysis.ExtendedRun) bool {
	halted := f.Setup.Scenario().Ending(f.Setup).Halted
	return halted != nil && halted(f.Trace.Steps[f.Trace.Len()].State) != ""
}

const beforeEviction = "hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2"

func TestQuestionOfTheBoxesAndCounterexampleOfNext(t *testing.T) {
	for _, c := range []struct {
		link         string
		givesEndings bool
		path         string
	}{
		{beforeEviction, false, "e2.a2"},
		{beforeEviction + "&k=12", false, ""},
		{beforeEviction + ".e2", true, ""},
		{"hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.a2", false, ""},
		{"hdds-17458?v=om1.wait.om2.wait&e=a1", false, ""},
		{"hdds-17458?p=report&k=0", true, ""},
		{"hdds-17458?v=om1.wait.om2.wait&p=report&k=3", true, ""},
		{"hdds-17458?p=control&k=3", true, ""},
		{"hdds-17458?p=control", true, ""},
		{"hdds-16804?v=kinds.ec&p=report", true, ""},
	} {
		a := result(t, c.link)
		g := verdict.Of(a)
		path := ""
		if g.Counterexample != nil {
			path = a.Address.Scenario.Codes(g.Counterexample.Address.Schedule[a.Address.Step:])
		}
		if g.GivesEndings != c.givesEndings || path != c.path {
			t.Errorf("%s gives endings: %v, and follows %q; want %v and %q", c.link, g.GivesEndings, path, c.givesEndings, c.path)
		}
	}
}

func TestNextFollowsTheTailUntilTheSearchEnds(t *testing.T) {
	g := verdict.Of(analysis.Analyze(analysis.ReplayOnly(), result(t, beforeEviction).Address))
	if g.Counterexample != nil || !g.Versions[0].IsPending || !g.Versions[1].IsPending {
		t.Errorf("without a search the version results are %+v", g)
	}
}

// TestPatchDoesNotLookWorse has a run that can fail in both versions, but has not.
func TestPatchDoesNotLookWorse(t *testing.T) {
	g := verdict.Of(result(t, "hdds-16832?v=a.add-always.b.add-always.c.add-always.crash.on&e=st1.bs2.l2&k=1"))
	if unpatched := g.Boxes[0]; g.GivesEndings || unpatched.Outlook.Failure != analysis.FailurePossible || unpatched.Sign != analysis.Warning {
		t.Errorf("the unpatched box is %q, want the outlook %q with the sign %s", unpatched.Ending, analysis.FailurePossible, analysis.Warning)
	}
}

func TestOutlookNamesTheFailureOfItsEnding(t *testing.T) {
	if o := result(t, "hdds-17458?v=om1.skip-marker.om2.wait&e=a1.a1.a1.a1").Outlook(); o.Property != "no-termination" || len(o.Counterexample) != 2 {
		t.Errorf("the outlook names %q after %d steps, want no-termination after 2", o.Property, len(o.Counterexample))
	}
}

func TestActingVersionIsNamed(t *testing.T) {
	for link, isPatch := range map[string]bool{
		"hdds-17458?v=om1.wait.om2.cache-over-db&e=a2.a2.a2.a2": false,
		"hdds-17458?v=om1.wait.om2.cache-over-db&e=a1.a1.a1.a1": true,
		"hdds-17458?v=om2.wait&e=a2.a2.a2.a2":                   true,
	} {
		a := result(t, link)
		want := "the patch"
		for _, o := range a.Address.Scenario.Switches[0].Choices {
			if !isPatch && o.Key == "cache-over-db" {
				want = o.Title
			}
		}
		flag := flagOf(a.Extended, analysis.FlagActs)
		if flag.Step != 4 {
			t.Errorf("%s: the version acts at step %d, want 4", link, flag.Step)
		}
		if !strings.Contains(flag.Label, want) {
			t.Errorf("%s: the flag says %q, want it to name %q", link, flag.Label, want)
		}
		if got := strings.Contains(flag.Label, "the patch"); got != isPatch {
			t.Errorf("%s: the flag %q names the patch: %v, want %v", link, flag.Label, got, isPatch)
		}
	}
}

func TestFlagDecidesTheFailureThatIsExplained(t *testing.T) {
	for link, want := range map[string]int{
		"hdds-16810?v=d1-start.4.d2-start.b1-only&e=st2-1-3.f2-1.rp2-1-0.ra2.st3-2-1.f3-2.rp3-2-1.ra3": 6,
		"hdds-16810?v=d1.release.d2.release.d3.release.d1-start.4.d3-start.1.damage.on&e=dm1-00-x":     -1,
	} {
		f := result(t, link).Extended
		if got := flagOf(f, analysis.FlagInevitable).Step; got != want || f.Landmarks.Inevitable != 0 {
			t.Errorf("%s has the flag at step %d, want %d; a failure is inevitable from step %d",
				link, got, want, f.Landmarks.Inevitable)
		}
	}
}

func TestWhyNamesTheFailureThatThePatchLeaves(t *testing.T) {
	a := result(t, "hdds-13086?e=rq1.dp1.mv4.rq1.dp1.p1.p1")
	e := a.Explain("")
	patched := endingBox(a.WithRole(engine.SetupPatched))
	failure := patched.Conclusion.Detail
	if patched.Sign != analysis.Bad {
		t.Errorf("the patched run ends %q, want the sign %s", patched, analysis.Bad)
	}
	if failure == "" {
		t.Errorf("the patched run ends %q, want it to name a failure", patched)
	}
	last := e.Lines[2]
	if last.Topic != analysis.OfPatch {
		t.Errorf("the third line of the explanation has the topic %q, want %q", last.Topic, analysis.OfPatch)
	}
	if !strings.Contains(last.Text, failure) {
		t.Errorf("the third line of the explanation is %q, want it to contain %q", last.Text, failure)
	}
}

func TestWrongAnswerDoesNotHeal(t *testing.T) {
	for link, heals := range map[string]bool{
		"hdds-17579?v=oms.1.option.linearizable.reads.allow-follower.pause.on.crash.on&e=w1.c1.h1.a1.cx1.rs1.el1.rd1-f.ix1.sv1&k=6": false,
		"hdds-16804?p=asked-again": true,
	} {
		a := result(t, link)
		e := a.RunEnding()
		flag := flagOf(a.Extended, analysis.FlagRecovered)
		if e.Outcome != analysis.Recovered {
			t.Errorf("%s has the outcome %q, want %q", link, e.Outcome, analysis.Recovered)
		}
		if got := e.Conclusion.Recovers; got != heals {
			t.Errorf("%s: the ending %q recovers: %v, want %v", link, e.Conclusion, got, heals)
		}
		if flag.Step < 0 {
			t.Errorf("%s has no flag of the kind %q, want one", link, analysis.FlagRecovered)
		}
	}
}

func TestDiskFaultIsNotThisBug(t *testing.T) {
	for _, box := range verdict.Of(result(t, "hdds-16810?v=d1-start.4.damage.on&e=dm1-11-m")).Boxes {
		if !box.Conclusion.IsOtherProblem || box.Sign != analysis.Bad {
			t.Errorf("%s ends %q, want the sign %s for another problem", box.Setup.Label(), box.Conclusion, analysis.Bad)
		}
	}
}

// TestLinesOfWhy has runs whose explanation once spoke of "the property", or of a second deciding step.
func TestLinesOfWhy(t *testing.T) {
	for _, link := range []string{"hdds-16810?p=limit-order", "hdds-17458?v=entry5.other-bucket.install.on&e=a2.s2.a1&k=2", "hdds-17458"} {
		var topics []analysis.Topic
		for _, line := range verdict.Of(result(t, link)).Explain("").Lines {
			topics = append(topics, line.Topic)
			if text := line.Lead + line.Text; strings.Count(text, " rule") != strings.Count(text, " rule “") {
				t.Errorf("%s does not name its property: %s", link, text)
			}
		}
		if !slices.Equal(topics, []analysis.Topic{analysis.OfCause, analysis.OfFailure, analysis.OfPatch}) {
			t.Errorf("%s has the topics %v, want the cause, the failure and the patch", link, topics)
		}
	}
}

// TestSpentBoundIsNoSafety crashes the wrong member, which only spends the one crash.
func TestSpentBoundIsNoSafety(t *testing.T) {
	before := result(t, "etcd-13766?p=report&k=9")
	crash, _ := before.Address.Scenario.Schedule("x1")
	earlier := before.Outlook()
	if earlier.Failure != analysis.FailurePossible {
		t.Errorf("before the crash the outlook is %q, want %q", earlier.Failure, analysis.FailurePossible)
	}
	if got := earlier.Labels[crash[0]]; got != 0 {
		t.Errorf("the crash has the label %q, want none", got)
	}

	g := verdict.Of(resultOf(before.Address.Setup, slices.Concat(before.Address.Schedule[:9], crash)))
	unpatched := g.Versions[0].Outlook
	if unpatched.Failure != analysis.FailureImpossible {
		t.Errorf("unpatched, the outlook after the crash is %q, want %q", unpatched.Failure, analysis.FailureImpossible)
	}
	if unpatched.Spent != "crashes" {
		t.Errorf("unpatched, Spent = %q, want crashes", unpatched.Spent)
	}
	if sign := g.Boxes[0].Sign; sign != analysis.NoSign {
		t.Errorf("unpatched, the outlook has the sign %q, want none", sign)
	}
	if !strings.Contains(unpatched.Conclusion.String(), unpatched.Spent) {
		t.Errorf("unpatched, the outlook says %q, want it to name the bound %q", unpatched.Conclusion.String(), unpatched.Spent)
	}
	// The patch is safe in the whole setup.
	if o := g.Boxes[1]; o.Outlook.Spent != "" || o.Sign != analysis.Good {
		t.Errorf("patched, Spent = %q and Sign = %q, want no spent bound and %q", o.Outlook.Spent, o.Sign, analysis.Good)
	}
}

func TestHaltedSystemGetsNoTick(t *testing.T) {
	for _, link := range []string{
		"hdds-17579?v=crash.on&e=el2.cx2.rs2.rd2-d.rd1-d.rd2-d",
		"hdds-17458?v=reader.on.crash.on&e=cx2.cx1.rs2.rs1.a2.a2.cx1.a2.cx2.rs1.a1.rs2.cx1.cx2.rs1.a1.cx1.rs2.a2.s2.a2.a2.f2.a2.cx2",
		"hdds-17458?v=om1.wait.om2.wait.crash.on&e=cx1.cx2",
	} {
		a := result(t, link)
		for _, box := range verdict.Of(a).Boxes {
			f := box.Result.Extended
			signs := []analysis.Sign{box.Sign, endingBox(box.Result).Sign, f.Sign(f.Trace.Len())}
			if !endsHalted(f) || slices.Contains(signs, analysis.Good) {
				t.Errorf("%s, %s: halted: %v, with the signs %q, want it halted and no tick", link, box.Setup.Label(), endsHalted(f), signs)
			}
		}
	}
}

// TestGoodEndingSaysWhatWasAvoided has a run in which one OM never gets to DeleteBucket.
func TestGoodEndingSaysWhatWasAvoided(t *testing.T) {
	a := result(t, "hdds-17458?v=reader.on.crash.on&e=cx2.cx1.rs2.rs1.a2.a2.cx1.a2.cx2.rs1.a1.rs2.cx1.cx2.rs1.a1.cx1.rs2.a2.s2.a2.a2.f2.a2")
	if e := endingBox(a.WithRole(engine.SetupPatched)); e.Sign != analysis.Good || e.Conclusion.String() != "No OM answers wrongly" {
		t.Errorf("the patched run ends %q, want the sign %s and %q", e, analysis.Good, "No OM answers wrongly")
	}
}

// TestWhyExplainsTheAnnouncedFailure has steps whose own tail, or the same run unpatched, has another failure.
func TestWhyExplainsTheAnnouncedFailure(t *testing.T) {
	for _, link := range []string{"hdds-17458?v=om1.skip-marker.om2.wait&k=2&p=naive", "etcd-13766?v=m1.v3-5-6.defrag.on&e=t2.t1.x2&k=0"} {
		a := result(t, link)
		e := a.InEachVersion(false).Explain("")
		o := a.Outlook()
		if o.Property == "" || e.Property != o.Property || e.FailureStep != a.Address.Step+len(o.Counterexample) {
			t.Errorf("%s announces %s in %d steps, but explains %s at step %d", link, o.Property, len(o.Counterexample), e.Property, e.FailureStep)
		}
	}
}

func TestWhyOffersNoCureBesideARiskOfThePatch(t *testing.T) {
	g := result(t, "hdds-17579?k=2&p=linearizable-laf-no-backlog").InEachVersion(false)
	lines := g.Explain("").Lines
	if patch := lines[len(lines)-1].Text; g.Versions[1].Outlook.Failure != analysis.FailurePossible || !strings.Contains(patch, "a read can be stale") {
		t.Errorf("the patched box says %q, and the explanation %q, want a possible failure and %q",
			g.Versions[1].Ending, patch, "a read can be stale")
	}
}

func TestUnearnedTicks(t *testing.T) {
	for link, want := range map[string]analysis.ConclusionKind{
		// The setup is too small for the bug.
		"hdds-16804?v=d1.requeue.containers.1.sends.1&e=s1-1-r.dp1.fo2.hb1.p1": analysis.CannotFail,
		// The run can still fail.
		"hdds-17458?v=om1.wait.om2.skip-marker.pause.on.leader-change.on&e=a1.a1.a1.s1.f1.f1.f1.a1.i1.r1.p1.u1.p2.a2.rd1.s1": analysis.CanFail,
		// c1 is never reconciled.
		"hdds-16804?v=d1.requeue.containers.1.terms.3.sends.2.time.on&e=s1-1-r.dp1.fo2.s1-1-r.p1.dp1.fo3.cl1-1-r-1.hb1": analysis.RunPasses,
	} {
		a := result(t, link)
		for _, box := range verdict.Of(a).Boxes {
			if box.Sign == analysis.Good {
				t.Errorf("%s has the box %q, want no tick", link, box.Ending)
			}
			if box.Result == a && box.Conclusion.Kind != want {
				t.Errorf("%s: the box %q has the ConclusionKind %d, want %d", link, box.Ending, box.Conclusion.Kind, want)
			}
		}
	}
}

func TestWhySaysNoMoreThanItShould(t *testing.T) {
	if e := verdict.Of(result(t, "hdds-17458?v=om1.wait.pause.on&e=p2.a2.a2.a2.a1.p1")).Explain(""); e.Lines[2].Text != e.Patch {
		t.Errorf("the third line is %q, want only %q, without the failure that the patch causes", e.Lines[2].Text, e.Patch)
	}
	// Only the unpatched box has a counterexample, so the step belongs to that run.
	mixed := result(t, "hdds-17458?v=om1.cache-over-db.om2.wait.reader.on&e=a1.s1.f1.a2.a1")
	e := verdict.Of(mixed).Explain("")
	if e.Of.Address.Setup == mixed.Address.Setup || e.Lines[1].Step != e.Of.Extended.Landmarks.Failure {
		t.Errorf("it names step %d of %s, want the failure of the unpatched counterexample", e.Lines[1].Step, e.Of.Address)
	}
}
