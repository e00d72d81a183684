package commentary_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/scene"
	"interleave/engine/verdict"
)

const (
	pausedWhileWaiting = "hdds-17458?v=om1.wait.om2.wait.pause.on&e=a2.a2.a2.a2.p2"
	// In this run om1 has deleted the bucket, and om2 waits for its flush.
	mayCrashWhileWaiting = "hdds-17458?v=om1.wait.om2.wait.crash.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2"
)

func TestFaultLeavesTheVerdict(t *testing.T) {
	for link, want := range map[string]analysis.Sign{
		"hdds-17458?p=as-run&k=19": analysis.Bad,
		"hdds-17579?v=cut.on&e=w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.ct2.rd2-d": analysis.Bad,
		"hdds-16832?p=report&e=ct1":            analysis.Bad,
		"hdds-17458?p=report&v=crash.on&e=cx2": analysis.Bad,
		"hdds-16832?p=pending-write":           analysis.Bad,
		"hdds-16832?p=limit-waiting":           analysis.Bad,
		"hdds-17458?p=naive&v=pause.on&e=p1":   analysis.Bad, // resuming would not help
		"hdds-16832?p=patched":                 analysis.Good,
		"hdds-16810?p=patched":                 analysis.Good,
		mayCrashWhileWaiting + ".cx1":          analysis.Good,
		mayCrashWhileWaiting + ".cx2.rs2":      analysis.Good,
	} {
		if got := tell(nil, parse(t, link)).Outcome(); got.Sign != want {
			t.Errorf("%s: got %v, want %s", link, got, want)
		}
	}
	for _, link := range []string{"hdds-17458?p=install", "hdds-16092?p=answer-only"} {
		if got := tell(nil, parse(t, link)).Result.Extended.End; got != analysis.Recovered {
			t.Errorf("%s ends as %s, want a recovery", link, got)
		}
	}
}

func TestRecoveryHasNoCross(t *testing.T) {
	for link, want := range map[string]string{"hdds-17579?k=26&p=report": "✕", "hdds-17579?p=report": "↺"} {
		if got := tell(nil, parse(t, link)).Headline(scene.Scene{}); got.Mark != want {
			t.Errorf("%s: got %+v, want the mark %s", link, got, want)
		}
	}
}

func TestRunSaysWhatItWaitsFor(t *testing.T) {
	for link, want := range map[string]string{
		pausedWhileWaiting:                              "om2 to resume",
		"hdds-17458?p=limit-paused":                     "om2 to resume",
		mayCrashWhileWaiting + ".cx2":                   "om2 to restart",
		"hdds-17579?p=patched&v=crash.on.terms.3&e=cx2": "an election",
	} {
		n := tell(nil, parse(t, link))
		f := n.Result.Extended
		for _, n.Verdict = range []*verdict.Verdict{verdict.OfEnding(n.Result), verdict.Of(n.Result)} {
			if got := n.Outcome(); got.Sign != analysis.NoSign || !strings.HasSuffix(got.Label, want) {
				t.Errorf("%s: got %v, want a wait for %s", link, got, want)
			}
		}
		n.Step = f.Trace.Len()
		h := n.Headline(scene.Scene{})
		if h.Mark != "" {
			t.Errorf("%s: the last headline has the mark %q, want none", link, h.Mark)
		}
		if !strings.Contains(h.Line, want) {
			t.Errorf("%s: the last headline says %q, want a wait for %s", link, h.Line, want)
		}
		if n.Facts().IsExplained {
			t.Errorf("%s: the last step explains a failure, want no explanation", link)
		}
		if f.Landmarks.Failure >= 0 {
			t.Errorf("%s: the run fails at step %d, want no failure", link, f.Landmarks.Failure)
		}
	}
}

// The other two OMs are a majority, so they do not wait for a leader that is down or partitioned. That is so even if
// the run has used the last term of its setup.
func TestHaltWaitsForWhatEndsIt(t *testing.T) {
	const patched = "hdds-17579?p=patched&v=crash.on.cut.on&e="
	for _, c := range []struct {
		name, link, want string
		needsSetting     bool
	}{
		{name: "a partitioned leader", link: patched + "ct2", want: "an election", needsSetting: true},
		{name: "a crashed leader", link: patched + "cx2", want: "an election", needsSetting: true},
		{name: "a term is left", link: "hdds-17579?p=patched&v=cut.on.terms.3&e=ct2", want: "an election"},
		{name: "the others are no majority", link: patched + "ct2.cx3", want: "om2 to reconnect"},
		{name: "two faults must end", link: patched + "ct2.cx3.ct1", want: "om1 to reconnect"},
	} {
		t.Run(c.name, func(t *testing.T) {
			n := tell(nil, parse(t, c.link))
			n.Step = n.Result.Extended.Trace.Len()
			if got := n.Result.RunEnding().Conclusion.WaitsFor; got != c.want {
				t.Errorf("%s waits for %q, want %q", c.link, got, c.want)
			}
			if got := n.Outcome().Sign; got != analysis.NoSign {
				t.Errorf("%s has the sign %q, want none", c.link, got)
			}
			if got := strings.Contains(n.Headline(scene.Scene{}).Line, "another setting"); got != c.needsSetting {
				t.Errorf("%s mentions another setting: %t, want %t", c.link, got, c.needsSetting)
			}
		})
	}
}

// These runs have used the last term that any setting allows, so no election can follow the leader's crash.
func TestRunWaitsForNoImpossibleElection(t *testing.T) {
	for _, link := range []string{
		"hdds-17579?v=om1.term-check.om2.term-check.terms.3.crash.on&e=el2.el1-3.cx1&x=ending",
		"hdds-16832?p=patched&v=crash.on&e=cx1",
	} {
		got := tell(nil, parse(t, link)).Outcome()
		if got.Sign != analysis.NoSign {
			t.Errorf("%s: got the sign %q, want none", link, got.Sign)
		}
		if strings.Contains(got.Label, "election") {
			t.Errorf("%s: got %q, want no mention of an election", link, got.Label)
		}
	}
}

func TestOwnRunEndsUnderItsOutcome(t *testing.T) {
	const (
		restarted = "hdds-16832?p=report&v=crash.on&e=cx1.l3.a3.a3.a3.a3.a3"
		diverged  = "hdds-17458?e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2.s1.s2.f1.f2.e1.e2.f2.e2.f2.e2.f2"
	)
	for _, c := range []struct {
		name, link string
		want       bool
	}{
		{name: "failed", link: diverged + ".e2", want: true},
		{name: "a tail follows", link: diverged},
		{name: "recovered", link: restarted + ".rs1.n2-1.in1.rl1", want: true},
		{name: "a restart follows", link: restarted},
		{name: "converged", link: "hdds-17458?v=om1.wait.om2.wait&e=a1.a2&a=99", want: true},
		{name: "at a bound", link: "hdds-16810?v=damage.on&e=st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.f2-3.sc2.dm2-0-d.dm2-10-m&a=99", want: true},
		{name: "the last event is a fault", link: "hdds-17458?v=crash.on&e=cx1.cx2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			n := tell(nil, parse(t, c.link))
			n.IsOwn = true
			if h := n.Headline(scene.Scene{}); h.IsOutcome != c.want {
				t.Errorf("%s has the headline %q, want an outcome: %t", c.link, h.Text, c.want)
			}
		})
	}
}

func TestWaitIsNoFailure(t *testing.T) {
	at := parse(t, pausedWhileWaiting)
	end := analysis.Analyze(nil, at).Extended.AddressAt(at, 99)
	if a := analysis.Analyze(nil, end); a.Extended.End != analysis.OK || a.Run().Status() != analysis.Clean {
		t.Errorf("the run is %s and %s, want %s and %s", a.Extended.End, a.Run().Status(), analysis.OK, analysis.Clean)
	}
	last := len(end.Schedule) - 1
	if analysis.Analyze(nil, end).Run().Peek(last, end.Schedule[last]).HasViolation() {
		t.Error("the button of the last event announces a violation")
	}
	resumed := parse(t, pausedWhileWaiting+".u2")
	if a := analysis.Analyze(nil, resumed); a.Outlook().Failure != analysis.FailureImpossible || a.Extended.OutcomeAt(5) != analysis.OK {
		t.Errorf("after resuming, a failure is %s, and the pause is %s; want %s and %s",
			a.Outlook().Failure, a.Extended.OutcomeAt(5), analysis.FailureImpossible, analysis.OK)
	}
}

func TestCrashOfIdleFollowerIsNoTickAndNoWait(t *testing.T) {
	n := tell(nil, parse(t, "hdds-17579?v=crash.on&e=cx2&a=99"))
	h := n.Headline(scene.Scene{})
	c := n.Result.RunEnding().Conclusion
	if h.Mark != "" || c.WaitsFor != "" {
		t.Errorf("got %+v and %+v, want no mark and nothing to wait for", h, c)
	}
}

func TestDiskDamageIsCalledDamage(t *testing.T) {
	n := tell(nil, parse(t, "hdds-16810?v=damage.on&e=dm2-10-x&p=converges"))
	texts := []string{n.Result.Extended.FailureLabel(), n.Outcome().Label, n.Outcome().Sentence, n.Headline(scene.Scene{}).Text}
	if slices.ContainsFunc(texts, func(s string) bool { return !strings.Contains(s, "damage") }) {
		t.Errorf("got %q, want each to mention the damage", texts)
	}
}

func TestReadThatNobodyMakesIsHypothetical(t *testing.T) {
	n := tell(nil, parse(t, "hdds-16810?v=layout.suite&e=st2-1-3.f2-1.rp2-1-0"))
	for _, text := range []string{n.Outcome().Sentence, n.Headline(scene.Scene{}).Text, n.Result.Summarize(n.Step).Failure} {
		if !strings.Contains(text, "would serve") {
			t.Errorf("got %q, want it to contain %q", text, "would serve")
		}
	}
}

func TestNodeThatIsDownKeepsTheQuestion(t *testing.T) {
	result := analysis.Analyze(nil, parse(t, "hdds-17458?v=om1.wait.om2.wait.crash.on&e=a1.cx2"))
	if got := result.InEachVersion(true).Versions[1].Conclusion; got.WaitsFor != "om2 to restart" {
		t.Errorf("the run ends with %+v, want a wait", got)
	}
	if got := result.InEachVersion(false).Versions[1]; got.Conclusion.Kind != analysis.CannotFail || got.Conclusion.WaitsFor != "" {
		t.Errorf("the outlook is %+v, want no failure and no wait", got.Conclusion)
	}
}

// om2 has recovered from its stale read. Then it crashes, and loses the writes that it had not flushed.
func TestRecoveryIsNotClaimedAfterACrash(t *testing.T) {
	at := parse(t, "hdds-17579?v=crash.on&e=cx2&p=report")
	f := tell(nil, at).Result.Extended
	for step, want := range map[int]string{at.Step - 1: "om2 then applied what it had missed", at.Step: "The system recovered at step 27."} {
		if got := f.Now(step); !strings.Contains(got, want) {
			t.Errorf("step %d says %q, want %q in it", step, got, want)
		}
	}
}
