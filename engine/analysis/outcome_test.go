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
	"interleave/engine/verdict"
	"interleave/scenarios"
)

var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// extend returns the cheap extended run of a link like "hdds-17458?p=report", and the step that it shows.
func extend(t *testing.T, link string) (*analysis.ExtendedRun, int) {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	a, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil || a.Unknown != nil {
		t.Fatalf("parsing %s gives the error %v and the unknown events %v, want neither", link, err, a.Unknown)
	}
	return analysis.Extend(nil, a.Setup, a.Schedule), a.Step
}

func searched(t *testing.T, link string) *analysis.ExtendedRun {
	t.Helper()
	f, _ := extend(t, link)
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
		{"hdds-17458?p=report&k=14", analysis.Well, analysis.Failed},
		{"hdds-17458?p=report&k=15", analysis.Failed, analysis.Failed},
		{"hdds-17458?p=reverse", analysis.Healed, analysis.Healed},
		{"hdds-17458?p=reverse-again", analysis.Failed, analysis.Failed},
		{"hdds-17458?p=install", analysis.Healed, analysis.Healed},
		{"hdds-17458?p=create-bucket", analysis.Failed, analysis.Failed},
		{"hdds-17458?p=limit-paused", analysis.Well, analysis.Well}, // it only waits for the reader
		{"hdds-17458?v=om1.wait.om2.wait&p=report", analysis.Well, analysis.Well},
		{"hdds-17458?v=om1.wait.om2.wait&p=as-run&k=19", analysis.Well, analysis.Well},
		{"hdds-17458?e=a2.a2.a2.a2", analysis.Dormant, analysis.Open},
		{"hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.a2", analysis.Dormant, analysis.Dormant},
		{rejected17458 + "&e=a1.a1.a1.a1.a2.a2.a2.a2", analysis.Decided, analysis.Failed},
		{"hdds-17579?p=report&k=22", analysis.Dormant, analysis.Healed},
		{"hdds-17579?p=report&k=26", analysis.Failed, analysis.Healed},
		{"hdds-17579?p=report", analysis.Healed, analysis.Healed},
		{"hdds-17579?p=admission", analysis.Failed, analysis.Failed},
		{"hdds-16832?p=report&k=7", analysis.Dormant, analysis.Failed},
		{"hdds-16832?p=report&k=52", analysis.Failed, analysis.Failed},
		{"hdds-16832?p=report&k=53", analysis.Failed, analysis.Failed},
		{"hdds-16832?p=control&k=7", analysis.Dormant, analysis.Dormant},
		{"hdds-16832?p=control", analysis.Dormant, analysis.Dormant},
		{"hdds-16832?p=restart", analysis.Healed, analysis.Healed},
		{"hdds-16832?p=limit&k=52", analysis.Failed, analysis.Failed},
		{"hdds-16832?p=limit-waiting", analysis.Decided, analysis.Failed},
		{"hdds-16832?p=null-check", analysis.Decided, analysis.Failed},
		{"hdds-16804?p=report&k=54", analysis.Well, analysis.Failed},
		{"hdds-16804?p=report&k=55", analysis.Decided, analysis.Failed},
		{"hdds-16804?v=containers.1.sends.2&e=s1-1-r.dp1.fo2.s1-1-r.dp1", analysis.Decided, analysis.Failed},
		{"hdds-16804?p=asked-again", analysis.Healed, analysis.Healed},
		{"hdds-16804?v=kinds.ec&p=report", analysis.Unfit, analysis.Unfit},
		{"hdds-16804?v=net.queue&p=report", analysis.Unfit, analysis.Unfit},
		{"hdds-16810?p=report&k=7", analysis.Well, analysis.Failed},
		{"hdds-16810?p=report&k=8", analysis.Decided, analysis.Failed},
		{"hdds-16810?v=d2-start.2&p=report", analysis.Unfit, analysis.Unfit},
		{"hdds-16810?p=patched&e=st1-2-3.f1-2.f1-3.sc1", analysis.Well, analysis.Well},
		{allCapped + "&e=st1-2-3.f1-2.f1-3.sc1&p=report", analysis.Well, analysis.Well},
		{"hdds-16810?p=patched-b", analysis.Well, analysis.Well},
		{"hdds-16810?p=limit", analysis.Failed, analysis.Failed},
		{"hdds-16810?p=limit-failed-once", analysis.Decided, analysis.Failed},
		{allCapped + ".d1-start.4.d3-start.1.failures.1&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.ra2.wt2.sc2.st3-2-1.f3-2.rp3-2-1.wt3.f3-1.rp3-1-0.ra3.wt3.sc3", analysis.Decided, analysis.Failed},
		{"hdds-16092?p=gap", analysis.Dormant, analysis.Dormant},
		{"hdds-13086?p=patched", analysis.Decided, analysis.Failed},
		{"etcd-13766?p=report&k=10", analysis.Decided, analysis.Failed},
	} {
		f, step := extend(t, c.link)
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
		id                     string
		decided, failure, acts int
		unpatched, patched     string
	}{
		{
			id: "hdds-17458", decided: -1, failure: 15, acts: 15,
			unpatched: "✕ om2 keeps a bucket that om1 has deleted",
			patched:   "✓ om2 waits for its flush, then deletes the bucket",
		},
		{
			id: "hdds-17579", decided: -1, failure: 23, acts: 22,
			unpatched: "✕ A read misses an acknowledged write",
			patched:   "✓ om2 refuses the read until it has applied and flushed both writes",
		},
		{
			id: "hdds-16832", decided: 50, failure: 52, acts: 7,
			unpatched: "✕ om1 fails every install, and stays behind",
			patched:   "✓ om1 installs the checkpoint, and catches up",
		},
		{
			id: "hdds-16804", decided: 55, failure: 67, acts: 55,
			unpatched: "✕ c11 is requested twice, and never reconciled",
			patched:   "✓ d1 keeps the command, and reconciles c11",
		},
		{
			id: "hdds-16810", decided: 8, failure: 12, acts: 12,
			unpatched: "✕ d3 claims BCSID 4 without chunk 2",
			patched:   "✓ No healthy replica raises its BCSID past the damaged chunk",
		},
		{
			id: "hdds-13086", decided: -1, failure: 7, acts: 5,
			unpatched: "✕ d1 reconciles c1 twice at once",
			patched:   "✕ d1 does not ask its peer d4",
		},
		{
			id: "hdds-16092", decided: 11, failure: 16, acts: 12,
			unpatched: "✕ om1 applies a flushed entry again, and terminates",
			patched:   "✓ om1 keeps its transaction index, and restarts cleanly",
		},
		{
			id: "etcd-13766", decided: 10, failure: 13, acts: 9,
			unpatched: "✕ m2 skips entry 2, and loses key b",
			patched:   "✓ m2 applies entry 2 after its crash, and has every key",
		},
	} {
		unpatched := searched(t, c.id+"?p=report")
		setup, _ := analysis.Counterpart(unpatched.Setup)
		patched := analysis.Extend(nil, setup, unpatched.Schedule[:unpatched.Own]).Searched()
		var got []string
		for _, box := range verdict.OfEnding(result(t, c.id+"?p=report")).Boxes {
			got = append(got, string(box.Sign)+" "+box.Conclusion.String())
		}
		if want := []string{c.unpatched, c.patched}; !slices.Equal(got, want) {
			t.Errorf("%s ends %q, want %q", c.id, got, want)
		}
		marks := [3]int{unpatched.Marks.Decided, unpatched.Marks.Failure, patched.Marks.Acts}
		if want := [3]int{c.decided, c.failure, c.acts}; marks != want {
			t.Errorf("%s is bound to fail, fails and is patched at %v, want %v", c.id, marks, want)
		}
		why := unpatched.Why(unpatched.PropertyAt(0))
		for field, text := range map[string]string{"Cause": why.Cause, "Held": why.Held, "Harm": why.Failure, "Patch": why.Patch} {
			if text == "" {
				t.Errorf("%s: Why.%s is empty, want a sentence", c.id, field)
			}
		}
		if why.FailureStep != c.failure {
			t.Errorf("%s: Why.FailureStep = %d, want %d", c.id, why.FailureStep, c.failure)
		}
		from := unpatched.Escape.From
		if why.Deciding != from+1 {
			t.Errorf("%s: Why.Deciding = %d, want %d, the step after the escape leaves the run", c.id, why.Deciding, from+1)
		}
		escape := unpatched.Escape.Schedule
		if escape == nil {
			t.Errorf("%s has no escape, want a schedule that avoids the failure", c.id)
			continue
		}
		well := analysis.Extend(nil, unpatched.Setup, escape)
		if well.Marks.Failure >= 0 {
			t.Errorf("%s: the escape %v fails at step %d, want no failure", c.id, escape, well.Marks.Failure)
		}
		if well.Marks.Unfit >= 0 {
			t.Errorf("%s: the escape %v is infeasible at step %d, want every step to happen", c.id, escape, well.Marks.Unfit)
		}
		prefix := escape[:from]
		if want := unpatched.Schedule[:from]; !slices.Equal(prefix, want) {
			t.Errorf("%s: the escape begins with %v, want the report's first %d events %v", c.id, prefix, from, want)
		}
	}
}

func TestSignOfAnEnding(t *testing.T) {
	type ending struct {
		Outcome                  analysis.Outcome
		Sign                     analysis.Sign
		MissesBug                bool
		Limit, Fitting, Rejected string
	}
	for _, c := range []struct {
		link string
		want ending
	}{
		{"hdds-17458?v=om1.wait.om2.wait", ending{Outcome: analysis.Well, MissesBug: true}},
		{"hdds-17458?v=om1.wait.om2.wait&e=a2.a2.a2.a2", ending{Outcome: analysis.Well}}, // unpatched it is only open
		{"hdds-17458?e=a2.a2.a2.a2", ending{Outcome: analysis.Open, Sign: analysis.Warning}},
		{"hdds-17458?p=control", ending{Outcome: analysis.Well, MissesBug: true}},
		{"hdds-17458?p=limit-paused", ending{Outcome: analysis.Well}}, // it waits
		{"hdds-16832?p=control", ending{Outcome: analysis.Dormant, Sign: analysis.Warning}},
		{"hdds-16832?v=a.add-always.b.add-always.c.add-always&p=control", ending{Outcome: analysis.Well, Sign: analysis.Good}},
		{"hdds-16832?p=limit", ending{Outcome: analysis.Failed, Sign: analysis.Bad}}, // om1 has no patch
		{"hdds-16832?p=limit-waiting", ending{Outcome: analysis.Failed, Sign: analysis.Bad, Limit: "limit-waiting"}},
		{
			"hdds-17579?v=om1.term-check.om2.term-check.om3.term-check&p=follower-read",
			ending{Outcome: analysis.Healed, Sign: analysis.Bad, Limit: "limit-follower"},
		},
		{"hdds-16804?p=limit", ending{Outcome: analysis.Healed, Sign: analysis.Bad, Limit: "limit"}},
		{"hdds-16804?v=kinds.ec&p=report", ending{Outcome: analysis.Unfit, Fitting: "report-ec"}},
		{
			"hdds-16804?v=d1.term-in-key&p=shortest",
			ending{Outcome: analysis.Well, Sign: analysis.Warning, Rejected: "two reconciliations of one container can run at once"},
		},
		{"hdds-16810?p=patched-b", ending{Outcome: analysis.Well, Sign: analysis.Good}}, // the patch acts before a bound is reached
		{"hdds-16810?p=limit-tree-race", ending{Outcome: analysis.Failed, Sign: analysis.Bad, Limit: "limit-tree-race"}},
		{"hdds-17458?v=om1.wait.om2.wait.install.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.in1-2", ending{Outcome: analysis.Well, MissesBug: true}}, // om2 skips the entry
		{allCapped + "&p=b-min", ending{Outcome: analysis.Failed, Sign: analysis.Bad, Limit: "limit-order"}},
		// Only the patch fails here, and this version does not act.
		{"hdds-13086?p=turns", ending{Outcome: analysis.Well, MissesBug: true}},
		{"hdds-16810?p=gone", ending{Outcome: analysis.Failed, Sign: analysis.Bad, Limit: "gone"}},
	} {
		run := result(t, c.link)
		e := run.RunEnding()
		got := ending{e.Outcome, endingBox(run).Sign, e.MissesBug, e.Limit, e.Fitting, e.Rejected}
		if got != c.want {
			t.Errorf("%s ends %#v, want %#v", c.link, got, c.want)
		}
	}
}

func TestEmptyRunsGiveTheOutlook(t *testing.T) {
	for _, s := range reports() {
		setup, _, _ := s.Preset(engine.ReportPresetName)
		e := verdict.Of(resultOf(setup, nil)).Boxes[0]
		if e.Outlook == nil {
			t.Errorf("%s: the empty run ends %q, want an outlook", s.ID, e)
			continue
		}
		if e.Outlook.Failure != analysis.FailurePossible {
			t.Errorf("%s: the empty run has the outlook %q, want %q", s.ID, e.Outlook.Failure, analysis.FailurePossible)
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
			f, _ := extend(t, s.ID+"?p="+p.Name)
			if f.Marks.Failure > f.Own {
				f = f.Searched()
			}
			e := f.Ending(nil)
			failsAsAnother := e.Conclusion.Kind == analysis.RunFails && e.Limit != p.Name
			if failsAsAnother && resultOf(f.Setup, nil).UnderRole(engine.SetupPatched).At.Setup == f.Setup {
				t.Errorf("%s: the patched run ends %q as a case of the limitation %q, want %q", s.ID, e, e.Limit, p.Name)
			}
		}
	}
}

func TestUsedUpBoundBlamesNobody(t *testing.T) {
	f := searched(t, "hdds-16810?p=patched-b")
	last := f.Trace.Len()
	if f.Stop != analysis.AtModelBound {
		t.Errorf("Stop = %q, want %q", f.Stop, analysis.AtModelBound)
	}
	if f.Marks.Failure >= 0 {
		t.Errorf("the run fails at step %d, want no failure", f.Marks.Failure)
	}
	if got := f.Sign(last); got != analysis.NoSign {
		t.Errorf("the last step has the sign %q, want none", got)
	}
	if f.Line(last) == "" {
		t.Error("the last step has an empty line, want a sentence")
	}
	f = searched(t, "hdds-16810?v=commands.2&p=patched-b")
	if f.Stop != analysis.AtRest || f.End != analysis.Failed {
		t.Errorf("with a second command the low BCSID remains: Stop = %q, End = %q, want %q, %q", f.Stop, f.End, analysis.AtRest, analysis.Failed)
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
	f, step := extend(t, "hdds-16804?v=containers.1.sends.2&e=s1-1-r.dp1.fo2.s1-1-r.dp1")
	setup, _ := analysis.Counterpart(f.Setup)
	patched := analysis.Extend(nil, setup, f.Schedule[:f.Own])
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
		if !e.IsPending {
			t.Errorf("before the search: the ending %q is final, want it pending", e.Conclusion)
		}
	}
}

// TestSteppingIntoTheTail also switches the version after each step, and back.
func TestSteppingIntoTheTail(t *testing.T) {
	for _, s := range reports() {
		unpatched, report, _ := s.Preset(engine.ReportPresetName)
		patched, _ := analysis.Counterpart(unpatched)
		machines := map[engine.Setup]engine.Machine{}
		replay := func(u engine.Setup, schedule engine.Schedule) engine.Trace {
			if machines[u] == nil {
				machines[u] = u.Machine()
			}
			return engine.Replay(machines[u], schedule)
		}
		for _, pair := range [][2]engine.Setup{{unpatched, patched}, {patched, unpatched}} {
			first := analysis.Extend(replay, pair[0], report).Searched()
			other := analysis.Extend(replay, pair[1], report).Searched()
			for k := first.Own + 1; k <= first.Trace.Len(); k++ {
				f := analysis.Extend(replay, pair[0], first.Schedule[:k]).Searched()
				switched := analysis.Extend(replay, pair[1], first.Schedule[:k]).Searched()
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
		if f, step := extend(t, link); !strings.HasPrefix(f.Headline(step), want) {
			t.Errorf("%s: %q, want it to begin with %q", link, f.Headline(step), want)
		}
	}
}

func TestEndingNamesTheGravestFailure(t *testing.T) {
	f := searched(t, "hdds-16092?p=lost-blocks")
	if got := f.PropertyAt(f.Marks.Failure); got != "agreement" {
		t.Errorf("the property at the first failure is %q, want agreement", got)
	}
	if got := f.PropertyAt(f.Own); got != "blocks-kept" {
		t.Errorf("the property at the last step is %q, want blocks-kept", got)
	}
	if got := f.Ending(nil).Conclusion.String(); !strings.Contains(got, "blocks") {
		t.Errorf("the ending is %q, want it to mention the blocks", got)
	}
}
