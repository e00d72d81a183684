package diagram_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// TestComparedRunsShowTheCause draws both versions of each report's run, at its failure.
func TestComparedRunsShowTheCause(t *testing.T) {
	checked := 0
	for _, s := range reports() {
		setup, schedule, _ := s.Preset("report")
		unpatched := analysis.Analyze(analysis.ReplayOnly(), address.Of(s, setup, schedule))
		step := min(unpatched.Extended.Landmarks.Failure, len(schedule))
		failed := diagram.New(s, unpatched.Extended.Trace, step, step).Scene
		for _, run := range []*analysis.Result{unpatched, unpatched.WithRole(engine.SetupPatched)} {
			drawn := diagram.New(s, run.Extended.Trace, step, step)
			diagram.NewAnnotator(run).Annotate(drawn, step)
			var html strings.Builder
			if err := drawn.Render(diagram.Options{Twin: failed}).Render(t.Context(), &html); err != nil {
				t.Fatal(err)
			}
			for _, n := range failed.Nodes {
				for _, p := range n.Places {
					isInVersion := slices.ContainsFunc(drawn.Scene.Node(n.Key).Places, func(own scene.Place) bool { return own.ID() == p.ID() })
					if !isInVersion || !slices.ContainsFunc(p.Items, func(item scene.Item) bool { return item.Flag == scene.Cause }) {
						continue
					}
					checked++
					if !strings.Contains(html.String(), `data-place="`+p.ID()+`"`) {
						t.Errorf("%s lacks %q", run.Address, p.Title)
					}
				}
			}
		}
	}
	if checked == 0 {
		t.Error("no failure has a cause")
	}
}
