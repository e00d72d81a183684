// Package onefile is a model of DRAFT-0. It begins as an example: a replica stores its balance under
// the wrong log index, and so skips a deposit after a crash.
package onefile

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

var (
	nodes    = kit.Replicas("n", 3) // n1 is the leader, and has the index 0
	deposits = [2]deposit{10, 5}
)

// Everything that changes during a run must be in node, message or shared. Their fields may be int8, bool,
// arrays, cluster.List and cluster.Set.
type (
	deposit int8
	node    struct {
		log            cluster.List[deposit, [2]deposit]
		cache, applied int8 // the balance in memory, and the index of the last log entry that it includes
		disk, stored   int8 // the balance on disk, and the index that is stored with it
	}
	message struct{} // for t.Send and Spec.Receive, which this model does not need
	shared  struct{} // state outside the nodes, such as what a client knows

	state = cluster.State[node, message, shared]
	turn  = cluster.Turn[node, message, shared]
	step  = cluster.Step[node, message, shared]
)

func (d deposit) String() string { return fmt.Sprintf("%+d", int8(d)) }

// Scenario returns the report.
func Scenario() *engine.Scenario {
	return kit.Ready(engine.Scenario{
		ID: "draft-0", Issue: "DRAFT-0", Draft: true,
		System:   engine.System{Name: "Some system"},
		Title:    "A replica loses a deposit after a crash",
		Premise:  "Three replicas apply a log of deposits to a cached balance, and flush it to disk. The same entries must give the same balance.",
		Impact:   "A replica's balance stays too low, although its log has every deposit.",
		Mechanic: "A flush stores the balance under the log's last index, even if that entry is not applied yet. A restart resumes after the stored index, and so skips the entry.",
		Switches: kit.Versions(nodes,
			engine.Option{Key: "shipped", Title: "unpatched", Note: "a flush stores the index of the last entry in the log"},
			engine.Option{Key: "patched", Title: "patched", Note: "a flush stores the index of the last applied entry"}),
		Settings:  []engine.Switch{cluster.Crashes(1, 0, 2)},
		Setups:    []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "n*=patched"}},
		Presets:   []engine.Preset{{Name: "report"}}, // without Events, this is the shortest counterexample
		LeavesOut: []string{"Elections and quorums: an appended entry counts as committed."},
		Build:     build,
		Ending:    ending,
	})
}

func build(setup engine.Setup) engine.Machine {
	return cluster.Spec[node, message, shared]{
		Nodes: nodes,
		// Unless returns why a step cannot happen now, or "" if it can. A fair step cannot be put off forever.
		Steps: []step{{
			Name: "append", Key: "p", Label: "{0} appends the next deposit to its log", Fair: true,
			Unless: func(t turn) string {
				waitsForLeader := t.I > 0 && (t.IsDown(0) || t.Me.log == t.Node(0).log)
				hasAllDeposits := t.Me.log.Len() == 2
				return kit.Only(waitsForLeader || hasAllDeposits, "no new deposit reaches it")
			},
			Do: func(t turn) {
				t.Me.log.Add(deposits[t.Me.log.Len()])
				if t.I > 0 {
					t.Message(nodes[0].Name, t.Name(), t.Me.log.Last().String())
				}
			},
		}, {
			Name: "apply", Key: "a", Label: "{0} applies the next deposit", Fair: true,
			Unless: func(t turn) string { return kit.Only(t.Me.applied == t.Me.log.Len(), "it is at the end of its log") },
			Do: func(t turn) {
				t.Me.cache += int8(t.Me.log.At(t.Me.applied))
				t.Me.applied++
			},
		}, {
			Name: "flush", Key: "f", Label: "{0} flushes", Fair: true,
			Unless: func(t turn) string { return kit.Only(t.Me.disk == t.Me.cache, "its balance is on disk") },
			Do: func(t turn) {
				t.Me.disk = t.Me.cache
				t.Me.stored = t.Me.log.Len() // the bug: the last entry may not be applied yet
				if setup.Is(t.Name(), "patched") {
					t.Me.stored = t.Me.applied
				}
				t.Say("stores the balance {0} under index {1}", t.Me.disk, t.Me.stored)
			},
		}},
		Survives: func(n node) node { return node{log: n.log, disk: n.disk, stored: n.stored} },
		Restart: func(t turn) {
			t.Me.cache = t.Me.disk
			t.Me.applied = t.Me.stored
			t.Say("resumes after index {0}", t.Me.stored)
		},
		ComparesPlaces: true,
		Rules: []engine.Property[state]{
			engine.Always("agreement", "Replicas at the same applied index cache the same balance", agreement),
			engine.Eventually("stored", "Every replica stores the last index", allStored),
		},
		Show: show,
		Timeline: engine.Timeline[state]{
			Names:    map[string]string{"flush": "Flushes", "crash": "Crashes", "restart": "Restarts"},
			Window:   "the stored balance lacks a deposit that its index covers",
			Nodes:    nodes,
			InWindow: func(s *state, i int8) bool { return s.Node(i).stored == 2 && s.Node(i).disk < 15 },
		},
	}.Compile(setup)
}

// show declares what the page shows of a node. Each call adds a column to the diagram, and cells such as
// n1/cache. Holds lets the page compare the replicas in that column: a replica at a lower position lags, and
// a replica with different content at the same position has diverged.
func show(t turn, c *cluster.Card) {
	n := t.Me
	c.Slots("log", "Log", n.log, scene.Disk).Mark("applied", "applied", n.applied).
		Holds(scene.Data{Kind: scene.Entries, Position: int(n.log.Len())})
	c.Value("cache", "Cached balance", n.cache).Holds(scene.Data{Kind: scene.Store, Position: int(n.applied)})
	c.Value("disk", "Stored balance", n.disk).Holds(scene.Data{Kind: scene.Store, Position: int(n.stored)})
	c.Value("stored", "Stored index", n.stored).Holds(scene.Data{Kind: scene.Counters})
}

// ending words the outcome of a run. It is optional: without it, the pages quote the properties.
func ending(engine.Setup) engine.Ending {
	return engine.Ending{
		Rules:      []engine.RuleEnding{{Name: "agreement", Label: "balances diverge", Risk: "the balances can diverge"}},
		Well:       kit.Text("all balances are 15"),
		IsRestored: func(engine.Moment) bool { return false }, // nothing brings a skipped deposit back
	}
}

// agreement, like every property, returns why it is violated, or the zero Reason if it holds. The page marks
// the cells after "@" as the failure.
func agreement(s *state) engine.Reason {
	for i, a := range s.Nodes() {
		for j, b := range s.Nodes() {
			if a.applied == b.applied && a.cache < b.cache {
				return engine.Because("n{0} has a balance of {1} at index {2}, but n{3} has {4} @ n{0}/cache",
					i+1, int(a.cache), int(a.applied), j+1, int(b.cache))
			}
		}
	}
	return engine.Reason{}
}

func allStored(s *state) engine.Reason {
	for i, n := range s.Nodes() {
		if n.stored < 2 {
			return engine.Because("n{0} has not stored index 2 @ n{0}/stored", i+1)
		}
	}
	return engine.Reason{}
}
