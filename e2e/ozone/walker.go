package main

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"interleave/engine"
)

// walker steps a model through a run, and collects the steps that it plans.
type walker struct {
	report  *report
	setup   engine.Setup
	machine engine.Machine
	state   engine.State
	tallies engine.Tallies
	steps   []step // the steps that planStep has planned
}

func newWalker(r *report, u engine.Setup) *walker { return newWalkerOnMachine(r, u, u.Machine()) }

func newWalkerOnMachine(r *report, u engine.Setup, m engine.Machine) *walker {
	return &walker{report: r, setup: u, machine: m, state: m.Start(), tallies: engine.Tallies{}}
}

// mustFindEvent returns the event with a code. It panics if there is none.
func (w *walker) mustFindEvent(code string) engine.EventInfo {
	i, ok := w.machine.Find(code)
	if !ok {
		panic(fmt.Sprintf("%s has no event %q", w.report.scenario.ID, code))
	}
	return w.machine.Events()[i]
}

// applyEvent applies an event to the model, and reports whether it could happen.
func (w *walker) applyEvent(code string) bool {
	i, _ := w.machine.Find(w.mustFindEvent(code).Code)
	next, effects, reason := w.machine.Step(w.state, i)
	w.state = next
	for cell, count := range effects.Counted {
		w.tallies[cell] += count
	}
	return reason == ""
}

// takeStep applies an event, followed by all events that Ozone takes by itself, as early as the model allows.
// It returns the codes of all those events, and reports whether the first one could happen.
func (w *walker) takeStep(code string) (codes []string, happened bool) {
	codes = []string{code}
	if !w.applyEvent(code) {
		return codes, false
	}
	for {
		next := w.nextAutomaticEvent()
		if next == "" {
			return codes, true
		}
		codes = append(codes, next)
		w.applyEvent(next)
	}
}

// nextAutomaticEvent returns the code of the first event that Ozone takes by itself and the model allows, or "".
func (w *walker) nextAutomaticEvent() string {
	for i, e := range w.machine.Events() {
		if !w.report.isAutomatic(w, e) {
			continue
		}
		if _, _, reason := w.machine.Step(w.state, i); reason == "" {
			return e.Code
		}
	}
	return ""
}

func (w *walker) modelCells() cells {
	all := cells{}
	for c := range w.machine.View(w.state, w.tallies).Cells() {
		all[c.Full()] = c.Value
	}
	return all
}

// driverCells returns the model's cells in the form that the driver reports.
func (w *walker) driverCells() cells {
	all := w.modelCells()
	if w.report.normalizeCells != nil {
		w.report.normalizeCells(all)
	}
	return all
}

// planStep takes a step, and adds it to the plan.
func (w *walker) planStep(code string) {
	codes, _ := w.takeStep(code)
	w.steps = append(w.steps, step{codes: codes})
}

func (w *walker) plannedRun(name string) run { return run{name, w.setup.Label(), w.steps} }

// planEvents plans a run of the given events, separated by dots, in the setup that words describe.
// It skips the events that Ozone takes by itself.
func (s *suite) planEvents(name, words, events string) run {
	w := newWalker(s.report, s.mustParseSetup(words))
	for code := range strings.SplitSeq(events, ".") {
		if !s.isAutomatic(w, w.mustFindEvent(code)) {
			w.planStep(code)
		}
	}
	return w.plannedRun(name)
}

// planPresets plans a run for each preset whose setup the suite covers, except the skipped ones.
func (s *suite) planPresets() []run {
	var all []run
	for _, p := range s.scenario.Presets {
		if u, schedule, _ := s.scenario.Preset(p.Name); s.coversSetup(u) && s.skippedPresets[p.Name] == "" {
			all = append(all, s.planEvents(p.Name, u.Label(), s.scenario.Codes(schedule)))
		}
	}
	return all
}

// planPresetVariant plans a run with the events of a preset. words adds choices to the preset's setup, and
// events, such as ".s1.f1", are appended to its events. It panics if there is no such preset.
func (s *suite) planPresetVariant(name, preset, words, events string) run {
	u, schedule, err := s.scenario.Preset(preset)
	if err != nil {
		panic(err)
	}
	return s.planEvents(name, u.Label()+" "+words, s.scenario.Codes(schedule)+events)
}

// planPatchedPreset plans a preset of the bug with the patch in each component, followed by the
// events that the patched run needs to finish.
func (s *suite) planPatchedPreset(preset, events string) run {
	u, _, _ := s.scenario.Preset(preset)
	var words []string
	for _, a := range s.componentVersions(u) {
		words = append(words, a.Key+"="+s.patchVersion())
	}
	return s.planPresetVariant(preset+fixedSuffix, preset, strings.Join(words, " "), events)
}

// planRandomRun plans a run of at most n steps. It draws an action by its weight, and then one of
// its events. An action without a weight is left out. Some steps try an event that the model
// refuses.
func (s *suite) planRandomRun(name, words string, n int, dice *rand.Rand, weights map[string]float64) run {
	const refusedShare = 0.15
	w := newWalker(s.report, s.mustParseSetup(words))
	for range n {
		wantsRefused := dice.Float64() < refusedShare
		events := map[string][]string{}
		for _, c := range w.machine.Choices(w.state) {
			if weights[c.Event.Action] > 0 && (c.Reason != "") == wantsRefused && s.mayTry(w, c) {
				events[c.Event.Action] = append(events[c.Event.Action], c.Event.Code)
			}
		}
		best := 0.0
		action := ""
		for _, a := range slices.Sorted(maps.Keys(events)) {
			if score := weights[a] / dice.ExpFloat64(); score > best {
				best = score
				action = a
			}
		}
		if action != "" {
			w.planStep(pickRandom(dice, events[action]...))
		}
	}
	return w.plannedRun(name)
}

func pickRandom(dice *rand.Rand, choices ...string) string { return choices[dice.IntN(len(choices))] }

// drawRandomSetup returns the words of a setup, with one choice for each setting such as
// "threads=1|2|3".
func drawRandomSetup(dice *rand.Rand, settings string) string {
	words := strings.Fields(settings)
	for i, setting := range words {
		key, choices, _ := strings.Cut(setting, "=")
		words[i] = key + "=" + pickRandom(dice, strings.Split(choices, "|")...)
	}
	return strings.Join(words, " ")
}

// attempt is an event in a state.
type attempt struct {
	state engine.State
	code  string
}

// reachableTransitions tries each of the events in every state that they can reach, and returns the
// state after each attempt.
func reachableTransitions(m engine.Machine, codes []string) map[attempt]engine.State {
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

// planCoveringRuns plans runs that together try each of the events in every state that they can
// reach.
func (s *suite) planCoveringRuns(name, words string, codes []string) []run {
	u := s.mustParseSetup(words)
	next := reachableTransitions(u.Machine(), codes)
	left := maps.Clone(next)
	var all []run
	for len(left) > 0 {
		w := newWalker(s.report, u)
		for path := pathToNearestUntried(w.state, codes, next, left); path != nil; path = pathToNearestUntried(w.state, codes, next, left) {
			for _, code := range path {
				delete(left, attempt{w.state, code})
				w.planStep(code)
			}
		}
		all = append(all, w.plannedRun(fmt.Sprintf("%s-%d", name, len(all)+1)))
	}
	return all
}

// pathToNearestUntried returns the events of a shortest path that ends with an untried attempt, or nil if it
// can reach none. left holds the untried attempts, and next holds the state after every attempt.
func pathToNearestUntried(from engine.State, codes []string, next, left map[attempt]engine.State) []string {
	paths := map[engine.State][]string{from: {}}
	for queue := []engine.State{from}; len(queue) > 0; queue = queue[1:] {
		var found []string
		for _, code := range codes {
			a := attempt{queue[0], code}
			path := append(slices.Clip(paths[queue[0]]), code)
			if left[a] != nil && (found == nil || left[a] == a.state) { // A refused event keeps the state, so it comes first.
				found = path
			}
			if paths[next[a]] == nil {
				paths[next[a]] = path
				queue = append(queue, next[a])
			}
		}
		if found != nil {
			return found
		}
	}
	return nil
}

// planStepIfPossible plans a step if the model allows its event.
func (w *walker) planStepIfPossible(code string) {
	i, _ := w.machine.Find(code)
	if _, _, reason := w.machine.Step(w.state, i); reason == "" {
		w.planStep(code)
	}
}
