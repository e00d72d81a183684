package analysis_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/scenarios/kit"
)

// counting returns a report in which two nodes each count one write. An unpatched node skips it.
// The patch makes a node count it patchAdds times, and the other fix three times.
func counting(patchAdds int8) *engine.Scenario {
	type state struct {
		isDone [2]bool
		count  [2]int8
	}
	nodes := kit.Replicas("n", 2)
	build := func(setup engine.Setup) engine.Machine {
		adds := func(i int) int8 {
			switch {
			case setup.Is(nodes[i].Name, "patched"):
				return patchAdds
			case setup.Is(nodes[i].Name, "other"):
				return 3
			}
			return 0
		}
		return engine.Compile(engine.Model[state]{
			Actions: []engine.Action[state]{{
				Name: "count", Key: "c", Label: "{0} counts", Each: engine.Each(nodes),
				Unless: func(s *state, at engine.At) engine.Reason { return kit.Require(!s.isDone[at[0]], "it has counted") },
				Do: func(s *state, at engine.At, _ *engine.Recorder) {
					s.isDone[at[0]] = true
					s.count[at[0]] = adds(int(at[0]))
				},
			}},
			Properties: []engine.Property[state]{engine.Always("once", "n1 counts the write once", func(s *state) engine.Reason {
				return kit.Require(!s.isDone[0] || s.count[0] == 1, "the count is wrong")
			})},
			View: func(*state, engine.Tallies) engine.View { return engine.View{} },
		})
	}
	return kit.Ready(engine.Scenario{
		ID: "counting", Issue: "counting", Title: "Counting", Area: "Test", Build: build,
		Mechanic: "A node skips the write.", Impact: "The count is too low.",
		Switches: kit.Versions(nodes, engine.Option{Key: "shipped", Title: "unpatched"},
			engine.Option{Key: "patched", Title: "patched"}, engine.Option{Key: "other", Title: "another fix"}),
		Setups:  []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "n*=patched"}},
		Presets: []engine.Preset{{Name: engine.ReportPresetName, Title: "Report", Events: "c1", Headline: "once"}},
	})
}

func TestReportExplainsOnlyItsOwnBug(t *testing.T) {
	const goodPatch, faultyPatch = 1, 2
	for name, c := range map[string]struct {
		patchAdds   int8
		versions    string
		isExplained bool
	}{
		"unpatched":                       {patchAdds: goodPatch, versions: "n1.shipped", isExplained: true},
		"unpatched, with a faulty patch":  {patchAdds: faultyPatch, versions: "n1.shipped", isExplained: true},
		"patch on the wrong node":         {patchAdds: goodPatch, versions: "n2.patched", isExplained: true},
		"faulty patch on all nodes":       {patchAdds: faultyPatch, versions: "n1.patched.n2.patched"},
		"faulty patch on the failed node": {patchAdds: faultyPatch, versions: "n1.patched"},
		"other fix on all nodes":          {patchAdds: goodPatch, versions: "n1.other.n2.other"},
		"other fix on the failed node":    {patchAdds: goodPatch, versions: "n1.other"},
	} {
		s := counting(c.patchAdds)
		at, err := address.Parse([]*engine.Scenario{s}, "/s/counting", "e=c1&v="+c.versions)
		if err != nil {
			t.Fatal(err)
		}
		got := analysis.Analyze(analysis.ReplayOnly(), at).Summarize(1)
		if got.Step != 1 {
			t.Fatalf("%s: the run fails at step %d, want 1", name, got.Step)
		}
		if (got.Why == s.Mechanic) != c.isExplained || (got.Impact == s.Impact) != c.isExplained {
			t.Errorf("%s: the cause is %q, and the impact %q; want those of the report: %v", name, got.Why, got.Impact, c.isExplained)
		}
	}
}
