package main

import (
	"flag"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/compare"
)

var update = flag.Bool("update", false, "write the summaries of the reports again")

// eachRecording runs a subtest for each report, with what Ozone did.
func eachRecording(t *testing.T, test func(*testing.T, *report, recording)) {
	for _, r := range reports() {
		t.Run(r.scenario.ID, func(t *testing.T) {
			text, err := os.ReadFile(r.dataFile())
			if err != nil {
				t.Fatal(err)
			}
			rec, err := parseRecording(string(text))
			if err != nil || rec.String() != string(text) {
				t.Fatalf("%s is not as the command writes it: %v", r.dataFile(), err)
			}
			test(t, r, rec)
		})
	}
}

func mustCompare(t *testing.T, r *report, rec recording, build func(engine.Setup) (engine.Machine, error)) result {
	t.Helper()
	res, err := r.compare(rec, build)
	if err != nil {
		t.Fatal(err)
	}
	return res
}

// TestModelsAgree fails for a difference that is not known, and for a known one that is gone.
func TestModelsAgree(t *testing.T) {
	eachRecording(t, func(t *testing.T, r *report, rec recording) {
		res := mustCompare(t, r, rec, asRecorded)
		for _, err := range []error{res.unexplained(), r.unseen(res)} {
			if err != nil {
				t.Error(err)
			}
		}
		t.Logf("%d runs, %d events of which %d refused, %d values", len(rec.runs), res.events, res.refused, res.values)
		if summary := r.summary(rec, res); *update {
			if err := os.WriteFile(filepath.Join("..", "..", r.summaryFile()), []byte(summary), 0o644); err != nil {
				t.Fatal(err)
			}
		} else if diff := cmp.Diff(r.scenario.Compared, summary); diff != "" {
			t.Errorf("%s does not fit the data (- it says, + it is): go test ./e2e/ozone -update\n%s", r.summaryFile(), diff)
		}
	})
}

// TestRecordingsAreComplete checks the release, and that each run which needs no dice is recorded as it is planned today.
func TestRecordingsAreComplete(t *testing.T) {
	pom, err := os.ReadFile("pom.xml")
	if err != nil {
		t.Fatal(err)
	}
	size := 0
	eachRecording(t, func(t *testing.T, r *report, rec recording) {
		size += len(rec.String())
		if !strings.Contains(string(pom), "<ozone.version>"+rec.version+"<") {
			t.Errorf("the data is of Ozone %s, and pom.xml names another release", rec.version)
		}
		planned := func(s, other step) bool { return slices.Equal(s.codes, other.codes) }
		for _, want := range r.plan(1) {
			i := slices.IndexFunc(rec.runs, func(seen run) bool { return seen.name == want.name })
			if i < 0 || !strings.HasPrefix(want.name, "random-") && (rec.runs[i].setup != want.setup || !slices.EqualFunc(rec.runs[i].steps, want.steps, planned)) {
				t.Errorf("the run %s is not recorded as it is planned: go run ./e2e/ozone record %s", want.name, r.scenario.ID)
			}
		}
		for preset := range r.undriven {
			if _, _, err := r.scenario.Preset(preset); err != nil {
				t.Error(err)
			}
		}
	})
	if size > 1_000_000 {
		t.Errorf("the recordings have %d bytes, and may have a million", size)
	}
}

func TestEveryTransitionOfOneOM(t *testing.T) {
	r := hdds17458Report()
	text, err := os.ReadFile(r.dataFile())
	if err != nil {
		t.Fatal(err)
	}
	rec, _ := parseRecording(string(text))
	states, taken := map[engine.State]bool{}, map[attempt]bool{}
	for _, seen := range rec.runs {
		w := newWalker(r, r.scenario.Default())
		for _, s := range seen.steps {
			if seen.setup != w.setup.Words() || !slices.Contains(oneOM, s.codes[0]) {
				break
			}
			if a := (attempt{w.state, s.codes[0]}); w.do(a.code) {
				taken[a] = true
			}
			states[w.state] = true
		}
	}
	if len(states) != 74 || len(taken) != 128 {
		t.Errorf("Ozone went through %d states and %d transitions, want 74 and 128", len(states), len(taken))
	}
}

// TestOtherRulesDisagree checks that the data tells a model from its patch, and from one with a broken rule.
func TestOtherRulesDisagree(t *testing.T) {
	broken := map[string][]engine.Mutation{
		"hdds-17458": {{Kind: engine.Dropped, Action: "evict", What: "oms[].Snapshot.Cache[].Row"}, {Kind: engine.Unguarded, Action: "swap", What: "the flush thread of om{0} is paused"}},
		"hdds-17579": {{Kind: engine.Dropped, Action: "read", What: "client.read.locked"}, {Kind: engine.Dropped, Action: "flush", What: "oms[].Pipeline.Applied"}},
		"hdds-16832": {{Kind: engine.Dropped, Action: "restart", What: "oms[].members.Provider"}},
		"hdds-16804": {{Kind: engine.Doubled, Action: "failover"}},
		"hdds-16810": {{Kind: engine.Dropped, Action: "repair", What: "nodes[].replica.BCSID"}},
	}
	eachRecording(t, func(t *testing.T, r *report, rec recording) {
		rec.runs = rec.runs[:min(len(rec.runs), 48)]
		patch := compare.Counterpart(r.scenario.Default()).Setup
		patched := func(u engine.Setup) (engine.Machine, error) {
			for _, a := range patch.Against(r.scenario.Default()) {
				if with, err := u.With(a); err == nil { // A setup may lack the component.
					u = with
				}
			}
			return u.Machine(), nil
		}
		if len(mustCompare(t, r, rec, patched).other) == 0 {
			t.Errorf("the data fits the model with %s", patch.Words())
		}
		for _, mutation := range broken[r.scenario.ID] {
			mutant := func(u engine.Setup) (engine.Machine, error) {
				return engine.Mutate(u.Machine(), mutation, new(atomic.Bool)), nil
			}
			if len(mustCompare(t, r, rec, mutant).other) == 0 {
				t.Errorf("the data fits the model with %q", mutation)
			}
		}
	})
}

func TestKnownDifferenceThatIsGone(t *testing.T) {
	r := hdds17579Report()
	if err := r.unseen(mustCompare(t, r, recording{}, asRecorded)); err == nil {
		t.Error("a recording without runs has every known difference")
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
	got, err := listeners(os.Getpid())
	if runtime.GOOS != "linux" {
		if err == nil {
			t.Error("a system without /proc passes the check")
		}
	} else if err != nil || len(got) != 1 || !strings.HasPrefix(got[0], "0100007F:") {
		t.Errorf("the process listens on %q, %v; want only 127.0.0.1", got, err)
	}
}
