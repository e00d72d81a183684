package hdds16810_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/hdds16810"
)

func TestScenes(t *testing.T) {
	s := *hdds16810.Scenario()
	s.Setups = append(slices.Clone(s.Setups),
		engine.NamedSetup{Name: "everything", Set: all + "upgrade=cap"},
		engine.NamedSetup{Name: "rounds", Set: "grain=round failures=2 damage=on"},
		engine.NamedSetup{Name: "chunks", Set: "d*=release grain=chunk layout=suite"},
		engine.NamedSetup{Name: "adopt-lockstep", Set: "d*=adopt-any lockstep=on grain=round"})
	enginetest.Scenes(t, &s, agreesWithCells)
}

// agreesWithCells compares each datanode's BCSIDs, chunks and peers with its cells.
func agreesWithCells(_ engine.Setup, view engine.View, drawing scene.Scene) error {
	value := func(key string) string {
		cell, _ := view.Cell(key)
		return strings.NewReplacer("absent", "–", "-", "–").Replace(cell.Value)
	}
	looks := map[string]scene.Look{"good": scene.Disk, "corrupt": scene.Corrupt, "missing": scene.Deleted, "–": scene.Absent}
	for _, node := range drawing.Nodes {
		if node.Size == scene.Outside {
			continue
		}
		bcsid, chunks := value(node.Key+"/container/bcsid"), node.Place("Chunks on disk")
		if got := node.Place("Container BCSID").Items[0].Text; got != bcsid || chunks.Marks[0].Label != "BCSID "+bcsid {
			return fmt.Errorf("%s is drawn with BCSID %s and the mark %q, but has %s", node.Key, got, chunks.Marks[0].Label, bcsid)
		}
		for i, item := range chunks.Items {
			if key := fmt.Sprintf("%s/chunk/b%dc%d", node.Key, i/2, i%2); item.Look != looks[value(key)] {
				return fmt.Errorf("%s is %s, but is drawn as %+v", key, value(key), item)
			}
		}
		for i, item := range node.Place("Block BCSIDs").Items {
			if key := fmt.Sprintf("%s/block/b%d", node.Key, i); item.Text != value(key) {
				return fmt.Errorf("%s is %s, but is drawn as %+v", key, value(key), item)
			}
		}
		var peers []string
		for _, item := range slices.Concat(node.Place("Reconciling with").Items, node.Place("Peers to ask").Items) {
			peers = append(peers, item.Text[:2])
		}
		if want := strings.TrimSuffix(value(node.Key+"/task/peers"), "empty"); strings.Join(peers, " ") != want {
			return fmt.Errorf("%s is drawn with the peers %v, but has %q", node.Key, peers, want)
		}
	}
	return nil
}

// replay runs a preset to its end.
func replay(t *testing.T, preset string) engine.Trace {
	t.Helper()
	setup, schedule, err := hdds16810.Scenario().Preset(preset)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Replay(setup.Machine(), schedule).Ended()
}

func TestSceneMarksHarmAndCause(t *testing.T) {
	for _, c := range []struct {
		preset      string
		harm, cause []string
	}{
		{"report", []string{"scm Would close: d3", "scm Copy source: d3", "d3 Container BCSID: 4", "d3 Chunks on disk: 2, missing", "d3 Chunks on disk: BCSID 4"},
			[]string{"d3 Block BCSIDs: 4, block 1"}},
		{"release", []string{"scm Would close: d2", "scm Copy source: d2", "client Reads block 0 from: d1 d2", "d2 Container BCSID: 4", "d2 Chunks on disk: 2, missing", "d2 Chunks on disk: BCSID 4"},
			[]string{"d2 Block BCSIDs: 4, block 1"}},
		{"limit", []string{"scm Would close: none", "d2 Container BCSID: 2", "d2 Chunks on disk: BCSID 2", "d3 Container BCSID: 2", "d3 Chunks on disk: BCSID 2"},
			[]string{"d1 Container BCSID: 4", "d1 Chunks on disk: BCSID 4"}},
		{"patched", nil, nil},
	} {
		run := replay(t, c.preset)
		drawing, _ := run.Scene(run.Len())
		if harm, cause := enginetest.Flagged(drawing, scene.Harm), enginetest.Flagged(drawing, scene.Cause); !slices.Equal(harm, c.harm) || !slices.Equal(cause, c.cause) {
			t.Errorf("%s: harm %q and cause %q, want %q and %q", c.preset, harm, cause, c.harm, c.cause)
		}
	}
}

func TestSceneSaysWhatThePatchAchieves(t *testing.T) {
	run := replay(t, "patched")
	drawing, _ := run.Scene(run.Len())
	if want := "d2 and d3 lack chunk 2, and their container BCSIDs do not claim it."; drawing.Outlook != want {
		t.Errorf("the outlook is %q, want %q", drawing.Outlook, want)
	}
	asked, _ := run.Scene(9)
	if got := asked.Node("d3").Place("Reconciling with").Items[0].Text; got != "d2 · BCSID 0" {
		t.Errorf("d3 reconciles with %q, want d2 and the BCSID that it has sent", got)
	}
}

func TestReplicaDifference(t *testing.T) {
	for _, c := range []struct {
		run  engine.Trace
		want string
	}{
		{replay(t, "patched"), "chunk 2 is corrupt on d1 and missing on d2"},
		{replay(t, "limit"), "d1 has container BCSID 4, and d2 has 2"},
		{replay(t, "limit-adopt"), ""},
	} {
		if got := c.run.ReplicaDifference(c.run.Len()); got != c.want {
			t.Errorf("the replicas differ in %q, want %q", got, c.want)
		}
	}
}
