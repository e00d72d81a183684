package enginetest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
)

// Reference is a second implementation of a model's rules, written without the engine.
type Reference interface {
	Can(event string) bool    // whether an event exists and can happen, by its code
	Do(event string)          // lets it happen
	Cells() map[string]string // values that the model must show, too
	Fails() map[string]bool   // whether each property fails, by name; an invariant that holds may be left out
}

// Comparison compares a model with a second implementation of its rules.
type Comparison struct {
	New       func(choices map[string]string) Reference // returns nil for a setup that the reference does not cover
	Setups    []string                                  // besides the declared setups and the presets' setups
	Runs      int                                       // the number of runs in each setup; 1 with -short
	Steps     int                                       // the most steps that a run takes
	AllCells  bool                                      // the reference has every cell that is not derived
	LongNames bool                                      // the reference knows "flush:om2", not "f2"

	// IsSample compares only the first setup, for a quick test. Not every action need happen there.
	IsSample bool

	// Rare maps a setup to a schedule that ends with an event which random runs seldom reach. Several runs
	// begin with each schedule.
	Rare map[string]string
}

// minActionUses is the number of times that each action must at least happen in all runs of a
// comparison.
const minActionUses = 10

// Against replays random runs on a model and on its reference. After each event both must
// offer the same events, show the same values and violate the same properties. Every second run
// begins like a preset.
func Against(t *testing.T, s *engine.Scenario, c Comparison) {
	t.Helper()
	runs := c.Runs
	if testing.Short() {
		runs = 1
	}
	random := rand.New(rand.NewPCG(1, 2))
	happened := map[string]int{} // by action
	for i, u := range Setups(t, s, c.Setups...) {
		machine := u.Machine()
		for n := range runs {
			p := &pairedRun{Comparison: c, machine: machine, state: machine.Start(), tallies: engine.Tallies{}, ref: c.New(Choices(u))}
			if p.ref == nil {
				break
			}
			if (i+n)%2 == 1 {
				p.playPresetPrefix(s.Presets[random.IntN(len(s.Presets))], random)
			}
			if !p.playRandomEvents(random, happened) {
				t.Fatalf("%s after %s:\n%s", u.Label(), strings.Join(p.playedEvents, "."), strings.Join(p.differences, "\n"))
			}
		}
		if c.IsSample && len(happened) > 0 {
			return
		}
	}
	for _, words := range slices.Sorted(maps.Keys(c.Rare)) {
		compareRareRuns(t, s, c, words, random, happened)
	}
	for _, e := range s.Events() {
		if n := happened[e.Action]; n < minActionUses && !testing.Short() {
			t.Errorf("%s happens only %d times in all runs: add a setup for it", e.Action, n)
			happened[e.Action] = minActionUses
		}
	}
}

// compareRareRuns compares runs that begin with the schedule c.Rare[words], and go on at random.
func compareRareRuns(t *testing.T, s *engine.Scenario, c Comparison, words string, random *rand.Rand, happened map[string]int) {
	t.Helper()
	u, err := s.Setup(words)
	if err != nil {
		t.Fatal(err)
	}
	machine := u.Machine()
	for range minActionUses {
		p := &pairedRun{Comparison: c, machine: machine, state: machine.Start(), tallies: engine.Tallies{}, ref: c.New(Choices(u))}
		for code := range strings.SplitSeq(c.Rare[words], ".") {
			n, ok := machine.Find(code)
			taken := len(p.playedEvents)
			p.compareStates()
			if ok && p.differences == nil {
				p.stepBoth(n)
			}
			if len(p.playedEvents) == taken {
				t.Fatalf("%s after %s: %s is not taken\n%s", words, strings.Join(p.playedEvents, "."), code, strings.Join(p.differences, "\n"))
			}
			happened[machine.Events()[n].Action]++
		}
		if !p.playRandomEvents(random, happened) {
			t.Fatalf("%s after %s:\n%s", words, strings.Join(p.playedEvents, "."), strings.Join(p.differences, "\n"))
		}
	}
}

// pairedRun is one run on both implementations.
type pairedRun struct {
	Comparison
	machine      engine.Machine
	state        engine.State
	tallies      engine.Tallies
	ref          Reference
	playedEvents []string
	differences  []string
}

// playPresetPrefix takes some of the first events of a preset, as far as they can happen here.
func (p *pairedRun) playPresetPrefix(preset engine.Preset, random *rand.Rand) {
	codes := strings.Split(preset.Events, ".")
	for _, code := range codes[:random.IntN(len(codes))] {
		if n, ok := p.machine.Find(code); ok {
			p.stepBoth(n)
		}
	}
}

// playRandomEvents takes random events. It reports whether the two agree after each of them.
func (p *pairedRun) playRandomEvents(random *rand.Rand, happened map[string]int) bool {
	for range p.Steps {
		possible := p.compareStates()
		if p.differences != nil {
			return false
		}
		if len(possible) == 0 {
			break
		}
		e := pickRandomEvent(random, possible)
		n, _ := p.machine.Find(e.Code)
		p.stepBoth(n)
		happened[e.Action]++
	}
	return true
}

// stepBoth takes an event on both, if it can happen.
func (p *pairedRun) stepBoth(n int) {
	next, effects, reason := p.machine.Step(p.state, n)
	if reason != "" {
		return
	}
	p.state = next
	for cell, count := range effects.Counted {
		p.tallies[cell] += count
	}
	e := p.machine.Events()[n]
	p.ref.Do(p.referenceEventName(e))
	p.playedEvents = append(p.playedEvents, e.Code)
}

func (p *pairedRun) referenceEventName(e engine.EventInfo) string {
	if p.LongNames {
		return string(e.Event)
	}
	return e.Code
}

// pickRandomEvent picks an action, and then one of its events. So an action with many events does
// not happen more often. Faults and elections are rare, or no run would get far.
func pickRandomEvent(random *rand.Rand, possible [][]engine.EventInfo) engine.EventInfo {
	var of []engine.EventInfo
	for range 3 {
		of = possible[random.IntN(len(possible))]
		if of[0].Sign == "" {
			break
		}
	}
	return of[random.IntN(len(of))]
}

// compareStates notes every difference, and returns the possible events of each action.
func (p *pairedRun) compareStates() [][]engine.EventInfo {
	var possible [][]engine.EventInfo
	reasons := map[string]string{}
	for _, c := range p.machine.Choices(p.state) {
		reasons[c.Event.Code] = c.Reason
	}
	for _, e := range p.machine.Events() {
		reason, exists := reasons[e.Code]
		can := exists && reason == ""
		if can != p.ref.Can(p.referenceEventName(e)) {
			p.noteDifference("%s can happen: %v (%s%s), in the reference %v", e.Code, can, reason, e.Absent, !can)
		}
		if !can {
			continue
		}
		last := len(possible) - 1
		if last >= 0 && possible[last][0].Action == e.Action {
			possible[last] = append(possible[last], e)
		} else {
			possible = append(possible, []engine.EventInfo{e})
		}
	}
	p.compareCells()
	fails := p.ref.Fails()
	for _, v := range p.machine.Check(p.state) {
		want, known := fails[v.Property]
		if (known || v.Kind == engine.KindAlways) && (v.Reason != "") != want {
			p.noteDifference("%s %s (%s), in the reference it fails: %v", v.Property, v.Result, v.Reason, want)
		}
	}
	return possible
}

func (p *pairedRun) compareCells() {
	want := p.ref.Cells()
	view := p.machine.View(p.state, p.tallies)
	for _, v := range view.Values() {
		value, known := want[v.Key]
		delete(want, v.Key)
		if known && v.Value == value {
			continue
		}
		if c, _ := view.Cell(v.Key); known || p.AllCells && !c.Derived {
			p.noteDifference("%s is %q, in the reference %q", v.Key, v.Value, value)
		}
	}
	for key, value := range want {
		p.noteDifference("no cell %s, in the reference %q", key, value)
	}
}

func (p *pairedRun) noteDifference(format string, args ...any) {
	p.differences = append(p.differences, fmt.Sprintf(format, args...))
}
