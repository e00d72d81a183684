package match_test

import (
	"cmp"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/match"
)

// way is an event of a small model: from one place to another, with a line.
type way struct {
	name     string
	from, to int8
	line     string
}

// number is that of a container in a line.
var number = regexp.MustCompile(`\d`)

// ways is a scenario whose states are places, of which one breaks its property.
func ways(t *testing.T, broken int8, all ...way) *engine.Scenario {
	t.Helper()
	var actions []engine.Action[int8]
	var anchors string
	for i, w := range all {
		name, arg, _ := strings.Cut(w.name, ":")
		actions = append(actions, engine.Action[int8]{
			Name: name, Key: string(rune('a' + i)), Component: "om", Each: engine.Each([]engine.Arg{{Name: cmp.Or(arg, "om"), Short: "1"}}), Label: w.name,
			Unless: func(s *int8, _ engine.At) engine.Reason {
				if *s != w.from {
					return engine.Because("it is at {0}", int(*s))
				}
				return engine.Reason{}
			},
			Do: func(s *int8, _ engine.At, r *engine.Recorder) {
				*s = w.to
				if w.line != "" {
					r.Log("om", engine.Info, "Log", "%s", w.line)
				}
			},
		})
		if w.line == "" {
			continue
		}
		anchors += "\nozone Log." + name + "\n  log INFO Log: " + number.ReplaceAllString(w.line, "{}") + "\n  form " + number.ReplaceAllString(w.line, "{container}") + "\n"
	}
	m := engine.Model[int8]{Actions: actions, View: func(*int8, engine.Tallies) engine.View { return engine.View{} }, Properties: []engine.Property[int8]{
		engine.Always("passable", "It does not pass the broken place", func(s *int8) engine.Reason {
			if *s == broken {
				return engine.Because("it is there")
			}
			return engine.Reason{}
		}),
	}}
	s, err := engine.Scenario{
		ID: "hdds-1", Issue: "HDDS-1", Title: "Ways", Area: "ways", Components: []engine.Component{{Key: "om", Title: "om"}}, Build: func(engine.Setup) engine.Machine { return engine.Compile(m) }, Anchors: []string{anchors},
	}.Ready()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// fits gives the schedules of ways whose lines are these.
func fits(t *testing.T, s *engine.Scenario, texts ...string) *match.Fit {
	t.Helper()
	whole := ""
	for _, text := range texts {
		whole += "2026-03-01 12:00:01,000 INFO om.Log: " + text + "\n"
	}
	log, err := match.Read(whole)
	if err != nil {
		t.Fatal(err)
	}
	lines, err := match.Of(s, []match.Written{{Component: "om", Log: log}}, 0)
	if err != nil {
		t.Fatal(err)
	}
	f := lines.Find(t.Context(), s.Default(), match.DefaultLimits).Fit
	if f == nil {
		t.Fatal("no schedule fits")
	}
	return f
}

// TestFollow: what can break after one of the schedules that fit is found, whichever is
// shown.
func TestFollow(t *testing.T) {
	s := ways(t, 5, way{"one", 0, 1, "a"}, way{"other", 0, 2, "a"}, way{"on", 1, 3, ""}, way{"off", 2, 4, ""}, way{"fall", 4, 5, ""})
	f := fits(t, s, "a")
	if got := s.Codes(f.Schedule); got != "a1" {
		t.Fatalf("%s is shown, want a1", got)
	}
	a := f.Follow(t.Context())
	if len(a.Dangers) != 1 || a.Dangers[0].Events != 2 || s.Codes(a.Dangers[0].Schedule) != "b1.d1.e1" || a.Within != -1 || a.Left != 0 {
		t.Errorf("what can follow is %+v, want b1.d1.e1", a)
	}
}

// TestTells: the line is named that would tell two schedules apart which differ in a
// property.
func TestTells(t *testing.T) {
	s := ways(t, 2, way{"one", 0, 1, "b"}, way{"other", 0, 2, "c"}, way{"on", 1, 3, "a"}, way{"off", 2, 3, "a"})
	p := fits(t, s, "a").Properties[0]
	if want := "Only the run that breaks it writes this line: om INFO Log: c"; p.Broken != match.Some || p.Tells() != want {
		t.Errorf("%+v: %q, want %q", p, p.Tells(), want)
	}
	s = ways(t, 2, way{"one", 0, 1, ""}, way{"other", 0, 2, ""}, way{"on", 1, 3, "a"}, way{"off", 2, 3, "a"})
	if p := fits(t, s, "a").Properties[0]; p.Broken != match.Some || p.Tells() != "Ozone writes the same lines in both." {
		t.Errorf("%+v: %q", p, p.Tells())
	}
}

// TestFewest: a way with more missing lines than the best says nothing of those that
// fit, also where it comes to the same places.
func TestFewest(t *testing.T) {
	s := ways(t, 1, way{"straight", 0, 2, "a"}, way{"out", 0, 1, "b"}, way{"back", 1, 2, "a"}, way{"on", 2, 3, "c"}, way{"home", 3, 4, "d"})
	f := fits(t, s, "a", "d")
	if f == nil || f.Missing != 1 || !f.Only || f.Properties[0].Broken != match.None {
		t.Errorf("the fit is %+v, want the only one, in which c is missing and nothing breaks", f)
	}
}

// TestOnly: a schedule is not the only one when another container would do.
func TestOnly(t *testing.T) {
	one := way{"take:c1", 0, 1, "took 1"}
	other := way{"take:c2", 0, 2, "took 2"}
	if f := fits(t, ways(t, 9, one), "took 7"); !f.Only {
		t.Errorf("there is one container, and others fit: %+v", f)
	}
	if f := fits(t, ways(t, 9, one, other), "took 7"); f.Only {
		t.Errorf("there are two containers, and no other schedule fits: %+v", f)
	}
}
