package enginetest_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios/kit"
	"interleave/scenarios/skeleton"
)

// lacking is a machine that lacks words.
type lacking struct {
	engine.Machine
	what string
}

func (m lacking) Events() []engine.EventInfo {
	all := slices.Clone(m.Machine.Events())
	if m.what == "label" {
		all[1].Label = " "
	}
	return all
}

func (m lacking) Choices(s engine.State) []engine.CandidateEvent {
	all := m.Machine.Choices(s)
	for i := range all {
		if m.what == "guard" && all[i].Event.Action == "write" {
			all[i].Reason = ""
		}
	}
	return all
}

func (m lacking) Check(s engine.State) []engine.PropertyStatus {
	all := m.Machine.Check(s)
	for i := range all {
		if m.what == "property" {
			all[i].Reason = ""
		}
	}
	return all
}

func (m lacking) View(s engine.State, t engine.Tallies) engine.View {
	v := m.Machine.View(s, t)
	if m.what == "cell" {
		cell := kit.Cell("counter", "counter", 0)
		v.Panels = append(v.Panels, kit.Panel("proxy", "proxy", cell, cell))
	}
	return v
}

// TestModelFaults takes one thing after the other from a model that lacks nothing:
// each time one sentence says what, and what to do.
func TestModelFaults(t *testing.T) {
	words := func(what string) func(*engine.Scenario) {
		return func(s *engine.Scenario) {
			build := s.Build
			s.Build = func(u engine.Setup) engine.Machine { return lacking{build(u), what} }
		}
	}
	for _, c := range []struct {
		lacks string
		take  func(*engine.Scenario)
		says  string
	}{
		{"nothing", func(*engine.Scenario) {}, ""},
		{"a version that breaks", func(s *engine.Scenario) { s.Setups = s.Setups[1:] },
			`no declared setup violates "durable", the property that the preset report is about: a model that cannot fail shows nothing`},
		{"a fix", func(s *engine.Scenario) {
			s.Setups = s.Setups[:1]
			s.Presets = s.Presets[:2]
		},
			"durable holds in no declared setup: add a version with the fix, and a setup of it"},
		{"progress", func(s *engine.Scenario) {
			build := s.Build
			s.Setups = s.Setups[:2]
			s.Build = func(u engine.Setup) engine.Machine {
				if u.Is("n1", "flush-first") {
					return stuck()
				}
				return build(u)
			}
		}, "durable holds in patched, and so it would if nothing happened there: add an eventually- or a reachable-property that the fix meets"},
		{"a label", words("label"), "the action flush has no label, so the terminal shows only its code: give it a Label, a sentence with {0} for its first argument"},
		{"the reason of a guard", words("guard"), "w1 cannot happen and does not say why: give the guard of write a reason with words, after w1"},
		{"the reason of a property", words("property"), "durable is violated and does not say how: name the component and the values, after w1.d2-1.a2.d1-2.a1.x1"},
		{"a key of its own, a cell", words("cell"), "two cells are called proxy/counter: rename one"},
		{
			lacks: "a key of its own, a preset",
			take:  func(s *engine.Scenario) { s.Presets = append(s.Presets[:3:3], s.Presets[1]) },
			says:  "two presets are called control: rename one",
		},
		{
			lacks: "a key of its own, a setup",
			take:  func(s *engine.Scenario) { s.Setups = append(s.Setups[:2:2], s.Setups[1]) },
			says:  "two setups are called patched: rename one",
		},
		{
			lacks: "a key of its own, a setting",
			take:  func(s *engine.Scenario) { s.Settings = append(s.Settings, s.Switches[0]) },
			says:  "two switches or settings are called n1: rename one",
		},
		{"assumptions", func(s *engine.Scenario) { s.LeavesOut = nil }, "LeavesOut is empty: say what the model does not have, or its verdicts claim too much"},
	} {
		s := *skeleton.Scenario()
		c.take(&s)
		made, err := s.Ready()
		if err != nil {
			t.Fatalf("without %s: %v", c.lacks, err)
		}
		if got := strings.Join(enginetest.ModelFaults(made), "\n"); got != c.says {
			t.Errorf("without %s it says\n%s\nwant\n%s", c.lacks, got, c.says)
		}
	}
}

// stuck has the skeleton's events, none of which can happen.
func stuck() engine.Machine {
	m := skeleton.Scenario().Default().Machine()
	model := engine.Model[int8]{
		Properties: []engine.Property[int8]{engine.Always("durable", "Nothing is lost", func(*int8) engine.Reason { return engine.Reason{} })},
		View:       func(*int8, engine.Tallies) engine.View { return m.View(m.Start(), nil) },
	}
	for _, name := range []string{"flush", "write"} {
		model.Actions = append(model.Actions, engine.Action[int8]{
			Name: name, Key: name[:1], Label: "{0}", Each: engine.Each([]engine.Arg{{Name: "c1", Short: "1"}, {Name: "c2", Short: "2"}}),
			Unless: func(*int8, engine.At) engine.Reason { return engine.Because("nothing happens here") },
			Do:     func(*int8, engine.At, *engine.Recorder) {},
		})
	}
	return engine.Compile(model)
}

// TestStoppedSearchIsNoFault has a property that is violated only beyond the states that the lint searches.
func TestStoppedSearchIsNoFault(t *testing.T) {
	const far = 30_000
	isNear := func(n *int32) engine.Reason { return kit.Require(*n < far, "it is far") }
	model := engine.Model[int32]{
		Actions: []engine.Action[int32]{{
			Name: "count", Key: "c", Label: "{0} counts", Each: engine.Each(kit.Replicas("n", 1)),
			Unless: func(n *int32, _ engine.At) engine.Reason { return kit.Require(*n < far, "it is done") },
			Do:     func(n *int32, _ engine.At, _ *engine.Recorder) { *n++ },
		}},
		Properties: []engine.Property[int32]{engine.Always("near", "It stays near", isNear)},
		View:       func(*int32, engine.Tallies) engine.View { return engine.View{} },
	}
	s := kit.Ready(engine.Scenario{
		ID:        "far",
		Issue:     "far",
		Title:     "Far",
		Draft:     true,
		LeavesOut: []string{"Everything else."},
		Setups:    []engine.NamedSetup{{Name: "shipped"}},
		Presets:   []engine.Preset{{Name: "report", Headline: "near", Events: "c1"}},
		Build:     func(engine.Setup) engine.Machine { return engine.Compile(model) },
	})
	if faults := enginetest.ModelFaults(s); len(faults) > 0 {
		t.Errorf("ModelFaults = %q, want none", faults)
	}
}
