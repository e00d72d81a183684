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
	return withSearches(f)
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
		{"hdds-17458?p=report&k=14", analysis.OK, analysis.Failed},
		{"hdds-17458?p=report&k=15", analysis.Failed, analysis.Failed},
		{"hdds-17458?p=reverse", analysis.Recovered, analysis.Recovered},
		{"hdds-17458?p=reverse-again", analysis.Failed, analysis.Failed},
		{"hdds-17458?p=install", analysis.Recovered, analysis.Recovered},
		{"hdds-17458?p=create-bucket", analysis.Failed, analysis.Failed},
		{"hdds-17458?p=limit-paused", analysis.OK, analysis.OK}, // it only waits for the reader
		{"hdds-17458?v=om1.wait.om2.wait&p=report", analysis.OK, analysis.OK},
		{"hdds-17458?v=om1.wait.om2.wait&p=as-run&k=19", analysis.OK, analysis.OK},
		{"hdds-17458?e=a2.a2.a2.a2", analysis.Latent, analysis.Open},
		{"hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.a2", analysis.Latent, analysis.Latent},
		{rejected17458 + "&e=a1.a1.a1.a1.a2.a2.a2.a2", analysis.Inevitable, analysis.Failed},
		{"hdds-17579?p=report&k=22", analysis.Latent, analysis.Recovered},
		{"hdds-17579?p=report&k=26", analysis.Failed, analysis.Recovered},
		{"hdds-17579?p=report", analysis.Recovered, analysis.Recovered},
		{"hdds-17579?p=admission", analysis.Failed, analysis.Failed},
		{"hdds-16832?p=report&k=7", analysis.Latent, analysis.Failed},
		{"hdds-16832?p=report&k=52", analysis.Failed, analysis.Failed},
		{"hdds-16832?p=report&k=53", analysis.Failed, analysis.Failed},
		{"hdds-16832?p=control&k=7", analysis.Latent, analysis.Latent},
		{"hdds-16832?p=control", analysis.Latent, analysis.Latent},
		{"hdds-16832?p=restart", analysis.Recovered, analysis.Recovered},
		{"hdds-16832?p=limit&k=52", analysis.Failed, analysis.Failed},
		{"hdds-16832?p=limit-waiting", analysis.Inevitable, analysis.Failed},
		{"hdds-16832?p=null-check", analysis.Inevitable, analysis.Failed},
		{"hdds-16804?p=report&k=54", analysis.OK, analysis.Failed},
		{"hdds-16804?p=report&k=55", analysis.Inevitable, analysis.Failed},
		{"hdds-16804?v=containers.1.sends.2&e=s1-1-r.dp1.fo2.s1-1-r.dp1", analysis.Inevitable, analysis.Failed},
		{"hdds-16804?p=asked-again", analysis.Recovered, analysis.Recovered},
		{"hdds-16804?v=kinds.ec&p=report", analysis.Infeasible, analysis.Infeasible},
		{"hdds-16804?v=net.queue&p=report", analysis.Infeasible, analysis.Infeasible},
		{"hdds-16810?p=report&k=7", analysis.OK, analysis.Failed},
		{"hdds-16810?p=report&k=8", analysis.Inevitable, analysis.Failed},
		{"hdds-16810?v=d2-start.2&p=report", analysis.Infeasible, analysis.Infeasible},
		{"hdds-16810?p=patched&e=st1-2-3.f1-2.f1-3.sc1", analysis.OK, analysis.OK},
		{allCapped + "&e=st1-2-3.f1-2.f1-3.sc1&p=report", analysis.OK, analysis.OK},
		{"hdds-16810?p=patched-b", analysis.OK, analysis.OK},
		{"hdds-16810?p=limit", analysis.Failed, analysis.Failed},
		{"hdds-16810?p=limit-failed-once", analysis.Inevitable, analysis.Failed},
		{allCapped + ".d1-start.4.d3-start.1.failures.1&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.ra2.wt2.sc2.st3-2-1.f3-2.rp3-2-1.wt3.f3-1.rp3-1-0.ra3.wt3.sc3", analysis.Inevitable, analysis.Failed},
		{"hdds-16092?p=gap", analysis.Latent, analysis.Latent},
		{"hdds-13086?p=patched", analysis.Inevitable, analysis.Failed},
		{"etcd-13766?p=report&k=10", analysis.Inevitable, analysis.Failed},
	} {
		f, step := extend(t, c.link)
		f = withSearches(f)
		if f.OutcomeAt(step) != c.now || f.End != c.end {
			t.Errorf("%s is %s and ends %s, want %s and %s", c.link, f.OutcomeAt(step), f.End, c.now, c.end)
		}
		if f.Sign(step) == analysis.Good && c.now != analysis.OK {
			t.Errorf("%s has a tick, want none for the outcome %q", c.link, c.now)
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
			if f.Landmarks.Failure > f.StepsBeforeTail {
				f = withSearches(f)
			}
			e := f.Ending(nil)
			failsAsAnother := e.Conclusion.Kind == analysis.RunFails && e.Limit != p.Name
			if failsAsAnother && resultOf(f.Setup, nil).WithRole(engine.SetupPatched).Address.Setup == f.Setup {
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
	if f.Landmarks.Failure >= 0 {
		t.Errorf("the run fails at step %d, want no failure", f.Landmarks.Failure)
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
	setup, _ := counterpart(f.Setup)
	patched := analysis.Extend(nil, setup, f.Schedule[:f.StepsBeforeTail])
	withSearches(f)
	if !f.IsPending {
		t.Error("before the search: IsPending = false, want true")
	}
	if f.IsKnown(step) {
		t.Errorf("before the search: IsKnown(%d) = true, want false", step)
	}
	if got := f.OutcomeAt(step); got != analysis.OK {
		t.Errorf("before the search: At(%d) = %q, want %q", step, got, analysis.OK)
	}
	if f.Landmarks.Inevitable >= 0 {
		t.Errorf("before the search: Marks.Decided = %d, want no step", f.Landmarks.Inevitable)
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
		patched, _ := counterpart(unpatched)
		machines := map[engine.Setup]engine.Machine{}
		replay := func(u engine.Setup, schedule engine.Schedule) engine.Trace {
			if machines[u] == nil {
				machines[u] = u.Machine()
			}
			return engine.Replay(machines[u], schedule)
		}
		for _, pair := range [][2]engine.Setup{{unpatched, patched}, {patched, unpatched}} {
			first := withSearches(analysis.Extend(replay, pair[0], report))
			other := withSearches(analysis.Extend(replay, pair[1], report))
			for k := first.StepsBeforeTail + 1; k <= first.Trace.Len(); k++ {
				f := withSearches(analysis.Extend(replay, pair[0], first.Schedule[:k]))
				switched := withSearches(analysis.Extend(replay, pair[1], first.Schedule[:k]))
				where := fmt.Sprintf("%s, %s, after stepping to %d", s.ID, pair[0].Label(), k)
				if !slices.Equal(f.Schedule, first.Schedule) {
					t.Errorf("%s: the schedule is %s, want %s as before", where, s.Codes(f.Schedule), s.Codes(first.Schedule))
				}
				if f.Landmarks != first.Landmarks {
					t.Errorf("%s: the marks are %+v, want %+v as before", where, f.Landmarks, first.Landmarks)
				}
				ending := f.Ending(switched)
				if want := first.Ending(other); ending != want {
					t.Errorf("%s: the ending is\n%#v, want as before\n%#v", where, ending, want)
				}
				otherEnding := switched.Ending(f)
				if want := other.Ending(first); otherEnding != want {
					t.Errorf("%s: the other version's ending is\n%#v, want as before\n%#v", where, otherEnding, want)
				}
				if switched.Landmarks.Infeasible >= 0 {
					t.Errorf("%s: step %d is infeasible in the other version, want every step to happen", where, switched.Landmarks.Infeasible)
				}
			}
		}
	}
}

func TestStepOfAThirdVersionFits(t *testing.T) {
	if f := searched(t, "hdds-16804?v=d1.shipped&p=before-7620"); f.Trace.Steps[f.StepsBeforeTail].Happened() || f.End != analysis.OK {
		t.Errorf("the run ends %q, and its last step is skipped because %q, want %q and a skipped step",
			f.End, f.Trace.Steps[f.StepsBeforeTail].Reason, analysis.OK)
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
