package diagram_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/band"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// modelWithoutData has two nodes that count to 2. Unpatched, the second one overshoots.
func modelWithoutData() *engine.Scenario {
	type (
		state = cluster.State[int8, bool, bool]
		turn  = cluster.Turn[int8, bool, bool]
	)
	const events = "c1.c1.c2.c2"
	nodes := kit.Replicas("n", 2)
	build := func(setup engine.Setup) engine.Machine {
		return cluster.Spec[int8, bool, bool]{
			Nodes: nodes,
			Steps: []cluster.Step[int8, bool, bool]{{
				Name: "count", Key: "c", Fair: true,
				Unless: func(t turn) string { return kit.Only(*t.Me >= 2, "it is done") },
				Do: func(t turn) {
					*t.Me++
					if *t.Me == 2 && setup.Is(t.Name(), "shipped") {
						*t.Me += t.I
					}
				},
			}},
			Rules: []engine.Property[state]{engine.Always("two", "Nobody passes 2", func(s *state) engine.Reason {
				return kit.Require(*s.Node(1) <= 2, "n2 has passed 2 @ n2/count")
			})},
			Show:    func(t turn, c *cluster.Card) { c.Value("count", "Count", *t.Me) },
			Differs: func(s *state) engine.Reason { return kit.Require(*s.Node(0) == *s.Node(1), "the counts differ") },
		}.Compile(setup)
	}
	return kit.Ready(engine.Scenario{
		ID: "count", Issue: "count", Title: "Count", Draft: true, Build: build,
		Switches: kit.Versions(nodes, engine.Option{Key: "shipped"}, engine.Option{Key: "patched"}),
		Setups:   []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "n*=patched"}},
		Presets:  []engine.Preset{{Name: "report", Events: events}, {Name: "patched", Setup: "patched", Events: events}},
	})
}

func TestModelWithoutData(t *testing.T) {
	s := modelWithoutData()
	for _, c := range []struct {
		preset     string
		step       int
		sign, lane string
	}{
		{"report", 0, "= same", "agree"},
		{"report", 2, "≠ differs", "differ"},
		{"report", end, "≠ differs", "broken"},
		{"patched", end, "✓ same", "converged"},
	} {
		setup, schedule, _ := s.Preset(c.preset)
		result := analysis.Analyze(analysis.ReplayOnly(), address.Of(s, setup, schedule))
		f := result.Extended
		step := c.step
		if f.Replicas().HasData() {
			t.Fatal("this test needs a model without Data")
		}
		if step == end {
			step = f.Trace.Len()
		}
		drawn := diagram.New(s, f.Trace, step, step)
		diagram.NewAnnotator(result).Annotate(drawn, step)
		if _, columns := drawn.Table(); !slices.ContainsFunc(columns, func(column diagram.Column) bool { return column.Sign == c.sign }) {
			t.Errorf("%s at %d: no column says %q", c.preset, step, c.sign)
		}
		if got := laneAt(t, f, step); got != c.lane {
			t.Errorf("%s at %d: the lane says %q, want %q", c.preset, step, got, c.lane)
		}
		badges := marked(render(t, drawn.Render(diagram.Options{})), "harm badged")
		if (badges != nil) != (c.lane == "broken") {
			t.Errorf("%s at %d: the failure's badge is on %q; want a badge: %t", c.preset, step, badges, c.lane == "broken")
		}
	}
}

func TestOutlookStandsAloneWhereEachReplicaLags(t *testing.T) {
	// om1 has applied more than om2, and flushed less.
	_, f := annotated(t, "hdds-16092?e=a1.a1.a1.a2.a2", "", 0)
	if got, differ := band.OfOutcomes(f, 5).Agreement(5, "Outlook."); got != "Outlook." || !differ {
		t.Errorf("Agreement = %q, %t; want %q, true", got, differ, "Outlook.")
	}
}

func TestLaneWords(t *testing.T) {
	for _, c := range []struct {
		link string
		step int
		want string
	}{
		{"hdds-17458?p=report", 15, "✕ OMs diverge"},
		{"hdds-17458?p=as-run", 19, "✕ OMs diverge"},
		{"hdds-17458?v=crash.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2.cx2", 16, "✕ failure"},
		{"hdds-17458?p=install", 28, "↺ recovered"},
		{"hdds-16810?p=report", 19, "✕ false BCSID"},
		{"kafka-kip-101?p=diverge", 10, "✕ record lost"},
		{"kafka-kip-101?p=diverge", 11, "✕ record lost, diverged"},
		{"hdds-16092?e=a1.a1.a1.a2.a2", 5, "om2 and om3 lag in “Raft log”"},
	} {
		_, f := annotated(t, c.link, "", 0)
		if markup := renderLaneAt(t, f, c.step); !strings.Contains(markup, ">"+c.want+"<") {
			t.Errorf("%s at %d: the lane lacks %q: %s", c.link, c.step, c.want, markup)
		}
	}
}

func TestEqualValueHasNoUnpatchedHint(t *testing.T) {
	for step, want := range map[int]bool{0: false, 12: true} {
		drawn, _ := annotated(t, "hdds-16810?v=lockstep.on&p=report", engine.SetupPatched, step)
		hasHint := func(p scene.Place) bool { return strings.HasPrefix(p.Hint, "unpatched") }
		if got := slices.ContainsFunc(drawn.Scene.Node("d3").Places, hasHint); got != want {
			t.Errorf("at step %d the hint shows: %t, want %t", step, got, want)
		}
	}
}
