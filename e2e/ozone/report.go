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
	suites   []*suite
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
	mayTry func(w *walker, c engine.Choice) bool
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
	real, hooks, mocked, notRun string
}

// suite is the set of a report's runs on one build of Ozone, with or without fixes. It has one
// recording.
type suite struct {
	*report
	isPatched bool
	// needsMaster is true if no release has the code. Such a suite runs only with -jars.
	needsMaster bool
	// release has the choices of the model that stand for the release, such as "d*=release".
	release string
	// planRuns returns all runs of the suite, and draws the random ones from dice.
	planRuns func(s *suite, dice *rand.Rand) []run
}

// standIn names a run that replaces a preset because Ozone cannot take the preset's own events. change says
// how the run differs from the preset.
type standIn struct{ preset, run, change string }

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

// suitesFor returns the suites for master if jars were given, and otherwise the suites for the release. If
// the report has no suite of that kind, it returns all its suites.
func (r *report) suitesFor(hasJars bool) []*suite {
	fitting := slices.DeleteFunc(slices.Clone(r.suites), func(s *suite) bool { return s.needsMaster != hasJars })
	if len(fitting) == 0 {
		return r.suites
	}
	return fitting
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

// variantName returns "", "patched", "master" or "master-patched".
func (s *suite) variantName() string {
	var parts []string
	if s.needsMaster {
		parts = append(parts, "master")
	}
	if s.isPatched {
		parts = append(parts, "patched")
	}
	return strings.Join(parts, "-")
}

func (s *suite) name() string { return strings.TrimSuffix(s.scenario.ID+"-"+s.variantName(), "-") }

func (s *suite) recordingFile() string { return filepath.Join("testdata", s.name()+".txt") }

func (s *suite) planWithSeed(seed uint64) []run { return s.planRuns(s, rand.New(rand.NewPCG(seed, 0))) }

// mustParseSetup returns the setup that words describe, with the choices that stand for the
// release. It panics if the words are invalid.
func (s *suite) mustParseSetup(words string) engine.Setup {
	u, err := s.scenario.Setup(words + " " + s.release)
	if err != nil {
		panic(err)
	}
	return u
}

// coversSetup reports whether a setup belongs to the suite. Each switch must be at its default, at the choice
// for the release, or at a fix. A patched suite needs at least one fix, and an unpatched suite allows none.
func (s *suite) coversSetup(u engine.Setup) bool {
	hasFix := false
	for _, sw := range s.scenario.Switches {
		switch choice := u.Get(sw.Key); {
		case sw.Version && slices.Contains(s.fixes, choice):
			hasFix = true
		case choice != sw.Choices[0].Key && !strings.HasSuffix(s.release, "="+choice):
			return false
		}
	}
	return hasFix == s.isPatched
}

// isAllPatched reports whether each component of a run has the patch of the report.
func (s *suite) isAllPatched(n run) bool {
	lacksPatch := func(a engine.Assignment) bool { return a.Choice != s.patchVersion() }
	return !slices.ContainsFunc(s.componentVersions(s.mustParseSetup(n.setup)), lacksPatch)
}
