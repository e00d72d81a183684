package hdds13086_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/hdds13086"
)

func TestScenes(t *testing.T) { enginetest.Scenes(t, hdds13086.Scenario(), agreesWithCells) }

// agreesWithCells compares the queues of d1, and the replicas of its peers, with the cells.
func agreesWithCells(_ engine.Setup, view engine.View, drawing scene.Scene) error {
	members := func(key string) []string {
		cell, _ := view.Cell(key)
		return strings.Fields(strings.TrimSuffix(cell.Value, engine.Empty))
	}
	for key, title := range map[string]string{"d1/commands": "Command queue", "d1/queue": "Supervisor queue", "d1/running": "Running"} {
		var drawn []string
		for _, item := range drawing.Node("d1").Place(title).Items {
			drawn = append(drawn, strings.NewReplacer("with ", "", " and ", "+").Replace(item.Sub))
		}
		if !slices.Equal(drawn, members(key)) {
			return fmt.Errorf("%s has %q, but %s has %q", title, drawn, key, members(key))
		}
	}
	for _, peer := range []string{"d2", "d3", "d4"} {
		node := drawing.Node(peer)
		hasReplica := node.Place("Replica").Items[0].Look == scene.Disk
		isAsked := node.Place("Asked by d1").Items[0].Text == "yes"
		if hasReplica != slices.Contains(members("scm/replicas"), peer) || isAsked != slices.Contains(members("d1/peer/"+peer), "asked") {
			return fmt.Errorf("%s is drawn as %+v", peer, node.Places)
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
			preset: "report",
			failure: []string{
				"d1 Running: reconcile c1, with d2 and d3",
				"d1 Running: reconcile c1, with d2 and d4",
				"d1 Replica: c1, 2 tasks write",
			},
			cause: []string{"d1 Compared by: container, peers"},
		},
		{preset: "limit", failure: []string{"d4 Asked by d1: no"}, cause: []string{"d1 Dropped as duplicates: 1"}},
		{preset: "gives-up", failure: []string{"d2 Asked by d1: no"}},
		{preset: "patched"},
	} {
		setup, schedule, err := hdds13086.Scenario().Preset(c.preset)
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
