package main

import (
	"errors"
	"io/fs"
	"maps"
	"slices"
	"sync/atomic"
	"testing"

	"interleave/engine"
)

// refutes reports whether some run of a recording differs from the machine that build returns for it.
// Other automatic events are not enough, because Ozone was not seen to take them.
func refutes(t *testing.T, s *suite, rec recording, build func(engine.Setup) (engine.Machine, error)) bool {
	t.Helper()
	return slices.ContainsFunc(rec.runs, func(n run) bool {
		differences := mustCompare(t, s, recording{runs: []run{n}}, build).unknown
		return slices.ContainsFunc(differences, func(d difference) bool { return d.key != automaticKey })
	})
}

// replacing returns the builder of machines in which each component with one version has another.
func replacing(s *suite, version, other string) func(engine.Setup) (engine.Machine, error) {
	return func(u engine.Setup) (engine.Machine, error) {
		changes := slices.DeleteFunc(s.componentVersions(u), func(a engine.Assignment) bool { return a.Choice != version })
		for i := range changes {
			changes[i].Choice = other
		}
		u, err := u.With(changes...)
		if err != nil {
			return nil, err
		}
		return u.Machine(), nil
	}
}

// TestOtherVersionsDisagree checks that the data tells each fix from the code without it, and from
// the other versions of the model. Many of those are the same fix with a fault.
func TestOtherVersionsDisagree(t *testing.T) {
	alike := map[string][]string{
		// These are other ways to the same values.
		"null-check": {"catch-all"}, "term-check": {"ratis2-ready"},
		// With the patch, the null check acts only if a snapshot overlaps a bootstrap, which no run has.
		"add-always": {"put-first", "add-always-null-check"},
		// These add fixes for reads that the one run with the follow-up lacks.
		"term-check-laf-reject": {"term-check-laf-reject-lease-fix", "all-four"},
	}
	eachRecording(t, allReports(), func(t *testing.T, s *suite, rec recording) {
		if !s.isPatched {
			if version := s.componentVersions(s.mustParseSetup(""))[0].Choice; !refutes(t, s, rec, replacing(s, version, s.patchVersion())) {
				t.Errorf("the data fits the model with %s, want a difference", s.patchVersion())
			}
			return
		}
		fixes := s.fixes
		if s.realFix != "" {
			fixes = []string{s.realFix}
		}
		for _, fix := range fixes {
			own := recording{runs: slices.DeleteFunc(slices.Clone(rec.runs), func(n run) bool {
				return !slices.ContainsFunc(s.componentVersions(s.mustParseSetup(n.setup)), func(a engine.Assignment) bool { return a.Choice == fix })
			})}
			for _, other := range s.scenario.Switches[0].Choices {
				want := other.Key != fix && !slices.Contains(alike[fix], other.Key)
				if got := other.Key != fix && refutes(t, s, own, replacing(s, fix, other.Key)); got != want {
					t.Errorf("the runs with %s refute the model with %s: %v, want %v", fix, other.Key, got, want)
				}
			}
		}
	})
}

// Each real fix has a run whose values rule out the model without that fix.
func TestRealFixesAreNeeded(t *testing.T) {
	for _, c := range []struct{ suite, run, without string }{
		{suite: "hdds-17579-master-patched", run: "report-fixed", without: "shipped"},
		{suite: "hdds-17579-master-patched", run: "linearizable-fixed", without: "shipped"},
		{suite: "hdds-17579-lease-fix", run: "limit-no-hint", without: "term-check"},
		{suite: "hdds-17579-lease-fix", run: "limit-lease", without: "term-check"},
		{suite: "hdds-17579-in-order", run: "limit", without: "term-check"},
		{suite: "hdds-17579-in-order", run: "limit-follower", without: "term-check"},
		{suite: "hdds-16832-master-patched", run: "patched", without: "shipped"},
	} {
		s := mustFindSuite(t, c.suite)
		seen, _ := mustLoad(t, s).findRun(c.run)
		if !refutes(t, s, recording{runs: []run{seen}}, replacing(s, s.realFix, c.without)) {
			t.Errorf("the run %s of %s fits the model with %s, want a difference", c.run, c.suite, c.without)
		}
	}
}

// The runs with Ratis 3.3.1 rule out both other choices of HDDS-16832's model.
func TestOtherRatisDisagrees(t *testing.T) {
	s := mustFindSuite(t, "hdds-16832-master-patched")
	rec := mustLoad(t, s)
	for _, ratis := range []string{"3-2-1", "master"} {
		withRatis := func(u engine.Setup) (engine.Machine, error) {
			u, err := u.With(engine.Assignment{Key: "ratis", Choice: ratis})
			return u.Machine(), err
		}
		if !refutes(t, s, rec, withRatis) {
			t.Errorf("the data fits the model with ratis=%s, want a difference", ratis)
		}
	}
}

// A step differs if the model takes other events by itself than the recorded ones, even if its values agree.
func TestAutomaticEventsAreCompared(t *testing.T) {
	s := mustFindSuite(t, "hdds-17579-master")
	for events, want := range map[string]int{"w1.r1-2.r1-3": 0, "w1.r1-2": 1, "w1.r1-2.r1-3.l2": 1} {
		rec := mustParse(t, "run\tx\t\n"+events+"\tom1/last=2\n")
		if got := mustCompare(t, s, rec, unchangedMachine).unknown; len(got) != want {
			t.Errorf("%s has the differences %v, want %d", events, got, want)
		}
	}
}

// After a known difference of master, a later one still counts. On the release, the first one is unknown.
func TestKnownDifferenceOfMaster(t *testing.T) {
	const refusal = "run\tx\tshipped-live\na1\ns1\nf1\ne1\na1\ns1\nf1\tom1/evict-queue="
	for _, c := range []struct {
		name, suite, text string
		wantUnknown       int
	}{
		{name: "known", suite: "hdds-17458-master", text: refusal + "empty\n"},
		{name: "on the release", suite: "hdds-17458", text: refusal + "empty\n", wantUnknown: 1},
		{name: "another queue", suite: "hdds-17458-master", text: refusal + "1\n", wantUnknown: 1},
		{name: "a later one", suite: "hdds-17458-master", text: refusal + "empty\ne1\tom1/flushed=9\n", wantUnknown: 1},
	} {
		got := mustCompare(t, mustFindSuite(t, c.suite), mustParse(t, c.text), unchangedMachine).unknown
		if len(got) != c.wantUnknown {
			t.Errorf("%s: got the unknown differences %v, want %d", c.name, got, c.wantUnknown)
		}
	}
}

// TestBrokenRulesDisagree checks that the data tells a model from one with a broken rule. For a patched
// suite, these are rules of the patch.
func TestBrokenRulesDisagree(t *testing.T) {
	mutations := map[string][]engine.Mutation{
		"hdds-17458": {
			{Kind: engine.Dropped, Action: "evict", What: "oms[].Snapshot.Cache[].Row"},
			{Kind: engine.Unguarded, Action: "swap", What: "the flush thread of om{0} is paused"},
		},
		"hdds-17458-patched": {
			{Kind: engine.Dropped, Action: "flush", What: "oms[].ToGo"},
			{Kind: engine.Unguarded, Action: "idle", What: "om{0} has entries to flush"},
		},
		"hdds-17579": {
			{Kind: engine.Dropped, Action: "read", What: "client.read.lockedBuckets"},
			{Kind: engine.Dropped, Action: "flush", What: "oms[].Pipeline.Applied"},
		},
		"hdds-16832":        {{Kind: engine.Dropped, Action: "restart", What: "oms[].members.Provider"}},
		"hdds-16804":        {{Kind: engine.Doubled, Action: "failover"}},
		"hdds-16810":        {{Kind: engine.Dropped, Action: "repair", What: "nodes[].replica.BCSID"}},
		"hdds-16810-master": {{Kind: engine.Dropped, Action: "raise", What: "nodes[].replica.BCSID"}},
	}
	eachRecording(t, allReports(), func(t *testing.T, s *suite, rec recording) {
		for _, mutation := range mutations[s.name()] {
			mutant := func(u engine.Setup) (engine.Machine, error) {
				return engine.Mutate(u.Machine(), mutation, new(atomic.Bool)), nil
			}
			if !refutes(t, s, rec, mutant) {
				t.Errorf("the data fits the model with %q, want a difference", mutation)
			}
		}
	})
}

// liveRuns returns the runs of a recording that the command live takes, with only the cells that are kept.
func liveRuns(s *suite, rec recording, isKept func(key string) bool) recording {
	var live recording
	for _, n := range rec.runs {
		if (options{}).selectsForLive(s, n) {
			n.steps = slices.Clone(n.steps)
			for i := range n.steps {
				n.steps[i].cells = maps.Clone(n.steps[i].cells)
				maps.DeleteFunc(n.steps[i].cells, func(key, _ string) bool { return !isKept(key) })
			}
			live.runs = append(live.runs, n)
		}
	}
	return live
}

// TestDriverMustRead checks that a driver fails if it reads nothing, or leaves out a cell that shows the bug.
func TestDriverMustRead(t *testing.T) {
	eachRecording(t, allReports(), func(t *testing.T, s *suite, rec recording) {
		without := func(lost string) comparison {
			return mustCompare(t, s, liveRuns(s, rec, func(key string) bool { return key != lost && lost != "all" }), unchangedMachine)
		}
		if err := s.checkRequiredCellsChanged(without("none")); err != nil || len(s.mustRead) == 0 {
			t.Errorf("the live runs must read %q: %v", s.mustRead, err)
		}
		if without("all").checkUnknownDifferences() == nil {
			t.Error("runs without any value agree with the model")
		}
		for _, key := range s.mustRead {
			if s.checkRequiredCellsChanged(without(key)) == nil {
				t.Errorf("runs without %s pass", key)
			}
		}
	})
}

func TestAbsentRecordingFails(t *testing.T) {
	if _, err := hdds16804Report().checkRecordings(t.TempDir()); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a folder without recordings gives the error %v", err)
	}
}

func TestKnownDifferenceThatIsGone(t *testing.T) {
	if err := hdds17579Report().checkKnownDifferencesOccur(nil); err == nil {
		t.Error("a recording without runs has every known difference")
	}
}

func TestOnlyChangesCount(t *testing.T) {
	rec := mustParse(t, "run\tx\t\n"+
		"a1\tom1/answer/1=OK\tom1/flushed=0\n"+ // one change
		"!f1\n"+
		"s1\n"+
		"f1\tom1/flushed=1\n") // and another
	res := mustCompare(t, mustFindSuite(t, "hdds-17458"), rec, unchangedMachine)
	if res.values != 8 {
		t.Errorf("the comparison counts %d values, want 8", res.values)
	}
	if res.changes != 2 {
		t.Errorf("the comparison counts %d changes, want 2", res.changes)
	}
	if err := res.checkUnknownDifferences(); err != nil {
		t.Errorf("the model differs from the recording, want no difference: %v", err)
	}
}
