package diagram_test

import (
	"strings"
	"testing"

	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// withPeer returns a scene in which n, as node a, shares a place with node b.
func withPeer(n scene.Node, arrows ...scene.Arrow) scene.Scene {
	n.Key = "a"
	n.Places = []scene.Place{{Title: "Log", Items: []scene.Item{{Text: "1"}}}}
	return scene.Scene{Nodes: []scene.Node{n, {Key: "b", Places: n.Places}}, Arrows: arrows}
}

func TestFaultsHaveMarkupAndLegend(t *testing.T) {
	const tag = `<span class="pause-tag">apply paused</span>`
	for _, c := range []struct {
		name       string
		node       scene.Node
		wantClass  string
		wantTag    bool
		wantLegend bool
	}{
		{name: "running", wantClass: "node"},
		{name: "not started", node: scene.Node{Condition: scene.NotStarted}, wantClass: "node down"},
		{name: "crashed", node: scene.Node{Condition: scene.Crashed}, wantClass: "node down halted", wantLegend: true},
		{name: "paused", node: scene.Node{Paused: "apply"}, wantClass: "node paused", wantTag: true, wantLegend: true},
		{
			name:       "paused and partitioned",
			node:       scene.Node{Paused: "apply", Condition: scene.Partitioned},
			wantClass:  "node cut-off paused",
			wantTag:    true,
			wantLegend: true,
		},
		{
			name:       "stopped while paused",
			node:       scene.Node{Paused: "apply", Condition: scene.Stopped},
			wantClass:  "node down halted",
			wantLegend: true,
		},
	} {
		drawing := withPeer(c.node)
		drawn := diagram.Sample(drawing, drawing, "")
		for page, o := range map[string]diagram.Options{"Run": {}, "Compare": {Twin: drawing}} {
			markup := render(t, drawn.Render(o))
			if !strings.Contains(markup, `class="`+c.wantClass+`" data-node="a"`) {
				t.Errorf("%s on %s: the node lacks the classes %q", c.name, page, c.wantClass)
			}
			if got := strings.Contains(markup, tag); got != c.wantTag {
				t.Errorf("%s on %s: the node has a tag: %v, want %v", c.name, page, got, c.wantTag)
			}
			if got := strings.Contains(render(t, drawn.UsedLegend(o)), "fault-key"); got != c.wantLegend {
				t.Errorf("%s on %s: the legend explains faults: %v, want %v", c.name, page, got, c.wantLegend)
			}
		}
	}
}

// Like a message, a lost arrow belongs to the step's event. A diagram without an actor shows no event.
func TestLostArrowNeedsItsEvent(t *testing.T) {
	drawing := withPeer(scene.Node{}, scene.Arrow{From: "a", To: "b", Text: "call lost", Lost: true})
	for actor, want := range map[string]bool{"a": true, "": false} {
		drawn := diagram.Sample(drawing, drawing, actor)
		if got := strings.Contains(render(t, drawn.Render(diagram.Options{})), "arrives pending lost"); got != want {
			t.Errorf("with the actor %q, the arrow has a cross: %v, want %v", actor, got, want)
		}
		if got := strings.Contains(render(t, drawn.UsedLegend(diagram.Options{})), "fault-key lost"); got != want {
			t.Errorf("with the actor %q, the legend has the cross: %v, want %v", actor, got, want)
		}
	}
}
