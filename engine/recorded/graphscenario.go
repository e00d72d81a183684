package recorded

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/value"
)

// scenario returns the atlas as the pages know it, with a trace in it unless run is nil. It does
// not change the atlas, which the traces of a file share.
func (a *atlas) scenario(id string, run *Trace) (*engine.Scenario, error) {
	own := *a
	a, own.versions = &own, slices.Clone(a.versions)
	s := engine.Scenario{ID: Prefix + id, Revision: a.casts("").revision(a.sample), Issue: a.title, Area: "TLC", Origin: engine.OriginGraph, Graph: "TLC", Fleeting: a.fleeting, Warnings: slices.Clone(a.warnings)}
	if run != nil {
		if err := a.addRun(&s, *run); err != nil {
			return nil, err
		}
	}
	first := a.versions[0]
	s.Impact = fmt.Sprintf("The file has %s of a search by TLC, and the steps between them.", states(first.Graph.Len()))
	s.Truncated = slices.ContainsFunc(a.versions, func(v version) bool { return v.Graph.Cut })
	s.Coverage = func(u engine.Setup) engine.Coverage { return a.version(u).coverage }
	s.Variables = func(u engine.Setup, state engine.State) value.Value {
		return recordOf(a.state(a.version(u), int(state.(position).At)).Vars)
	}
	if s.Title == "" {
		s.Title = "State graph with " + states(first.Graph.Len())
	}
	if len(a.versions) > 1 {
		version := engine.Switch{Key: "version", Title: "version", Version: true}
		for _, v := range a.versions {
			version.Choices = append(version.Choices, engine.Option{Key: v.key, Title: v.title, Note: states(v.Graph.Len())})
		}
		s.Switches = []engine.Switch{version}
	}
	sources := a.nameSources()
	s.Settings, s.Mechanic = append(a.sample.settings(a.casts("")), sources.settings()...), sources.note()
	s.Components = a.casts("").components
	s.Build = a.builder(sources)
	s.Bounds = func(u engine.Setup) string { return states(a.version(u).Graph.Len()) + " in the file" }
	return s.Ready()
}

// addRun makes a trace the run of a scenario.
func (a *atlas) addRun(s *engine.Scenario, run Trace) (err error) {
	if s.Run, err = a.run(&run); err != nil {
		return err
	}
	run.ahead = len(s.Run) - run.steps()
	s.Title, s.Warnings = run.Sentence(), append(s.Warnings, run.Warnings...)
	if run.hasViolation() {
		s.Finding = &engine.Finding{Rule: run.Rule(), Reason: strings.TrimSuffix(s.Title, ".")}
	}
	if a.finding != nil {
		s.Finding.Property, s.Finding.Reason = findingProperty, strings.TrimSuffix(a.finding.title, ".")
	}
	return nil
}

func states(n int) string { return explore.States(n) }

// version is the one that a setup chooses.
func (a *atlas) version(u engine.Setup) *version {
	for i := range a.versions {
		if len(a.versions) > 1 && u.Is("version", a.versions[i].key) {
			return &a.versions[i]
		}
	}
	return &a.versions[0]
}

// builder returns the function that makes the machine of a setup.
func (a *atlas) builder(sources nameSources) func(engine.Setup) engine.Machine {
	return cacheMachines(func(u engine.Setup) engine.Machine {
		chosen, hidden := a.sample.chosen(u)
		return a.machine(a.version(u), chosen, hidden, sources.chosen(u))
	})
}
