package clustertest

import (
	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// TombstoneID is the ID of the scenario that [Tombstone] declares.
const TombstoneID = "tombstone"

// Tombstone returns the data of a second model, whose nodes are all replicas, and whose patch only refuses a step.
//
// A write of a key and its later delete reach n1 and n2 in any order. If the delete comes first, its tombstone makes
// the node drop the write. In step 4 of both presets, n2 prunes that tombstone, which is a minor place. The write of
// step 5 then brings the key back. The patch refuses step 4.
func Tombstone() engine.Scenario {
	const events = "w1.e1.e2.g2.w2"
	return engine.Scenario{
		ID:     TombstoneID,
		Issue:  "KEYS-1",
		Draft:  true,
		System: engine.System{Name: "Keys", Title: "Keys", About: "a replicated key store"},
		Title:  "A deleted key comes back",
		Switches: kit.Versions(keyNodes,
			engine.Option{Key: "shipped", Title: "unpatched", Note: "a node prunes a tombstone at any time"},
			engine.Option{Key: "patched", Title: "patched", Note: "a node keeps a tombstone until the write has arrived"}),
		Setups: []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "n*=patched"}},
		Presets: []engine.Preset{
			{Name: "report", Title: "n2 prunes its tombstone too early", Events: events, Headline: "deleted"},
			{Name: "patched", Title: "n2 keeps its tombstone", Events: events, Headline: "deleted", Setup: "n*=patched"},
		},
		Build: buildKeyStore,
	}
}

var keyNodes = kit.Replicas("n", 2)

type (
	keyNode struct {
		gotWrite     bool
		gotDelete    bool
		hasKey       bool
		hasTombstone bool
	}

	keyState = cluster.State[keyNode, message, struct{}]
	keyTurn  = cluster.Turn[keyNode, message, struct{}]
)

func buildKeyStore(setup engine.Setup) engine.Machine {
	return cluster.Spec[keyNode, message, struct{}]{
		Nodes: keyNodes,
		Steps: []cluster.Step[keyNode, message, struct{}]{{
			Name: "write", Key: "w", Label: "{0} gets the write", Fair: true,
			Unless: func(t keyTurn) string { return kit.Only(t.Me.gotWrite, "it has the write") },
			Do:     applyWrite,
		}, {
			Name: "delete", Key: "e", Label: "{0} gets the delete", Fair: true,
			Unless: func(t keyTurn) string { return kit.Only(t.Me.gotDelete, "it has the delete") },
			Do:     applyDelete,
		}, {
			Name: "prune", Key: "g", Label: "{0} prunes its tombstone", Fair: true,
			Unless: func(t keyTurn) string { return refusePrune(t.Me, setup.Is(t.Name(), "patched")) },
			Do:     func(t keyTurn) { t.Me.hasTombstone = false },
		}},
		ComparesPlaces: true,
		Rules:          []engine.Property[keyState]{engine.Always("deleted", "A deleted key stays deleted", staysDeleted)},
		Show:           showKeyNode,
		Timeline: engine.Timeline[keyState]{
			Names: map[string]string{"write": "Writes", "delete": "Deletes", "prune": "Prunes"},
		},
	}.Compile(setup)
}

func applyWrite(t keyTurn) {
	t.Me.gotWrite = true
	t.Me.hasKey = !t.Me.hasTombstone
}

func applyDelete(t keyTurn) {
	t.Me.gotDelete = true
	t.Me.hasKey = false
	t.Me.hasTombstone = true
}

func refusePrune(n *keyNode, isPatched bool) string {
	if !n.hasTombstone {
		return "it has no tombstone"
	}
	return kit.Only(isPatched && !n.gotWrite, "the write has not arrived")
}

func staysDeleted(s *keyState) engine.Reason {
	for i, n := range s.Nodes() {
		if n.gotDelete && n.hasKey {
			return engine.Because("n{0} has the deleted key @ n{0}/key", i+1)
		}
	}
	return engine.Reason{}
}

func showKeyNode(t keyTurn, c *cluster.Card) {
	c.Role([...]string{"PRIMARY", "REPLICA"}[t.I], t.I == 0)
	c.Value("key", "Key", t.Me.hasKey)
	c.Value("tombstone", "Tombstone", t.Me.hasTombstone).Minor()
	c.Value("write", "Write received", t.Me.gotWrite).Minor()
	c.Value("delete", "Delete received", t.Me.gotDelete).Minor()
}
