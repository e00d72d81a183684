package board

import (
	"slices"
	"strings"

	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/web/internal/steprun"
)

// A Parting says where two runs first differ. It does not depend on the step shown.
type Parting struct {
	node   string   // the key of the node that goes on top if the nodes are stacked
	places []string // the IDs of the places that differ there, if the rows of both runs have room for them
}

// FindParting returns where two runs first differ.
func FindParting(rp steprun.Pair) Parting {
	p := Parting{node: firstDifferingNode(rp)}
	if d, ok := rp.Parting(); ok && rp.A.Offers(steprun.FeatureResult) {
		rp.A.TryModelCall(func() { p.places = fittingDifferences(rp, d.Step) })
	}
	return p
}

// fittingDifferences returns the IDs of the places that differ at a step, and for which both runs have room.
func fittingDifferences(rp steprun.Pair, step int) []string {
	a := diagram.New(rp.A.Addr().Scenario, rp.A.Trace(), step, step).Scene
	b := diagram.New(rp.B.Addr().Scenario, rp.B.Trace(), step, step).Scene
	places := differingPlaces(a, b)
	places = rp.A.Diagram().FittingSpare(diagram.Options{Twin: rp.B.Diagram().Scene, Spare: places})
	return rp.B.Diagram().FittingSpare(diagram.Options{Twin: rp.A.Diagram().Scene, Spare: places})
}

// differingPlaces returns the IDs of the places that both scenes have, but with different items.
func differingPlaces(a, b scene.Scene) (ids []string) {
	for _, n := range a.Nodes {
		for _, p := range n.Places {
			differs := func(twin scene.Place) bool {
				return twin.ID() == p.ID() && !slices.EqualFunc(p.Items, twin.Items, readsAlike)
			}
			if slices.ContainsFunc(b.Node(n.Key).Places, differs) {
				ids = append(ids, p.ID())
			}
		}
	}
	return ids
}

func readsAlike(a, b scene.Item) bool { return a.Text == b.Text && a.Sub == b.Sub && a.Look == b.Look }

// firstDifferingNode returns the key of the component in which [steprun.Pair.FirstDifference] lies, or
// "" if there is none.
func firstDifferingNode(rp steprun.Pair) string {
	d, ok := rp.FirstDifference()
	if component, _, _ := strings.Cut(d.Key, "/"); !ok || component != "" || d.Step == 0 {
		return component
	}
	return rp.A.Trace().Event(d.Step).Component
}
