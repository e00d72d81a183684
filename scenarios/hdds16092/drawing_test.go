package hdds16092_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/hdds16092"
)

func TestScenes(t *testing.T) { enginetest.Scenes(t, hdds16092.Scenario(), agreesWithCells) }

// agreesWithCells reads each OM's drawing back into the values of its cells.
func agreesWithCells(_ engine.Setup, view engine.View, drawing scene.Scene) error {
	for _, node := range drawing.Nodes {
		log := node.Place("Raft log")
		drawn := map[string]string{"rows": fmt.Sprint(log.Marks[0].Through), "index": fmt.Sprint(log.Marks[1].Through)}
		if node.Size == scene.Regular {
			drawn["index"] = node.Place("Transaction index").Items[0].Text
			var entries []string
			for _, item := range node.Place("Double buffer").Items {
				entries = append(entries, item.Text)
			}
			drawn["buffer"] = strings.Join(entries, " ")
			if entries == nil {
				drawn["buffer"] = "empty"
			}
		}
		if node.Size == scene.Regular && node.Condition == scene.Running {
			drawn["applied"] = node.Place("Applied index").Items[0].Text
		}
		if taken := node.Place("Ratis snapshot").Items; len(taken) > 0 && taken[0].Look == scene.Blocked {
			drawn["snapshot"] = taken[0].Text
		}
		rows := node.Place("RocksDB").Items
		if node.Condition == scene.Running {
			rows = slices.Concat(rows, node.Place("Table cache").Items)
		}
		for _, row := range rows {
			key := strings.TrimPrefix(row.Cells[0], node.Key+"/") + "-update"
			if update, exists := strings.CutPrefix(row.Sub, "updateID "); exists {
				drawn[key] = update
			} else {
				drawn[key] = "-"
			}
		}
		for key, want := range drawn {
			if cell, _ := view.Cell(node.Key + "/" + key); cell.Value != want {
				return fmt.Errorf("%s/%s is %q, but drawn as %q", node.Key, key, cell.Value, want)
			}
		}
	}
	return nil
}

func replay(t *testing.T, preset string) engine.Trace {
	t.Helper()
	setup, schedule, err := hdds16092.Scenario().Preset(preset)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Replay(setup.Machine(), schedule).Finalized()
}

func TestFailureAndCause(t *testing.T) {
	for _, tt := range []struct {
		preset         string
		failure, cause []string
	}{
		{
			preset:  "gap",
			failure: []string{"om1 Raft log: transaction index 1", "om1 Transaction index: 1, in RocksDB"},
			cause:   []string{"om1 Applied index: 1, in memory"},
		},
		{
			preset:  "report",
			failure: []string{"om1 Result: IllegalArgumentException"},
			cause:   []string{"om1 Raft log: transaction index 1", "om1 Transaction index: 1, in RocksDB", "om1 RocksDB: key data, updateID 3"},
		},
		{preset: "two-names", failure: []string{"om1 Result: entry 4: KEY_ALREADY_EXISTS", "om1 RocksDB: key tmp, updateID 3"}},
		{preset: "lost-blocks", failure: []string{"om1 Result: entry 4: KEY_ALREADY_EXISTS", "om1 To be deleted: new blocks"}},
		{preset: "patched"},
	} {
		run := replay(t, tt.preset)
		drawing, _ := run.Scene(len(run.Steps) - 1)
		if got := enginetest.Flagged(drawing, scene.Harm); !slices.Equal(got, tt.failure) {
			t.Errorf("%s: the failure is %q, want %q", tt.preset, got, tt.failure)
		}
		if got := enginetest.Flagged(drawing, scene.Cause); !slices.Equal(got, tt.cause) {
			t.Errorf("%s: the cause is %q, want %q", tt.preset, got, tt.cause)
		}
	}
}

func TestStoppedOMCachesNoBlocks(t *testing.T) {
	run := replay(t, "lost-blocks")
	running := 0
	stopped := 0
	for step := range run.Steps {
		drawing, _ := run.Scene(step)
		om1 := drawing.Node("om1")
		for _, item := range om1.Place("Table cache").Items {
			switch hasBlocks := strings.HasSuffix(item.Text, "blocks"); {
			case om1.Condition != scene.Running && hasBlocks:
				t.Errorf("at step %d om1 is %s, but its cache shows %q", step, om1.Condition, item.Text)
			case om1.Condition != scene.Running:
				stopped++
			case hasBlocks:
				running++
			}
		}
	}
	if running == 0 || stopped == 0 {
		t.Errorf("the run has %d slots with blocks, and %d of a stopped OM; want some of each", running, stopped)
	}
}

func TestPatchedRestartRepeatsNothing(t *testing.T) {
	run := replay(t, "patched")
	last := len(run.Steps) - 1
	drawing, _ := run.Scene(last)
	if !strings.Contains(drawing.Outlook, "transaction index 3 covers") || run.ReplicasDiffer(last) {
		t.Errorf("the outlook is %q, and the difference is %q", drawing.Outlook, run.ReplicaDifference(last))
	}
	difference := run.ReplicaDifference(9)
	if want := "om1 has flushed 0 entries, om2 has flushed 3"; difference != want {
		t.Errorf("before the flush the difference is %q, want %q", difference, want)
	}
}
