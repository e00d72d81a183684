//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/engine/walk"
)

const (
	_ string           = enginetest.Boom
	_ enginetest.Fault = enginetest.BuildFails
	_ enginetest.Fault = enginetest.EffectFails
	_ enginetest.Fault = enginetest.GuardFails
	_ enginetest.Fault = enginetest.NoFault
	_ enginetest.Fault = enginetest.PropertyFails
	_ enginetest.Fault = enginetest.ViewFails
	_ enginetest.Fault = enginetest.WordsFail
)

var (
	_ func(engine.Setup) map[string]string                         = enginetest.Choices
	_ func(enginetest.Fault) *engine.Scenario                      = enginetest.Failing
	_ func(explore.Result) string                                  = enginetest.Found
	_ func(*testing.T, *engine.Scenario)                           = enginetest.Lint
	_ func(*engine.Scenario) []string                              = enginetest.ModelFaults
	_ func(*testing.T, *engine.Scenario, ...string) []engine.Setup = enginetest.Setups
	_ func(*testing.T, *engine.Scenario, string)                   = enginetest.Stories
	_ func() bool                                                  = enginetest.Update
	_ func(*testing.T, *engine.Scenario) []explore.Result          = enginetest.Verdicts
	_ func(*engine.Scenario, *walk.Walk) []string                  = enginetest.WalkFaults
	_ func(*testing.T, *engine.Scenario)                           = enginetest.Walkthrough
)

var (
	_ = enginetest.Fault(is[string]((string)(zero[enginetest.Fault]())))
)

func _(v *enginetest.Mutable[int]) enginetest.Mutable[int] {
	return enginetest.Mutable[int]{
		Setups:    is[[]engine.Setup](v.Setups),
		Model:     is[func(engine.Setup) engine.Model[int]](v.Model),
		MaxStates: is[int](v.MaxStates),
	}
}

var (
	_ func(*enginetest.Mutable[int]) []enginetest.Mutation[int]                       = (*enginetest.Mutable[int]).Clauses
	_ func(*enginetest.Mutable[int], *testing.T, []enginetest.Mutation[int]) []string = (*enginetest.Mutable[int]).Survivors
)

func _(v *enginetest.Mutation[int]) enginetest.Mutation[int] {
	return enginetest.Mutation[int]{
		Name:   is[string](v.Name),
		Action: is[string](v.Action),
		Model:  is[func(engine.Setup) engine.Model[int]](v.Model),
	}
}
