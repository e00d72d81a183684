package cluster_test

import (
	"slices"
	"testing"

	"interleave/engine/scene"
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
			if !slices.Equal(looks, c.looks) || len(log.Marks) != c.marks || len(log.Data.Progress) != c.marks {
				t.Errorf("the log has the looks %v, the marks %v and the data %+v; want the looks %v, and %d each of marks and Progress",
					looks, log.Marks, log.Data, c.looks, c.marks)
			}
			if first := log.Items[0]; first.Text != "1" || first.Sub == "" {
				t.Errorf("the first entry is %q, %q: it needs its number and its name", first.Text, first.Sub)
			}
		})
	}
}
