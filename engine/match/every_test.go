package match_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/symptom"
	"interleave/scenarios"
)

// history is a state together with how many lines two components have written and which
// properties were violated on the way there.
type history struct {
	state    engine.State
	at       [2]int
	violated [8]bool
	explains bool // the last event explains a line, so a run can end here
}

// reference works out by hand what holds in every schedule that fits, without maps,
// clocks and positions of the search: it goes through all histories whose lines are,
// word for word, those of the logs, and first through the cheaper ones.
type reference struct {
	engine.Machine
	writers [2]string
	lines   [2][]string
	debug   bool
	levels  [][]history // by cost
	seen    map[history]bool
}

func (r *reference) add(h history, cost int) {
	for i, v := range r.Check(h.state) {
		h.violated[i] = h.violated[i] || v.Result == engine.Violated
	}
	for len(r.levels) <= cost {
		r.levels = append(r.levels, nil)
	}
	r.levels[cost] = append(r.levels[cost], h)
}

// write goes on with each way to read the lines of an event. A line that the log lacks costs 1. One
// that it has costs 2 for each line before it that is set aside.
func (r *reference) write(h history, log []engine.LogLine, cost int) {
	if len(log) == 0 {
		r.add(h, cost)
		return
	}
	l := log[0]
	i := slices.Index(r.writers[:], log[0].Component)
	if l.Level == engine.Note || l.Level == engine.Debug && !r.debug {
		r.write(h, log[1:], cost)
		return
	}
	r.write(h, log[1:], cost+1)
	for at := h.at[i]; at < len(r.lines[i]); at++ {
		if next := h; r.lines[i][at] == l.Text {
			next.at[i] = at + 1
			next.explains = true
			r.write(next, log[1:], cost+2*(at-h.at[i]))
		}
	}
}

// shares returns those of each property among the cheapest runs, and their cost.
func (r *reference) shares() (shares map[string]match.Share, least int) {
	r.add(history{state: r.Start(), explains: true}, 0)
	var with, without map[string]bool
	least = math.MaxInt
	for cost := 0; cost <= least && cost < len(r.levels); cost++ {
		for i := 0; i < len(r.levels[cost]); i++ {
			h := r.levels[cost][i]
			if r.seen[h] {
				continue
			}
			r.seen[h] = true
			total := cost + 2*(len(r.lines[0])+len(r.lines[1])-h.at[0]-h.at[1])
			if h.explains && total < least {
				least = total
				with = map[string]bool{}
				without = map[string]bool{}
			}
			if h.explains && total == least {
				for i, v := range r.Check(r.Start()) {
					with[v.Property] = with[v.Property] || h.violated[i]
					without[v.Property] = without[v.Property] || !h.violated[i]
				}
			}
			for e := range r.Events() {
				if next, effects, reason := r.Step(h.state, e); reason == "" {
					r.write(history{state: next, at: h.at, violated: h.violated}, effects.Log, cost)
				}
			}
		}
	}
	shares = map[string]match.Share{}
	for property := range with {
		switch {
		case with[property] && without[property]:
			shares[property] = match.Some
		case with[property]:
			shares[property] = match.All
		case without[property]:
			shares[property] = match.None
		}
	}
	return shares, least
}

// withoutSymptoms returns a report in which all lines cost the same.
func withoutSymptoms(t *testing.T, id string) *engine.Scenario {
	t.Helper()
	plain := *engine.Find(scenarios.All(), id)
	plain.Symptoms = symptom.Guide{}
	s, err := plain.Ready()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Find says whether all, some or none of the schedules that fit a log violate a property, and a brute-force
// search agrees. For "some", it shows two schedules of which only one violates the property.
func TestEvery(t *testing.T) {
	seen := map[match.Share]int{}
	for id, writers := range map[string][2]string{"hdds-17458": {"om1", "om2"}, "hdds-16804": {"scm", "d1"}} {
		s := withoutSymptoms(t, id)
		for seed := range *seeds {
			c := &cluster{Rand: rand.New(rand.NewPCG(uint64(seed), 3)), skew: time.Hour, debug: seed%2 == 0, drop: seed % 3 / 2 * 20}
			schedule := wander(c.Rand, s.Default().Machine(), 15+c.IntN(15))
			if seed == 1 && id == "hdds-17458" {
				_, schedule, _ = s.Preset("report") // without DEBUG, om1's answer is open
			}
			every(t, s.Default(), writers, c, schedule, seen)
		}
	}
	if len(seen) < 3 {
		t.Errorf("the shares that came out were %v, want all, some and none", seen)
	}
}

// every holds what is said of a schedule's log to what comes out by hand.
func every(t *testing.T, setup engine.Setup, writers [2]string, c *cluster, schedule engine.Schedule, seen map[match.Share]int) {
	t.Helper()
	m := setup.Machine()
	s := setup.Scenario()
	trace := engine.Replay(m, schedule)
	logs, all := c.logs(t, trace)
	if len(logs) < 2 {
		return
	}
	by := &reference{Machine: m, writers: writers, debug: c.debug, seen: map[history]bool{}}
	for _, e := range all {
		i := slices.Index(writers[:], e.Component)
		by.lines[i] = append(by.lines[i], e.Text)
	}
	r := find(t, setup, c, logs, match.DefaultLimits)
	if r.Fit == nil || !r.Fit.Every {
		t.Fatalf("%s: the search was not complete: %q", s.Codes(schedule), r.Limit)
	}
	want, least := by.shares()
	if cost := r.Fit.Missing + 2*len(r.Fit.SetAside); cost != least {
		t.Errorf("%s: the best run costs %d, want %d as found by brute force", s.Codes(schedule), cost, least)
	}
	for _, p := range r.Fit.Properties {
		seen[p.Violated]++
		if p.Violated != want[p.Name] {
			t.Errorf("%s: %s is violated by %s of the schedules that fit, want %s as found by brute force",
				s.Codes(schedule), p.Name, p.Violated, want[p.Name])
		}
		if p.Violated == match.Some && violates(m, p.Other, p.Name) == violates(m, r.Fit.Schedule, p.Name) {
			t.Errorf("%s: %s and %s do not differ in %s", s.Codes(schedule), s.Codes(p.Other), s.Codes(r.Fit.Schedule), p.Name)
		}
	}
}

func violates(m engine.Machine, schedule engine.Schedule, property string) bool {
	for _, step := range engine.Replay(m, schedule).Steps {
		for _, v := range step.Properties {
			if v.Property == property && v.Result == engine.Violated {
				return true
			}
		}
	}
	return false
}
