package hdds16804_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/hdds16804"
)

func TestScenes(t *testing.T) {
	s := *hdds16804.Scenario()
	s.Setups = append(slices.Clone(s.Setups),
		engine.NamedSetup{Name: "everything", Set: "datanodes=2 d2=requeue kinds=mixed time=on threads=2 sends=22 terms=3 net=queue stale-leader=on dn-term=none"},
		engine.NamedSetup{Name: "crowded", Set: "containers=1 terms=3 sends=22 kinds=ec time=on stale-leader=on"})
	enginetest.Scenes(t, &s, agreesWithCells)
}

var (
	cellCommand  = regexp.MustCompile(`(c\d+) \S+ t(\d)`)
	drawnCommand = regexp.MustCompile(`\b(c\d+)\b.* term (\d)`)
)

// commandsOf returns the container and the term of each command in some texts.
func commandsOf(form *regexp.Regexp, texts []string) []string {
	var found []string
	for _, text := range texts {
		if m := form.FindStringSubmatch(text); m != nil {
			found = append(found, m[1]+" "+m[2])
		}
	}
	return found
}

func itemTexts(items []scene.Item) []string {
	var texts []string
	for _, item := range items {
		texts = append(texts, item.Text+" "+item.Sub)
	}
	return texts
}

// agreesWithCells compares each datanode's queues with its cells, and looks for its lost commands.
func agreesWithCells(_ engine.Setup, view engine.View, drawing scene.Scene) error {
	for _, node := range drawing.Nodes {
		if node.Size != scene.Regular {
			continue
		}
		inCell := func(key string) []string {
			cell, _ := view.Cell(node.Key + "/" + key)
			return commandsOf(cellCommand, strings.Split(cell.Value, " / "))
		}
		for key, title := range map[string]string{"commands": "Command queue", "queue": "Supervisor queue", "running": "Running"} {
			if got := commandsOf(drawnCommand, itemTexts(node.Place(title).Items)); !slices.Equal(got, inCell(key)) {
				return fmt.Errorf("%s of %s has %q, but the cell has %q", title, node.Key, got, inCell(key))
			}
		}
		duplicates := itemTexts(slices.Concat(node.Place("Dropped as a duplicate").Items, node.Place("Duplicates").Items))
		for _, lost := range inCell("lost") {
			if !slices.Contains(commandsOf(drawnCommand, duplicates), lost) {
				return fmt.Errorf("%s has lost %s, but its duplicates are %q", node.Key, lost, duplicates)
			}
		}
		if err := compareDropped(drawing, node); err != nil {
			return err
		}
		for _, place := range node.Places {
			if slices.ContainsFunc(place.Items, func(item scene.Item) bool { return item.Sub == "term 0" }) {
				return fmt.Errorf("%s of %s has a command of term 0", place.Title, node.Key)
			}
		}
	}
	return nil
}

// compareDropped returns an error if SCM shows more dropped commands for a datanode than that does.
func compareDropped(drawing scene.Scene, node scene.Node) error {
	count := func(n scene.Node, counts func(scene.Item) bool) (count int) {
		for _, place := range n.Places {
			for _, item := range place.Items {
				if item.Look == scene.Deleted && counts(item) {
					count++
				}
			}
		}
		return count
	}
	atSCM := count(drawing.Node("scm"), func(item scene.Item) bool { return strings.TrimPrefix(item.Sub, node.Key+": ") == "dropped" })
	if here := count(node, func(scene.Item) bool { return true }); here < atSCM {
		return fmt.Errorf("SCM shows %d dropped commands, but %s only %d", atSCM, node.Key, here)
	}
	return nil
}

// sceneAt draws a step of a preset. A negative step counts from the end, which is -1.
func sceneAt(t *testing.T, preset string, step int) scene.Scene {
	t.Helper()
	setup, schedule, err := hdds16804.Scenario().Preset(preset)
	if err != nil {
		t.Fatal(err)
	}
	if step < 0 {
		step += len(schedule) + 1
	}
	drawing, _ := engine.Replay(setup.Machine(), schedule).Finalized().Scene(step)
	return drawing
}

func TestSceneMarksFailureAndCause(t *testing.T) {
	for _, c := range []struct {
		preset         string
		failure, cause []string
	}{
		{"report", []string{"d1 Containers: c11, not done"}, []string{"d1 Dropped as a duplicate: c11, term 2"}},
		{"limit", []string{"d1 Containers: c1, not done"}, []string{"d1 Duplicates: replicate c1 to d2, term 1"}},
		{"term-in-key", []string{"d1 Running: c1, term 1", "d1 Running: c1, term 2"}, nil},
		{"patched", nil, nil},
	} {
		drawing := sceneAt(t, c.preset, -1)
		failure := enginetest.Flagged(drawing, scene.Harm)
		cause := enginetest.Flagged(drawing, scene.Cause)
		if !slices.Equal(failure, c.failure) || !slices.Equal(cause, c.cause) {
			t.Errorf("%s: failure %q and cause %q, want %q and %q", c.preset, failure, cause, c.failure, c.cause)
		}
	}
}

func TestSceneCountsReconciledContainers(t *testing.T) {
	for preset, want := range map[string]int{"report": 10, "patched": 11} {
		got := 0
		for _, item := range sceneAt(t, preset, -1).Node("d1").Place("Containers").Items {
			if item.Sub == "reconciled" {
				got++
			}
		}
		if got != want {
			t.Errorf("%s: %d containers are drawn as reconciled, want %d", preset, got, want)
		}
	}
}

func TestDroppedCommandsStayInSight(t *testing.T) {
	for _, c := range []struct {
		preset, place string
		count         int
		last          string
	}{
		{"report", "Dropped as a duplicate", 11, "c11 term 2"},
		{"report", "Dropped for its old term", 1, "c11 term 1"},
		{"patched", "Duplicates", 10, "c10 term 2"},
		{"patched", "Dropped for its old term", 1, "c11 term 1"},
		{"control-late", "Dropped for its old term", 1, "reconcile c1 term 1"},
		{"stale-leader", "Dropped for its old term", 1, "reconcile c1 term 1"},
	} {
		got := itemTexts(sceneAt(t, c.preset, -1).Node("d1").Place(c.place).Items)
		if len(got) != c.count || got[c.count-1] != c.last {
			t.Errorf("%s: %q has %q, want %d up to %q", c.preset, c.place, got, c.count, c.last)
		}
	}
}

func TestEmptyRunningPlaceIsNotCalledBusy(t *testing.T) {
	if running := sceneAt(t, "shortest", 6).Node("d1").Place("Running"); len(running.Items) > 0 || running.Hint != "a thread drops a task" {
		t.Errorf("while the thread drops a task, %q run, with the hint %q; want no task and the hint \"a thread drops a task\"",
			itemTexts(running.Items), running.Hint)
	}
}

func TestSceneOutlook(t *testing.T) {
	for _, c := range []struct {
		preset string
		step   int
		want   string
	}{
		{"report", 54, ""},
		{"report", 55, "Only the task of term 1 is left for c11, and d1 will not run it."},
		{"patched", 55, "d1 keeps a duplicate command for c11 until the old task is gone."},
		{"patched", -1, "All work that the current leader has asked for is done."},
		{"control-heartbeat", -1, ""},
	} {
		if got := sceneAt(t, c.preset, c.step).Outlook; got != c.want {
			t.Errorf("%s at %d: the outlook is %q, want %q", c.preset, c.step, got, c.want)
		}
	}
}

// TestWaitingCommandIsNotGivenUp has an old task with a dropped duplicate, and a new command behind them.
func TestWaitingCommandIsNotGivenUp(t *testing.T) {
	a, err := address.Parse([]*engine.Scenario{hdds16804.Scenario()}, "/s/hdds-16804",
		"v=kinds.replication.pools.per-volume.time.on&e=s1-1-p2.dp1.tk0.tk0.tk0.s1-1-p2.dp1.p1.fo2.hb1.tk0.s1-1-p2.tk0")
	if err != nil {
		t.Fatal(err)
	}
	run := engine.Replay(a.Setup.Machine(), a.Schedule)
	if drawing, _ := run.Scene(run.Len()); drawing.Outlook != "" {
		t.Errorf("the outlook is %q, want none", drawing.Outlook)
	}
}

// TestDuplicateSlides checks that the new leader's command keeps its ID from the command queue on.
func TestDuplicateSlides(t *testing.T) {
	arrived := sceneAt(t, "report", 54).Node("d1").Place("Command queue").Items[0]
	dropped := sceneAt(t, "report", -1).Node("d1").Place("Dropped as a duplicate").Items[10]
	queued := sceneAt(t, "patched", 67).Node("d1").Place("Supervisor queue").Items[0]
	if arrived.ID == "" || dropped.ID != arrived.ID || queued.ID != arrived.ID {
		t.Errorf("the command arrives as %q, is dropped as %q, and is queued by the patch as %q, want one non-empty ID",
			arrived.ID, dropped.ID, queued.ID)
	}
}

// TestSceneFollowsBothLeaders checks each leader, the number of its commands, and the fate of its last one.
func TestSceneFollowsBothLeaders(t *testing.T) {
	for _, c := range []struct {
		preset string
		step   int
		want   [2]string
	}{
		{"report", 32, [2]string{"LEADER, 11: c11 queued", "no leader, 0"}},
		{"report", 33, [2]string{"old leader, 11: c11 queued", "LEADER, 0"}},
		{"report", 54, [2]string{"old leader, 11: c11 queued", "LEADER, 11: c11 arrived"}},
		{"report", -1, [2]string{"old leader, 11: c11 d1 dropped it", "LEADER, 11: c11 d1 dropped it"}},
		{"patched", 55, [2]string{"old leader, 11: c11 queued", "LEADER, 11: c11 kept"}},
		{"patched", -1, [2]string{"old leader, 11: c11 d1 dropped it", "LEADER, 11: c11 done"}},
		{"control-running", -1, [2]string{"old leader, 1: reconcile c1 done", "LEADER, 1: reconcile c1 d1 dropped it"}},
	} {
		scm := sceneAt(t, c.preset, c.step).Node("scm")
		for i, want := range c.want {
			commands := scm.Place(fmt.Sprint("Commands of term ", i+1)).Items
			got := fmt.Sprint(scm.Place(fmt.Sprint("Term ", i+1)).Items[0].Text, ", ", len(commands))
			if len(commands) > 0 {
				got += ": " + itemTexts(commands)[len(commands)-1]
			}
			if got != want {
				t.Errorf("%s at %d: term %d has %q, want %q", c.preset, c.step, i+1, got, want)
			}
		}
	}
}
