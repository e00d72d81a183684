// Package systems finds the system of a scenario, and groups reports by their systems.
package systems

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/terms"
)

var ozone = engine.System{
	Name:     "Ozone",
	Title:    "Apache Ozone",
	About:    "a distributed object store: it keeps replicas of its data on many servers",
	Tracker:  "https://issues.apache.org/jira/browse/{issue}",
	TestBed:  "a MiniOzoneCluster",
	Glossary: ozoneGlossary(),
}

func ozoneGlossary() []engine.Term {
	var all []engine.Term
	for _, t := range terms.All() {
		all = append(all, engine.Term(t))
	}
	return all
}

// Ozone returns Apache Ozone. All callers share its glossary, so add to it only with WithTerms.
func Ozone() engine.System { return ozone }

// Of returns the system of a scenario, with defaults in place of empty fields. If a model names no system, its
// system is Ozone. The system of an opened file is unknown, and has no glossary.
func Of(s *engine.Scenario) engine.System {
	system := s.System
	if system.Name == "" {
		if s.FromFile() {
			system.Name = "the system"
		} else {
			system = ozone.WithTerms(system.Glossary...)
		}
	}
	system.Title = cmp.Or(system.Title, system.Name)
	system.TestBed = cmp.Or(system.TestBed, "the real system")
	return system
}

// IsOzone reports whether a scenario is about Ozone.
func IsOzone(s *engine.Scenario) bool { return Of(s).Name == ozone.Name }

// Standing says in words whether a report is open or fixed in its system.
func Standing(s *engine.Scenario) string { return s.Standing.In(Of(s).Name) }

// Group is a system with its reports. Its glossary has the terms of all of them.
type Group struct {
	engine.System
	Reports []*engine.Scenario
}

// Groups returns the reports by system. Ozone is first, and everything else keeps its order.
func Groups(reports []*engine.Scenario) []Group {
	var groups []Group
	for _, s := range reports {
		system := Of(s)
		i := slices.IndexFunc(groups, func(g Group) bool { return g.Name == system.Name })
		if i < 0 {
			i = len(groups)
			if system.Name == ozone.Name {
				i = 0
			}
			groups = slices.Insert(groups, i, Group{System: system})
		} else {
			groups[i].System = groups[i].WithTerms(system.Glossary...)
		}
		groups[i].Reports = append(groups[i].Reports, s)
	}
	return groups
}
