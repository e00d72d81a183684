package main

import (
	"maps"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
)

// eachReport runs a subtest for each report.
func eachReport(t *testing.T, test func(*testing.T, *report)) {
	for _, r := range allReports() {
		t.Run(r.scenario.ID, func(t *testing.T) { test(t, r) })
	}
}

// eachRecording runs a subtest for each suite, with what Ozone did.
func eachRecording(t *testing.T, reports []*report, test func(*testing.T, *suite, recording)) {
	for _, r := range reports {
		for _, s := range r.suites {
			t.Run(s.name(), func(t *testing.T) { test(t, s, mustLoad(t, s)) })
		}
	}
}

// mustFindSuite returns the suite with a name, such as "hdds-16810-master".
func mustFindSuite(t *testing.T, name string) *suite {
	t.Helper()
	for _, r := range allReports() {
		if i := slices.IndexFunc(r.suites, func(s *suite) bool { return s.name() == name }); i >= 0 {
			return r.suites[i]
		}
	}
	t.Fatalf("there is no suite %s", name)
	return nil
}

func mustLoad(t *testing.T, s *suite) recording {
	t.Helper()
	rec, err := s.loadRecording(".")
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func mustCompare(t *testing.T, s *suite, rec recording, build func(engine.Setup) (engine.Machine, error)) comparison {
	t.Helper()
	res, err := s.compareRecording(rec, build)
	if err != nil {
		t.Fatal(err)
	}
	return res
}

// TestModelsAgree fails for a difference that is not known, and for a known one that is gone.
func TestModelsAgree(t *testing.T) {
	eachReport(t, func(t *testing.T, r *report) {
		summary, err := r.checkRecordings(".")
		if err != nil {
			t.Error(err)
		}
		file := filepath.Join("..", "..", r.summaryFile())
		enginetest.EmbeddedGolden(t, file, r.scenario.Compared, summary, "if that is meant, run go test ./e2e/ozone -update")
	})
}

// TestNamesExist checks the presets and runs that a report refers to, and that live takes a patched run.
func TestNamesExist(t *testing.T) {
	eachReport(t, func(t *testing.T, r *report) {
		presets := slices.Collect(maps.Keys(r.skippedPresets))
		runs := slices.Clone(r.defaultLiveRuns)
		for _, other := range r.standIns {
			presets = append(presets, other.preset)
			runs = append(runs, other.run)
		}
		for _, name := range presets {
			if _, _, err := r.scenario.Preset(name); err != nil {
				t.Error(err)
			}
		}
		for _, s := range r.suites {
			rec := mustLoad(t, s)
			runs = slices.DeleteFunc(runs, func(name string) bool { _, ok := rec.findRun(name); return ok })
			if !slices.ContainsFunc(rec.runs, func(n run) bool { return options{}.selectsForLive(s, n) }) {
				t.Errorf("live takes no run of %s", s.name())
			}
		}
		if len(runs) > 0 {
			t.Errorf("no recording has the runs %q", runs)
		}
	})
}

func TestEveryTransitionOfOneOM(t *testing.T) {
	for _, want := range []struct {
		suite, setup        string
		codes               []string
		states, transitions int
	}{
		{"hdds-17458", "shipped", om1Events, 74, 128},
		{"hdds-17458-master", "shipped", om1Events, 74, 128},
		{"hdds-17458-patched", "patched", patchedOM1Events, 86, 153},
		{"hdds-17458-master-patched", "patched", patchedOM1Events, 86, 153},
	} {
		s := mustFindSuite(t, want.suite)
		states := map[engine.State]bool{}
		taken := map[attempt]bool{}
		for _, seen := range mustLoad(t, s).runs {
			w := newWalker(s.report, s.mustParseSetup(want.setup))
			for _, next := range seen.steps {
				if seen.setup != w.setup.Label() || !slices.Contains(want.codes, next.codes[0]) {
					break
				}
				if a := (attempt{w.state, next.codes[0]}); w.applyEvent(a.code) {
					taken[a] = true
				}
				states[w.state] = true
			}
		}
		if len(states) != want.states {
			t.Errorf("%s went through %d states, want %d", s.name(), len(states), want.states)
		}
		if len(taken) != want.transitions {
			t.Errorf("%s took %d transitions, want %d", s.name(), len(taken), want.transitions)
		}
	}
}

func TestLoopbackAddress(t *testing.T) {
	for address, want := range map[string]bool{
		"0100007F:1F90": true, "0200007F:1F90": true, "00000000:1F90": false, "7F00000A:1F90": false,
		"00000000000000000000000001000000:1F90": true, "0000000000000000FFFF00000100007F:1F90": true,
		"00000000000000000000000000000000:1F90": false, "0000000000000000FFFF00000100000A:1F90": false,
	} {
		if got := loopbackAddress.MatchString(address); got != want {
			t.Errorf("%s is loopback: %v, want %v", address, got, want)
		}
	}
}

func TestListeners(t *testing.T) {
	server, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	got, err := listeningAddresses(os.Getpid())
	if runtime.GOOS != "linux" {
		if err == nil {
			t.Error("a system without /proc passes the check")
		}
	} else if err != nil || len(got) != 1 || !strings.HasPrefix(got[0], "0100007F:") {
		t.Errorf("the process listens on %q, %v; want only 127.0.0.1", got, err)
	}
}
