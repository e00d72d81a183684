package recorded

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
)

// scenario is the atlas as the pages know it.
func (a *atlas) scenario(id string, run *Trace) (*engine.Scenario, error) {
	s := engine.Scenario{ID: Prefix + id, Revision: 1, Issue: a.title, Area: "TLC", Origin: engine.OriginGraph, Graph: "TLC", Fleeting: a.fleeting}
	if run != nil {
		way, err := a.run(run)
		if err != nil {
			return nil, err
		}
		run.ahead = len(way) - run.steps()
		s.Run, s.Title = way, run.Sentence()
		s.Finding = &engine.Finding{Rule: run.Rule(), Reason: strings.TrimSuffix(s.Title, ".")}
		if a.finding != nil {
			s.Finding.Property, s.Finding.Reason = findingProperty, strings.TrimSuffix(a.finding.title, ".")
		}
	}
	first := a.versions[0]
	s.Impact = fmt.Sprintf("TLC has written all states and events: %s.", states(first.Graph.Len()))
	for _, v := range a.versions {
		if v.Graph.Cut {
			s.Truncated = true
			s.LeavesOut = append(s.LeavesOut, fmt.Sprintf("%s ends early, so nobody knows what follows its last states.", cmp.Or(v.Name, "The file")))
		}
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
	s.Settings = a.sample.settings(a.casts(""))
	s.Components = a.sample.components(a.casts(""))
	s.Build = a.builder()
	s.Bounds = func(u engine.Setup) string { return states(a.version(u).Graph.Len()) + " in the file" }
	return s.Ready()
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
func (a *atlas) builder() func(engine.Setup) engine.Machine {
	return cacheMachines(func(u engine.Setup) engine.Machine {
		chosen, hidden := a.sample.chosen(u)
		return a.machine(a.version(u), chosen, hidden)
	})
}
