package walkthroughview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// showsVersus reports whether the page draws two runs, one above the other.
func (ch shownChapter) showsVersus() bool {
	return ch.Versus != nil && (!ch.Waits() || ch.isTurnDone())
}

// newOtherDiagram draws the lower run. During playback it is at the same step as the upper one.
func (ch shownChapter) newOtherDiagram() *diagram.Diagram {
	at := ch.Versus.Other.Address
	since := at.Step
	if ch.addr.HasStep && ch.addr.Step <= at.Step {
		at = at.AtStep(ch.addr.Step)
		since = max(ch.playbackRange().from, ch.addr.Step-1)
	}
	st := diagram.New(at.Scenario, analysis.ReplayWith(ch.Replays.Replay, at).Trace, at.Step, since)
	diagram.NewAnnotator(analysis.Analyze(ch.Replays.CachedOnly(), at)).Annotate(st, at.Step)
	return st.Cut(ch.onlyComparedPlaces)
}

// onlyComparedPlaces returns the scene with the nodes and places whose cells the chapter shows in the end.
func (ch shownChapter) onlyComparedPlaces(drawing scene.Scene) scene.Scene {
	told, _ := ch.Shown.Told()
	isTold := func(key string) bool { return slices.Contains(told, key) }
	nodes := map[string]bool{}
	pic := picture{places: map[string]bool{}}
	for _, n := range slices.Concat(finalScene(ch.Shown).Nodes, finalScene(ch.Versus.Other).Nodes) {
		for _, p := range n.Places {
			if isDrawn(ch.Shown, n, p) && slices.ContainsFunc(p.AllCells(), isTold) {
				nodes[n.Key] = true
				pic.places[p.ID()] = true
			}
		}
	}
	drawing.Nodes = slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool { return !nodes[n.Key] })
	return pic.cut(drawing)
}

// versusOptions returns the options for one of the two diagrams. Its label names the version, so it has no switches.
// upper is the diagram of the chapter's own run.
func (ch shownChapter) versusOptions(st, upper *diagram.Diagram, id, label string) diagram.Options {
	o := ch.diagramOptions(st, id)
	o.Label = label
	o.Head = nil
	o.Foot = nil
	if st != upper && ch.showsCure() {
		o.Failed = upper.Scene
	}
	return o
}

// showsCure reports whether the lower run may have the green cell. That is so at the end of a summary whose upper run
// fails unpatched, and whose lower run has the patch on some node and does not fail.
func (ch shownChapter) showsCure() bool {
	if !ch.Summary || ch.addr.HasStep {
		return false
	}
	upper := ch.Shown.Address
	lower := ch.Versus.Other.Address
	unpatched, ok := compare.WithRole(upper.Setup, engine.SetupUnpatched)
	if !ok || upper.Setup != unpatched || !hasPatchedNode(lower.Setup) {
		return false
	}
	return ch.failsWhenLeftAlone(upper) && !ch.failsWhenLeftAlone(lower)
}

// hasPatchedNode reports whether some component of a setup runs the report's patch.
func hasPatchedNode(setup engine.Setup) bool {
	patched, ok := compare.WithRole(setup, engine.SetupPatched)
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	return ok && slices.ContainsFunc(setup.Scenario().Switches, func(sw engine.Switch) bool {
		version := setup.Get(sw.Key)
		return sw.Version && version == patched.Get(sw.Key) && version != unpatched.Get(sw.Key)
	})
}

// failsWhenLeftAlone reports whether a run fails in its own steps or in its tail.
func (ch shownChapter) failsWhenLeftAlone(at address.Address) bool {
	return analysis.Analyze(ch.Replays.CachedOnly(), at).Extended.Landmarks.Failure >= 0
}
