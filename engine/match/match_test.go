package match_test

import (
	"flag"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/scenarios"
)

var seeds = flag.Int("seeds", 3, "random schedules of each scenario that are matched")

// small searches end soon where a setup is large.
var small = match.Limits{States: 12_000, Places: 50_000}

// wholeLines reads logs with the lines about all their buckets and containers.
func wholeLines(t *testing.T, s *engine.Scenario, logs []match.Written, skew time.Duration) *match.Lines {
	t.Helper()
	lines, err := match.Of(s, logs, skew.Milliseconds())
	if err != nil {
		t.Fatal(err)
	}
	var about []string
	for _, choice := range lines.Choices() {
		for _, subject := range choice.Values {
			about = append(about, subject.Name)
		}
	}
	if lines, err = match.Of(s, logs, skew.Milliseconds(), about...); err != nil {
		t.Fatal(err)
	}
	return lines
}

// find matches logs in one setup.
func find(t *testing.T, setup engine.Setup, c *cluster, logs []match.Written, limits match.Limits) match.Result {
	t.Helper()
	return wholeLines(t, setup.Scenario(), logs, c.skew).Find(t.Context(), setup, limits)
}

// values are what two runs that log the same may differ in.
var values = regexp.MustCompile(`\b(om[123]|[abcv]|s[12]|d[1-4]|data|tmp|-?\d+)\b`)

// told are the lines of a run that a cluster of this kind would have, by component.
func (c *cluster) told(schedule engine.Schedule, setup engine.Setup) map[string][]string {
	all := map[string][]string{}
	for _, step := range engine.Replay(setup.Machine(), schedule).Steps {
		for _, l := range step.Effects.Log {
			if l.Level != engine.Note && (c.debug || l.Level != engine.Debug) {
				all[l.Component] = append(all[l.Component], l.Class+" "+values.ReplaceAllString(l.Text, "#"))
			}
		}
	}
	return all
}

// fitting holds a schedule to the log that it was found for: nothing is missing,
// and its own replay, which knows nothing of the search, writes the same lines.
func fitting(t *testing.T, setup engine.Setup, c *cluster, schedule engine.Schedule, r match.Result) {
	t.Helper()
	codes := setup.Scenario().Codes(schedule)
	if r.Fit == nil || r.Fit.Missing+len(r.Fit.SetAside) > 0 {
		t.Fatalf("%s %s: the log of %s has fit %+v, stops %+v, limit %q; want an exact fit",
			setup.Scenario().ID, setup.Label(), codes, r.Fit, r.Stops, r.Limit)
	}
	was := c.told(schedule, setup)
	is := c.told(r.Fit.Schedule, r.Setup)
	for component, lines := range was {
		if !slices.Equal(lines, is[component]) {
			s := setup.Scenario()
			t.Errorf("%s: in the schedule found, %s, %s logs\n%s\nwant, as in the original schedule %s,\n%s",
				s.ID, s.Codes(r.Fit.Schedule), component, strings.Join(is[component], "\n"), codes, strings.Join(lines, "\n"))
		}
	}
}

// logging returns the reports that know lines of a log. A draft may know none.
func logging(t *testing.T) []*engine.Scenario {
	t.Helper()
	var all []*engine.Scenario
	for _, s := range scenarios.All() {
		if slices.ContainsFunc(s.Anchors, func(data string) bool { return strings.Contains(data, "\n  log ") }) {
			all = append(all, s)
		}
	}
	if all == nil {
		t.Fatal("no report knows a line of a log")
	}
	return all
}

// wander is a random schedule of a setup.
func wander(random *rand.Rand, m engine.Machine, events int) engine.Schedule {
	return continueRandomly(random, m, nil, events)
}

// continueRandomly returns a schedule with some more events, which are chosen at random.
func continueRandomly(random *rand.Rand, m engine.Machine, schedule engine.Schedule, events int) engine.Schedule {
	state := engine.Replay(m, schedule).Steps[len(schedule)].State
	schedule = slices.Clone(schedule)
	for range events {
		var can []engine.EventInfo
		for _, c := range m.Choices(state) {
			if c.Reason == "" {
				can = append(can, c.Event)
			}
		}
		if can == nil {
			break
		}
		e := can[random.IntN(len(can))]
		n, _ := m.Find(e.Code)
		state, _, _ = m.Step(state, n)
		schedule = append(schedule, e.Event)
	}
	return schedule
}

// Find fits a schedule to the log of any random run. If lines are dropped from the log, it reports at most
// that many as missing.
func TestRandom(t *testing.T) {
	for _, id := range []string{"hdds-17458", "hdds-16804", "hdds-16810", "hdds-13086", "hdds-16092"} {
		s := engine.Find(scenarios.All(), id)
		bounded := 0
		for seed := range *seeds {
			c := &cluster{Rand: rand.New(rand.NewPCG(uint64(seed), 7)), skew: time.Duration(seed%3) * time.Second, debug: seed%2 == 0}
			setup, ok := s.Named(s.Setups[c.IntN(len(s.Setups))].Name)
			if !ok {
				t.Fatal("a declared setup is not there")
			}
			schedule := wander(c.Rand, setup.Machine(), 5+c.IntN(25))
			trace := engine.Replay(setup.Machine(), schedule)
			logs, all := c.logs(t, trace)
			if len(all) == 0 {
				continue
			}
			if r := find(t, setup, c, logs, small); r.Fit != nil && !r.Fit.Fewest {
				bounded++
				continue
			} else {
				fitting(t, setup, c, schedule, r)
			}
			c.drop = 30
			logs, all = c.logs(t, trace)
			if len(all) == 0 {
				continue
			}
			r := find(t, setup, c, logs, small)
			switch {
			case r.Fit != nil && !r.Fit.Fewest:
				bounded++
			case r.Fit == nil || r.Fit.Missing > c.dropped:
				t.Errorf("%s %s: %d lines of the log of %s were dropped, and it has fit %+v, want at most that many missing",
					id, setup.Label(), c.dropped, s.Codes(schedule), r.Fit)
			}
		}
		t.Logf("%s: %d of %d searches were cut before the best schedule was found", id, bounded, 2**seeds)
	}
}
