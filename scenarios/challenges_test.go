//go:build long

package scenarios_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/teach/challenge"
)

// TestChallenges holds what each challenge takes for its answer against searches: of all
// schedules where one is to be found, or none is there; of all versions of all components
// where a schedule is to be made harmless.
func TestChallenges(t *testing.T) {
	for _, s := range listed() {
		known := results.Read(s)
		kinds := map[string]int{}
		for _, c := range s.Challenges {
			p, ok := s.Challenge(c.Name)
			if !ok {
				t.Errorf("%s declares the challenge %s, but Challenge does not find it", s.ID, c.Name)
			}
			if slices.Contains(c.Hints[:], "") {
				t.Errorf("%s, %s: the hints are %q, want none to be empty", s.ID, c.Name, c.Hints)
			}
			if !strings.HasSuffix(c.Goal, ".") {
				t.Errorf("%s, %s: Goal is %q, want a sentence with a full stop", s.ID, c.Name, c.Goal)
			}
			if !strings.HasSuffix(c.Allows, ".") {
				t.Errorf("%s, %s: Allows is %q, want a sentence with a full stop", s.ID, c.Name, c.Allows)
			}
			if c.IsTask() {
				continue // see TestTasks
			}
			switch {
			case c.Mends():
				kinds["mends"]++
				mends(t, p)
			case c.Solution == "":
				kinds["none"]++
				if a := answer(t, known, p); a.Verdict != engine.Holds {
					t.Errorf("%s, %s: %s is %s, want it to hold because the challenge has no solution", s.ID, c.Name, c.Property, a.Verdict)
				}
			default:
				kinds["breaks"]++
				violates(t, answer(t, known, p), p)
			}
		}
		if s.Draft {
			continue
		}
		for _, kind := range []string{"mends", "none", "breaks"} {
			if kinds[kind] == 0 {
				t.Errorf("%s has challenges of the kinds %v, want at least one of the kind %q", s.ID, kinds, kind)
			}
		}
	}
}

// answer is what a search of all schedules has found of the challenge's property.
func answer(t *testing.T, known map[engine.Setup]explore.Result, p engine.ParsedChallenge) explore.PropertyResult {
	t.Helper()
	for _, a := range known[p.Setup].Answers {
		if a.Name == p.Property {
			return a
		}
	}
	t.Errorf("%s: nothing is known of %s in %s", p.Name, p.Property, p.Challenge.Setup)
	return explore.PropertyResult{}
}

// violates holds that a solution works, and that none is shorter.
func violates(t *testing.T, a explore.PropertyResult, p engine.ParsedChallenge) {
	t.Helper()
	events, unknown := p.Setup.Scenario().Schedule(p.Solution)
	if unknown != nil {
		t.Fatalf("%s: unknown event %s", p.Name, unknown[0])
	}
	got := challenge.Judge(p, p.Setup, engine.Replay(p.Setup.Machine(), events), challenge.Taken{})
	if want := (challenge.Score{Solved: true, Used: len(a.Schedule), Best: len(a.Schedule)}); got != want {
		t.Errorf("%s: the solution scores %+v, want %+v", p.Name, got, want)
	}
}

// mends tries every version on every component: the solution is harmless, and whatever is
// changes as many components at least.
func mends(t *testing.T, p engine.ParsedChallenge) {
	t.Helper()
	s := p.Setup.Scenario()
	judge := func(u engine.Setup) challenge.Score {
		return challenge.Judge(p, u, engine.Replay(u.Machine(), p.Events), challenge.Taken{})
	}
	solution, err := s.Setup(p.Challenge.Setup + " " + p.Solution)
	if err != nil {
		t.Fatal(err)
	}
	if got := judge(solution); !got.Solved || got.Used != got.Best {
		t.Errorf("%s: the solution comes to %+v, want Solved with Used equal to Best", p.Name, got)
	}
	if got := judge(p.Setup); got.Solved || compare.FirstViolation(engine.Replay(p.Setup.Machine(), p.Events), "") < 0 {
		t.Errorf("%s: it is harmless as it begins", p.Name)
	}
	all := []engine.Setup{p.Setup}
	for _, sw := range s.Switches {
		if !sw.Version || sw.Absent != nil && sw.Absent(p.Setup) != "" {
			continue
		}
		for _, u := range all {
			for _, o := range sw.Choices {
				if other, err := u.With(engine.Assignment{Key: sw.Key, Choice: o.Key}); err == nil && other != u {
					all = append(all, other)
				}
			}
		}
	}
	for _, u := range all {
		if got := judge(u); got.Solved && got.Used < got.Best {
			t.Errorf("%s: %v solves it with %d changes, want at least %d", p.Name, u.Against(p.Setup), got.Used, got.Best)
		}
	}
}
