package analysis_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// predict returns the cheap forecast of a link like "hdds-17458?p=report", and the step that it shows.
func predict(t *testing.T, link string) (*analysis.Forecast, int) {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	a, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil || a.Unknown != nil {
		t.Fatalf("parsing %s gives the error %v and the unknown events %v, want neither", link, err, a.Unknown)
	}
	return analysis.Predict(nil, a.Setup, a.Schedule), a.Step
}

func searched(t *testing.T, link string) *analysis.Forecast {
	t.Helper()
	f, _ := predict(t, link)
	return f.Searched()
}

const (
	allCapped     = "hdds-16810?v=d1.cap.d2.cap.d3.cap"
	rejected17458 = "hdds-17458?v=om1.cache-over-db.om2.cache-over-db"
)

func TestOutcomes(t *testing.T) {
	for _, c := range []struct {
		link     string
		now, end analysis.Outcome
	}{
		{"hdds-17458?p=report&k=14", analysis.Well, analysis.Harm},
		{"hdds-17458?p=report&k=15", analysis.Harm, analysis.Harm},
		{"hdds-17458?p=reverse", analysis.Healed, analysis.Healed},
		{"hdds-17458?p=reverse-again", analysis.Harm, analysis.Harm},
		{"hdds-17458?p=install", analysis.Healed, analysis.Healed},
		{"hdds-17458?p=create-bucket", analysis.Harm, analysis.Harm},
		{"hdds-17458?p=limit-paused", analysis.Decided, analysis.Harm},
		{"hdds-17458?v=om1.wait.om2.wait&p=report", analysis.Well, analysis.Well},
		{"hdds-17458?v=om1.wait.om2.wait&p=as-run&k=19", analysis.Decided, analysis.Well},
		{"hdds-17458?e=a2.a2.a2.a2", analysis.Dormant, analysis.Open},
		{"hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.a2", analysis.Dormant, analysis.Dormant},
		{rejected17458 + "&e=a1.a1.a1.a1.a2.a2.a2.a2", analysis.Decided, analysis.Harm},
		{"hdds-17579?p=report&k=22", analysis.Dormant, analysis.Healed},
		{"hdds-17579?p=report&k=26", analysis.Harm, analysis.Healed},
		{"hdds-17579?p=report", analysis.Healed, analysis.Healed},
		{"hdds-17579?p=admission", analysis.Harm, analysis.Harm},
		{"hdds-16832?p=report&k=7", analysis.Dormant, analysis.Harm},
		{"hdds-16832?p=report&k=52", analysis.Harm, analysis.Harm},
		{"hdds-16832?p=report&k=53", analysis.Harm, analysis.Harm},
		{"hdds-16832?p=control&k=7", analysis.Dormant, analysis.Dormant},
		{"hdds-16832?p=control", analysis.Dormant, analysis.Dormant},
		{"hdds-16832?p=restart", analysis.Healed, analysis.Healed},
		{"hdds-16832?p=limit&k=52", analysis.Harm, analysis.Harm},
		{"hdds-16832?p=limit-waiting", analysis.Decided, analysis.Harm},
		{"hdds-16832?p=null-check", analysis.Decided, analysis.Harm},
		{"hdds-16804?p=report&k=54", analysis.Well, analysis.Harm},
		{"hdds-16804?p=report&k=55", analysis.Decided, analysis.Harm},
		{"hdds-16804?v=containers.1.sends.2&e=s1-1-r.dp1.fo2.s1-1-r.dp1", analysis.Decided, analysis.Harm},
		{"hdds-16804?p=asked-again", analysis.Healed, analysis.Healed},
		{"hdds-16804?v=kinds.ec&p=report", analysis.Unfit, analysis.Unfit},
		{"hdds-16804?v=net.queue&p=report", analysis.Unfit, analysis.Unfit},
		{"hdds-16810?p=report&k=7", analysis.Well, analysis.Harm},
		{"hdds-16810?p=report&k=8", analysis.Decided, analysis.Harm},
		{"hdds-16810?v=d2-start.2&p=report", analysis.Unfit, analysis.Unfit},
		{"hdds-16810?p=patched&e=st1-2-3.f1-2.f1-3.sc1", analysis.Well, analysis.Well},
		{allCapped + "&e=st1-2-3.f1-2.f1-3.sc1&p=report", analysis.Well, analysis.Well},
		{"hdds-16810?p=patched-b", analysis.Well, analysis.Well},
		{"hdds-16810?p=limit", analysis.Harm, analysis.Harm},
		{"hdds-16810?p=limit-failed-once", analysis.Decided, analysis.Harm},
		{allCapped + ".d1-start.4.d3-start.1.failures.1&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.ra2.wt2.sc2.st3-2-1.f3-2.rp3-2-1.wt3.f3-1.rp3-1-0.ra3.wt3.sc3", analysis.Decided, analysis.Harm},
		{"hdds-16092?p=gap", analysis.Dormant, analysis.Dormant},
		{"hdds-13086?p=patched", analysis.Decided, analysis.Harm},
		{"etcd-13766?p=report&k=10", analysis.Decided, analysis.Harm},
	} {
		f, step := predict(t, c.link)
		f = f.Searched()
		if f.At(step) != c.now || f.End != c.end {
			t.Errorf("%s is %s and ends %s, want %s and %s", c.link, f.At(step), f.End, c.now, c.end)
		}
		if f.Sign(step) == analysis.Good && c.now != analysis.Well {
			t.Errorf("%s has a tick, want none for the outcome %q", c.link, c.now)
		}
	}
}

func TestEndingsOfTheReports(t *testing.T) {
	for _, c := range []struct {
		id                  string
		decided, harm, acts int
		shipped, patched    string
	}{
		{
			id: "hdds-17458", decided: -1, harm: 15, acts: 15,
			shipped: "✕ om2 keeps a bucket that om1 has deleted",
			patched: "✓ om2 waits for its flush, then deletes the bucket",
		},
		{
			id: "hdds-17579", decided: -1, harm: 23, acts: 22,
			shipped: "✕ A read misses an acknowledged write",
			patched: "✓ om2 refuses the read until it has applied and flushed both writes",
		},
		{
			id: "hdds-16832", decided: 50, harm: 52, acts: 7,
			shipped: "✕ om1 fails every install, and stays behind",
			patched: "✓ om1 installs the checkpoint, and catches up",
		},
		{
			id: "hdds-16804", decided: 55, harm: 67, acts: 55,
			shipped: "✕ c11 is requested twice, and never reconciled",
			patched: "✓ d1 keeps the command, and reconciles c11",
		},
		{
			id: "hdds-16810", decided: 8, harm: 12, acts: 12,
			shipped: "✕ d3 claims BCSID 4 without chunk 2",
			patched: "✓ No healthy replica raises its BCSID past the lost chunk",
		},
		{
			id: "hdds-13086", decided: -1, harm: 7, acts: 5,
			shipped: "✕ d1 reconciles c1 twice at once",
			patched: "✕ Only with the patch: d1 does not ask its peer d4",
		},
		{
			id: "hdds-16092", decided: 11, harm: 16, acts: 12,
			shipped: "✕ om1 applies a flushed entry again, and terminates",
			patched: "✓ om1 keeps its transaction index, and restarts cleanly",
		},
		{
			id: "etcd-13766", decided: 10, harm: 13, acts: 9,
			shipped: "✕ m2 skips entry 2, and loses key b",
			patched: "✓ m2 applies entry 2 after its crash, and has every key",
		},
	} {
		shipped := searched(t, c.id+"?p=report")
		setup, _ := analysis.Counterpart(shipped.Setup)
		patched := analysis.Predict(nil, setup, shipped.Schedule[:shipped.Own]).Searched()
		got := []string{shipped.Ending(patched).String(), patched.Ending(shipped).String()}
		if want := []string{c.shipped, c.patched}; !slices.Equal(got, want) {
			t.Errorf("%s ends %q, want %q", c.id, got, want)
		}
		marks := [3]int{shipped.Marks.Decided, shipped.Marks.Harm, patched.Marks.Acts}
		if want := [3]int{c.decided, c.harm, c.acts}; marks != want {
			t.Errorf("%s is decided, does harm and is patched at %v, want %v", c.id, marks, want)
		}
		why := shipped.Why(shipped.RuleAt(0))
		for field, text := range map[string]string{"Cause": why.Cause, "Held": why.Held, "Harm": why.Harm, "Patch": why.Patch} {
			if text == "" {
				t.Errorf("%s: Why.%s is empty, want a sentence", c.id, field)
			}
		}
		if why.HarmStep != c.harm {
			t.Errorf("%s: Why.HarmStep = %d, want %d", c.id, why.HarmStep, c.harm)
		}
		from := shipped.Escape.From
		if why.Deciding != from+1 {
			t.Errorf("%s: Why.Deciding = %d, want %d, the step after the escape leaves the run", c.id, why.Deciding, from+1)
		}
		escape := shipped.Escape.Schedule
		if escape == nil {
			t.Errorf("%s has no escape, want a schedule that avoids the failure", c.id)
			continue
		}
		well := analysis.Predict(nil, shipped.Setup, escape)
		if well.Marks.Harm >= 0 {
			t.Errorf("%s: the escape %v fails at step %d, want no failure", c.id, escape, well.Marks.Harm)
		}
		if well.Marks.Unfit >= 0 {
			t.Errorf("%s: the escape %v is infeasible at step %d, want every step to happen", c.id, escape, well.Marks.Unfit)
		}
		prefix := escape[:from]
		if want := shipped.Schedule[:from]; !slices.Equal(prefix, want) {
			t.Errorf("%s: the escape begins with %v, want the report's first %d events %v", c.id, prefix, from, want)
		}
	}
}

func TestSignOfAnEnding(t *testing.T) {
	for _, c := range []struct {
		link string
		want analysis.Ending // without the text
	}{
		{"hdds-17458?v=om1.wait.om2.wait", analysis.Ending{Outcome: analysis.Well, MissesBug: true}},
		{"hdds-17458?v=om1.wait.om2.wait&e=a2.a2.a2.a2", analysis.Ending{Outcome: analysis.Well}}, // as shipped it is only open
		{"hdds-17458?e=a2.a2.a2.a2", analysis.Ending{Outcome: analysis.Open, Sign: analysis.Warning}},
		{"hdds-17458?p=control", analysis.Ending{Outcome: analysis.Well, MissesBug: true}},
		{"hdds-17458?p=limit-paused", analysis.Ending{Outcome: analysis.Harm, Sign: analysis.Bad, Limit: "limit-paused"}},
		{"hdds-16832?p=control", analysis.Ending{Outcome: analysis.Dormant, Sign: analysis.Warning}},
		{"hdds-16832?v=a.add-always.b.add-always.c.add-always&p=control", analysis.Ending{Outcome: analysis.Well, Sign: analysis.Good}},
		{"hdds-16832?p=limit", analysis.Ending{Outcome: analysis.Harm, Sign: analysis.Bad}}, // om1 has no patch
		{"hdds-16832?p=limit-waiting", analysis.Ending{Outcome: analysis.Harm, Sign: analysis.Bad, Limit: "limit-waiting"}},
		{
			"hdds-17579?v=om1.term-check.om2.term-check.om3.term-check&p=follower-read",
			analysis.Ending{Outcome: analysis.Healed, Sign: analysis.Bad, Limit: "limit-follower"},
		},
		{"hdds-16804?p=limit", analysis.Ending{Outcome: analysis.Healed, Sign: analysis.Bad, Limit: "limit"}},
		{"hdds-16804?v=kinds.ec&p=report", analysis.Ending{Outcome: analysis.Unfit, Fitting: "report-ec"}},
		{
			"hdds-16804?v=d1.term-in-key&p=shortest",
			analysis.Ending{Outcome: analysis.Well, Rejected: "two reconciliations of one container can run at once"},
		},
		{"hdds-16810?p=patched-b", analysis.Ending{Outcome: analysis.Well}}, // only the budget is used up
		{"hdds-16810?p=limit-tree-race", analysis.Ending{Outcome: analysis.Harm, Sign: analysis.Bad, Limit: "limit-tree-race"}},
		{"hdds-17458?v=om1.wait.om2.wait.install.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.in1-2", analysis.Ending{Outcome: analysis.Well, MissesBug: true}}, // om2 skips the entry
		{allCapped + "&p=b-min", analysis.Ending{Outcome: analysis.Harm, Sign: analysis.Bad, Limit: "limit-order"}},
		// Only the patch fails here, and this version does not act.
		{"hdds-13086?p=turns", analysis.Ending{Outcome: analysis.Well, MissesBug: true}},
		{"hdds-16810?p=gone", analysis.Ending{Outcome: analysis.Harm, Sign: analysis.Bad, Limit: "gone"}},
	} {
		got := account(t, c.link).RunEnding()
		got.Text = ""
		got.Step = 0
		got.Conclusion = analysis.Conclusion{}
		if got != c.want {
			t.Errorf("%s ends %#v, want %#v", c.link, got, c.want)
		}
	}
}

func TestEmptyRunsGiveTheOutlook(t *testing.T) {
	for _, s := range reports() {
		setup, _, _ := s.Preset(engine.ReportPresetName)
		e := accountOf(setup, nil).Judge(false).Boxes[0].Ending
		if e.Outlook == nil {
			t.Errorf("%s: the empty run ends %q, want an outlook", s.ID, e)
			continue
		}
		if e.Outlook.Harm != analysis.HarmPossible {
			t.Errorf("%s: the empty run has the outlook %q, want %q", s.ID, e.Outlook.Harm, analysis.HarmPossible)
		}
		if e.Sign != analysis.Warning {
			t.Errorf("%s: the empty run ends %q, want the sign %s", s.ID, e, analysis.Warning)
		}
	}
}

func TestEachKnownLimitIsRecognized(t *testing.T) {
	for _, s := range reports() {
		for _, p := range s.Presets {
			if !p.IsLimit() {
				continue
			}
			f, _ := predict(t, s.ID+"?p="+p.Name)
			if f.Marks.Harm > f.Own {
				f = f.Searched()
			}
			e := f.Ending(nil)
			failsAsAnother := e.Sign == analysis.Bad && e.Limit != p.Name
			if failsAsAnother && accountOf(f.Setup, nil).UnderRole(engine.SetupPatched).At.Setup == f.Setup {
				t.Errorf("%s: the patched run ends %q as a case of the limitation %q, want %q", s.ID, e, e.Limit, p.Name)
			}
		}
	}
}

func TestUsedUpBudgetBlamesNobody(t *testing.T) {
	f := searched(t, "hdds-16810?p=patched-b")
	last := f.Trace.Len()
	if f.Stop != analysis.OutOfBudget {
		t.Errorf("Stop = %q, want %q", f.Stop, analysis.OutOfBudget)
	}
	if f.Marks.Harm >= 0 {
		t.Errorf("the run fails at step %d, want no failure", f.Marks.Harm)
	}
	if got := f.Sign(last); got != analysis.NoSign {
		t.Errorf("the last step has the sign %q, want none", got)
	}
	if f.Line(last) == "" {
		t.Error("the last step has an empty line, want a sentence")
	}
	f = searched(t, "hdds-16810?v=commands.2&p=patched-b")
	if f.Stop != analysis.AtRest || f.End != analysis.Harm {
		t.Errorf("with a second command the low BCSID remains: Stop = %q, End = %q, want %q, %q", f.Stop, f.End, analysis.AtRest, analysis.Harm)
	}
}

func TestReplicasRightlyDiffer(t *testing.T) {
	f := searched(t, "hdds-16810?p=patched")
	if last := f.Trace.Len(); f.DiffersRightly(0) || !f.DiffersRightly(last) || f.Sign(last) != analysis.Good {
		t.Errorf("DiffersRightly is %v at the start and %v at the end, with the sign %q, want false, true and %q",
			f.DiffersRightly(0), f.DiffersRightly(last), f.Sign(last), analysis.Good)
	}
}

func TestCheapLevelClaimsNothing(t *testing.T) {
	f, step := predict(t, "hdds-16804?v=containers.1.sends.2&e=s1-1-r.dp1.fo2.s1-1-r.dp1")
	setup, _ := analysis.Counterpart(f.Setup)
	patched := analysis.Predict(nil, setup, f.Schedule[:f.Own])
	f.Searched()
	if !f.IsPending {
		t.Error("before the search: IsPending = false, want true")
	}
	if f.IsKnown(step) {
		t.Errorf("before the search: IsKnown(%d) = true, want false", step)
	}
	if got := f.At(step); got != analysis.Well {
		t.Errorf("before the search: At(%d) = %q, want %q", step, got, analysis.Well)
	}
	if f.Marks.Decided >= 0 {
		t.Errorf("before the search: Marks.Decided = %d, want no step", f.Marks.Decided)
	}
	for _, e := range []analysis.Ending{f.Ending(patched), patched.Ending(f)} {
		if !e.IsPending || e.Sign != analysis.NoSign {
			t.Errorf("before the search: the ending %q has IsPending = %v, want a pending ending without a sign", e, e.IsPending)
		}
	}
}

// TestSteppingIntoTheTail also switches the version after each step, and back.
func TestSteppingIntoTheTail(t *testing.T) {
	for _, s := range reports() {
		shipped, report, _ := s.Preset(engine.ReportPresetName)
		patched, _ := analysis.Counterpart(shipped)
		machines := map[engine.Setup]engine.Machine{}
		replay := func(u engine.Setup, schedule engine.Schedule) engine.Trace {
			if machines[u] == nil {
				machines[u] = u.Machine()
			}
			return engine.Replay(machines[u], schedule)
		}
		for _, pair := range [][2]engine.Setup{{shipped, patched}, {patched, shipped}} {
			first := analysis.Predict(replay, pair[0], report).Searched()
			other := analysis.Predict(replay, pair[1], report).Searched()
			for k := first.Own + 1; k <= first.Trace.Len(); k++ {
				f := analysis.Predict(replay, pair[0], first.Schedule[:k]).Searched()
				switched := analysis.Predict(replay, pair[1], first.Schedule[:k]).Searched()
				where := fmt.Sprintf("%s, %s, after stepping to %d", s.ID, pair[0].Words(), k)
				if !slices.Equal(f.Schedule, first.Schedule) {
					t.Errorf("%s: the schedule is %s, want %s as before", where, s.Codes(f.Schedule), s.Codes(first.Schedule))
				}
				if f.Marks != first.Marks {
					t.Errorf("%s: the marks are %+v, want %+v as before", where, f.Marks, first.Marks)
				}
				ending := f.Ending(switched)
				if want := first.Ending(other); ending != want {
					t.Errorf("%s: the ending is\n%#v, want as before\n%#v", where, ending, want)
				}
				otherEnding := switched.Ending(f)
				if want := other.Ending(first); otherEnding != want {
					t.Errorf("%s: the other version's ending is\n%#v, want as before\n%#v", where, otherEnding, want)
				}
				if switched.Marks.Unfit >= 0 {
					t.Errorf("%s: step %d is infeasible in the other version, want every step to happen", where, switched.Marks.Unfit)
				}
			}
		}
	}
}

func TestStepOfAThirdVersionFits(t *testing.T) {
	if f := searched(t, "hdds-16804?v=d1.shipped&p=before-7620"); f.Trace.Steps[f.Own].Happened() || f.End != analysis.Well {
		t.Errorf("the run ends %q, and its last step is skipped because %q, want %q and a skipped step",
			f.End, f.Trace.Steps[f.Own].Reason, analysis.Well)
	}
}

func TestSkippedStepSaysWhatHappensInstead(t *testing.T) {
	for link, want := range map[string]string{
		allCapped + "&p=report&k=12":                                        "d3 ends its round",
		"hdds-17458?v=om1.wait.om2.wait&p=report":                           "om2 still waits",
		"hdds-16832?v=a.add-always.b.add-always.c.add-always&p=report&k=53": "om1 has downloaded the checkpoint",
	} {
		if f, step := predict(t, link); !strings.HasPrefix(f.Headline(step), want) {
			t.Errorf("%s: %q, want it to begin with %q", link, f.Headline(step), want)
		}
	}
}

func TestEndingNamesTheGravestHarm(t *testing.T) {
	f := searched(t, "hdds-16092?p=lost-blocks")
	if got := f.RuleAt(f.Marks.Harm); got != "agreement" {
		t.Errorf("the property at the first failure is %q, want agreement", got)
	}
	if got := f.RuleAt(f.Own); got != "blocks-kept" {
		t.Errorf("the property at the last step is %q, want blocks-kept", got)
	}
	if got := f.Ending(nil).Text; !strings.Contains(got, "blocks") {
		t.Errorf("the ending is %q, want it to mention the blocks", got)
	}
}
