package hdds16832_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/hdds16832"
)

var titles = map[string]string{"a": "om1", "b": "om2", "c": "om3"}

func TestScenes(t *testing.T) {
	enginetest.Scenes(t, hdds16832.Scenario(), func(_ engine.Setup, view engine.View, drawing scene.Scene) error {
		for key := range titles {
			if err := compareOM(view, drawing.Node(key)); err != nil {
				return fmt.Errorf("%s: %w", key, err)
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
	log := node.Place("Raft log")
	got := []string{log.Marks[0].Label, log.Marks[1].Label, node.Place("ERROR lines").Items[0].Text}
	commit := "committed " + value("commit")
	if value("state") == "DOWN" {
		commit = "commit index lost"
	}
	if want := []string{commit, "applied " + value("applied"), value("error-lines")}; !slices.Equal(got, want) {
		return fmt.Errorf("drawn: %q, cells: %q", got, want)
	}
	looks := map[string][]scene.Look{
		"-": {scene.Absent}, "purged": {scene.Deleted}, "appended": {scene.Plain}, "committed": {scene.Plain},
		"applied": {scene.Applied, scene.Flushed, scene.Absent}, // a checkpoint is ahead of the log
	}
	for i, item := range log.Items {
		if cell := value(fmt.Sprint("log/", i+1)); !slices.Contains(looks[cell], item.Look) {
			return fmt.Errorf("entry %d is %s, but has the look %d", i+1, cell, item.Look)
		}
	}
	for title, cell := range map[string]string{"Peers": "peers", "Snapshot provider": "provider"} {
		for key, peer := range titles {
			showsPeer := func(item scene.Item) bool { return item.Text == peer && item.Look != scene.Absent }
			drawn := slices.ContainsFunc(node.Place(title).Items, showsPeer)
			if drawn != slices.Contains(strings.Fields(value(cell)), key) {
				return fmt.Errorf("%s is %q, but %s is drawn: %t", cell, value(cell), peer, drawn)
			}
		}
	}
	if node.Leads != (value("role") == "LEADER") || (node.Condition == scene.Crashed) != (value("state") == "DOWN") {
		return fmt.Errorf("%s and %s is drawn as %q and %q", value("role"), value("state"), node.Role, node.Condition)
	}
	return nil
}

func replayPreset(t *testing.T, name string) engine.Trace {
	t.Helper()
	setup, schedule, err := hdds16832.Scenario().Preset(name)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Replay(setup.Machine(), schedule).Finalized()
}

func TestSceneMarksFailureAndCause(t *testing.T) {
	const missingPeer = "a Snapshot provider: no om2"
	for _, test := range []struct {
		preset         string
		step           int
		failure, cause []string
	}{
		{preset: "minimal", step: 5},
		{preset: "minimal", step: 6, failure: []string{missingPeer}},
		{
			preset:  "report",
			step:    52,
			failure: []string{"a Checkpoint install: NullPointerException", "a Has writes: none"},
			cause:   []string{missingPeer},
		},
		{
			preset:  "report",
			step:    56,
			failure: []string{"a Raft log: 5", "a Raft log: 6", "a Raft log: 7", "a Raft log: 8", "a Raft log: 9", "a Has writes: none"},
			cause:   []string{missingPeer},
		},
		{
			preset:  "report-scale",
			step:    47,
			failure: []string{"a Raft log: ", "a Raft log: ", "a Has writes: none"},
			cause:   []string{missingPeer},
		},
		{preset: "limit-waiting", step: 31},
		{preset: "patched", step: 53},
	} {
		drawing, _ := replayPreset(t, test.preset).Scene(test.step)
		failure := enginetest.Flagged(drawing, scene.Harm)
		cause := enginetest.Flagged(drawing, scene.Cause)
		if !slices.Equal(failure, test.failure) || !slices.Equal(cause, test.cause) {
			t.Errorf("%s at %d: failure %q and cause %q, want %q and %q", test.preset, test.step, failure, cause, test.failure, test.cause)
		}
	}
}

// TestSceneTellsLaggingFromHealthy guards the difference between om1, which lacks entries, and om3,
// which has them all and has only not heard that they are committed.
func TestSceneTellsLaggingFromHealthy(t *testing.T) {
	drawing, _ := replayPreset(t, "report").Scene(52)
	lagging := drawing.Node("a").Place("Raft log")
	healthy := drawing.Node("c").Place("Raft log")
	if lagging.Items[4].Look != scene.Absent || lagging.Hint != "needs 5, which om2 has purged" {
		t.Errorf("om1 has entry 5 as %+v, and the hint %q; want Absent and \"needs 5, which om2 has purged\"",
			lagging.Items[4], lagging.Hint)
	}
	if healthy.Items[8].Look != scene.Plain || !healthy.Items[8].Uncommitted || healthy.Hint != "complete, awaits the commit index" {
		t.Errorf("om3 has entry 9 as %+v, and the hint %q; want Plain, Uncommitted and \"complete, awaits the commit index\"",
			healthy.Items[8], healthy.Hint)
	}
}

func TestReplicaDifference(t *testing.T) {
	run := replayPreset(t, "patched")
	for step, want := range map[int]string{
		2:  "om1 has applied up to entry 1, om2 nothing",
		31: "",
		33: "om2 has entry 5 in its log, om1 does not",
		49: "om2 has applied up to entry 9, om1 only up to 4",
	} {
		if got := run.ReplicaDifference(step); got != want {
			t.Errorf("step %d: %q, want %q", step, got, want)
		}
	}
}

func TestOutlook(t *testing.T) {
	for _, test := range []struct {
		preset string
		step   int
		want   string
	}{
		{"patched", 1, "om1 is the only OM."},
		{"patched", 49, ""}, // om1 is still partitioned
		{"patched", 50, "om1 needs a checkpoint, because om2 has purged entries that it lacks."},
		{"patched", 52, "om1 has the checkpoint, and has yet to complete the install."},
		{"patched", 53, "om1 has installed a checkpoint and caught up with om2, and om3 has applied less."},
		{"limit-waiting", 31, "om3 rejects entries until a notification completes its install, but om2 sends none."},
		{"limit-already", 13, "om1 cannot send om2 its next entry, because it has purged the one before."},
	} {
		if drawing, _ := replayPreset(t, test.preset).Scene(test.step); drawing.Outlook != test.want {
			t.Errorf("%s at %d: %q, want %q", test.preset, test.step, drawing.Outlook, test.want)
		}
	}
}

// TestSceneShowsWhoHasTheWrites checks the value that converges, however much each OM has purged.
func TestSceneShowsWhoHasTheWrites(t *testing.T) {
	const all = "w1 to w5"
	for _, test := range []struct {
		preset string
		step   int
		want   [3]string
	}{{"report", 52, [3]string{"none", all, all}}, {"patched", 52, [3]string{all, all, all}}, {"patched", 53, [3]string{all, all, all}}} {
		drawing, _ := replayPreset(t, test.preset).Scene(test.step)
		for i, key := range []string{"a", "b", "c"} {
			if got := drawing.Node(key).Place("Has writes").Items[0].Text; got != test.want[i] {
				t.Errorf("%s: %s has %q, want %q", test.preset, key, got, test.want[i])
			}
		}
	}
}

func TestCheckpointCoversItsEntries(t *testing.T) {
	run := replayPreset(t, "patched")
	installed := scene.Mark{Label: "checkpoint from om2", Through: 9}
	for step, want := range map[int]scene.Mark{51: {}, 52: installed, 53: installed, run.Len(): installed} {
		drawing, _ := run.Scene(step)
		got := drawing.Node("a").Place("Raft log").Cover
		leader := drawing.Node("b").Place("Raft log").Cover
		if got.Label != want.Label || got.Through != want.Through || leader.Through > 0 {
			t.Errorf("step %d: om1 has the cover %+v, want %+v; om2 has %+v", step, got, want, leader)
		}
	}
}

func TestSceneSaysWhatEntriesDo(t *testing.T) {
	drawing, _ := replayPreset(t, "report").Scene(52)
	var got []string
	for _, entry := range drawing.Node("c").Place("Raft log").Items[:5] {
		got = append(got, entry.Sub)
	}
	if want := []string{"start", "join", "join", "start", "w1"}; !slices.Equal(got, want) {
		t.Errorf("the entries are %q, want %q", got, want)
	}
}

func TestSceneDrawsFailedDownload(t *testing.T) {
	failed := []scene.Arrow{{From: "a", To: "b", Text: "✕ download fails: no address for om2", Fails: true}}
	for _, test := range []struct {
		preset string
		step   int
		want   []scene.Arrow
	}{
		{"report", 51, nil}, {"report", 52, failed}, {"report", 53, failed}, {"report", 54, nil},
		{"null-check", 52, failed}, {"patched", 52, nil},
	} {
		if drawing, _ := replayPreset(t, test.preset).Scene(test.step); !slices.Equal(drawing.Arrows, test.want) {
			t.Errorf("%s at %d: the arrows are %v, want %v", test.preset, test.step, drawing.Arrows, test.want)
		}
	}
}
