package scenarios_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore"
)

const (
	patched17579 = "hdds-17579?v=om1.term-check.om2.term-check"
	patched16810 = "hdds-16810?v=d1.cap.d2.cap.d3.cap"
)

// forecastOf returns the searched forecast of a link such as "hdds-17458?p=report".
func forecastOf(t *testing.T, reports []*engine.Scenario, link string) *analysis.Forecast {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	a, err := address.Parse(reports, "/s/"+id, query)
	if err != nil || a.Unknown != nil {
		t.Fatalf("%s: %v, unknown events %v", link, err, a.Unknown)
	}
	return analysis.Predict(nil, a.Setup, a.Schedule).Searched()
}

// TestCauseFollowsThePath has runs that break one rule in different ways. It wants a key word of the
// cause and of the patch, or no sentence for "".
func TestCauseFollowsThePath(t *testing.T) {
	reports := listed()
	for _, c := range []struct{ link, rule, cause, patch string }{
		{"hdds-17579?p=report", "fresh-default", "reports ready", "flushed all writes"},
		{patched17579 + ".lease.on.reads.no-hint&e=w1.r1-2.c1.h1.a1.el2.rd2-n", "fresh-no-hint", "local lease", "tries its local lease"},
		{"hdds-17579?v=reads.local-lease&e=w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.rd2-s", "fresh-local-lease", "reports ready", "flushed all writes"},
		{"hdds-17579?p=limit", "fresh-allow-follower", "startup entry as applied", "goes to Ratis"},
		{"hdds-17579?p=limit-single", "fresh-allow-follower", "commit index", "goes to Ratis"},
		{"hdds-17579?p=limit-terms", "fresh-leader-only", "startup entry as applied", "when the read arrives"},
		{"hdds-17579?p=stuck", "idle-leader-ready", "HDDS-10546", "adds that condition"},
		{"hdds-16810?p=report", "bcsid-held", "partly repaired", "Both datanodes"},
		{"hdds-16810?p=closed", "closed-complete", "partly repaired", "Both datanodes"},
		{"hdds-16810?p=release-b", "bcsid-held", "each block", "clean round"},
		{"hdds-16810?p=over-claim", "bcsid-held", "partly repaired", "Both datanodes"},
		{"hdds-16810?v=layout.suite.d1-start.4.failures.1&e=st2-1-3.f2-1.fr2-1-01", "no-read-of-hole", "committed at BCSID 0", "every version"},
		{"hdds-16810?v=d1-start.4.damage.on&e=dm1-01-x", "bcsid-good", "disk fault", "every version"},
		{"hdds-16810?p=limit-order", "bcsid-converges", "d2 has the highest block from the start, so it never pulls that block. d3 gets the highest block from d2", "holds d3 back"},
		{"hdds-16810?v=d1.adopt-healthy.d3.adopt-any.damage.on.scanner.on&e=st3-1-2.dm1-0-d.dm1-1-d.sc1.f3-1.ra3", "bcsid-held", "trees are equal", "HDDS-16011"},
		{patched16810 + ".d1-start.4.d2-start.b1-only&e=st2-1-3.f2-1.rp2-1-0.ra2.st3-2-1.f3-2.rp3-2-1.ra3", "bcsid-held", "old Merkle tree", "covers the chunk too"},
		{"hdds-16810?v=d1.adopt-any.d2.adopt-any.d3.adopt-any.d1-start.4&e=st3-1-2.f3-1.rp3-1-0.rp3-1-1.ra3.st2-3-1.f2-3.ra2", "bcsid-held", "d3 had chunk 1, but had not written", "HDDS-16011"},
		{"hdds-16810?v=d2.release.d1-start.4.failures.1.grain.round&e=fr2-1-0", "bcsid-held", "each block", "clean round"},
		{"hdds-16810?p=never", "bcsid-converges", "sends no BCSID", "does not cap"},
		{"hdds-16810?v=d2.cap.d3.cap.d3-start.2&e=st1-2-3.st2-1-3.f2-1", "bcsid-converges", "d2 gets the highest block in a round that is not clean", "limits a raise"},
		{"hdds-13086?v=d1.container-key&e=rq1.dp1.mv4.rq1.p1.rq1.x3.dp1.dp1.p1.f4", "no-lost-peer", "not end at step 7", "causes this"},
		{"hdds-17458?v=pause.on.guard.on&e=p1", "progress", "flush thread of om1", "every version"},
		{"hdds-17458?v=om1.cache-over-db.om2.cache-over-db&e=a1.a1.a1.a1", "state-agreement", "", ""},
		{"hdds-16804?p=limit", "no-expired-loss", "task expires", "same term"},
		{"hdds-16832?p=limit-waiting", "one-failure-tolerated", "next notification", "not the cause"},
		{"etcd-13766?v=m1.index-last.defrag.on&e=t1.w1.c1", "atomic", "after the unlock", "under the backend lock"},
		{"etcd-13766?v=m1.index-last.defrag.on&e=t1.w1.k1.d1", "atomic", "defragmentation", "3.5.6"},
		{"etcd-13766?v=m1.index-last.defrag.on&e=t1.w1.d1", "atomic", "after the unlock", "3.5.6"},
		{"kafka-kip-101?p=report", "durable", "one response late", "keeps its log"},
		{"kafka-kip-101?p=diverge", "agreement", "taken its offset", "keeps its log"},
		{"kafka-kip-101?p=limit", "agreement", "has not seen", "KIP-279"},
		{"kafka-kip-101?p=limit-fallback", "durable", "has no record", "2.0.1"},
	} {
		why := forecastOf(t, reports, c.link).Why(c.rule)
		fits := func(got, want string) bool { return strings.Contains(got, want) && (got == "") == (want == "") }
		if why.Rule != c.rule || !fits(why.Cause, c.cause) || !fits(why.Patch, c.patch) {
			t.Errorf("%s: want %q and %q in %+v", c.link, c.cause, c.patch, why)
		}
	}
}

// TestPresetsExplainThemselves wants the model's own cause and patch for the main rule of each preset.
func TestPresetsExplainThemselves(t *testing.T) {
	reports := listed()
	for _, s := range reports {
		for _, p := range s.Presets {
			setup, schedule, _ := s.Preset(p.Name)
			f := analysis.Predict(nil, setup, schedule)
			if why := f.Why(f.RuleAt(f.Trace.Len())); !s.Draft && why.Rule != "" && (why.Cause == "" || why.Patch == "") {
				t.Errorf("%s, %s: %+v", s.ID, p.Name, why)
			}
		}
	}
}

func TestLockstepFollowsAnAnswerInTwoSteps(t *testing.T) {
	const run = ".d1-start.gone-b0.grain.fine-2&e=st2-1-3.st1-2-3.st3-1-2"
	alone := forecastOf(t, listed(), patched16810+run)
	paired := forecastOf(t, listed(), patched16810+".lockstep.on"+run)
	if alone.End != analysis.Harm || paired.End != alone.End {
		t.Errorf("the run ends %s, but %s beside its twin", alone.End, paired.End)
	}
}

func TestReadWithoutAHintIsAKnownLimit(t *testing.T) {
	f := forecastOf(t, listed(), patched17579+".lease.on.reads.no-hint&e=w1.r1-2.c1.h1.a1.el2.rd2-n")
	if got := f.Ending(nil).Limit; got != "limit-no-hint" {
		t.Errorf("the limit is %q", got)
	}
}

func TestRandomRunsBlameNoVersionForABudget(t *testing.T) {
	setup, _ := engine.Find(listed(), "hdds-16810").Setup("patched d1-start=4 d2-start=4 failures=2")
	for _, usedUp := range []func(engine.State) string{nil, explore.UsedUp(setup)} {
		r := explore.Simulate(t.Context(), setup.Machine(), explore.SimulationOptions{Runs: 500, Seed: 1, MaxDepth: 20, Threads: 1, UsedUp: usedUp})
		a, _ := r.Answer("data-converges")
		if isExcused := usedUp != nil; a.Failed() == isExcused || (r.Simulation.OutOfBudget > 0) != isExcused {
			t.Errorf("with a budget: %v; %s", isExcused, r.Sentence(a))
		}
	}
}

// TestStallIsNotBlamedOnALackOfCommands has d3 stuck for good, while d2 has only used up its command.
func TestStallIsNotBlamedOnALackOfCommands(t *testing.T) {
	f := forecastOf(t, listed(), patched16810+".d1-start.4.d3-start.1.failures.2&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.ra2.wt2.sc2."+
		"st1-2-3.fr1-2-i.st3-2-1.f3-2.rp3-2-1.wt3.f3-1.rp3-1-0.ra3.wt3.sc3.f1-3.sc1")
	if line := f.Line(f.Trace.Len()); !strings.Contains(line, "d3") || strings.Contains(line, "d2") {
		t.Errorf("the verdict is %q", line)
	}
}

func TestEachHarmHasARisk(t *testing.T) {
	const longest = 32
	for _, s := range listed() {
		if s.Draft {
			continue
		}
		for _, named := range s.Setups {
			setup, _ := s.Named(named.Name)
			declared := map[string]engine.RuleEnding{}
			for _, r := range s.Ending(setup).Rules {
				declared[r.Name] = r
			}
			m := setup.Machine()
			for _, v := range m.Check(m.Start()) {
				r := declared[v.Property]
				if !r.IsCause && v.Kind != engine.KindReachable && (r.Risk == "" || utf8.RuneCountInString(r.Risk) > longest) {
					t.Fatalf("%s: the Risk of %s is %q: give its RuleEnding one of 1 to %d characters, such as \"a read can be stale\"", s.ID, v.Property, r.Risk, longest)
				}
			}
		}
	}
}

func TestTaskWaitsForAThreadOnlyIfAllAreBusy(t *testing.T) {
	reports := listed()
	for link, allBusy := range map[string]bool{"hdds-16804?p=report": true, "hdds-16804?v=threads.10&e=s1-1-r.dp1.fo2.s1-1-r.dp1": false} {
		if held := forecastOf(t, reports, link).Why("no-lost-command").Held; !strings.Contains(held, "old task") || strings.Contains(held, "for a thread") != allBusy {
			t.Errorf("%s: %q", link, held)
		}
	}
}

// TestPatchActsAtTheEndOfItsRound has a datanode that writes its tree before it would raise its BCSID.
func TestPatchActsAtTheEndOfItsRound(t *testing.T) {
	f := forecastOf(t, listed(), patched16810+".d3-raise.tree-first&e=st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.st3-2-1.f3-2.rp3-2-0.rp3-2-1.wt3")
	if f.Marks.Acts != f.Own {
		t.Errorf("it acts at step %d, want %d: %s", f.Marks.Acts, f.Own, f.ActsLine())
	}
}

// TestDamageHealsOnlyByARepair has disk faults that a scan finds. That makes every rule hold again.
func TestDamageHealsOnlyByARepair(t *testing.T) {
	reports := listed()
	for link, want := range map[string]analysis.Outcome{
		"hdds-16810?v=d1-start.4.damage.on&e=dm1-11-m":                       analysis.Harm, // no other replica has the chunk
		"hdds-16810?v=d1-start.4.d2-start.4.damage.on&e=dm1-11-m":            analysis.Harm, // d1 has used its command before the scan
		"hdds-16810?v=d1-start.4.d2-start.4.commands.2.damage.on&e=dm1-11-m": analysis.Healed,
	} {
		f := forecastOf(t, reports, link)
		if last := f.Trace.Steps[f.Trace.Len()]; f.End != want || last.HasDefect() {
			t.Errorf("%s ends %s, want %s. A rule is still broken: %v", link, f.End, want, last.HasDefect())
		}
	}
}
