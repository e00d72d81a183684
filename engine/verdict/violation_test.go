package verdict_test

import (
	"math/rand/v2"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/statespace"
	"interleave/engine/verdict"
)

// A bound of 0 can make a failure impossible although its cause, a violated property, is in the run. The exit status
// of such a run is 1, so its box must not have ✓. The runs are each preset and a random one.
func TestViolatedPropertyGetsNoTick(t *testing.T) {
	withheld := 0
	for _, s := range withCurrentResults() {
		backend := analysis.DecidingEnds()
		searchesLeft := 2
		for _, c := range presetsWithZeroBounds(t, s) {
			setup := c.Setup
			for _, events := range withRandomRun(backend.Replay(setup, c.Schedule), c.Schedule) {
				at := address.Of(s, setup, events).AtStep(len(events))
				run := analysis.Analyze(backend, at)
				if run.Run().Status() != analysis.Violated || run.Extended.Landmarks.Failure >= 0 {
					continue
				}
				withheld += checkTicks(t, verdict.OfEnding(run))
				if run.Extended.End == analysis.OK && searchesLeft > 0 {
					searchesLeft--
					withheld += checkTicks(t, verdict.Of(analysis.Analyze(nil, at)))
				}
			}
		}
	}
	if withheld == 0 {
		t.Error("no run violates a property and is safe otherwise, so the test has checked nothing")
	}
}

// The tail of a patched preset may stop at a bound before a liveness property is met. That violates nothing, so the
// preset keeps its ✓ at its last step.
func TestPresetKeepsItsVerdictThroughItsTail(t *testing.T) {
	for _, s := range withCurrentResults() {
		backend := analysis.DecidingEnds()
		for _, preset := range s.Presets {
			at := parse(t, []*engine.Scenario{s}, s.ID+"?p="+preset.Name)
			run := analysis.Analyze(backend, at)
			atEnd := verdict.OfEnding(analysis.Analyze(backend, run.Extended.AddressAt(at, address.MaxEvents)))
			checkTicks(t, atEnd)
			if got := atEnd.Own().Kind; verdict.OfEnding(run).Own().Kind == verdict.Safe && got != verdict.Safe {
				t.Errorf("%s is safe, but %q at the end of its tail", at, got)
			}
		}
	}
}

// checkTicks checks the boxes whose runs violate a required property, and counts those that would be safe otherwise.
func checkTicks(t *testing.T, v *verdict.Verdict) (withheld int) {
	t.Helper()
	for _, box := range v.Boxes {
		if box.Result.Run().Status() != analysis.Violated {
			continue
		}
		if box.Kind == verdict.Safe || box.Sign == analysis.Good {
			t.Errorf("%s violates a required property, but its box is %q %s", box.Result.Address, box.Kind, box.Sign)
		}
		if box.Conclusion.EndsWell {
			withheld++
		}
	}
	return withheld
}

// presetsWithZeroBounds returns all presets, unpatched and patched, with one setting at a time set to 0.
func presetsWithZeroBounds(t *testing.T, s *engine.Scenario) (all []address.Address) {
	for _, preset := range s.Presets {
		own, events, err := s.Preset(preset.Name)
		if err != nil {
			t.Fatal(err)
		}
		for _, role := range []engine.SetupRole{engine.SetupUnpatched, engine.SetupPatched} {
			versions, _ := compare.WithRole(own, role)
			for _, setting := range s.Settings {
				setup, err := versions.With(engine.Assignment{Key: setting.Key, Choice: "0"})
				if err == nil && setup.Is(setting.Key, "0") {
					all = append(all, address.Of(s, setup, events))
				}
			}
		}
	}
	return all
}

// withRandomRun returns the events of a preset that happen in a trace, and a seeded random run of the same machine.
func withRandomRun(trace engine.Trace, preset engine.Schedule) []engine.Schedule {
	const randomSteps = 15
	var possible, random engine.Schedule
	for i, event := range preset {
		if trace.Steps[i+1].Happened() {
			possible = append(possible, event)
		}
	}
	m := trace.Machine
	dice := rand.New(rand.NewPCG(1, uint64(len(preset))))
	state := m.Start()
	for range randomSteps {
		enabled := m.Space(state, statespace.Limits{}).Enabled(0, nil)
		if len(enabled) == 0 {
			break
		}
		event := enabled[dice.IntN(len(enabled))]
		state, _, _ = m.Step(state, event)
		random = append(random, m.Events()[event].Event)
	}
	return []engine.Schedule{possible, random}
}
