package analysis_test

import (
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
		t.Fatalf("%s: %v, unknown events %v", link, err, a.Unknown)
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
			t.Errorf("%s is green", c.link)
		}
	}
}

func TestEndingsOfTheReports(t *testing.T) {
	for _, c := range []struct {
		id                  string
		decided, harm, acts int
		shipped, patched    string
	}{
		{"hdds-17458", -1, 15, 15, "✕ om2 keeps a bucket that om1 has deleted", "✓ om2 waits for its flush, then deletes the bucket"},
		{"hdds-17579", -1, 23, 22, "✕ A read misses an acknowledged write", "✓ om2 refuses the read until it has applied and flushed both writes"},
		{"hdds-16832", 50, 52, 7, "✕ om1 fails every install, and stays behind", "✓ om1 installs the checkpoint, and catches up"},
		{"hdds-16804", 55, 67, 55, "✕ c11 is requested twice, and never reconciled", "✓ d1 keeps the command, and reconciles c11"},
		{"hdds-16810", 8, 12, 12, "✕ d3 claims BCSID 4 without chunk 2", "✓ No healthy replica raises its BCSID past the lost chunk"},
		{"hdds-13086", -1, 7, 5, "✕ d1 reconciles c1 twice at once", "✕ Only with the patch: d1 does not ask its peer d4"},
		{"hdds-16092", 11, 16, 12, "✕ om1 applies a flushed entry again, and terminates", "✓ om1 keeps its transaction index, and restarts cleanly"},
		{"etcd-13766", 10, 13, 9, "✕ m2 skips entry 2, and loses key b", "✓ m2 applies entry 2 after its crash, and has every key"},
	} {
		shipped := searched(t, c.id+"?p=report")
		setup, _ := analysis.Counterpart(shipped.Setup)
		patched := analysis.Predict(nil, setup, shipped.Schedule[:shipped.Own]).Searched()
		if got, want := []string{shipped.Ending(patched).String(), patched.Ending(shipped).String()}, []string{c.shipped, c.patched}; !slices.Equal(got, want) {
			t.Errorf("%s ends %q, want %q", c.id, got, want)
		}
		if got, want := [3]int{shipped.Marks.Decided, shipped.Marks.Harm, patched.Marks.Acts}, [3]int{c.decided, c.harm, c.acts}; got != want {
			t.Errorf("%s is decided, does harm and is patched at %v, want %v", c.id, got, want)
		}
		why := shipped.Why(shipped.RuleAt(0))
		if why.Cause == "" || why.Held == "" || why.Harm == "" || why.Patch == "" || why.HarmStep != c.harm || why.Deciding != shipped.Escape.From+1 {
			t.Errorf("%s: incomplete or wrong: %+v, with an escape from step %d", c.id, why, shipped.Escape.From)
		}
		from := shipped.Escape.From
		escape := shipped.Escape.Schedule
		if well := analysis.Predict(nil, shipped.Setup, escape); escape == nil || well.Marks.Harm >= 0 || well.Marks.Unfit >= 0 || !slices.Equal(escape[:from], shipped.Schedule[:from]) {
			t.Errorf("%s: %v from step %d is no order that ends well", c.id, escape, from)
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
		{"hdds-17579?v=om1.term-check.om2.term-check.om3.term-check&p=follower-read", analysis.Ending{Outcome: analysis.Healed, Sign: analysis.Bad, Limit: "limit-follower"}},
		{"hdds-16804?p=limit", analysis.Ending{Outcome: analysis.Healed, Sign: analysis.Bad, Limit: "limit"}},
		{"hdds-16804?v=kinds.ec&p=report", analysis.Ending{Outcome: analysis.Unfit, Fitting: "report-ec"}},
		{"hdds-16804?v=d1.term-in-key&p=shortest", analysis.Ending{Outcome: analysis.Well, Rejected: "two reconciliations of one container can run at once"}},
		{"hdds-16810?p=patched-b", analysis.Ending{Outcome: analysis.Well}}, // only the budget is used up
		{"hdds-16810?p=limit-tree-race", analysis.Ending{Outcome: analysis.Harm, Sign: analysis.Bad, Limit: "limit-tree-race"}},
		{"hdds-17458?v=om1.wait.om2.wait.install.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.in1-2", analysis.Ending{Outcome: analysis.Well, MissesBug: true}}, // om2 skips the entry
		{allCapped + "&p=b-min", analysis.Ending{Outcome: analysis.Harm, Sign: analysis.Bad, Limit: "limit-order"}},
		{"hdds-13086?p=turns", analysis.Ending{Outcome: analysis.Well, MissesBug: true}}, // only the patch fails here, and this version does not act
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
		if e := accountOf(setup, nil).Judge(false).Boxes[0].Ending; e.Outlook == nil || e.Outlook.Harm != analysis.HarmPossible || e.Sign != analysis.Warning {
			t.Errorf("%s: the empty run ends %s", s.ID, e)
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
			if e := f.Ending(nil); e.Sign == analysis.Bad && e.Limit != p.Name && accountOf(f.Setup, nil).UnderRole(engine.SetupPatched).At.Setup == f.Setup {
				t.Errorf("%s: %s ends %q, as a case of %q", s.ID, p.Name, e, e.Limit)
			}
		}
	}
}

func TestUsedUpBudgetBlamesNobody(t *testing.T) {
	f := searched(t, "hdds-16810?p=patched-b")
	last := f.Trace.Len()
	if f.Stop != analysis.OutOfBudget || f.Marks.Harm >= 0 || f.Sign(last) != analysis.NoSign || f.Line(last) == "" {
		t.Errorf("it stops by %s, with harm at %d and %q %q", f.Stop, f.Marks.Harm, f.Sign(last), f.Line(last))
	}
	f = searched(t, "hdds-16810?v=commands.2&p=patched-b")
	if f.Stop != analysis.AtRest || f.End != analysis.Harm {
		t.Errorf("with a second command the low BCSID remains, but it stops by %s and ends %s", f.Stop, f.End)
	}
}

func TestReplicasRightlyDiffer(t *testing.T) {
	f := searched(t, "hdds-16810?p=patched")
	if last := f.Trace.Len(); f.DiffersRightly(0) || !f.DiffersRightly(last) || f.Sign(last) != analysis.Good {
		t.Errorf("rightly at the start: %v, in the end: %v, with %q", f.DiffersRightly(0), f.DiffersRightly(last), f.Sign(last))
	}
}

func TestCheapLevelClaimsNothing(t *testing.T) {
	f, step := predict(t, "hdds-16804?v=containers.1.sends.2&e=s1-1-r.dp1.fo2.s1-1-r.dp1")
	setup, _ := analysis.Counterpart(f.Setup)
	patched := analysis.Predict(nil, setup, f.Schedule[:f.Own])
	f.Searched()
	if !f.IsPending || f.IsKnown(step) || f.At(step) != analysis.Well || f.Marks.Decided >= 0 {
		t.Errorf("before the search the step is %s, known: %v", f.At(step), f.IsKnown(step))
	}
	for _, e := range []analysis.Ending{f.Ending(patched), patched.Ending(f)} {
		if !e.IsPending || e.Sign != analysis.NoSign {
			t.Errorf("before the search an ending is %#v", e)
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
				if !slices.Equal(f.Schedule, first.Schedule) || f.Marks != first.Marks || f.Ending(switched) != first.Ending(other) || switched.Ending(f) != other.Ending(first) {
					t.Errorf("%s, %s, at step %d: %s and %s after %s", s.ID, pair[0].Words(), k, f.Ending(switched), switched.Ending(f), s.Codes(f.Schedule[first.Own:]))
				}
				if switched.Marks.Unfit >= 0 {
					t.Errorf("%s: step %d of the tail of %s is unfit in the other version", s.ID, switched.Marks.Unfit, pair[0].Words())
				}
			}
		}
	}
}

func TestStepOfAThirdVersionFits(t *testing.T) {
	if f := searched(t, "hdds-16804?v=d1.shipped&p=before-7620"); f.Trace.Steps[f.Own].Happened() || f.End != analysis.Well {
		t.Errorf("the run ends %s, and its last step is skipped because %q", f.End, f.Trace.Steps[f.Own].Reason)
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
	if f := searched(t, "hdds-16092?p=lost-blocks"); f.RuleAt(f.Marks.Harm) != "agreement" || f.RuleAt(f.Own) != "blocks-kept" || !strings.Contains(f.Ending(nil).Text, "blocks") {
		t.Errorf("the rules are %s and %s, and it ends %s", f.RuleAt(f.Marks.Harm), f.RuleAt(f.Own), f.Ending(nil))
	}
}
