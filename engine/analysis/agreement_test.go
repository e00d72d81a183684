package analysis_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
)

// The tests of this file check that the places of one page do not contradict each other.

func TestLineSpeaksOnlyOfNow(t *testing.T) {
	for link, outcome := range map[string]analysis.Outcome{
		"hdds-17458?v=om1.wait.om2.wait.pause.on&e=p2.a2.a2": analysis.Decided,
		"hdds-17458?v=log.two.guard.on&e=a1.a1.a1.a1.s1":     analysis.Unfit,
	} {
		f := account(t, link).Forecast
		if f.At(f.Own) != outcome || f.Now(f.Own) != "" || f.Line(f.Own) == "" {
			t.Errorf("%s is %s; now: %q; line: %q", link, f.At(f.Own), f.Now(f.Own), f.Line(f.Own))
		}
	}
}

func TestEndingNamesTheHarmThatMatters(t *testing.T) {
	for _, c := range []struct{ why, link, want string }{
		{"d3 heals, and d2 does not", "hdds-16810?v=d1.adopt-healthy.d2.release.d3.release-strict.d1-start.4.d3-start.1.failures.2" +
			"&e=st2-1-3.f2-1.fr2-1-0.fr2-1-11.st3-1-2.st1-2-3.wt2.f3-1.f1-2.f1-3.f2-3.sc1.rp3-1-1.rp3-1-0.rp2-3-0.wt3.wt2.sc2.f3-2", "d2 claims"},
		{"a false claim is worse than the stall after it", "hdds-16810?v=d1-start.4.d2-start.b1-only.commands.3" +
			"&e=st2-1-3.f2-1.rp2-1-0.ra2.st3-2-1.f3-2.rp3-2-1.st1-3-2.f1-3.wt2.f2-3.st2-1-3.ra3", "d3 claims"},
		{"the disk fault heals, and the stall does not", allCapped + ".d1-start.4.commands.3.failures.1.lockstep.on.scm.on.spare.on.damage.on.scanner.on" +
			"&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.sc2.st2-1-3.f2-1.rp2-1-0.ra2.wt2.dm1-11-m", "never closes"},
	} {
		if e := account(t, c.link).RunEnding(); e.Outcome != analysis.Harm || !strings.Contains(e.Text, c.want) {
			t.Errorf("%s, but the run ends %s", c.why, e)
		}
	}
}

func TestWhyExplainsTheHarmOfTheBox(t *testing.T) {
	for _, c := range []struct {
		link, rule string
		step       int
	}{
		{"hdds-16092?v=log.publish&e=a1.a1.a1.a1.a1.c1.st1.w1.v1.en1.rs1.a2.a2.a2.a2.a2.a3.a3.a3.a3.a3.a1.a1.c1.v1.s1.w1.a1.a1", "blocks-kept", 30},
		{"hdds-17458?v=om1.wait.om2.wait.entry5.retry&e=a1.a1.a1.a1.a2.a2.s1.s2.f1.f2", "agreement", 18},
	} {
		if e := account(t, c.link).Guide().Explain(""); e.Rule != c.rule || e.HarmStep != c.step {
			t.Errorf("%s explains %s at step %d, want %s at step %d", c.link, e.Rule, e.HarmStep, c.rule, c.step)
		}
	}
}

// TestWhyTellsWhatTheOtherVersionDoes has runs that break one rule in both versions, but not alike.
func TestWhyTellsWhatTheOtherVersionDoes(t *testing.T) {
	const run = ".d1-start.4.d2-start.b1-only&e=st2-1-3.f2-1.rp2-1-0.ra2.st3-2-1.f3-2.rp3-2-1.ra3"
	for link, other := range map[string]engine.SetupRole{
		allCapped + run:           engine.SetupShipped,
		"hdds-16810?v=" + run[1:]: engine.SetupPatched,
	} {
		a := account(t, link)
		own, want, got := a.RunEnding().Text, a.UnderRole(other).RunEnding().Text, a.Explain("").Lines[2].Text
		if own == want || !strings.Contains(got, want) {
			t.Errorf("%s ends %q, and %s %q, but the explanation says %q", link, own, other, want, got)
		}
	}
}

func TestWhyKnowsThatADefectIsGone(t *testing.T) {
	const run = "hdds-16832?v=crash.on&e=st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.cx1.rs1"
	for link, isGone := range map[string]bool{run: true, run + "&k=9": false, run + "&k=2": false} {
		if e := account(t, link).Explain(""); e.Deciding != 7 || (e.Lines[1].Text != e.Harm) != isGone {
			t.Errorf("%s has the lines %+v", link, e.Lines)
		}
	}
	const returns = "hdds-17458?v=om1.cache-over-db-ids.om2.cache-over-db-ids.pause.on.reader.on.crash.on" +
		"&e=a1.a1.a1.a1.a2.s2.f2.a2.a2.e2.p1.cx1.cx2.rs2.or2.cx2.rs2.or2.cr2.a2.s2.p2"
	if e := account(t, returns).Explain(""); e.Lines[1].Text != e.Harm {
		t.Errorf("the defect returns in the tail, but the lines are %+v", e.Lines)
	}
}

// TestDecidedFlagNamesItsOwnHarm has a run that would do another harm first if it were left alone.
func TestDecidedFlagNamesItsOwnHarm(t *testing.T) {
	f := account(t, "hdds-16810?v=d1.release.d2.release.d3.release.d1-start.4.d2-start.b1-only.scm.on.spare.on.scanner.on"+
		"&e=st2-1-3.f2-1.rp2-1-0.ra2.st1-3-2.pl4.st4-3-1-2.st3-2-1-4.f1-3.f4-3.sc2.rt2.f3-2.sc1.sc3.rt4.sc1").Forecast
	if flag := flagOf(f, analysis.FlagDecided); f.RuleAt(f.Marks.Harm) != "bcsid-converges" || !strings.Contains(flag.Note, "stay below") {
		t.Errorf("the harm breaks %s, but the flag is %+v", f.RuleAt(f.Marks.Harm), flag)
	}
}

// TestBudgetThatRunsOutLaterIsNoSafety spends one of the two crashes that the bug needs.
func TestBudgetThatRunsOutLaterIsNoSafety(t *testing.T) {
	g := account(t, "kafka-kip-101?e=x2").Guide()
	if o := g.Boxes[0].Outlook; o.Harm != analysis.HarmImpossible || !strings.Contains(o.Spent, "crashes") || o.Sign != analysis.NoSign {
		t.Errorf("as shipped the outlook is %+v", o)
	}
	if o := g.Boxes[1].Outlook; o.Sign != analysis.Good {
		t.Errorf("the patch is safe in the whole setup, but its outlook is %+v", o)
	}
}

func TestHaltingRulesNothingOut(t *testing.T) {
	a := account(t, "hdds-17579?k=1&p=restart-scaled")
	crash, _ := a.At.Scenario.Schedule("cx1")
	if o := a.Outlook(); o.After(crash[0]) != analysis.HarmImpossible || o.Labels[crash[0]] != 0 {
		t.Errorf("the outlook is %+v", o)
	}
}
