package compare

import (
	"slices"

	"interleave/engine"
	"interleave/engine/traceinfo"
)

// Relation says how an alternative relates to the setup that it was derived from.
type Relation int

// The relations.
const (
	NoAlternative Relation = iota
	Patched                // the versions of the setup "patched"
	Unpatched              // the versions of the setup "shipped"
	Defaults               // the scenario's default setup
	NextGraph              // the next of several state graphs
)

// Alternative is another setup in which to replay the same schedule. The zero value means that
// there is none.
type Alternative struct {
	Setup    engine.Setup
	Relation Relation
	Label    string // begins a sentence about it: "With the patch"
}

// Exists reports whether there is an alternative.
func (a Alternative) Exists() bool { return a.Relation != NoAlternative }

// Counterpart returns the given setup with the patched versions, or with the unpatched versions if it is patched
// already. The settings stay the same.
func Counterpart(of engine.Setup) Alternative {
	if setup, ok := WithRole(of, engine.SetupPatched); ok && setup != of {
		return Alternative{setup, Patched, "With the patch"}
	}
	if base := Baseline(of); base.Relation == Unpatched {
		return base
	}
	if traceinfo.Of(of.Scenario()).Origin == traceinfo.OriginGraph {
		return nextGraphVersion(of)
	}
	return Alternative{}
}

// Baseline returns a setup with the unpatched versions, or the default setup if it has those already.
func Baseline(of engine.Setup) Alternative {
	if setup, ok := WithRole(of, engine.SetupUnpatched); ok && setup != of {
		return Alternative{setup, Unpatched, "Unpatched"}
	}
	if setup := of.Scenario().Default(); setup != of {
		return Alternative{setup, Defaults, "With every setting at its default"}
	}
	return Alternative{}
}

// WithRole returns the given setup with its versions taken from the declared setup that has the role, such as
// "patched". The settings stay the same. ok is false if the scenario declares no such setup.
func WithRole(of engine.Setup, role engine.SetupRole) (setup engine.Setup, ok bool) {
	named, ok := of.Scenario().Named(string(role))
	if !ok {
		return of, false
	}
	setup, err := of.With(Versions(named, of)...)
	return setup, err == nil
}

// nextGraphVersion returns the next version of a state graph as the alternative to a setup. It
// cycles through them, because state graphs do not say which one is the patch.
func nextGraphVersion(of engine.Setup) Alternative {
	all := Every(of)
	for i, v := range all {
		if setup, err := of.With(v.Set...); err == nil && setup == of && len(all) > 1 {
			v = all[(i+1)%len(all)]
			other, _ := of.With(v.Set...)
			return Alternative{other, NextGraph, "In " + v.Title}
		}
	}
	return Alternative{}
}

// Versions returns the assignments that give each component of in the version that it has in named. A component
// that named lacks gets the version of the first component.
func Versions(named, in engine.Setup) []engine.Assignment {
	absent := func(sw engine.Switch, u engine.Setup) bool { return sw.Absent != nil && sw.Absent(u) != "" }
	var all []engine.Assignment
	for _, sw := range named.Scenario().Switches {
		if !sw.Version || absent(sw, in) {
			continue
		}
		choice := named.Get(sw.Key)
		if len(all) > 0 && absent(sw, named) {
			choice = all[0].Choice
		}
		all = append(all, engine.Assignment{Key: sw.Key, Choice: choice})
	}
	return all
}

// Joining returns assignments that patch the new components: the components that the setup to has and the setup
// from lacks. It returns nil unless all components of from are patched.
func Joining(from, to engine.Setup) (joining []engine.Assignment) {
	if patched, ok := WithRole(from, engine.SetupPatched); !ok || patched != from {
		return nil
	}
	named, _ := from.Scenario().Named(string(engine.SetupPatched))
	present := Versions(named, from)
	for _, a := range Versions(named, to) {
		if !slices.ContainsFunc(present, func(old engine.Assignment) bool { return old.Key == a.Key }) {
			joining = append(joining, a)
		}
	}
	return joining
}

// Version is a version of the code, with the assignments that select it on every component that offers it.
type Version struct {
	Key, Title string
	Set        []engine.Assignment
}

// Every returns the versions that the components of a setup may run, in declaration order. Each is
// assigned to all components that offer it.
func Every(of engine.Setup) []Version {
	var all []Version
	at := map[string]int{}
	for _, sw := range of.Scenario().Switches {
		if !sw.Version || sw.Absent != nil && sw.Absent(of) != "" {
			continue
		}
		for _, o := range sw.Choices {
			i, there := at[o.Key]
			if !there {
				i = len(all)
				at[o.Key] = i
				all = append(all, Version{Key: o.Key, Title: o.Title})
			}
			all[i].Set = append(all[i].Set, engine.Assignment{Key: sw.Key, Choice: o.Key})
		}
	}
	return all
}
