package main

import (
	"path/filepath"
	"slices"
	"strings"

	"interleave/engine"
)

// report says how the model of one report is compared with Ozone.
type report struct {
	scenario *engine.Scenario
	suites   []*suite // the newest code is first
	// fixes has the versions of the model that Patches.java puts into Ozone.
	fixes []string
	// defaultLiveRuns names the runs that the command "live" replays by default. Together they make
	// every hook fire.
	defaultLiveRuns []string
	// skippedPresets maps each preset that is not run, although the driver has its code, to the
	// reason.
	skippedPresets map[string]string
	standIns       []standIn
	// automaticActions lists the actions that Ozone takes by itself. isAlsoAutomatic may add single
	// events.
	automaticActions []string
	isAlsoAutomatic  func(w *walker, e engine.EventInfo) bool
	// mayTry reports whether a random run may try an event, which the model may refuse.
	mayTry func(w *walker, c engine.CandidateEvent) bool
	// driverInputs returns what the driver needs beside the choices of a setup. It may be nil.
	driverInputs func(engine.Setup) map[string]string
	// startsServers is true if events start servers, so that any step may open a socket.
	startsServers bool
	// normalizeCells converts the model's cells in place to the form that the driver reports. A
	// cell that it sets to unknownValue is not compared.
	normalizeCells func(c cells)
	// mustRead lists the cells that show the bug. In every recording, each of these cells must change in at
	// least one compared step.
	mustRead []string
	known    []knownDifference
	// These texts go on the report's page. The text for a ticket uses only mocked and the first sentence of real.
	real, fixed, mocked, notRun string
}

// standIn names a run that replaces a preset because Ozone cannot take the preset's own events. change says
// how the run differs from the preset.
type standIn struct{ preset, run, change string }

// aboutHooks is the sentence on fixes for which Ozone's own code did not run.
const aboutHooks = "hooks in Ozone's methods, which are our implementation from the ticket's description, not its attachment. "

// unknownValue is the value of a cell about which the model says nothing.
const unknownValue = "?"

func allReports() []*report {
	return []*report{hdds17458Report(), hdds17579Report(), hdds16832Report(), hdds16804Report(), hdds16810Report()}
}

// withSuites gives a report its suites, and returns it.
func (r *report) withSuites(suites ...*suite) *report {
	for _, s := range suites {
		s.report = r
	}
	r.suites = suites
	return r
}

// summaryFile returns the path of the scenario's compared.txt, relative to the root of the repository.
func (r *report) summaryFile() string {
	return filepath.Join("scenarios", strings.ReplaceAll(r.scenario.ID, "-", ""), "compared.txt")
}

// isAutomatic reports whether Ozone takes an event by itself, so that the driver need not trigger
// it.
func (r *report) isAutomatic(w *walker, e engine.EventInfo) bool {
	return slices.Contains(r.automaticActions, e.Action) || r.isAlsoAutomatic != nil && r.isAlsoAutomatic(w, e)
}

// componentVersions returns the version of each component that a setup has.
func (r *report) componentVersions(u engine.Setup) []engine.Assignment {
	var all []engine.Assignment
	for _, sw := range r.scenario.Switches {
		if sw.Version && (sw.Absent == nil || sw.Absent(u) == "") {
			all = append(all, engine.Assignment{Key: sw.Key, Choice: u.Get(sw.Key)})
		}
	}
	return all
}

// patchVersion returns the version that is the patch of the report.
func (r *report) patchVersion() string {
	u, _ := r.scenario.Patched()
	return r.componentVersions(u)[0].Choice
}
