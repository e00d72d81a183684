package analysis_test

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/verdict"
	"interleave/scenarios"
)

// endingFuncs returns the functions of an ending by their names, such as "Ending.Well". A function of
// [engine.RuleEnding] is there once for each property.
func endingFuncs(e *engine.Ending) map[string][]reflect.Value {
	structs := []reflect.Value{reflect.ValueOf(e).Elem()}
	for i := range e.Rules {
		structs = append(structs, reflect.ValueOf(&e.Rules[i]).Elem())
	}
	funcs := map[string][]reflect.Value{}
	for _, of := range structs {
		for field, value := range of.Fields() {
			if value.Kind() == reflect.Func {
				name := of.Type().Name() + "." + field.Name
				funcs[name] = append(funcs[name], value)
			}
		}
	}
	return funcs
}

// panicIn makes the named function of a report's ending panic, until the test ends.
func panicIn(t *testing.T, s *engine.Scenario, name string) {
	declare := s.Ending
	t.Cleanup(func() { s.Ending = declare })
	s.Ending = func(setup engine.Setup) engine.Ending {
		e := declare(setup)
		e.Rules = slices.Clone(e.Rules)
		for _, f := range endingFuncs(&e)[name] {
			f.Set(reflect.MakeFunc(f.Type(), func([]reflect.Value) []reflect.Value { panic("oops") }))
		}
		return e
	}
}

// describeRun asks for the texts that pages and the terminal show about a run.
func describeRun(at address.Address) *analysis.Result {
	result := analysis.Analyze(analysis.ReplayOnly(), at)
	verdict.OfEnding(result)
	f := withSearches(result.Extended)
	if failure := f.Landmarks.Failure; failure >= 0 {
		result.Summarize(failure)
		f.Why(f.PropertyAt(failure))
	}
	for step := 1; step <= f.Trace.Len(); step++ {
		f.Now(step)
		f.Line(step)
		f.Headline(step)
		f.DiffersRightly(step)
	}
	return result
}

// A panic in any function of an ending becomes the failure of the result. A new function fails this test until
// it is watched, and the run has a reason to call it.
func TestEachDeclarationIsWatched(t *testing.T) {
	const usualRun = "hdds-17458?p=report"
	otherRuns := map[string]string{ // for the functions that the usual run does not call
		"RuleEnding.Threat":     "etcd-13766?p=report",
		"Ending.Healed":         "hdds-17458?p=reverse",
		"Ending.Instead":        "hdds-17458?e=f1",
		"Ending.Limit":          "hdds-17579?p=linearizable-laf",
		"Ending.UsedUp":         "hdds-16810?p=repaired",
		"Ending.IsRestingPlace": "hdds-17579?p=lesson",
		"Ending.RightlyDiffers": "hdds-16810?p=minimal",
	}
	all := enginetest.ReuseMachines(scenarios.All()) // not the shared reports, since the test changes them
	for name := range endingFuncs(&engine.Ending{Rules: make([]engine.RuleEnding, 1)}) {
		t.Run(name, func(t *testing.T) {
			link := cmp.Or(otherRuns[name], usualRun)
			id, query, _ := strings.Cut(link, "?")
			at, err := address.Parse(all, "/s/"+id, query)
			if err != nil {
				t.Fatal(err)
			}
			panicIn(t, at.Scenario, name)
			if got := describeRun(at).Panic(); got == nil || got.What != name {
				t.Errorf("%s has the failure %v, want a failure in %s", link, got, name)
			}
		})
	}
}
