package engine_test

import (
	"strings"
	"testing"

	"interleave/engine"
)

// counters are two OMs that each count to one.
type counters [2]int8

func countersModel() engine.Model[counters] {
	oms := []engine.Arg{{Name: "om1", Short: "1", N: 0}, {Name: "om2", Short: "2", N: 1}}
	return engine.Model[counters]{
		Actions: []engine.Action[counters]{{
			Name: "apply", Key: "a", Group: engine.GroupApply, Each: engine.Each(oms), Label: "{0} applies",
			Unless: func(s *counters, at engine.At) engine.Reason {
				if s[at[0]] == 1 {
					return engine.Because("it has applied its entry")
				}
				return engine.Reason{}
			},
			Do: func(s *counters, at engine.At, _ *engine.Recorder) { s[at[0]]++ },
		}},
		Properties: []engine.Property[counters]{
			engine.Always("fits", "No OM applies twice", func(*counters) engine.Reason { return engine.Reason{} }),
		},
		View: func(*counters, engine.Tallies) engine.View {
			return engine.View{Panels: []engine.Panel{om("om1"), om("om2")}}
		},
	}
}

func om(key string, rows ...string) engine.Panel {
	p := engine.Panel{Key: key, Kind: "om", Title: key, Tables: []engine.Table{{Cells: []engine.Cell{{Key: "applied", Value: "0"}}}}}
	for _, r := range rows {
		p.Tables[0].Cells = append(p.Tables[0].Cells, engine.Cell{Key: r, Value: "0"})
	}
	return p
}

// Ready rejects a scenario that lacks something that every page needs, so that no reader runs into it
// later. The error names the scenario and the missing part.
func TestReadyRefuses(t *testing.T) {
	for _, c := range []struct {
		without string
		lose    func(*engine.Scenario, *engine.Model[counters])
		want    string // part of the error; empty: it is ready
	}{
		{"nothing", func(*engine.Scenario, *engine.Model[counters]) {}, ""},
		{"setups and components", func(s *engine.Scenario, _ *engine.Model[counters]) {
			s.Setups = nil
			s.Components = nil
		}, ""},
		{"properties", func(_ *engine.Scenario, m *engine.Model[counters]) { m.Properties = nil }, ""},
		{"title", func(s *engine.Scenario, _ *engine.Model[counters]) { s.Title = "" }, "hdds-1: Title is empty"},
		{"machine", func(s *engine.Scenario, _ *engine.Model[counters]) { s.Build = nil }, "hdds-1: Build is nil"},
		{"guard", func(_ *engine.Scenario, m *engine.Model[counters]) {
			m.Actions[0].Unless = nil
		}, "hdds-1, the model: compile: the action apply needs a guard"},
		{"effect", func(_ *engine.Scenario, m *engine.Model[counters]) {
			m.Actions[0].Do = nil
		}, "compile: the action apply needs a guard, Unless, and an effect, Do"},
		{"property's function", func(_ *engine.Scenario, m *engine.Model[counters]) {
			m.Properties[0].Fails = nil
		}, "compile: the property fits has no function Fails"},
		{"an end of events", func(_ *engine.Scenario, m *engine.Model[counters]) {
			m.Actions[0].Each = make([][]engine.Arg, 1<<15)
		}, "compile: 32768 events, and there may be 32767"},
		{"view", func(_ *engine.Scenario, m *engine.Model[counters]) { m.View = nil }, "hdds-1: the Model needs a View"},
		{"words", func(_ *engine.Scenario, m *engine.Model[counters]) {
			m.Actions[0].Says = func(*counters, engine.At) engine.Words { panic("no words") }
		}, "hdds-1, the words of a1 at the start: no words"},
		{"a row of one panel", func(_ *engine.Scenario, m *engine.Model[counters]) {
			m.View = func(*counters, engine.Tallies) engine.View {
				return engine.View{Panels: []engine.Panel{om("om1", "flushed"), om("om2")}}
			}
		}, "hdds-1: the panels om1 and om2 are both of the kind om and have different rows"},
		{"an event of a preset", func(s *engine.Scenario, _ *engine.Model[counters]) {
			s.Presets = []engine.Preset{{Name: "report", Events: "a1.x1"}}
		}, `hdds-1, preset report: no event is called "x1"`},
	} {
		m := countersModel()
		s := engine.Scenario{
			ID: "hdds-1", Issue: "HDDS-1", Title: "Two OMs count", Area: "Ozone Manager",
			Components: []engine.Component{{Key: "om1", Title: "om1"}, {Key: "om2", Title: "om2"}}, Setups: []engine.NamedSetup{{Name: "shipped"}},
			Build: func(engine.Setup) engine.Machine { return engine.Compile(m) },
		}
		c.lose(&s, &m)
		_, err := s.Ready()
		switch {
		case c.want == "" && err != nil:
			t.Errorf("without %s it is refused: %v", c.without, err)
		case c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)):
			t.Errorf("without %s: %v, want %q", c.without, err, c.want)
		}
	}
}

// Ready rejects a scenario whose claims cannot be parsed.
func TestReadyReadsClaims(t *testing.T) {
	s := *lifts()
	s.ClaimsText = "## 1"
	const want = `claims of lifts: claims.txt:1: there is no label "": run, read, argued, model or context`
	if _, err := s.Ready(); err == nil || err.Error() != want {
		t.Errorf("Ready with a claim that has no label: the error is %v, want %s", err, want)
	}
}
