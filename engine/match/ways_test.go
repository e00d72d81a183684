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

// ways is a scenario whose states are places, of which one violates its property.
func ways(t *testing.T, violated int8, all ...way) *engine.Scenario {
	t.Helper()
	var actions []engine.Action[int8]
	var anchors string
	for i, w := range all {
		name, arg, _ := strings.Cut(w.name, ":")
		actions = append(actions, engine.Action[int8]{
			Name:      name,
			Key:       string(rune('a' + i)),
			Component: "om",
			Each:      engine.Each([]engine.Arg{{Name: cmp.Or(arg, "om"), Short: "1"}}),
			Label:     w.name,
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
		anchors += "\nozone Log." + name
		anchors += "\n  log INFO Log: " + number.ReplaceAllString(w.line, "{}")
		anchors += "\n  form " + number.ReplaceAllString(w.line, "{container}") + "\n"
	}
	m := engine.Model[int8]{
		Actions: actions,
		View:    func(*int8, engine.Tallies) engine.View { return engine.View{} },
		Properties: []engine.Property[int8]{
			engine.Always("passable", "It does not pass the broken place", func(s *int8) engine.Reason {
				if *s == violated {
					return engine.Because("it is there")
				}
				return engine.Reason{}
			}),
		},
	}
	s, err := engine.Scenario{
		ID:         "hdds-1",
		Issue:      "HDDS-1",
		Title:      "Ways",
		Area:       "ways",
		Components: []engine.Component{{Key: "om", Title: "om"}},
		Build:      func(engine.Setup) engine.Machine { return engine.Compile(m) },
		Anchors:    []string{anchors},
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

// Follow finds a violation that can come after any schedule that fits, not only after the schedule shown.
func TestFollow(t *testing.T) {
	s := ways(t, 5, way{"one", 0, 1, "a"}, way{"other", 0, 2, "a"}, way{"on", 1, 3, ""}, way{"off", 2, 4, ""}, way{"fall", 4, 5, ""})
	f := fits(t, s, "a")
	if got := s.Codes(f.Schedule); got != "a1" {
		t.Fatalf("%s is shown, want a1", got)
	}
	a := f.Follow(t.Context())
	if len(a.Dangers) != 1 {
		t.Fatalf("Follow found the dangers %+v, want exactly one", a.Dangers)
	}
	if got := s.Codes(a.Dangers[0].Schedule); got != "b1.d1.e1" {
		t.Errorf("the counterexample is %s, want b1.d1.e1", got)
	}
	if got := a.Dangers[0].Events; got != 2 {
		t.Errorf("the violation is %d events away, want 2", got)
	}
	if a.Within != -1 || a.Left != 0 {
		t.Errorf("Within = %d and Left = %d, want -1 and 0 for a complete search", a.Within, a.Left)
	}
}

// If two schedules fit and only one violates a property, Tells names the log line that would distinguish them,
// or says that there is none.
func TestTells(t *testing.T) {
	s := ways(t, 2, way{"one", 0, 1, "b"}, way{"other", 0, 2, "c"}, way{"on", 1, 3, "a"}, way{"off", 2, 3, "a"})
	p := fits(t, s, "a").Properties[0]
	if p.Violated != match.Some {
		t.Errorf("with different lines: %s of the schedules violate the property, want %s", p.Violated, match.Some)
	}
	if want := "Only the run that breaks it writes this line: om INFO Log: c"; p.Tells() != want {
		t.Errorf("Tells() = %q, want %q", p.Tells(), want)
	}
	s = ways(t, 2, way{"one", 0, 1, ""}, way{"other", 0, 2, ""}, way{"on", 1, 3, "a"}, way{"off", 2, 3, "a"})
	p = fits(t, s, "a").Properties[0]
	if p.Violated != match.Some {
		t.Errorf("with the same lines: %s of the schedules violate the property, want %s", p.Violated, match.Some)
	}
	if want := "Ozone writes the same lines in both."; p.Tells() != want {
		t.Errorf("Tells() = %q, want %q", p.Tells(), want)
	}
}

// A schedule with more missing lines than the best one does not count as a fit, even if it reaches the same
// states.
func TestFewest(t *testing.T) {
	s := ways(t, 1, way{"straight", 0, 2, "a"}, way{"out", 0, 1, "b"}, way{"back", 1, 2, "a"}, way{"on", 2, 3, "c"}, way{"home", 3, 4, "d"})
	f := fits(t, s, "a", "d")
	if f == nil {
		t.Fatal("no schedule fits the lines a and d, want one")
	}
	if f.Missing != 1 {
		t.Errorf("the fit has %d missing lines, want only the line c", f.Missing)
	}
	if !f.Only {
		t.Error("Only = false, want true: the other schedule has more missing lines")
	}
	if got := f.Properties[0].Violated; got != match.None {
		t.Errorf("%s of the schedules that fit violate the property, want %s", got, match.None)
	}
}

// A fit is not the only one if the same log also fits a schedule with another container.
func TestOnly(t *testing.T) {
	one := way{"take:c1", 0, 1, "took 1"}
	other := way{"take:c2", 0, 2, "took 2"}
	if f := fits(t, ways(t, 9, one), "took 7"); !f.Only {
		t.Errorf("with one container the fit is %+v, want it to be the only one", f)
	}
	if f := fits(t, ways(t, 9, one, other), "took 7"); f.Only {
		t.Errorf("there are two containers, and no other schedule fits: %+v", f)
	}
}
