package enginetest

import (
	"fmt"

	"interleave/engine"
)

// Fault names the function of a model that panics in [Failing].
type Fault string

// The faults.
const (
	NoFault       Fault = ""
	GuardFails    Fault = "guard"
	EffectFails   Fault = "effect"
	PropertyFails Fault = "property"
	ViewFails     Fault = "view"
	WordsFail     Fault = "words"
	BuildFails    Fault = "build"
)

// Boom is the value that a fault panics with.
const Boom = "index out of range [7] with length 3"

// Failing returns a minimal scenario in which two OMs each count to two. It has no preset "report",
// stories or claims. The function that fault names panics once both have counted to
// one, after a1.a2.
func Failing(fault Fault) *engine.Scenario {
	ready := false
	s, err := engine.Scenario{
		ID: "hdds-1", Issue: "HDDS-1", Title: "Two OMs count", Area: "Ozone Manager", Draft: true,
		Components: []engine.Component{{Key: "om1", Title: "om1"}, {Key: "om2", Title: "om2"}},
		Setups:     []engine.NamedSetup{{Name: "shipped"}},
		Build: func(engine.Setup) engine.Machine {
			if fault == BuildFails && ready {
				panic(Boom)
			}
			return engine.Compile(countingModel(fault))
		},
	}.Ready()
	if err != nil {
		panic(err)
	}
	ready = true
	return s
}

// omCounts holds how far each OM has counted.
type omCounts [2]int8

// countingModel returns the model of [Failing].
func countingModel(fault Fault) engine.Model[omCounts] {
	names := []engine.Arg{{Name: "om1", Short: "1", N: 0}, {Name: "om2", Short: "2", N: 1}}
	boom := func(s *omCounts, f Fault) {
		if f == fault && *s == (omCounts{1, 1}) {
			panic(Boom)
		}
	}
	return engine.Model[omCounts]{
		Actions: []engine.Action[omCounts]{{
			Name:  "apply",
			Key:   "a",
			Group: engine.GroupApply,
			Fair:  true,
			Each:  engine.Each(names),
			Label: "{0} applies an entry",
			Ozone: "OzoneManagerStateMachine.applyTransaction",
			Unless: func(s *omCounts, at engine.At) engine.Reason {
				boom(s, GuardFails)
				if s[at[0]] == 2 {
					return engine.Because("om{0} has applied all of its log", int(at[0])+1)
				}
				return engine.Reason{}
			},
			Do: func(s *omCounts, at engine.At, _ *engine.Recorder) {
				boom(s, EffectFails)
				s[at[0]]++
			},
			Says: func(s *omCounts, at engine.At) engine.Words {
				boom(s, WordsFail)
				return engine.Words{Sentence: fmt.Sprintf("om%d applies entry %d", at[0]+1, s[at[0]]+1), Brief: fmt.Sprintf("apply %d", s[at[0]]+1)}
			},
		}},
		Properties: []engine.Property[omCounts]{
			engine.Always("together", "No OM is two entries ahead", func(s *omCounts) engine.Reason {
				boom(s, PropertyFails)
				if d := s[0] - s[1]; d > 1 || d < -1 {
					return engine.Because("om1 has applied {0|entry|entries}, om2 {1}", int(s[0]), int(s[1]))
				}
				return engine.Reason{}
			}),
		},
		View: func(s *omCounts, _ engine.Tallies) engine.View {
			boom(s, ViewFails)
			var v engine.View
			for i, n := range names {
				v.Panels = append(v.Panels, engine.Panel{Key: n.Name, Kind: "om", Title: n.Name, Tables: []engine.Table{
					{Key: "", Title: "log", Cells: []engine.Cell{{Key: "applied", Label: "applied", Value: fmt.Sprint(s[i]), Pinned: true}}},
				}})
			}
			return v
		},
	}
}
