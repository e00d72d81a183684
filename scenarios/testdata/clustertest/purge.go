package clustertest

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// This file has a third model, of HDDS-16795, as an author of another module would first write it: a new leader purges
// a key again. The patch holds with one leader change, and not with two. An idempotent purge holds with both.

type (
	purgeNode struct {
		applied, purges int8 // how many entries it has applied, and how many of them were purges
		released        int8 // how often it has released the key's size
		hasRead         bool // its service has read the key
	}
	purgeShared struct {
		leader, elections int8
		log               cluster.List[bool, [5]bool] // true for a purge, and false for the start of a term
	}
	purgeState = cluster.State[purgeNode, struct{}, purgeShared]
	purgeTurn  = cluster.Turn[purgeNode, struct{}, purgeShared]
)

// Purge returns that model with an answer.txt, in which "; " begins an indented line.
func Purge(answer string, edits ...func(*engine.Scenario)) *engine.Scenario {
	s := engine.Scenario{
		ID: "purge", Issue: "HDDS-16795", Draft: true, Title: "A new leader purges a key twice",
		Switches: kit.Versions(kit.Replicas("om", 3),
			engine.Option{Key: "shipped", Title: "unpatched"},
			engine.Option{Key: "patched", Title: "patched"},
			engine.Option{Key: "idempotent", Title: "idempotent purge"},
			engine.Option{Key: "never", Title: "never release"}),
		Settings: []engine.Switch{kit.Number("elections", "leader changes", 1, 2)},
		Setups: []engine.NamedSetup{
			{Name: "shipped"},
			{Name: "patched", Set: "om*=patched"},
			{Name: "patched-twice", Set: "om*=patched elections=2"},
			{Name: "idempotent", Set: "om*=idempotent elections=2"},
		},
		Presets:    []engine.Preset{{Name: "report", Title: "the key is purged twice", Headline: "once", Events: "s1.p1.e2.s2.p2.a2.a2.a2"}},
		AnswerText: strings.ReplaceAll(answer, "; ", "\n  "),
		Build:      buildPurge,
	}
	for _, edit := range edits {
		edit(&s)
	}
	return kit.Ready(s)
}

// WithoutSecondElection leaves only the setups of [Purge] in which the patch holds.
func WithoutSecondElection(s *engine.Scenario) { s.Setups = s.Setups[:2] }

func buildPurge(setup engine.Setup) engine.Machine {
	elections := int8(kit.NumberOf(setup, "elections"))
	return cluster.Spec[purgeNode, struct{}, purgeShared]{
		Nodes: kit.Replicas("om", 3),
		Steps: []cluster.Step[purgeNode, struct{}, purgeShared]{{
			Name: "scan", Key: "s", Fair: true,
			Unless: func(t purgeTurn) string {
				unapplied := t.Shared.log.Items()[t.Me.applied:]
				switch {
				case t.Shared.leader != t.I:
					return "it is not the leader"
				case len(unapplied) > 0 && setup.Is(t.Name(), "patched"):
					return "it is not ready"
				case t.Me.hasRead || len(unapplied) > 0 && unapplied[len(unapplied)-1]:
					return "a run is in progress"
				}
				return kit.Only(t.Me.purges > 0, "the key is gone")
			},
			Do: func(t purgeTurn) { t.Me.hasRead = true },
		}, {
			Name: "submit", Key: "p", Fair: true,
			Unless: func(t purgeTurn) string { return kit.Only(!t.Me.hasRead, "it has read no key") },
			Do: func(t purgeTurn) {
				t.Me.hasRead = false
				if t.Shared.leader == t.I {
					t.Shared.log.Add(true)
				}
			},
		}, {
			Name: "apply", Key: "a", Fair: true,
			Unless: func(t purgeTurn) string {
				return kit.Only(t.Me.applied == t.Shared.log.Len(), "it has applied the log")
			},
			Do: func(t purgeTurn) { applyEntry(setup.Get(t.Name()), t) },
		}, {
			Name: "elect", Key: "e",
			Unless: func(t purgeTurn) string {
				return kit.Only(t.Shared.leader == t.I || t.Shared.elections == elections, "it cannot be elected")
			},
			Do: func(t purgeTurn) {
				t.Shared.leader = t.I
				t.Shared.elections++
				t.Shared.log.Add(false)
			},
		}},
		ComparesPlaces: true,
		Show: func(t purgeTurn, c *cluster.Card) {
			c.Value("released", "Releases", t.Me.released).Holds(scene.Data{Kind: scene.Store, Position: int(t.Me.applied)})
		},
		Rules: []engine.Property[purgeState]{
			engine.Always("once", "A key is released at most once", noNodeHas(func(n purgeNode) bool { return n.released > 1 })),
			engine.Always("released", "A purged key is released", noNodeHas(func(n purgeNode) bool { return n.purges > 0 && n.released == 0 })),
		},
	}.Compile(setup)
}

func applyEntry(version string, t purgeTurn) {
	n := t.Me
	n.applied++
	if !t.Shared.log.At(n.applied - 1) {
		return
	}
	n.purges++
	isSkipped := version == "never" || version == "idempotent" && n.purges > 1
	if !isSkipped {
		n.released++
	}
}

// noNodeHas returns a property that names only the first node that violates it, as that of a draft does.
func noNodeHas(isWrong func(purgeNode) bool) func(*purgeState) engine.Reason {
	return func(s *purgeState) engine.Reason {
		if i := slices.IndexFunc(s.Nodes(), isWrong); i >= 0 {
			return engine.Because("om{0} has the wrong quota @ om{0}/released", i+1)
		}
		return engine.Reason{}
	}
}
