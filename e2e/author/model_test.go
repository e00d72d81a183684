//go:build long

// Package author tests what a new author gets for a first model, and for the usual mistakes in it.
//
// The model is of HDDS-16125 (apache/ozone#11004). A quota repair's response points at the cached
// bucket, so a flush can store bytes of a later entry. After a crash, that entry is counted again.
package author

import (
	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/systems"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// wrongFlush leaves om2 with the bytes of index 2 stored under index 1.
const wrongFlush = "c1.c1.c2.c2.a1.a1.a2.s2.a2.f2"

var nodes = kit.Replicas("om", 3)

// right is the bucket's usedBytes after each index: it has drifted to 40, the repair takes 20 off, a key adds 5.
var right = [3]int8{40, 20, 25}

type (
	entry    int8 // its index
	response struct {
		entry  entry
		used   int8
		isLive bool // points at the cached object
	}
	node struct {
		log            cluster.List[entry, [2]entry]
		current, ready cluster.List[response, [2]response]
		applied, cache int8
		flushed, db    int8
	}
	shared struct{}

	spec  = cluster.Spec[node, entry, shared]
	state = cluster.State[node, entry, shared]
	turn  = cluster.Turn[node, entry, shared]
	step  = cluster.Step[node, entry, shared]
)

func (e entry) String() string { return [...]string{"", "QuotaRepair (-20)", "CommitKey (+5)"}[e] }

func (r response) String() string {
	if r.isLive {
		return "QuotaRepair (live object)"
	}
	return [...]string{"", "QuotaRepair (copy)", "CommitKey (copy)"}[r.entry]
}

// firstModel returns the report with only what a search needs, after some edits of its Spec.
func firstModel(edits ...func(*spec)) engine.Scenario {
	return engine.Scenario{
		ID: "hdds-16125", Issue: "HDDS-16125", Draft: true,
		System: systems.Ozone(),
		Title:  "One OM counts a key's bytes twice",
		Switches: kit.Versions(nodes,
			engine.Option{Key: "shipped", Title: "unpatched", Note: "the repair's response points at the cached bucket"},
			engine.Option{Key: "fixed", Title: "patched", Note: "the repair's response has a copy"}),
		Settings: []engine.Switch{cluster.Crashes(1, 0, 2)},
		Setups:   []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "om*=fixed"}},
		Presets:  []engine.Preset{{Name: "report", Headline: "agreement", Events: wrongFlush + ".x2.r2.a2"}},
		Build: func(setup engine.Setup) engine.Machine {
			s := newSpec(setup)
			for _, edit := range edits {
				edit(&s)
			}
			return s.Compile(setup)
		},
	}
}

func newSpec(setup engine.Setup) spec {
	return spec{
		Nodes: nodes,
		Init: func(t turn) {
			t.Me.cache = right[0]
			t.Me.db = right[0]
		},
		Steps: []step{{
			Name: "append", Key: "c", Label: "{0} appends the next entry", Fair: true,
			Unless: func(t turn) string {
				return kit.Only(t.Me.log.Len() == 2 || t.I > 0 && (t.IsDown(0) || t.Me.log.Len() == t.Node(0).log.Len()), "no entry is offered")
			},
			Do: func(t turn) {
				t.Me.log.Add(entry(t.Me.log.Len() + 1))
				if t.I > 0 {
					t.Message("om1", t.Name(), t.Me.log.Last().String())
				}
			},
		}, {
			Name: "apply", Key: "a", Label: "{0} applies the next entry", Fair: true,
			Unless: func(t turn) string { return kit.Only(t.Me.applied == t.Me.log.Len(), "it has applied its log") },
			Do: func(t turn) {
				e := t.Me.log.At(t.Me.applied)
				t.Me.applied++
				t.Me.cache += right[e] - right[e-1]
				t.Me.current.Add(response{e, t.Me.cache, e == 1 && !setup.Is(t.Name(), "fixed")})
			},
		}, {
			Name: "swap", Key: "s", Label: "{0} swaps its buffers", Fair: true,
			Unless: func(t turn) string {
				return kit.Only(t.Me.current.Len() == 0 || t.Me.ready.Len() > 0, "it has nothing new, or is flushing")
			},
			Do: func(t turn) { t.Me.current, t.Me.ready = t.Me.ready, t.Me.current },
		}, {
			Name: "flush", Key: "f", Label: "{0} flushes a batch", Fair: true,
			Unless: func(t turn) string { return kit.Only(t.Me.ready.Len() == 0, "no batch is ready") },
			Do: func(t turn) {
				last := t.Me.ready.Last()
				if last.isLive {
					last.used = t.Me.cache
				}
				t.Me.db = last.used
				t.Me.flushed = int8(last.entry)
				t.Me.ready.Truncate(0)
				t.Say("stores {0} bytes at index {1}", t.Me.db, t.Me.flushed)
			},
		}},
		Survives: func(n node) node { return node{log: n.log, db: n.db, flushed: n.flushed} },
		Restart: func(t turn) {
			t.Me.cache = t.Me.db
			t.Me.applied = t.Me.flushed
		},
		Rules: []engine.Property[state]{
			engine.Always("agreement", "OMs that have applied the whole log agree on usedBytes", agreement),
			engine.Eventually("flushed", "Every OM flushes the whole log", allFlushed),
		},
		Show: func(t turn, c *cluster.Card) {
			c.Slots("log", "Raft log", t.Me.log, scene.Disk).Mark("applied", "applied", t.Me.applied)
			c.Value("cache", "Cached usedBytes", t.Me.cache)
			c.Slots("current", "Current buffer", t.Me.current, scene.Memory)
			c.Slots("ready", "Ready buffer", t.Me.ready, scene.Memory)
			c.Value("db", "Stored usedBytes", t.Me.db)
			c.Value("flushed", "Stored index", t.Me.flushed)
		},
		Differs: differs,
	}
}

func agreement(s *state) engine.Reason {
	for i, a := range s.Nodes() {
		for j, b := range s.Nodes() {
			if a.applied == 2 && b.applied == 2 && a.cache > b.cache {
				return engine.Because("om{0} counts {1} bytes, and om{2} counts {3} @ om{0}/cache", i+1, int(a.cache), j+1, int(b.cache))
			}
		}
	}
	return engine.Reason{}
}

func allFlushed(s *state) engine.Reason {
	for i, n := range s.Nodes() {
		if n.flushed < 2 {
			return engine.Because("om{0} has not flushed index 2 @ om{0}/flushed", i+1)
		}
	}
	return engine.Reason{}
}

func differs(s *state) engine.Reason {
	for i, n := range s.Nodes() {
		if n.cache != s.Node(0).cache {
			return engine.Because("om{0} and om1 have different usedBytes", i+1)
		}
	}
	return engine.Reason{}
}
