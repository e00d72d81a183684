package diagram

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/scene"
)

// NodeVersion says what a component runs at a step of t, a run of setup. isPatched is true if that version is the
// report's patch or contains it, whether from the start or since an upgrade. The label says what a patch switch cannot:
// "upgraded at step 18", or the title of another version, with "since step 18" after an upgrade. It is "" for a
// component that has run the unpatched or the patched version from the start, and for one that has no versions.
func NodeVersion(setup engine.Setup, t engine.Trace, step int, component string) (label string, isPatched bool) {
	v := findNodeVersion(setup, t, step, component)
	return v.label, v.isPatched
}

// A nodeVersion is what a node runs at one step. See [NodeVersion].
type nodeVersion struct {
	label                 string
	isPatched, isUpgraded bool
}

func findNodeVersion(setup engine.Setup, t engine.Trace, step int, component string) (v nodeVersion) {
	sw, ok := versionSwitch(setup, component)
	if !ok {
		return v
	}
	upgraded, since := findUpgrade(setup, t, step, component)
	key := cmp.Or(upgraded, setup.Get(sw.Key))
	v.isUpgraded = upgraded != ""
	v.isPatched = slices.ContainsFunc(compare.Patches(setup), func(p compare.Patch) bool { return p.Switch.Key == sw.Key && p.Choice == key })
	if i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Key == key }); i > 0 && !v.isPatched {
		v.label = sw.Choices[i].Title
		v.isPatched = sw.Choices[i].HasPatch
	}
	switch {
	case v.isUpgraded && v.label == "":
		v.label = fmt.Sprint("upgraded at step ", since)
	case v.isUpgraded:
		v.label += fmt.Sprint(" since step ", since) // the title comes first, because a node cuts a long label
	}
	return v
}

// labelVersions gives the nodes of a diagram a line for their versions, if a patch switch cannot show
// those at every step.
func (a *Annotator) labelVersions(s *Diagram, step int) {
	setup := a.extended.Setup
	trace := a.extended.Trace
	if name, _ := a.result.Preset(); name != "" {
		ofPreset, _, err := setup.Scenario().Preset(name)
		s.presetHasOtherVersions = err == nil && runsOtherFix(ofPreset)
	}
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	s.mayUpgrade = declaredUpgrades(setup) != nil
	startsWithOtherFix := setup != unpatched && a.unpatched == nil
	s.hasOtherVersions = s.mayUpgrade || startsWithOtherFix
	patched, _ := compare.WithRole(setup, engine.SetupPatched)
	isPartlyPatched := a.unpatched != nil && setup != patched // a saved page has no switches that say on which nodes
	if !s.hasOtherVersions && !isPartlyPatched {
		return
	}
	s.versions = map[string]nodeVersion{}
	for _, n := range s.Scene.Nodes {
		if _, ok := versionSwitch(setup, n.Key); ok {
			s.versions[n.Key] = findNodeVersion(setup, trace, step, n.Key)
		}
	}
}

// runsOtherFix reports whether some component runs a version that is neither the unpatched nor the patched one.
func runsOtherFix(setup engine.Setup) bool {
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	return setup != unpatched && !differsOnlyByPatch(setup)
}

// ownVersionLabel returns the label with which the diagram itself names the version of a node, as on a saved page. ok
// is false if the node needs no room for one, or if the page has controls for versions, which have their own label.
func (r *renderer) ownVersionLabel(n scene.Node) (label string, ok bool) {
	v, hasVersions := r.versions[n.Key]
	if !hasVersions || r.Head != nil {
		return "", false
	}
	if r.Compact || r.isNarrated() { // a chapter names the versions itself, unless the reader is to guess them
		return "", false
	}
	label = cmp.Or(v.label, textIf(v.isPatched, "patched"))
	return label, label != "" || r.mayUpgrade
}

// versionSwitch returns the switch that selects the version with which a component starts.
func versionSwitch(setup engine.Setup, component string) (engine.Switch, bool) {
	for _, sw := range setup.Scenario().Switches {
		if sw.Version && sw.Component == component {
			return sw, true
		}
	}
	return engine.Switch{}, false
}

// findUpgrade returns the key of the version that an upgrade has given to a component by a step, and the step of
// that upgrade. The key is "" if the component still runs the version with which it started.
func findUpgrade(setup engine.Setup, t engine.Trace, step int, component string) (key string, since int) {
	upgradedTo := declaredUpgrades(setup)
	if upgradedTo == nil {
		return "", 0
	}
	_ = engine.CatchPanic(func() { // the result of the run reports a panic
		key = upgradedTo(t.Steps[step].State, component)
		since = step
		for key != "" && since > 0 && upgradedTo(t.Steps[since-1].State, component) == key {
			since--
		}
	})
	return key, since
}

// declaredUpgrades returns [engine.Ending.UpgradedTo] for a setup, or nil.
func declaredUpgrades(setup engine.Setup) (upgradedTo func(engine.State, string) string) {
	if declare := setup.Scenario().Ending; declare != nil {
		_ = engine.CatchPanic(func() { upgradedTo = declare(setup).UpgradedTo })
	}
	return upgradedTo
}
