package pseudocode

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/scenarios"
)

// TestCallsAgreeWithStates checks on random runs and versions that each line that ran exists in its
// node's version and says what the cells show, and that the runs reach each line that a fix adds.
func TestCallsAgreeWithStates(t *testing.T) {
	for _, s := range reports {
		if s.Diffs == nil {
			continue
		}
		t.Run(s.ID, func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, 2))
			reached := map[string]bool{}
			for i := 0; i < 80 && !t.Failed(); i++ {
				setup, schedule := randomRun(s, s.Presets[i%len(s.Presets)].Name, random)
				trace := engine.Replay(setup.Machine(), schedule)
				for n, step := range trace.Steps {
					for _, call := range step.Effects.Calls {
						if fault := checkCall(setup, observed{call, trace.View(n - 1), trace.View(n)}, reached); fault != "" {
							t.Errorf("%s, after %s: the call %+v disagrees with the states: %s", setup.Label(), s.Codes(schedule[:n]), *call, fault)
						}
					}
				}
			}
			for key := range s.Diffs {
				for _, hunk := range plainListing(s, engine.Option{Key: key}).Hunks {
					for _, line := range hunk.Lines {
						if line.Change == lineAdded && !reached[key+" "+line.Key] {
							t.Errorf("no run reaches %q of %s", line.Text, key)
						}
					}
				}
			}
		})
	}
}

// randomRun returns at least half of a preset and then random events, with random versions.
func randomRun(s *engine.Scenario, preset string, random *rand.Rand) (engine.Setup, engine.Schedule) {
	setup, schedule, _ := s.Preset(preset)
	for _, sw := range s.Switches {
		drawn := slices.DeleteFunc(slices.Clone(sw.Choices), func(o engine.Option) bool { return o != sw.Choices[0] && s.Diffs[o.Key] == nil })
		choice := drawn[random.IntN(len(drawn))]
		if other, err := setup.With(engine.Assignment{Key: sw.Key, Choice: choice.Key}); err == nil && random.IntN(4) > 0 {
			setup = other
		}
	}
	schedule = slices.Clone(schedule[:len(schedule)-random.IntN(len(schedule)/2+1)])
	m := setup.Machine()
	quiet := engine.NewQuiet(m)
	state := engine.Replay(m, schedule).Steps[len(schedule)].State
	for range 20 {
		quiet.Successors(state, random.Perm(len(m.Events())), func(event int, next engine.State) bool {
			schedule = append(schedule, m.Events()[event].Event)
			state = next
			return false
		})
	}
	return setup, schedule
}

// checkCall returns what is wrong with a call, or "". It notes the lines that ran in reached.
func checkCall(setup engine.Setup, o observed, reached map[string]bool) string {
	s := setup.Scenario()
	absent := lineRemoved
	version, isOn := versionOf(setup, o.Call)
	if !isOn {
		version, _ = patchListing(s)
		absent = lineAdded
	}
	for _, hunk := range plainListing(s, version).Hunks {
		if hunk.Function != o.Function {
			continue
		}
		for key := range o.Values {
			reached[version.Key+" "+key] = true
			if !slices.ContainsFunc(hunk.Lines, func(l codeLine) bool { return l.Key == key && l.Change != absent }) {
				return "ran the line " + key + ", which its version lacks"
			}
		}
		if agrees := agreesWithCells[o.Function]; agrees != nil && !agrees(o) {
			return "disagrees with the cells"
		}
	}
	return ""
}

// TestShownCall checks which call and line a step shows.
func TestShownCall(t *testing.T) {
	for _, c := range []struct {
		id, preset, versions string
		step                 int
		want                 string // component@step:decisive line, for each hunk with a call
	}{
		{"hdds-17458", "report", "", 10, ""},
		{"hdds-17458", "report", "", 11, "om1@11:"},
		{"hdds-17458", "report", "", 14, ""}, // a step of om2
		{"hdds-17579", "report", "", 11, "om1@10:"},
		{"hdds-17579", "report", "", 22, ""},
		{"hdds-17458", "report", "", 27, "om2@15:marker"},
		{"hdds-17458", "report", "om1=wait", 15, "om2@15:marker"},
		{"hdds-17458", "report", "om2=wait", 15, "om2@15:await"},
		{"hdds-17458", "report", "om2=wait-one", 15, ""},
		{"hdds-17579", "report", "", 27, "om2@23:return"},
		{"hdds-17579", "report", "om2=term-check", 23, "om2@23:term"},
		{"hdds-16832", "report", "", 52, "a@7:create"},
		{"hdds-16832", "report", "a=add-always", 52, "a@7:always"},
		{"hdds-16832", "report", "a=null-check", 52, "a@52:null"},
		{"hdds-16804", "shortest", "", 7, "d1@5:drop d1@6:"},
		{"hdds-16804", "shortest", "d1=requeue", 7, "d1@5:keep d1@7:requeue"},
		{"hdds-16810", "report", "", 15, "d2@9: d3@12:raise"},
		{"hdds-16810", "report", "d*=cap", 15, "d2@9: d3@11:cap"},
		{"hdds-16810", "control", "", 14, "d1@9: d3@11:"},
		{"hdds-13086", "report", "", 7, "d1@5:queue"},
		{"hdds-16092", "limit", "", 16, "om1@12:store"},
		{"etcd-13766", "report", "", 13, "m2@9:lock"},
		{"kafka-kip-101", "report", "", 10, "b2@8:truncate"},
	} {
		setup, schedule, _ := engine.Find(reports, c.id).Preset(c.preset)
		setup, err := setup.Read(c.versions)
		if err != nil {
			t.Fatal(err)
		}
		f := analysis.Extend(nil, setup, schedule)
		if got := shownCalls(Explaining(f, c.step, -1, nil)); got != c.want {
			t.Errorf("%+v: got the calls %q, want %q", c, got, c.want)
		}
	}
}

// shownCalls returns "component@step:decisive line" for each hunk with a call.
func shownCalls(code *Code) string {
	var all []string
	for _, h := range code.listing.Hunks {
		if h.Call != nil {
			all = append(all, fmt.Sprintf("%s@%d:%s", h.Call.Component, h.Step, h.Call.Decisive))
		}
	}
	return strings.Join(all, " ")
}

// TestCallAtGoodEnd checks that a patched run ends beside the call that has let it end well, on the
// step page and in a walkthrough.
func TestCallAtGoodEnd(t *testing.T) {
	for _, c := range []struct{ id, preset, want string }{
		{"hdds-17458", "report", "om2@29:await"},
		{"hdds-17579", "report", "om2@33:term"},
		{"hdds-17579", "patched", "om2@29:term"},
		{"hdds-17579", "restart", "om1@26:term"},
		{"hdds-16832", "report", "a@7:always"},
		{"hdds-16804", "report", "d1@55:keep d1@67:requeue"},
		{"hdds-16810", "report", "d2@9: d3@11:cap"},
		{"hdds-16810", "b", "d2@13: d3@14:cap"},
		{"hdds-16810", "converges", "d1@11: d3@14:cap"},
		{"hdds-13086", "patched", "d1@5:drop"},
		{"hdds-16092", "report", "om1@12:compare"},
		{"etcd-13766", "report", "m2@15:lock"},
		{"kafka-kip-101", "report", "b2@8:ask"},
	} {
		setup, schedule, err := engine.Find(reports, c.id).Preset(c.preset)
		if err != nil {
			t.Fatal(err)
		}
		setup, _ = compare.WithRole(setup, engine.SetupPatched)
		f := analysis.Extend(nil, setup, schedule)
		for _, code := range []*Code{Explaining(f, f.Trace.Len(), -1, nil), at(setup, f.Trace, f.Trace.Len())} {
			if got := shownCalls(code); got != c.want {
				t.Errorf("%+v: got the calls %q, want %q", c, got, c.want)
			}
		}
	}
}

// TestCallsOnceFailureIsInevitable checks that the round of d2 is not shown beside the cause on d3,
// which is inevitable from step 8 on.
func TestCallsOnceFailureIsInevitable(t *testing.T) {
	setup, schedule, _ := engine.Find(reports, "hdds-16810").Preset("report")
	f := analysis.Searching(t.Context()).Decide(analysis.Extend(nil, setup, schedule))
	for step, want := range map[int]string{7: "d1@2: d2@4:", 8: "", 11: "", 12: "d2@9: d3@12:raise"} {
		if got := shownCalls(Explaining(f, step, -1, nil)); got != want {
			t.Errorf("step %d shows %q, want %q", step, got, want)
		}
	}
}

var reports = scenarios.All()

func TestRejectedFixesHaveDiffs(t *testing.T) {
	for _, s := range reports {
		for _, sw := range s.Switches {
			for _, version := range sw.Choices {
				if version.Rejected != "" && s.Diffs != nil && s.Diffs[version.Key] == nil {
					t.Errorf("%s has no diff for %s", s.ID, version.Key)
				}
			}
		}
	}
}

// TestBlamedCall checks that a later decisive call does not hide the one behind the failure.
func TestBlamedCall(t *testing.T) {
	for _, c := range []struct {
		id, setup, events string
		want              int
	}{
		{"hdds-17458", "om2=wait", "a1.a1.a1.a1.a2.a2.a2.a2.s2.f2.f2.f2.i2.r2", 4},
		{"hdds-17458", "om1=wait", "a2.a2.a2.a1.a1.a1.a1.a2.s1.f1.f1.f1.i1.r1", 8},
	} {
		s := engine.Find(reports, c.id)
		setup, _ := s.Setup(c.setup)
		schedule, _ := s.Schedule(c.events)
		f := analysis.Extend(nil, setup, schedule)
		if listing := Explaining(f, f.StepsBeforeTail, f.StepsBeforeTail, nil).listing; listing.Hunks[0].Step != c.want {
			t.Errorf("%+v: got step %d, want %d", c, listing.Hunks[0].Step, c.want)
		}
	}
}

// TestNoCallOfBystander checks that the later reads of om1 are not shown beside the stale read of om2.
func TestNoCallOfBystander(t *testing.T) {
	s := engine.Find(reports, "hdds-17579")
	setup, _ := s.Setup("om2=term-check lease=on reads=no-hint permits=3")
	schedule, _ := s.Schedule("w1.r1-2.c1.h1.a1.el2.r2-3.rd1-n.rd2-n.rd1-n.rd1-n.r2-3")
	f := analysis.Extend(nil, setup, schedule)
	if f.Landmarks.Failure != 9 {
		t.Fatalf("the run fails at step %d, want 9", f.Landmarks.Failure)
	}
	listing := Explaining(f, f.StepsBeforeTail, -1, nil).listing
	if hunk := listing.Hunks[0]; hunk.Call != nil && (hunk.Call.Component != "om2" || hunk.Step > 9) {
		t.Errorf("the code is that of %s at step %d, want om2 at step 9 or earlier", hunk.Call.Component, hunk.Step)
	}
}

// TestBriefDescribesNoVersion checks the form that stands under a cause, which may lie in another version.
func TestBriefDescribesNoVersion(t *testing.T) {
	setup, err := engine.Find(reports, "hdds-16804").Setup("d1=no-term-check")
	if err != nil {
		t.Fatal(err)
	}
	full := at(setup, engine.Replay(setup.Machine(), nil), 0)
	for code, want := range map[*Code]bool{full: true, full.Brief(false): false} {
		var html strings.Builder
		if err := code.Render().Render(t.Context(), &html); err != nil {
			t.Fatal(err)
		}
		if got := strings.Contains(html.String(), "Version “"); got != want {
			t.Errorf("describes a version: %t, want %t: %s", got, want, &html)
		}
	}
}
