package analysis_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
	"interleave/scenarios"
)

// TestAchievementAtBound uses schedule B of HDDS-16810, whose commands end before the replicas converge.
func TestAchievementAtBound(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-16810")
	unpatched, schedule, _ := s.Preset("b")
	for versions, want := range map[string]string{
		"d*=cap":       "d3 keeps BCSID 1, and claims only chunks that it has",
		"d*=cap-never": "", // the ticket rejects it
	} {
		setup, err := unpatched.Read(versions)
		if err != nil {
			t.Fatal(err)
		}
		e := endingBox(analysis.Analyze(nil, address.Of(s, setup, schedule)))
		if e.Conclusion.Achieved != want || e.Conclusion.Caveat != analysis.BoundReached || (e.Sign == analysis.Good) != (want != "") {
			t.Errorf("with %s the ending is %+v, want the achievement %q at a bound, and a tick only with one", versions, e, want)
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
		setup, _ := counterpart(unpatched.Setup)
		patched := withSearches(analysis.Extend(nil, setup, unpatched.Schedule[:unpatched.StepsBeforeTail]))
		var got []string
		for _, box := range verdict.OfEnding(result(t, c.id+"?p=report")).Boxes {
			got = append(got, string(box.Sign)+" "+box.Conclusion.String())
		}
		if want := []string{c.unpatched, c.patched}; !slices.Equal(got, want) {
			t.Errorf("%s ends %q, want %q", c.id, got, want)
		}
		marks := [3]int{unpatched.Landmarks.Inevitable, unpatched.Landmarks.Failure, patched.Landmarks.Acts}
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
		if well.Landmarks.Failure >= 0 {
			t.Errorf("%s: the escape %v fails at step %d, want no failure", c.id, escape, well.Landmarks.Failure)
		}
		if well.Landmarks.Infeasible >= 0 {
			t.Errorf("%s: the escape %v is infeasible at step %d, want every step to happen", c.id, escape, well.Landmarks.Infeasible)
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
		{"hdds-17458?v=om1.wait.om2.wait", ending{Outcome: analysis.OK, MissesBug: true}},
		{"hdds-17458?v=om1.wait.om2.wait&e=a2.a2.a2.a2", ending{Outcome: analysis.OK}}, // unpatched it is only open
		{"hdds-17458?e=a2.a2.a2.a2", ending{Outcome: analysis.Open, Sign: analysis.Warning}},
		{"hdds-17458?p=control", ending{Outcome: analysis.OK, MissesBug: true}},
		{"hdds-17458?p=limit-paused", ending{Outcome: analysis.OK}}, // it waits
		{"hdds-16832?p=control", ending{Outcome: analysis.Latent, Sign: analysis.Warning}},
		{"hdds-16832?v=a.add-always.b.add-always.c.add-always&p=control", ending{Outcome: analysis.OK, Sign: analysis.Good}},
		{"hdds-16832?p=limit", ending{Outcome: analysis.Failed, Sign: analysis.Bad}}, // om1 has no patch
		{"hdds-16832?p=limit-waiting", ending{Outcome: analysis.Failed, Sign: analysis.Bad, Limit: "limit-waiting"}},
		{
			"hdds-17579?v=om1.term-check.om2.term-check.om3.term-check&p=follower-read",
			ending{Outcome: analysis.Recovered, Sign: analysis.Bad, Limit: "limit-follower"},
		},
		{"hdds-16804?p=limit", ending{Outcome: analysis.Recovered, Sign: analysis.Bad, Limit: "limit"}},
		{"hdds-16804?v=kinds.ec&p=report", ending{Outcome: analysis.Infeasible, Fitting: "report-ec"}},
		{
			"hdds-16804?v=d1.term-in-key&p=shortest",
			ending{Outcome: analysis.OK, Sign: analysis.Warning, Rejected: "two reconciliations of one container can run at once"},
		},
		{"hdds-16810?p=patched-b", ending{Outcome: analysis.OK, Sign: analysis.Good}}, // the patch acts before a bound is reached
		{"hdds-16810?p=limit-tree-race", ending{Outcome: analysis.Failed, Sign: analysis.Bad, Limit: "limit-tree-race"}},
		{"hdds-17458?v=om1.wait.om2.wait.install.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.in1-2", ending{Outcome: analysis.OK, MissesBug: true}}, // om2 skips the entry
		{allCapped + "&p=b-min", ending{Outcome: analysis.Failed, Sign: analysis.Bad, Limit: "limit-order"}},
		// Only the patch fails here, and this version does not act.
		{"hdds-13086?p=turns", ending{Outcome: analysis.OK, MissesBug: true}},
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

func TestEndingNamesTheGravestFailure(t *testing.T) {
	f := searched(t, "hdds-16092?p=lost-blocks")
	if got := f.PropertyAt(f.Landmarks.Failure); got != "agreement" {
		t.Errorf("the property at the first failure is %q, want agreement", got)
	}
	if got := f.PropertyAt(f.StepsBeforeTail); got != "blocks-kept" {
		t.Errorf("the property at the last step is %q, want blocks-kept", got)
	}
	if got := f.Ending(nil).Conclusion.String(); !strings.Contains(got, "blocks") {
		t.Errorf("the ending is %q, want it to mention the blocks", got)
	}
}
