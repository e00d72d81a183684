package continuation_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/continuation"
	"interleave/engine/verdict/patch"
	"interleave/scenarios"
)

var (
	reports = scenarios.Verified()
	backend = analysis.ReplayOnly()
)

func presetRun(t *testing.T, id, name string) *analysis.ExtendedRun {
	t.Helper()
	setup, events, err := engine.Find(reports, id).Preset(name)
	if err != nil {
		t.Fatal(err)
	}
	return backend.Extend(setup, events)
}

// wantHelp replays a continuation from its link.
func wantHelp(t *testing.T, run *analysis.ExtendedRun, c continuation.Continuation) {
	t.Helper()
	s := run.Setup.Scenario()
	link := c.Address(analysis.Analyze(backend, address.Of(s, run.Setup, run.Schedule[:run.StepsBeforeTail])))
	replayed := analysis.Extend(nil, link.Setup, link.Schedule)
	if replayed.End != analysis.OK || replayed.Stop == analysis.AtModelBound || replayed.Trace.Len() != len(c.Events) {
		t.Errorf("%s ends as %q (%s) after %d steps, want it well after %d", link, replayed.End, replayed.Stop, replayed.Trace.Len(), len(c.Events))
	}
	if c.Left > run.Landmarks.Failure || c.From >= len(c.Events) {
		t.Errorf("%s leaves the failure of step %d at step %d, and has %d steps to play", link, run.Landmarks.Failure, c.Left, len(c.Events)-c.From)
	}
}

func TestEachFailureWithThePatchHasItsFollowUp(t *testing.T) {
	const (
		none    = ""
		refuse  = "patch + refuse allow-follower reads"
		noLease = "patch + no lease on a leader"
		inOrder = "patch + reads wait in order"
		both    = "patch + HDDS-16011 + write the tree first" // HDDS-16011 alone fails where the patch passes
	)
	want := map[string]map[string]string{
		"hdds-17579": {
			"linearizable": refuse, "linearizable-laf": refuse, "limit": refuse, "limit-single": refuse,
			"limit-lease": noLease, "limit-no-hint": noLease,
			"follower-read": inOrder, "limit-follower": inOrder, "limit-terms": inOrder,
			"surviving-run": none, "stuck": none, "limit-election": none,
		},
		"hdds-16832": {"limit-already": none, "limit-waiting": none, "limit-bootstrap": "patch + null check"},
		"hdds-16804": {"limit": none},
		"hdds-16810": {
			"repaired": both, "b-min": both, "limit": both, "limit-order": both, "limit-escape": both,
			"limit-adopt": both, "limit-failed-once": both, "limit-tree-race": both,
			"missing": none, "gone": none,
		},
		"hdds-13086":    {"report": none, "patched": none, "limit": none, "asked-again": none, "turns": none},
		"etcd-13766":    {"limit": "3.5.6", "defrag-fixed": "3.5.6"},
		"kafka-kip-101": {"limit": "KIP-279", "kip-279": "KIP-279", "limit-fallback": none},
	}
	got := map[string]map[string]string{}
	for _, s := range reports {
		for _, preset := range s.Presets {
			setup, events, _ := s.Preset(preset.Name)
			own := address.Of(s, setup, events)
			own.Preset = preset.Name
			patched := analysis.Analyze(backend, own.AtStep(0)).Switched(own.WithSetup(patch.With(setup)))
			run := backend.Extend(patched.Setup, patched.Schedule)
			if run.Landmarks.Failure < 0 {
				continue
			}
			c := continuation.WithFollowUp(backend, run)
			if got[s.ID] == nil {
				got[s.ID] = map[string]string{}
			}
			got[s.ID][preset.Name] = c.FollowUp.Title
			if c.IsSet() {
				wantHelp(t, run, c)
			}
		}
	}
	if diff := gocmp.Diff(want, got); diff != "" {
		t.Errorf("the follow-ups differ (-want +got):\n%s", diff)
	}
}

func TestFollowUpsOfRandomRunsHelp(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 23))
	for _, start := range [][2]string{{"hdds-16810", "patched-b"}, {"hdds-16810", "limit"}, {"hdds-17579", "limit"}, {"etcd-13766", "limit"}} {
		preset := presetRun(t, start[0], start[1])
		offered := 0
		for range 30 {
			events := slices.Clone(preset.Schedule[:random.IntN(preset.StepsBeforeTail+1)])
			for range 12 {
				if can, _ := backend.Replay(preset.Setup, events).Next(len(events)); can != nil {
					events = append(events, can[random.IntN(len(can))].Event.Event)
				}
			}
			run := backend.Extend(preset.Setup, events)
			if c := continuation.WithFollowUp(backend, run); c.IsSet() {
				wantHelp(t, run, c)
				offered++
			}
		}
		if offered == 0 {
			t.Errorf("no random run of %v has a follow-up, so the sample shows nothing", start)
		}
	}
}

func TestPatchComesBeforeAFollowUp(t *testing.T) {
	for _, name := range []string{"report", "mixed", "over-claim"} {
		if c := continuation.WithFollowUp(backend, presetRun(t, "hdds-16810", name)); c.IsSet() {
			t.Errorf("%s gets the follow-up %q, although the patch on all nodes is enough", name, c.FollowUp.Title)
		}
	}
}

func TestClientAsksAgain(t *testing.T) {
	run := presetRun(t, "hdds-17579", "limit")
	c := continuation.WithFollowUp(backend, run)
	retry, _ := run.Setup.Scenario().Schedule("a2.s2.f2.rd2-f.ix2.sv2")
	if !c.Events.HasPrefix(slices.Concat(run.Schedule[:run.StepsBeforeTail], retry)) {
		t.Errorf("got the events %v, want the preset and then %v", c.Events, retry)
	}
}

func TestBoundIsRaisedByOne(t *testing.T) {
	run := presetRun(t, "hdds-16810", "patched-b")
	c := continuation.PastBound(backend, run)
	if raised := c.Setup.Against(run.Setup); !slices.Equal(raised, []engine.Assignment{{Key: "commands", Choice: "2"}}) {
		t.Fatalf("the continuation changes %v, want commands=2", raised)
	}
	if !c.Events.HasPrefix(run.Schedule) || c.From != run.Trace.Len() {
		t.Errorf("got %v from step %d, want the run and its tail first", c.Events, c.From)
	}

	failing := backend.Extend(c.Setup, c.Events)
	if again := continuation.PastBound(backend, failing); again.IsSet() {
		t.Errorf("a run that no bound has stopped goes on with %v", again.Setup.Against(c.Setup))
	}
	cured := continuation.WithFollowUp(backend, failing)
	if bound := continuation.NeededBound(backend, backend.Extend(cured.Setup, cured.Events)); bound.Setting != "commands" {
		t.Errorf("the follow-up has needed the bound %q, want commands", bound.Setting)
	}
	if bound := continuation.NeededBound(backend, presetRun(t, "hdds-16810", "patched-b-answered")); bound.Setting != "" {
		t.Errorf("a run with one round has needed the bound %q, want none", bound.Setting)
	}
}
