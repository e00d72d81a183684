package address_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

// The link of a run of 200 events fits into any chat or tracker, even if each step takes the enabled
// event with the longest code.
func TestLongestRun(t *testing.T) {
	for _, s := range all {
		m := s.Build(s.Default())
		now := m.Start()
		schedule := engine.Schedule{}
		for len(schedule) < 200 {
			longest := m.Events()[0].Event // where nothing can happen, a step all the same
			var code string
			for _, c := range m.Choices(now) {
				if c.Reason == "" && len(c.Event.Code) > len(code) {
					longest = c.Event.Event
					code = c.Event.Code
				}
			}
			event, _ := m.Find(string(longest))
			now, _, _ = m.Step(now, event)
			schedule = append(schedule, longest)
		}
		if link := address.Of(s, s.Default(), schedule).Stamped("abcd").String(); len(link) > 2000 {
			t.Errorf("%s: the link of a run of 200 events has %d characters, want at most 2,000", s.ID, len(link))
		}
	}
}

// If two events lead to the same state, a link keeps the event that was chosen.
func TestSameState(t *testing.T) {
	a, err := parse(t, "/s/hdds-16810?p=repaired&k=2")
	if err != nil {
		t.Fatal(err)
	}
	states := map[engine.State]bool{}
	for _, code := range []string{"fr2-1-0", "fr2-1-00"} { // one repair fails, at its first call or at its second
		taken, _ := a.Scenario.Schedule(code)
		path, query, _ := strings.Cut(a.Then(taken[0]).String(), "?")
		b, err := address.Parse(all, path, query)
		if err != nil {
			t.Fatalf("parsing the link with %s after step 2 failed: %v", code, err)
		}
		if b.Step != 3 {
			t.Fatalf("the link with %s after step 2 is read at step %d, want 3", code, b.Step)
		}
		if b.Schedule[2] != taken[0] {
			t.Fatalf("the link with %s after step 2 has the third event %s, want %s", code, b.Schedule[2], taken[0])
		}
		states[engine.Replay(b.Setup.Machine(), b.Schedule).Steps[3].State] = true
	}
	if len(states) != 1 {
		t.Error("these events lead to different states now: take two others")
	}
}
