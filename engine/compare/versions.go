package compare

import (
	"slices"

	"interleave/engine"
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
	for _, a := range Versions(patched, setup) {
		sw := s.Switches[slices.IndexFunc(s.Switches, func(sw engine.Switch) bool { return sw.Key == a.Key })]
		if a.Choice != sw.Choices[0].Key {
			all = append(all, Patch{sw, a.Choice, setup.Is(a.Key, a.Choice)})
		}
	}
	return all
}

// VersionSetup is a setup in which all components run one version.
type VersionSetup struct {
	Version
	Setup   engine.Setup
	Current bool // it is the setup that was asked about
}

// VersionSetups returns one setup for each version, in which all components that offer the version run it. The settings
// stay the same.
func VersionSetups(of engine.Setup) []VersionSetup {
	var all []VersionSetup
	for _, v := range Every(of) {
		if setup, err := of.With(v.Set...); err == nil {
			all = append(all, VersionSetup{v, setup, setup == of})
		}
	}
	return all
}

// CommonVersion returns the version that all components run. ok is false if they run several.
func CommonVersion(setup engine.Setup) (v VersionSetup, ok bool) {
	all := VersionSetups(setup)
	if i := slices.IndexFunc(all, func(v VersionSetup) bool { return v.Current }); i >= 0 {
		return all[i], true
	}
	return v, false
}
