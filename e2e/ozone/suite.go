package main

import (
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/report/conformance"
)

// suite is the set of a report's runs on one kind of build, with or without fixes. It has one recording.
type suite struct {
	*report
	code      codeLine
	isPatched bool
	// change is what the suite's build has beside its commit of master. Its Commit is given with -change.
	change conformance.Change
	// realFix is the version of the model whose real code is in the jars, so that every component has it.
	// It is "" if the fixes are hooks.
	realFix string
	// followUp names the suite if realFix is more than the ticket's patch. It then takes the patch's presets too.
	followUp string
	// choices has the choices of the model that stand for the build, such as "d*=release".
	choices string
	// planRuns returns all runs of the suite, and draws the random ones from dice.
	planRuns func(s *suite, dice *rand.Rand) []run
}

// codeLine says on which builds a suite runs.
type codeLine int

const (
	onRelease codeLine = iota
	onMaster           // only with -jars
	onBoth             // and they must give the same recording
)

// suitesFor returns the suites that can run on the jars of the options. Without -change, any build of master will do.
func (r *report) suitesFor(o options) []*suite {
	return slices.DeleteFunc(slices.Clone(r.suites), func(s *suite) bool {
		switch {
		case o.jars == nil:
			return s.code == onMaster
		case s.code == onRelease:
			return true
		case o.change.ID != "":
			return !s.isBuiltAs(o)
		case o.hasOwnPatch:
			return !s.isPatched || s.followUp != ""
		}
		return s.realFix != ""
	})
}

// isBuiltAs reports whether the options describe the suite's own build of master, so that they may record it.
func (s *suite) isBuiltAs(o options) bool {
	return s.change.ID == o.change.ID && o.hasOwnPatch == (s.realFix != "")
}

// listJarFlags returns the flags that select each of the report's builds of master.
func (r *report) listJarFlags() string {
	var all []string
	for _, s := range r.suites {
		flags := "-commit HASH"
		if s.change.ID != "" {
			flags += " -change " + s.change.ID + "@HASH"
		}
		if s.realFix != "" {
			flags += " -own-patch"
		}
		if s.code != onRelease {
			all = append(all, flags)
		}
	}
	return strings.Join(slices.Compact(all), ", or ")
}

// fixName returns "", "patched", or the name of the follow-up.
func (s *suite) fixName() string {
	if s.isPatched && s.followUp == "" {
		return "patched"
	}
	return s.followUp
}

// variantName returns "", "patched", "master", "master-patched", or the name of the follow-up.
func (s *suite) variantName() string {
	if s.code == onMaster && s.followUp == "" {
		return strings.TrimSuffix("master-"+s.fixName(), "-")
	}
	return s.fixName()
}

func (s *suite) name() string { return strings.TrimSuffix(s.scenario.ID+"-"+s.variantName(), "-") }

func (s *suite) recordingFile() string { return filepath.Join("testdata", s.name()+".txt") }

func (s *suite) planWithSeed(seed uint64) []run { return s.planRuns(s, rand.New(rand.NewPCG(seed, 0))) }

// mustAddChoices returns the setup that words describe, with the choices that stand for the build.
// It panics if the words are invalid.
func (s *suite) mustAddChoices(words string) engine.Setup {
	u, err := s.scenario.Setup(words + " " + s.choices)
	if err != nil {
		panic(err)
	}
	return u
}

// mustParseSetup is like mustAddChoices, but also gives every component the real fix, if the suite has one.
func (s *suite) mustParseSetup(words string) engine.Setup {
	if s.realFix != "" {
		for _, a := range s.componentVersions(s.mustAddChoices(words)) {
			words += " " + a.Key + "=" + s.realFix
		}
	}
	return s.mustAddChoices(words)
}

// coversSetup reports whether a setup belongs to the suite. Each switch must be at its default, at the choice
// for the build, or at a fix. A patched suite needs at least one fix, and an unpatched suite allows none.
func (s *suite) coversSetup(u engine.Setup) bool {
	if s.realFix != "" && !s.isAllPatched(u) {
		return false
	}
	hasFix := false
	for _, sw := range s.scenario.Switches {
		switch choice := u.Get(sw.Key); {
		case sw.Version && (slices.Contains(s.fixes, choice) || choice == s.realFix):
			hasFix = true
		case choice != sw.Choices[0].Key && !strings.HasSuffix(s.choices, "="+choice):
			return false
		}
	}
	return hasFix == s.isPatched
}

// isAllPatched reports whether each component of a setup has the patch of the report, or the suite's real fix.
func (s *suite) isAllPatched(u engine.Setup) bool {
	lacksPatch := func(a engine.Assignment) bool { return a.Choice != s.patchVersion() && a.Choice != s.realFix }
	return !slices.ContainsFunc(s.componentVersions(u), lacksPatch)
}
