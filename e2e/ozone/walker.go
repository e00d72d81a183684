package main

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"interleave/engine"
)

// walker is a model in the middle of a run.
type walker struct {
	report  *report
	setup   engine.Setup
	machine engine.Machine
	state   engine.State
	tallies engine.Tallies
	steps   []step // that add has planned
}

func newWalker(r *report, u engine.Setup) *walker { return walkerOn(r, u, u.Machine()) }

func walkerOn(r *report, u engine.Setup, m engine.Machine) *walker {
	return &walker{report: r, setup: u, machine: m, state: m.Start(), tallies: engine.Tallies{}}
}

// event returns the event with a code. It panics if there is none.
func (w *walker) event(code string) engine.EventInfo {
	i, ok := w.machine.Find(code)
	if !ok {
		panic(fmt.Sprintf("%s has no event %q", w.report.scenario.ID, code))
	}
	return w.machine.Events()[i]
}

// do lets an event happen, and reports whether it could.
func (w *walker) do(code string) bool {
	i, _ := w.machine.Find(w.event(code).Code)
	next, effects, reason := w.machine.Step(w.state, i)
	w.state = next
	for cell, count := range effects.Counted {
		w.tallies[cell] += count
	}
	return reason == ""
}

// follow takes the events of a step, and reports whether the first one could happen.
func (w *walker) follow(codes []string) bool {
	happened := w.do(codes[0])
	for _, code := range codes[1:] {
		w.do(code)
	}
	return happened
}

func (w *walker) cells() cells {
	all := cells{}
	for c := range w.machine.View(w.state, w.tallies).Cells() {
		all[c.Full()] = c.Value
	}
	return all
}

// driverCells returns the cells as the driver spells them.
func (w *walker) driverCells() cells {
	all := w.cells()
	if w.report.respell != nil {
		w.report.respell(all)
	}
	return all
}

// add plans a step: an event, and after it all that Ozone takes by itself, as early as the model allows.
func (w *walker) add(code string) {
	s := step{codes: []string{code}}
	for happened := w.do(code); happened; {
		choices := w.machine.Choices(w.state)
		i := slices.IndexFunc(choices, func(c engine.Choice) bool { return c.Reason == "" && w.report.isFree(w, c.Event) })
		if happened = i >= 0; happened {
			s.codes = append(s.codes, choices[i].Event.Code)
			w.do(choices[i].Event.Code)
		}
	}
	w.steps = append(w.steps, s)
}

func (w *walker) run(name string) run { return run{name, w.setup.Words(), w.steps} }

// given plans a run of events, without those that Ozone takes by itself.
func (s *suite) given(name, words, events string) run {
	w := newWalker(s.report, s.setup(words))
	for code := range strings.SplitSeq(events, ".") {
		if !s.isFree(w, w.event(code)) {
			w.add(code)
		}
	}
	return w.run(name)
}

// presets plans the presets whose code the suite has, without those that are undriven.
func (s *suite) presets() []run {
	var all []run
	for _, p := range s.scenario.Presets {
		if u, schedule, _ := s.scenario.Preset(p.Name); s.hasCode(u) && s.undriven[p.Name] == "" {
			all = append(all, s.given(p.Name, u.Words(), s.scenario.Codes(schedule)))
		}
	}
	return all
}

// varied plans the events of a preset under more choices, and then more events, such as ".s1.f1".
// It panics if there is no such preset.
func (s *suite) varied(name, preset, words, events string) run {
	u, schedule, err := s.scenario.Preset(preset)
	if err != nil {
		panic(err)
	}
	return s.given(name, u.Words()+" "+words, s.scenario.Codes(schedule)+events)
}

// fixed plans a preset of the bug with the patch in each component, and then the events that the
// patch needs to come to an end.
func (s *suite) fixed(preset, events string) run {
	u, _, _ := s.scenario.Preset(preset)
	var words []string
	for _, a := range s.versions(u) {
		words = append(words, a.Key+"="+s.patch())
	}
	return s.varied(preset+fixedSuffix, preset, strings.Join(words, " "), events)
}

// random plans a run of at most n steps. It draws an action by its weight, and then one of its events.
// An action without a weight is left out. Some steps try an event that the model refuses.
func (s *suite) random(name, words string, n int, dice *rand.Rand, weights map[string]float64) run {
	const refusedShare = 0.15
	w := newWalker(s.report, s.setup(words))
	for range n {
		wantsRefused := dice.Float64() < refusedShare
		events := map[string][]string{}
		for _, c := range w.machine.Choices(w.state) {
			if weights[c.Event.Action] > 0 && (c.Reason != "") == wantsRefused && s.mayTry(w, c) {
				events[c.Event.Action] = append(events[c.Event.Action], c.Event.Code)
			}
		}
		best, action := 0.0, ""
		for _, a := range slices.Sorted(maps.Keys(events)) {
			if score := weights[a] / dice.ExpFloat64(); score > best {
				best, action = score, a
			}
		}
		if action != "" {
			w.add(pick(dice, events[action]...))
		}
	}
	return w.run(name)
}

func pick(dice *rand.Rand, choices ...string) string { return choices[dice.IntN(len(choices))] }

// draw returns the words of a setup, with one choice for each setting such as "threads=1|2|3".
func draw(dice *rand.Rand, settings string) string {
	words := strings.Fields(settings)
	for i, setting := range words {
		key, choices, _ := strings.Cut(setting, "=")
		words[i] = key + "=" + pick(dice, strings.Split(choices, "|")...)
	}
	return strings.Join(words, " ")
}

// attempt is an event in a state.
type attempt struct {
	state engine.State
	code  string
}

// attempts returns each of some events in each state that they lead to, with the state after it.
func attempts(m engine.Machine, codes []string) map[attempt]engine.State {
	all := map[attempt]engine.State{}
	for queue := []engine.State{m.Start()}; len(queue) > 0; queue = queue[1:] {
		for _, code := range codes {
			if a := (attempt{queue[0], code}); all[a] == nil {
				i, _ := m.Find(code)
				all[a], _, _ = m.Step(a.state, i)
				queue = append(queue, all[a])
			}
		}
	}
	return all
}

// cover plans runs that try each of some events in each state that they lead to.
func (s *suite) cover(name, words string, codes []string) []run {
	u := s.setup(words)
	next := attempts(u.Machine(), codes)
	left := maps.Clone(next)
	var all []run
	for len(left) > 0 {
		w := newWalker(s.report, u)
		for path := nearest(w.state, codes, next, left); path != nil; path = nearest(w.state, codes, next, left) {
			for _, code := range path {
				delete(left, attempt{w.state, code})
				w.add(code)
			}
		}
		all = append(all, w.run(fmt.Sprintf("%s-%d", name, len(all)+1)))
	}
	return all
}

// nearest returns a shortest path that ends with an attempt that is left, or nil.
func nearest(from engine.State, codes []string, next, left map[attempt]engine.State) []string {
	paths := map[engine.State][]string{from: {}}
	for queue := []engine.State{from}; len(queue) > 0; queue = queue[1:] {
		var found []string
		for _, code := range codes {
			a, path := attempt{queue[0], code}, append(slices.Clip(paths[queue[0]]), code)
			if left[a] != nil && (found == nil || left[a] == a.state) { // A refused event keeps the state, so it comes first.
				found = path
			}
			if paths[next[a]] == nil {
				paths[next[a]], queue = path, append(queue, next[a])
			}
		}
		if found != nil {
			return found
		}
	}
	return nil
}

// addIfPossible plans a step if the model allows its event.
func (w *walker) addIfPossible(code string) {
	i, _ := w.machine.Find(code)
	if _, _, reason := w.machine.Step(w.state, i); reason == "" {
		w.add(code)
	}
}
