package hdds17579_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/hdds17579"
)

func TestScenes(t *testing.T) {
	enginetest.Scenes(t, hdds17579.Scenario(), func(_ engine.Setup, view engine.View, drawing scene.Scene) error {
		for _, node := range drawing.Nodes {
			if node.Size != scene.Regular {
				continue
			}
			if err := compareOM(view, node); err != nil {
				return fmt.Errorf("%s: %w", node.Key, err)
			}
		}
		return nil
	})
}

// compareOM returns an error if the drawing of an OM disagrees with its cells.
func compareOM(view engine.View, node scene.Node) error {
	value := func(key string) string {
		cell, _ := view.Cell(node.Key + "/" + key)
		return cell.Value
	}
	marks := node.Place("Raft log").Marks
	got := []string{marks[0].Label, marks[1].Label, node.Place("Leader status").Items[0].Text}
	want := []string{"committed " + value("commit"), "Ratis applied " + value("ratis-applied"), value("status")}
	if value("state") == "DOWN" {
		want[0] = "commit index lost"
	}
	if queue := value("execution-queue"); queue == "empty" {
		got = append(got, marks[2].Label)
		want = append(want, "OM applied "+value("ratis-applied"))
	} else {
		got = append(got, fmt.Sprint(marks[2].Through+1))
		want = append(want, strings.Fields(queue)[0])
	}
	queueCells := map[string]string{"Apply queue": "execution-queue", "Double buffer": "buffer/current", "Flushing": "buffer/ready"}
	for title, cell := range queueCells {
		for _, item := range node.Place(title).Items {
			got = append(got, title+" "+item.Text)
		}
		for _, index := range strings.Fields(strings.TrimPrefix(value(cell), "empty")) {
			want = append(want, title+" "+strings.Fields(value("log/" + index))[1])
		}
	}
	for title, table := range map[string]string{"Table cache": "key-cache/", "RocksDB": "key/"} {
		for _, item := range node.Place(title).Items {
			got = append(got, fmt.Sprint(table, item.Text, item.Look != scene.Absent))
			want = append(want, fmt.Sprint(table, item.Text, strings.HasPrefix(value(table+item.Text), "present")))
		}
	}
	if !slices.Equal(got, want) {
		return fmt.Errorf("drawn: %q, cells: %q", got, want)
	}
	if node.Leads != (value("role") == "LEADER") || (node.Condition == scene.Crashed) != (value("state") == "DOWN") {
		return fmt.Errorf("%s and %s is drawn as %q and %q", value("role"), value("state"), node.Role, node.Condition)
	}
	return nil
}

func replayPreset(t *testing.T, name string) engine.Trace {
	t.Helper()
	setup, schedule, err := hdds17579.Scenario().Preset(name)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Replay(setup.Machine(), schedule).Finalized()
}

func TestSceneMarksFailureAndCause(t *testing.T) {
	const ready, queued = "om2 Leader status: LEADER_AND_READY", "om2 Apply queue: w1"
	for _, test := range []struct {
		preset         string
		step           int
		failure, cause []string
	}{
		{preset: "report", step: 21},
		{preset: "report", step: 22, failure: []string{ready}},
		{
			preset:  "report",
			step:    23,
			failure: []string{"client Read: KEY_NOT_FOUND"},
			cause:   []string{"om2 Raft log: OM applied 1", "om2 Apply queue: w2", ready},
		},
		{preset: "patched", step: 23},
		{preset: "admission", step: 11, failure: []string{"client Writes: w2 BUCKET_NOT_FOUND"}, cause: []string{ready}},
		{preset: "service", step: 11, failure: []string{"om2 Background service: running, sees no write"}, cause: []string{ready}},
		{
			preset:  "limit",
			step:    13,
			failure: []string{"client Read: KEY_NOT_FOUND"},
			cause:   []string{"om2 Raft log: ReadIndex passed 3", queued},
		},
		{preset: "limit-lease", step: 7, failure: []string{"client Read: KEY_NOT_FOUND"}, cause: []string{"om2 Raft log: 2, w1"}},
		{
			preset:  "stuck",
			step:    14,
			failure: []string{"om2 Leader status: LEADER_AND_NOT_READY"},
			cause:   []string{"om2 Raft log: last applied index 2, term 1", "om2 Last applied index: 2, term 1"},
		},
	} {
		drawing, _ := replayPreset(t, test.preset).Scene(test.step)
		failure := enginetest.Flagged(drawing, scene.Harm)
		cause := enginetest.Flagged(drawing, scene.Cause)
		if !slices.Equal(failure, test.failure) || !slices.Equal(cause, test.cause) {
			t.Errorf("%s at %d: failure %q and cause %q, want %q and %q", test.preset, test.step, failure, cause, test.failure, test.cause)
		}
	}
}

// TestQueueNamesItsWrite guards against an index that reads like a count: entry 2 is one write.
func TestQueueNamesItsWrite(t *testing.T) {
	drawing, _ := replayPreset(t, "report").Scene(9)
	if queue := drawing.Node("om2").Place("Apply queue").Items; len(queue) != 1 || queue[0].Text != "w1" || queue[0].Look != scene.Blocked {
		t.Errorf("the apply queue is %+v, want only w1, blocked", queue)
	}
}

// om2 applies a write at step 25. Two steps after the ticket's run, it has flushed the write.
func TestLastAppliedIndexWaitsForTheFlush(t *testing.T) {
	s := hdds17579.Scenario()
	setup, schedule, _ := s.Preset("report")
	flush, _ := s.Schedule("s2.f2")
	run := engine.Replay(setup.Machine(), slices.Concat(schedule, flush))
	waits := func(m scene.Mark) bool { return strings.HasSuffix(m.Sentence, "flush)") }
	for step, want := range map[int]bool{24: false, 25: true, 28: true, 29: false} {
		drawing, _ := run.Scene(step)
		marks := drawing.Node("om2").Place("Raft log").Marks
		if got := slices.ContainsFunc(marks, waits); got != want {
			t.Errorf("at step %d, om2's log has the marks %+v; want one that waits for the flush: %t", step, marks, want)
		}
	}
}

// TestSceneTellsCommittedEntries follows the startup entry of term 2, which om2 commits at step 21.
func TestSceneTellsCommittedEntries(t *testing.T) {
	for step, want := range map[int][3]bool{20: {true, true, true}, 21: {true, false, false}} {
		drawing, _ := replayPreset(t, "report").Scene(step)
		for i, key := range []string{"om1", "om2", "om3"} {
			if log := drawing.Node(key).Place("Raft log").Items; log[3].Uncommitted != want[i] || log[2].Uncommitted {
				t.Errorf("step %d: %s has %+v, want the first committed and the second with Uncommitted = %v", step, key, log[2:4], want[i])
			}
		}
	}
}

// TestStaleReadNamesWrites checks the verdict. After a restart the writes are acknowledged but not
// flushed, so it must not call them saved.
func TestStaleReadNamesWrites(t *testing.T) {
	for preset, want := range map[string]string{
		"minimal":        "Stale read: om2 returns KEY_NOT_FOUND for the acknowledged write w1",
		"restart":        "Stale read: om1 returns KEY_NOT_FOUND for the acknowledged writes w1 and w2",
		"restart-scaled": "Stale read: om1 returns KEY_NOT_FOUND for the acknowledged writes w3 to w6",
	} {
		run := replayPreset(t, preset)
		if got := run.Steps[run.Len()].Properties[0].Reason; got != want {
			t.Errorf("%s: %q, want %q", preset, got, want)
		}
	}
}

func TestPatchedRunConverges(t *testing.T) {
	run := replayPreset(t, "patched")
	for step, want := range map[int][2]string{
		1:  {"", ""}, // the page words the comparison itself
		23: {"om1 has applied 2 writes, om2 none", "om2 is not ready: it has not applied the writes of earlier terms."},
		25: {"om1 has applied 2 writes, om2 only 1", "om2 is not ready: it has not applied the writes of earlier terms."},
		26: {"", "om2 is not ready: it has not flushed the writes of earlier terms."},
		29: {"", "The read on om2 has found every acknowledged write."},
	} {
		drawing, _ := run.Scene(step)
		if got := [2]string{run.ReplicaDifference(step), drawing.Outlook}; got != want {
			t.Errorf("step %d: %q, want %q", step, got, want)
		}
	}
	if replayPreset(t, "restart").ComparesReplicas() {
		t.Error("a single OM is compared with other replicas")
	}
}

// TestRefusalStandsOut checks what the patch does at the step of the stale read.
func TestRefusalStandsOut(t *testing.T) {
	drawing, _ := replayPreset(t, "patched").Scene(23)
	for _, item := range []scene.Item{drawing.Node("om2").Place("Leader status").Items[0], drawing.Node("client").Place("Read").Items[0]} {
		if item.Look != scene.Blocked {
			t.Errorf("%s is not drawn as waiting", item.Text)
		}
	}
}

// TestExemptReadIsExplained has a follower and a deposed leader that miss a write, which violates no property.
func TestExemptReadIsExplained(t *testing.T) {
	for _, query := range []string{
		"v=third.full.option.linearizable.lease.on.reads.any&e=w1.r1-2.c1.h1.a1.rd3-n",
		"v=option.linearizable.skip.on.lease.on&e=el2-3.r2-3.w1.c2.cf2.w2.r2-3.c2.h2.a2.rd1-d",
	} {
		a, err := address.Parse([]*engine.Scenario{hdds17579.Scenario()}, "/s/hdds-17579", query)
		if err != nil {
			t.Fatal(err)
		}
		run := engine.Replay(a.Setup.Machine(), a.Schedule)
		if drawing, _ := run.Scene(run.Len()); !strings.Contains(drawing.Outlook, "may lag") {
			t.Errorf("after %q the caption is %q, want it to contain \"may lag\"", run.Words(run.Len()).Sentence, drawing.Outlook)
		}
	}
}

func TestOverwrittenWriteHasNoAnswer(t *testing.T) {
	s := hdds17579.Scenario()
	events, _ := s.Schedule("w1.el2-3.r2-1")
	run := engine.Replay(s.Default().Machine(), events)
	for step, want := range map[int]string{0: "none", 1: "w1 pending", 3: "w1 no answer"} {
		drawing, _ := run.Scene(step)
		if got := drawing.Node("client").Place("Writes").Items[0].Text; got != want {
			t.Errorf("at step %d the client's writes are %q, want %q", step, got, want)
		}
	}
}
