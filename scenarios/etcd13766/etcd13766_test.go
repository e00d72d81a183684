package etcd13766_test

import (
	"fmt"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore/results"
	"interleave/engine/scene"
	"interleave/scenarios/etcd13766"
)

func TestLint(t *testing.T) { enginetest.Lint(t, etcd13766.Scenario()) }

func TestStories(t *testing.T) { enginetest.Stories(t, etcd13766.Scenario(), "stories") }

func TestWalkthrough(t *testing.T) { enginetest.Walkthrough(t, etcd13766.Scenario()) }

// TestAgainstDraft compares verdicts.txt with the results of an earlier, separately written model.
// Each row has the states, and for each of that model's four properties the steps of the shortest
// violation, or 0.
func TestAgainstDraft(t *testing.T) {
	s := etcd13766.Scenario()
	known := results.Read(s)
	for name, want := range map[string][]int{
		"shipped":         {462, 8, 0, 4, 13},
		"patched":         {270, 0, 0, 0, 0},
		"index-last":      {2052, 0, 7, 3, 0},
		"only-m1-patched": {354, 8, 0, 4, 13},
		"patched-defrag":  {1596, 0, 7, 3, 0},
		"v3-5-6-defrag":   {270, 0, 0, 0, 0},
		"one-entry":       {56, 0, 0, 0, 0},
		"no-crash":        {121, 0, 0, 4, 0},
		"one-member":      {32, 8, 0, 4, 8},
		"shipped-large":   {133584, 8, 0, 4, 25},
		"patched-large":   {32448, 0, 0, 0, 0},
	} {
		setup, _ := s.Named(name)
		result, ok := known[setup]
		if !ok {
			t.Fatalf("%s has no stored result that fits the model: run go test ./scenarios -run Fingerprints -update", name)
		}
		got := []int{result.States}
		for _, property := range []string{"no-skip", "no-repeat", "atomic", "all-committed"} {
			a, _ := result.Answer(property)
			got = append(got, len(a.Schedule))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s has the states and steps %v, and the other model %v: if the rules were meant to change, correct this row", name, got, want)
		}
	}
}

func TestScenes(t *testing.T) { enginetest.Scenes(t, etcd13766.Scenario(), agreesWithCells) }

// agreesWithCells compares the keys and the index of each backend with the cells.
func agreesWithCells(_ engine.Setup, view engine.View, drawing scene.Scene) error {
	for _, node := range drawing.Nodes {
		for where, title := range map[string]string{"memory": "Backend in memory", "disk": "Backend on disk"} {
			value := func(key string) string {
				cell, _ := view.Cell(node.Key + "/" + where + "-" + key)
				return cell.Value
			}
			place := node.Place(title)
			if through := fmt.Sprint(place.Marks[0].Through); through != value("index") {
				return fmt.Errorf("%s of %s has index %s, but the cell has %s", title, node.Key, through, value("index"))
			}
			for i, item := range place.Items {
				if key := "abc"[i : i+1]; (item.Look == scene.Absent) != (value(key) == engine.Absent) {
					return fmt.Errorf("%s of %s has %+v, but key %s is %s", title, node.Key, item, key, value(key))
				}
			}
		}
	}
	return nil
}

func TestSceneMarksFailureAndCause(t *testing.T) {
	for _, c := range []struct {
		preset         string
		failure, cause []string
	}{
		{
			preset:  "report",
			failure: []string{"m2 Backend in memory: key b, absent", "m2 Backend on disk: key b, absent"},
			cause:   []string{"m2 Backend on disk: consistent index 2"},
		},
		{
			preset:  "limit",
			failure: []string{"m2 Backend in memory: key a, written twice", "m2 Revision: 4"},
			cause:   []string{"m2 Backend on disk: consistent index 0"},
		},
		{preset: "patched"},
	} {
		setup, schedule, err := etcd13766.Scenario().Preset(c.preset)
		if err != nil {
			t.Fatal(err)
		}
		drawing, _ := engine.Replay(setup.Machine(), schedule).Scene(len(schedule))
		failure := enginetest.Flagged(drawing, scene.Harm)
		cause := enginetest.Flagged(drawing, scene.Cause)
		if !slices.Equal(failure, c.failure) || !slices.Equal(cause, c.cause) {
			t.Errorf("%s: failure %q and cause %q, want %q and %q", c.preset, failure, cause, c.failure, c.cause)
		}
	}
}
