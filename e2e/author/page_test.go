//go:build long

package author

import (
	_ "embed"
	"strings"
	"testing/fstest"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

//go:embed testdata/walk.txt
var firstWalkthrough string

// editedWalkthrough returns the stories after replacing pairs of texts.
func editedWalkthrough(pairs ...string) fstest.MapFS {
	return fstest.MapFS{"walk.txt": {Data: []byte(strings.NewReplacer(pairs...).Replace(firstWalkthrough))}}
}

// finishedModel is firstModel with signs, a race, endings and a walkthrough.
func finishedModel(edits ...func(*spec)) engine.Scenario {
	s := firstModel(append([]func(*spec){func(s *spec) {
		s.Show = show
		s.Timeline = timeline
	}}, edits...)...)
	s.Race = race
	s.Ending = ending
	s.Stories = editedWalkthrough()
	return s
}

// show leaves Volatile and Counts to the kit.
func show(t turn, c *cluster.Card) {
	n := t.Me
	c.Slots("log", "Raft log", n.log, scene.Disk).Mark("applied", "applied", n.applied).
		Holds(scene.Data{Kind: scene.Entries, Position: int(n.log.Len())})
	c.Value("cache", "Cached usedBytes", n.cache).Holds(scene.Data{Kind: scene.Store, Position: int(n.applied)})
	c.Slots("current", "Current buffer", n.current, scene.Memory).Minor().Flows()
	c.Slots("ready", "Ready buffer", n.ready, scene.Memory).Minor()
	c.Value("db", "Stored usedBytes", n.db).Holds(scene.Data{Kind: scene.Store, Position: int(n.flushed)})
	c.Value("flushed", "Stored index", n.flushed).Holds(scene.Data{Kind: scene.Counters})
	if n.db != right[n.flushed] {
		c.Blame("agreement", "db")
	}
}

var timeline = engine.Timeline[state]{
	Names:    map[string]string{"apply": "Applies", "flush": "Flushes"},
	Window:   "the batch ends with the repair",
	Nodes:    nodes,
	InWindow: func(s *state, i int8) bool { return s.Node(i).ready.Last().entry == 1 },
	Values:   []engine.MainValue{{Key: "cache", Label: "Cached usedBytes"}},
}

// race is the apply of the key while the repair waits for its flush.
func race(at engine.Moment) engine.Race {
	for i, om := range nodes {
		step := kit.FirstStep(at.Trace, func(s *state) bool { n := s.Node(int8(i)); return n.applied == 2 && n.ready.Last().isLive })
		if step > 0 {
			return engine.Race{Step: step, Label: "Flush first", First: []string{"flush:" + om.Name}, Rival: "flush:" + om.Name}
		}
	}
	return engine.Race{}
}

func ending(setup engine.Setup) engine.Ending {
	return engine.Ending{
		Spent: func(s engine.State) string { now := s.(state); return kit.Budgets(now.Spent(setup)...) },
		Well:  kit.Text("every OM counts 25 bytes"),
		Rules: []engine.RuleEnding{{Name: "agreement", Label: "counted twice", Risk: "an OM can count a key twice",
			Patch: kit.Text("The response has its own copy, so a flush stores the count that belongs to its index.")}},
	}
}
