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
func refutes(t *testing.T, s *suite, rec recording, build func(engine.Setup) (engine.Machine, error)) bool {
	t.Helper()
	return slices.ContainsFunc(rec.runs, func(n run) bool {
		return len(mustCompare(t, s.report, recording{runs: []run{n}}, build).unknown) > 0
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
		"add-always": {"put-first"}, "null-check": {"catch-all"}, "term-check": {"ratis2-ready"},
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
		for _, fix := range s.fixes {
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
			return mustCompare(t, s.report, liveRuns(s, rec, func(key string) bool { return key != lost && lost != "all" }), unchangedMachine)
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
	rec, err := parseRecording("run\tx\t\n" +
		"a1\tom1/answer/1=OK\tom1/flushed=0\n" + // one change
		"!f1\n" +
		"s1\n" +
		"f1\tom1/flushed=1\n") // and another
	if err != nil {
		t.Fatal(err)
	}
	res := mustCompare(t, hdds17458Report(), rec, unchangedMachine)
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
