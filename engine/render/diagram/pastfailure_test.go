package diagram_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
)

func TestFlagsStandOnlyOnTheFailure(t *testing.T) {
	const twoReads = "hdds-17579?v=third.full.option.linearizable.reads.any.before.1&e=w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.w2.r2-1.c2.rd2-d.rd3-f"
	for _, c := range []struct {
		name, link string
		role       engine.SetupRole
		step       int
		flag       scene.Flag
		want       []string
	}{
		{name: "a stale read", link: twoReads, role: engine.SetupUnpatched, step: 14, flag: scene.Harm, want: []string{"client Read"}},
		{name: "the next read has replaced it", link: twoReads, role: engine.SetupUnpatched, step: 15, flag: scene.Harm},
		{
			name: "the story blames the disk",
			link: "hdds-16810?v=damage.on&e=dm2-1-d.dm3-10-m.dm3-0-d.dm2-00-m&p=limit-order",
			role: engine.SetupPatched,
			step: 24,
			flag: scene.Cause,
		},
	} {
		drawn, _ := annotated(t, c.link, c.role, c.step)
		var got []string
		for _, node := range drawn.Scene.Nodes {
			for _, place := range node.Places {
				if slices.ContainsFunc(place.Items, func(item scene.Item) bool { return item.Flag == c.flag }) {
					got = append(got, node.Key+" "+place.Title)
				}
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the flag %v is on %q, want %q", c.name, c.flag, got, c.want)
		}
	}
}
