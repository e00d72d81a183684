package main

import (
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"

	"interleave/engine"
)

// report says how the model of one report is compared with Ozone.
type report struct {
	scenario *engine.Scenario
	// release has the choices of the model that stand for the release, such as "d*=release".
	release string
	// runs plans all runs.
	runs func(r *report, dice *rand.Rand) []run
	// undriven says why presets of the shipped code are not among the runs.
	undriven map[string]string
	// free has the actions that Ozone takes by itself. isAlsoFree may add single events.
	free       []string
	isAlsoFree func(w *walker, e engine.EventInfo) bool
	// mayTry reports whether a random run may try an event, which the model may refuse.
	mayTry func(w *walker, c engine.Choice) bool
	// inputs returns what the driver needs beside the choices of a setup. It may be nil.
	inputs func(engine.Setup) map[string]string
	// startsInFirstStep is true if the servers are started by events.
	startsInFirstStep bool
	// respell changes the cells of the model into those that the driver reads. A cell that it sets to
	// unknown is not compared.
	respell func(c cells)
	known   []knownDifference
	// The words of the report's page.
	real, mocked, notRun string
}

// unknown is the value of a cell about which the model says nothing.
const unknown = "?"

func reports() []*report {
	return []*report{hdds17458Report(), hdds17579Report(), hdds16832Report(), hdds16804Report(), hdds16810Report()}
}

func (r *report) plan(seed uint64) []run { return r.runs(r, rand.New(rand.NewPCG(seed, 0))) }

func (r *report) dataFile() string { return filepath.Join("testdata", r.scenario.ID+".txt") }

// summaryFile returns the file of the scenario that has the summary, from the top of the repository.
func (r *report) summaryFile() string {
	return filepath.Join("scenarios", strings.ReplaceAll(r.scenario.ID, "-", ""), "compared.txt")
}

// setup returns the setup of some words, for the release. It panics if the words are wrong.
func (r *report) setup(words string) engine.Setup {
	u, err := r.scenario.Setup(words + " " + r.release)
	if err != nil {
		panic(err)
	}
	return u
}

func (r *report) isFree(w *walker, e engine.EventInfo) bool {
	return slices.Contains(r.free, e.Action) || r.isAlsoFree != nil && r.isAlsoFree(w, e)
}

// whyUndriven returns why a preset is not run on Ozone, or "" if it is.
func (r *report) whyUndriven(preset string, u engine.Setup) string {
	for _, sw := range r.scenario.Switches {
		if choice := u.Get(sw.Key); choice != sw.Choices[0].Key && !strings.HasSuffix(r.release, "="+choice) {
			return "no release has the code " + choice
		}
	}
	return r.undriven[preset]
}
