package hdds17458_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/hdds17458"
)

func TestScenes(t *testing.T) { enginetest.Scenes(t, hdds17458.Scenario(), agreesWithCells) }

// agreesWithCells reads each OM's drawing back into the values of its cells.
func agreesWithCells(_ engine.Setup, view engine.View, drawing scene.Scene) error {
	for _, node := range drawing.Nodes {
		if node.Key == "client" {
			continue
		}
		log := node.Place("Raft log")
		drawn := map[string]string{
			"role":           node.Role,
			"state":          map[scene.Condition]string{scene.Running: "UP", scene.Crashed: "DOWN", scene.Terminated: "TERMINATED"}[node.Condition],
			"applied":        fmt.Sprint(log.Marks[0].Through),
			"flushed":        fmt.Sprint(log.Marks[1].Through),
			"buffer/current": queued(node.Place("Double buffer")),
			"buffer/ready":   queued(node.Place("Flushing")),
			"evict-queue":    queued(node.Place("To evict")),
		}
		cellValues := map[scene.Look]string{
			scene.Flushed: "flushed",
			scene.Applied: "applied",
			scene.Blocked: "waiting",
			scene.Plain:   "-",
			scene.Absent:  "-",
		}
		for _, entry := range log.Items {
			drawn["log/"+entry.Text] = cellValues[entry.Look]
		}
		for key, want := range drawn {
			if cell, _ := view.Cell(node.Key + "/" + key); strings.ReplaceAll(cell.Value, " /", "") != want {
				return fmt.Errorf("%s/%s is %q, but drawn as %q", node.Key, key, cell.Value, want)
			}
		}
		for _, place := range node.Places {
			if node.Condition == scene.Crashed && place.Title == "Table cache" {
				continue // the cells have what a restart will load
			}
			for _, item := range place.Items {
				if err := checkRowOrResponse(view, place.Title, item); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func checkRowOrResponse(view engine.View, place string, item scene.Item) error {
	if len(item.Cells) == 0 {
		return nil
	}
	cell, _ := view.Cell(item.Cells[0])
	look := item.Look
	switch {
	case cell.Value == "absent" || cell.Value == "-" && place != "Raft log" && !strings.HasPrefix(place, "Reader"):
		look = scene.Absent
	case strings.HasPrefix(cell.Value, "marker"):
		look = scene.Deleted
	case cell.Value == "WAITING":
		look = scene.Blocked
	case place == "Table cache":
		look = scene.Memory
	case place == "RocksDB":
		look = scene.Disk
	case strings.HasSuffix(place, "returns") && item.Text != cell.Value:
		return fmt.Errorf("%s is %q, but drawn as %q", item.Cells[0], cell.Value, item.Text)
	}
	if item.Look != look {
		return fmt.Errorf("%s is %q, but has the look %d", item.Cells[0], cell.Value, item.Look)
	}
	return nil
}

func queued(place scene.Place) string {
	var entries []string
	for _, item := range place.Items {
		entries = append(entries, item.Text)
	}
	if entries == nil {
		return "empty"
	}
	return strings.Join(entries, " ")
}

func replay(t *testing.T, preset string) engine.Trace {
	t.Helper()
	setup, schedule, err := hdds17458.Scenario().Preset(preset)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Replay(setup.Machine(), schedule).Finalized()
}

func TestFailureAndCause(t *testing.T) {
	for _, tt := range []struct {
		preset         string
		step           int
		failure, cause []string
	}{
		{preset: "report", step: 14},
		{
			preset:  "report",
			step:    15,
			failure: []string{"om2 DeleteBucket returns: CONTAINS_SNAPSHOT, keeps the bucket"},
			cause:   []string{"om2 Table cache: snapshot of b, delete marker"},
		},
		{
			preset:  "report",
			step:    27,
			failure: []string{"om2 RocksDB: bucket b, exists", "om2 DeleteBucket returns: CONTAINS_SNAPSHOT, keeps the bucket"},
		},
		{
			preset: "visible-again",
			step:   29,
			failure: []string{
				"client Reply from om2: b exists",
				"om2 RocksDB: bucket b, exists",
				"om2 DeleteBucket returns: CONTAINS_SNAPSHOT, keeps the bucket",
			},
		},
		{
			preset:  "half-step",
			step:    10,
			failure: []string{"om2 DeleteBucket returns: CONTAINS_SNAPSHOT, keeps the bucket"},
			cause:   []string{"om2 RocksDB: snapshot of b, active"},
		},
		{
			preset:  "naive",
			step:    6,
			failure: []string{"om2 Raft log: 1, CreateSnapshot"},
			cause:   []string{"om2 Table cache: bucket b, delete marker"},
		},
		{
			preset:  "no-split",
			step:    4,
			failure: []string{"om1 Raft log: 2, create s1"},
			cause:   []string{"om1 RocksDB: bucket b, no row"},
		},
	} {
		drawing, _ := replay(t, tt.preset).Scene(tt.step)
		if got := enginetest.Flagged(drawing, scene.Harm); !slices.Equal(got, tt.failure) {
			t.Errorf("%s, step %d: the failure is %q, want %q", tt.preset, tt.step, got, tt.failure)
		}
		if got := enginetest.Flagged(drawing, scene.Cause); !slices.Equal(got, tt.cause) {
			t.Errorf("%s, step %d: the cause is %q, want %q", tt.preset, tt.step, got, tt.cause)
		}
	}
}

func TestPatchedReplicasConverge(t *testing.T) {
	run := replay(t, "patched")
	waiting, _ := run.Scene(15)
	result := waiting.Node("om2").Place("DeleteBucket returns").Items[0].Text
	if want := "waits for 2 flushes"; result != want {
		t.Errorf("at step 15 om2's DeleteBucket shows %q, want %q", result, want)
	}
	if !strings.HasPrefix(waiting.Outlook, "om2 ") {
		t.Errorf("at step 15 the outlook is %q, want it to begin with om2", waiting.Outlook)
	}
	agreeing := []int{0, 21, 22, 25} // the start, both have applied entry 4, and both have flushed it
	for n := range run.Steps {
		if want := !slices.Contains(agreeing, n); run.ReplicasDiffer(n) != want {
			t.Errorf("step %d: the replicas differ: %t, want %t", n, !want, want)
		}
	}
}

func TestEvictionCountsUntilTheDelete(t *testing.T) {
	const want = "only one of om1 and om2 has the snapshot in its cache"
	if got := replay(t, "control-together").ReplicaDifference(19); got != want {
		t.Errorf("the difference is %q, want %q", got, want)
	}
}
