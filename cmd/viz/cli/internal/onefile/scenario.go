// Package onefile is a model of DRAFT-0. It begins as an example: n1 sends two versions of a value
// to its backups, and a backup lets the older one overwrite the newer.
package onefile

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

var nodes = kit.Replicas("n", 3) // n1 has the number 0

// All that changes in a run is in these three types. Use int8, bool, arrays, cluster.List and cluster.Set.
type (
	node    struct{ version int8 }
	message struct{ version int8 }
	shared  struct{} // what belongs to no node, such as a client's knowledge

	state = cluster.State[node, message, shared]
	turn  = cluster.Turn[node, message, shared]
	step  = cluster.Step[node, message, shared]
)

func (m message) String() string { return fmt.Sprint("version ", m.version) }

// Scenario returns the report.
func Scenario() *engine.Scenario {
	return kit.Ready(engine.Scenario{
		ID: "draft-0", Issue: "DRAFT-0", Draft: true,
		System: engine.System{Name: "Some system"},
		Title:  "A late message overwrites a newer value",
		Switches: kit.Versions(nodes,
			engine.Option{Key: "shipped", Title: "unpatched", Note: "stores every version that arrives"},
			engine.Option{Key: "fixed", Title: "patched", Note: "ignores a version that is older than its own"}),
		Settings: []engine.Switch{cluster.Reorders(1, 0)}, // there are also Crashes, Losses and Duplicates
		Setups:   []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "n*=fixed"}},
		Presets:  []engine.Preset{{Name: "report"}}, // without Events, this is the shortest counterexample
		Build:    build,
	})
}

func build(setup engine.Setup) engine.Machine {
	isPatched := func(t turn) bool { return setup.Is(t.Name(), "fixed") }
	return cluster.Spec[node, message, shared]{
		Nodes: nodes,
		// Unless says why a step cannot happen now. A fair step cannot be put off forever.
		Steps: []step{{
			Name: "write", Key: "w", Label: "{0} writes a new version", On: nodes[:1], Fair: true,
			Unless: func(t turn) string { return kit.Only(t.Me.version == 2, "it has written both versions") },
			Do: func(t turn) {
				t.Me.version++
				t.Broadcast(message{version: t.Me.version})
			},
		}},
		Receive: func(t turn, _ int8, m message) {
			if isPatched(t) && m.version < t.Me.version {
				t.Say("ignores it")
				return
			}
			t.Me.version = m.version
		},
		Rules: []engine.Property[state]{
			engine.Always("agreement", "A backup with no message to wait for is up to date", agreement),
			engine.Eventually("replicated", "All nodes get the last version", replicated),
		},
		// Each call makes a cell, such as n1/version.
		Show:    func(t turn, c *cluster.Card) { c.Value("version", "Version", t.Me.version) },
		Differs: differs,
	}.Compile(setup)
}

// A property returns why it is violated. The cells after "@" are marked as the failure.
func agreement(s *state) engine.Reason {
	for i := range s.Size() {
		if s.InFlight(0, i) == 0 && s.Node(i).version != s.Node(0).version {
			return engine.Because("n{0} has gone back to version {1} @ n{0}/version", int(i)+1, int(s.Node(i).version))
		}
	}
	return engine.Reason{}
}

func replicated(s *state) engine.Reason {
	for i := range s.Size() {
		if s.Node(i).version < 2 {
			return engine.Because("n{0} lacks version 2 @ n{0}/version", int(i)+1)
		}
	}
	return engine.Reason{}
}

// differs says how the nodes differ. With it, the page draws them as rows and compares them.
func differs(s *state) engine.Reason {
	for i := range s.Size() {
		if s.Node(i).version != s.Node(0).version {
			return engine.Because("n{0} is behind n1", int(i)+1)
		}
	}
	return engine.Reason{}
}
