package cluster_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

func TestLogShowsHowFarItsEntriesHaveCome(t *testing.T) {
	for _, c := range []struct {
		name, events     string
		applied, flushed int8
		looks            []scene.Look
		marks            int
	}{
		{name: "an unused slot", events: "c1-2", looks: []scene.Look{scene.Plain, scene.Absent}, marks: 2},
		{name: "applied and flushed", events: "c1-2.c1-2", applied: 2, flushed: 1, looks: []scene.Look{scene.Flushed, scene.Applied}, marks: 2},
		{name: "no flushed index", events: "c1-2.c1-2", applied: 1, flushed: -1, looks: []scene.Look{scene.Applied, scene.Plain}, marks: 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			trace := replayBare(t, func(spec *bareSpec) {
				spec.Show = func(t bareTurn, card *cluster.Card) {
					card.Log("log", "Log", t.Me.log, t.Me.log.Len(), c.applied, c.flushed)
				}
			}, c.events)
			drawn, _ := trace.Scene(trace.Len())
			log := drawn.Node("n1").Places[0]
			var looks []scene.Look
			for _, entry := range log.Items {
				looks = append(looks, entry.Look)
			}
			if !slices.Equal(looks, c.looks) || len(log.Marks) != 1+c.marks || len(log.Data.Progress) != c.marks {
				t.Errorf("the log has the looks %v, the marks %v and the data %+v; want the looks %v, and %d each of Progress and of marks after the first",
					looks, log.Marks, log.Data, c.looks, c.marks)
			}
			if first := log.Items[0]; first.Text != "1" || first.Sub == "" {
				t.Errorf("the first entry is %q, %q: it needs its number and its name", first.Text, first.Sub)
			}
		})
	}
}

// withConflict makes n1 and n2 append different entries. A node has committed its log if it has two entries.
func withConflict(decorate func(*cluster.Place)) func(*bareSpec) {
	return func(spec *bareSpec) {
		spec.Steps[0].Unless = func(t bareTurn) string { return kit.Only(t.Me.log.Len() == 2, "its log is full") }
		spec.Steps[0].Do = func(t bareTurn) { t.Me.log.Add(bareEntry{epoch: t.I}) }
		spec.Show = func(t bareTurn, card *cluster.Card) {
			committed := t.Me.log.Len() / 2 * 2
			decorate(card.Log("log", "Log", t.Me.log, committed, -1, -1))
		}
	}
}

func TestLogShowsWhatIsCommittedWhereLogsConflict(t *testing.T) {
	trace := replayBare(t, withConflict(func(*cluster.Place) {}), "c1-2.c1-2.c2-1")
	drawn, _ := trace.Scene(trace.Len())
	for node, committed := range map[string]int{"n1": 2, "n2": 0} {
		log := drawn.Node(node).Places[0]
		want := []scene.Mark{{Label: fmt.Sprint("committed ", committed), Through: committed}}
		if diff := cmp.Diff(want, log.Marks); diff != "" {
			t.Errorf("the marks of %s differ (-want +got):\n%s", node, diff)
		}
		if got, want := log.Items[0].Uncommitted, committed == 0; got != want {
			t.Errorf("the first entry of %s is uncommitted: %t, want %t", node, got, want)
		}
	}
	var cells []string
	for cell := range trace.View(0).Cells() {
		cells = append(cells, cell.Full())
	}
	want := []string{"n1/inbox", "n1/log/0", "n1/log/1", "n2/inbox", "n2/log/0", "n2/log/1"}
	if diff := cmp.Diff(want, slices.Sorted(slices.Values(cells))); diff != "" {
		t.Errorf("the cells differ (-want +got):\n%s", diff)
	}
}

func TestLogKeepsWhatItsAuthorAdds(t *testing.T) {
	drawLog := func(decorate func(*cluster.Place)) scene.Place {
		drawn, _ := replayBare(t, withConflict(decorate), "").Scene(0)
		return drawn.Node("n1").Places[0]
	}
	if log := drawLog(func(p *cluster.Place) { p.Term("WAL") }); log.Term != "WAL" {
		t.Errorf("the title has the term %q, want WAL", log.Term)
	}
	if log := drawLog(func(p *cluster.Place) { p.Mark("commit", "Commit index", 0) }); len(log.Marks) != 1 {
		t.Errorf("the marks are %+v, want only the author's", log.Marks)
	}
}

// The commit index of a log is no cell, so it can change while all cells stay the same.
func TestLogPassesTheCheckOfScenes(t *testing.T) {
	model := bare(func(spec *bareSpec) {
		withConflict(func(*cluster.Place) {})(spec)
		spec.Steps = append(spec.Steps, cluster.Step[bareNode, bareNote, bool]{
			Name: "commit",
			Key:  "m",
			Do:   func(t bareTurn) { t.Me.last.key = t.Me.log.Len() },
		})
		spec.Show = func(t bareTurn, card *cluster.Card) { card.Log("log", "Log", t.Me.log, t.Me.last.key, -1, -1) }
	})
	model.Presets = []engine.Preset{{Name: "control", Events: "c1-2.m1"}}
	enginetest.Scenes(t, kit.Ready(model), nil)
}
