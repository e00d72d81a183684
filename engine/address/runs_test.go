package address_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

// TestLongestRun: a run of 200 events, of those with the longest codes that can happen,
// has a link that every chat and tracker takes.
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
			t.Errorf("%s: the link of a run of 200 events has %d characters, at most 2,000", s.ID, len(link))
		}
	}
}

// TestSameState: where two events lead to one state, a link has the one that was taken.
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
		if err != nil || b.Step != 3 || b.Schedule[2] != taken[0] {
			t.Fatalf("%s after step 2 is read as %s, %v", code, b, err)
		}
		states[engine.Replay(b.Setup.Machine(), b.Schedule).Steps[3].State] = true
	}
	if len(states) != 1 {
		t.Error("these events lead to different states now: take two others")
	}
}
