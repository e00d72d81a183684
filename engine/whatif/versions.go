// Package whatif replays a run with other versions of its components. It returns facts, and leaves
// the sentences to pages and commands.
//
// Its functions panic with an [engine.Failure] if the model does. See [engine.Contain].
package whatif

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

// Patch is the patched version of one component.
type Patch struct {
	Switch engine.Switch
	Choice string
	IsOn   bool // the component runs it
}

// Patches returns the patch of each component of a setup that has one.
func Patches(setup engine.Setup) []Patch {
	s := setup.Scenario()
	patched, ok := s.Patched()
	if !ok {
		return nil
	}
	var all []Patch
	for _, a := range compare.Versions(patched, setup) {
		sw := s.Switches[slices.IndexFunc(s.Switches, func(sw engine.Switch) bool { return sw.Key == a.Key })]
		if a.Choice != sw.Choices[0].Key {
			all = append(all, Patch{sw, a.Choice, setup.Is(a.Key, a.Choice)})
		}
	}
	return all
}

// MissingPatches returns the components that also need the patch for a schedule to break no rule.
// None of them can be left out. It returns nil unless some components have the patch already, and
// patching the others helps.
func MissingPatches(run *analysis.Run, schedule engine.Schedule) (components []string) {
	patches := Patches(run.Setup)
	missing := slices.DeleteFunc(slices.Clone(patches), func(p Patch) bool { return p.IsOn })
	if len(missing) == 0 || len(missing) == len(patches) || !isCleanWith(run, schedule, missing) {
		return nil
	}
	for i := len(missing) - 1; i >= 0 && len(missing) > 1; i-- {
		if without := slices.Delete(slices.Clone(missing), i, i+1); isCleanWith(run, schedule, without) {
			missing = without
		}
	}
	for _, p := range missing {
		components = append(components, p.Switch.Component)
	}
	return components
}

func isCleanWith(run *analysis.Run, schedule engine.Schedule, patches []Patch) bool {
	var set []engine.Assignment
	for _, p := range patches {
		set = append(set, engine.Assignment{Key: p.Switch.Key, Choice: p.Choice})
	}
	setup, err := run.Setup.With(set...)
	return err == nil && run.Variant(setup, schedule).Status() == analysis.Clean
}

// Version is a setup in which all components run one version.
type Version struct {
	compare.Version
	Setup   engine.Setup
	Current bool // it is the setup that was asked about
}

// Versions returns a setup with each version on all components. Its settings stay.
func Versions(of engine.Setup) []Version {
	var all []Version
	for _, v := range compare.Every(of) {
		if setup, err := of.With(v.Set...); err == nil {
			all = append(all, Version{v, setup, setup == of})
		}
	}
	return all
}

// CommonVersion returns the version that all components run. ok is false if they run several.
func CommonVersion(setup engine.Setup) (v Version, ok bool) {
	all := Versions(setup)
	if i := slices.IndexFunc(all, func(v Version) bool { return v.Current }); i >= 0 {
		return all[i], true
	}
	return v, false
}
