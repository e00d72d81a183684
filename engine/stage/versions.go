package stage

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/whatif"
)

// NodeVersion says what a component runs at a step of t, a run of setup. isPatched is true if that is the report's
// patch, whether from the start or since an upgrade. The label says what a patch switch cannot: "upgraded at step
// 18", the title of another fix, or both. It is "" for a component that has run the unpatched or the patched version
// from the start, and for one that has no versions.
func NodeVersion(setup engine.Setup, t engine.Trace, step int, component string) (label string, isPatched bool) {
	sw, ok := versionSwitch(setup, component)
	if !ok {
		return "", false
	}
	upgraded, since := findUpgrade(setup, t, step, component)
	key := upgraded
	if key == "" {
		key = setup.Get(sw.Key)
	}
	isPatched = slices.ContainsFunc(whatif.Patches(setup), func(p whatif.Patch) bool { return p.Switch.Key == sw.Key && p.Choice == key })
	title := ""
	if i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Key == key }); i > 0 && !isPatched {
		title = sentences.Reword(setup.Scenario(), sw.Choices[i].Title)
	}
	switch {
	case upgraded == "":
		return title, isPatched
	case title == "":
		return fmt.Sprintf("upgraded at step %d", since), isPatched
	}
	return fmt.Sprintf("upgraded at step %d: %s", since, title), isPatched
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
	_ = engine.Contain(func() { // the account of the run reports a panic
		key, since = upgradedTo(t.Steps[step].State, component), step
		for key != "" && since > 0 && upgradedTo(t.Steps[since-1].State, component) == key {
			since--
		}
	})
	return key, since
}

// declaredUpgrades returns [engine.Ending.UpgradedTo] for a setup, or nil.
func declaredUpgrades(setup engine.Setup) (upgradedTo func(engine.State, string) string) {
	if declare := setup.Scenario().Ending; declare != nil {
		_ = engine.Contain(func() { upgradedTo = declare(setup).UpgradedTo })
	}
	return upgradedTo
}
