package hdds17579_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/hdds17579"
)

func replayQuery(t *testing.T, query string) engine.Trace {
	t.Helper()
	at, err := address.Parse([]*engine.Scenario{hdds17579.Scenario()}, "/s/hdds-17579", query)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Replay(at.Setup.Machine(), at.Schedule)
}

// clientItem returns what the client's place with a title shows at a step.
func clientItem(run engine.Trace, step int, title string) scene.Item {
	drawing, _ := run.Scene(step)
	return drawing.Node("client").Place(title).Items[0]
}

// A read that was sent before a write's OK may miss that write. It must not look like the stale read of the bug.
func TestEarlyReadDoesNotLookStale(t *testing.T) {
	const early, missing = "sent before w1’s OK", "KEY_NOT_FOUND"
	for _, test := range []struct{ name, query, want string }{
		{name: "on the first leader", query: "v=om1.term-check.om2.term-check&e=w1.rd1-d.r1-2.c1.h1.a1", want: early},
		{name: "on the second leader", query: "v=before.0&e=el2.r2-1.c2.cf2.cf2.w2.rd2-d.r2-1.c2.h2.a2", want: early},
		{name: "through Ratis", query: "v=option.linearizable.reads.leader-only&e=w1.rd1-l.ix1.sv1.r1-2.c1.h1.a1.el2", want: early},
		{name: "a stale read", query: "p=minimal", want: missing},
		{name: "a follower that may lag", query: "v=lease.on.reads.any&e=w1.r1-2.c1.h1.a1.rd2-n", want: missing},
		{name: "that follower is elected", query: "v=lease.on.reads.any&e=w1.r1-2.c1.h1.a1.rd2-n.el2", want: missing},
		{name: "a deposed leader", query: "v=before.0&e=el2-3.r2-3.c2.cf2.cf2.w2.r2-3.c2.h2.a2.rd1-d", want: missing},
		{name: "that leader is elected again", query: "v=before.0.terms.3&e=el2-3.r2-3.c2.cf2.cf2.w2.r2-3.c2.h2.a2.rd1-d.r2-1.r2-1.el1", want: missing},
	} {
		run := replayQuery(t, test.query)
		if got := clientItem(run, run.Len(), "Read").Text; got != test.want {
			t.Errorf("%s: after %s the read shows %q, want %q", test.name, test.query, got, test.want)
		}
	}
}

// A plain key is written correctly even on a leader that is behind, so that write is not the failure.
func TestHarmlessWriteIsNotRedBesideAFailure(t *testing.T) {
	const earlyWrite = "w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.w2"
	for query, want := range map[string]string{
		"k=14&p=control-new-write":                    "client Read: KEY_NOT_FOUND",
		"v=service.deleting&e=" + earlyWrite + ".ss2": "om2 Background service: running, sees no write",
		"v=before.1&e=" + earlyWrite:                  "client Writes: w2 pending",
	} {
		run := replayQuery(t, query)
		drawing, _ := run.Scene(min(run.Len(), 14))
		if got := enginetest.Flagged(drawing, scene.Harm); !slices.Equal(got, []string{want}) {
			t.Errorf("%s marks %q as the failure, want only %q", query, got, want)
		}
	}
}

// A page pairs the items of two versions by their cells. "w1 OK" says nothing about w2, so it is no cure of w2's failure.
func TestWritesStandOnlyForSentWrites(t *testing.T) {
	for _, preset := range []string{"admission", "admission-layout"} {
		run := replayPreset(t, preset)
		for step, want := range map[int]bool{10: false, 11: true} {
			item := clientItem(run, step, "Writes")
			if got := slices.Contains(item.Cells, "client/write/2"); got != want {
				t.Errorf("%s at step %d: %q stands for w2: %v, want %v", preset, step, item.Text, got, want)
			}
		}
	}
}
