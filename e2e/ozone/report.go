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
	// live has the runs that the command live takes by default. Together they make every hook fire.
	live []string
	// undriven says why presets are not among the runs, although the driver has their code.
	undriven map[string]string
	standIns []standIn
	// harmfulSetups has declared setups in which the run of the same name shows the bug.
	harmfulSetups []string
	// free has the actions that Ozone takes by itself. isAlsoFree may add single events.
	free       []string
	isAlsoFree func(w *walker, e engine.EventInfo) bool
	// mayTry reports whether a random run may try an event, which the model may refuse.
	mayTry func(w *walker, c engine.Choice) bool
	// inputs returns what the driver needs beside the choices of a setup. It may be nil.
	inputs func(engine.Setup) map[string]string
	// startsServers is true if events start servers, so that any step may open a socket.
	startsServers bool
	// respell changes the cells of the model into those that the driver reads. A cell that it sets to
	// unknown is not compared.
	respell func(c cells)
	// mustRead has the cells that show the bug. Each recording must compare a change of each.
	mustRead []string
	known    []knownDifference
	// The words of the report's page.
	real, hooks, mocked, notRun string
}

// suite is the runs of a report on one build of Ozone, with or without fixes. It has one recording.
type suite struct {
	*report
	isPatched bool
	// needsMaster is true if no release has the code. Such a suite runs only with -jars.
	needsMaster bool
	// release has the choices of the model that stand for the release, such as "d*=release".
	release string
	// runs plans all runs.
	runs func(s *suite, dice *rand.Rand) []run
}

// standIn is a run that shows what a preset shows, where Ozone cannot take the preset's own events.
type standIn struct{ preset, run, change string }

// unknown is the value of a cell about which the model says nothing.
const unknown = "?"

func reports() []*report {
	return []*report{hdds17458Report(), hdds17579Report(), hdds16832Report(), hdds16804Report(), hdds16810Report()}
}

// with gives a report its suites, and returns it.
func (r *report) with(suites ...*suite) *report {
	for _, s := range suites {
		s.report = r
	}
	r.suites = suites
	return r
}

// suitesFor returns the suites for master if jars were given, and otherwise those for the release. If
// the report has none of that kind, it returns all.
func (r *report) suitesFor(hasJars bool) []*suite {
	fitting := slices.DeleteFunc(slices.Clone(r.suites), func(s *suite) bool { return s.needsMaster != hasJars })
	if len(fitting) == 0 {
		return r.suites
	}
	return fitting
}

// summaryFile returns the file of the scenario that has the summary, from the top of the repository.
func (r *report) summaryFile() string {
	return filepath.Join("scenarios", strings.ReplaceAll(r.scenario.ID, "-", ""), "compared.txt")
}

func (r *report) isFree(w *walker, e engine.EventInfo) bool {
	return slices.Contains(r.free, e.Action) || r.isAlsoFree != nil && r.isAlsoFree(w, e)
}

// versions returns the version of each component that a setup has.
func (r *report) versions(u engine.Setup) []engine.Assignment {
	var all []engine.Assignment
	for _, sw := range r.scenario.Switches {
		if sw.Version && (sw.Absent == nil || sw.Absent(u) == "") {
			all = append(all, engine.Assignment{Key: sw.Key, Choice: u.Get(sw.Key)})
		}
	}
	return all
}

// patch returns the version that is the patch of the report.
func (r *report) patch() string {
	u, _ := r.scenario.Patched()
	return r.versions(u)[0].Choice
}

// variant returns "", "patched", "master" or "master-patched".
func (s *suite) variant() string {
	var parts []string
	if s.needsMaster {
		parts = append(parts, "master")
	}
	if s.isPatched {
		parts = append(parts, "patched")
	}
	return strings.Join(parts, "-")
}

func (s *suite) name() string { return strings.TrimSuffix(s.scenario.ID+"-"+s.variant(), "-") }

func (s *suite) dataFile() string { return filepath.Join("testdata", s.name()+".txt") }

func (s *suite) plan(seed uint64) []run { return s.runs(s, rand.New(rand.NewPCG(seed, 0))) }

// setup returns the setup of some words, for the release. It panics if the words are wrong.
func (s *suite) setup(words string) engine.Setup {
	u, err := s.scenario.Setup(words + " " + s.release)
	if err != nil {
		panic(err)
	}
	return u
}

// hasCode reports whether a setup belongs to the suite: each switch is at its default, the release
// or a fix, and it has a fix if the suite is patched.
func (s *suite) hasCode(u engine.Setup) bool {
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
	return !slices.ContainsFunc(s.versions(s.setup(n.setup)), func(a engine.Assignment) bool { return a.Choice != s.patch() })
}
