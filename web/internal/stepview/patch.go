package stepview

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/web/internal/page"
)

// patchSwitch is the switch "patched" of a component.
type patchSwitch struct {
	isOn bool
	move string // the value of the form's button that flips it
}

// patches returns the patched version of each component that has one.
func (u *Run) patches() []engine.Assignment {
	patched, ok := u.a.Scenario.Named("patched")
	if !ok {
		return nil
	}
	return slices.DeleteFunc(compare.Versions(patched, u.setup), func(a engine.Assignment) bool {
		return a.Choice == u.switchOf(a.Key).Choices[0].Key
	})
}

// isPatched reports whether every component that has a patch runs it.
func (u *Run) isPatched() bool {
	patches := u.patches()
	return len(patches) > 0 && !slices.ContainsFunc(patches, func(a engine.Assignment) bool { return !u.setup.Is(a.Key, a.Choice) })
}

func (u *Run) switchOf(key string) engine.Switch {
	switches := u.a.Scenario.Switches
	return switches[slices.IndexFunc(switches, func(sw engine.Switch) bool { return sw.Key == key })]
}

// patchSwitch returns the switch of a component, or false if the patch does not change it.
func (u *Run) patchSwitch(component string) (patchSwitch, bool) {
	for _, patch := range u.patches() {
		sw := u.switchOf(patch.Key)
		if sw.Component != component {
			continue
		}
		isOn, to := u.setup.Is(patch.Key, patch.Choice), patch.Choice
		if isOn {
			to = sw.Choices[0].Key
		}
		return patchSwitch{isOn, u.button() + "v." + sw.Key + "." + to}, true
	}
	return patchSwitch{}, false
}

// patchAllButton returns the button that patches all components, or removes the patch from all.
func (u *Run) patchAllButton() (label string, link page.Link) {
	other := compare.Counterpart(u.setup)
	label = map[compare.Relation]string{compare.Patched: "Patch all", compare.Shipped: "Remove the patch"}[other.Relation]
	if label == "" || u.other != nil || len(u.patches()) == 0 {
		return "", page.Link{}
	}
	return label, u.link(u.a.With(u.second, other.Setup), u.button()+"all.")
}

// missingPatchSentence says which components also need the patch, if some have it and replays show
// that patching those ends the violation. Otherwise it is empty.
func (u *Run) missingPatchSentence() (says string) {
	patches := u.patches()
	missing := slices.DeleteFunc(slices.Clone(patches), func(a engine.Assignment) bool { return u.setup.Is(a.Key, a.Choice) })
	if len(missing) == 0 || len(missing) == len(patches) || u.trace.Len() > maxVariantEvents {
		return ""
	}
	u.try(func() {
		if !u.isCleanWith(missing) {
			return
		}
		for i := len(missing) - 1; i >= 0 && len(missing) > 1; i-- {
			if without := slices.Delete(slices.Clone(missing), i, i+1); u.isCleanWith(without) {
				missing = without
			}
		}
		names := make([]string, len(missing))
		for i, patch := range missing {
			names[i] = u.a.Scenario.TitleOf(u.switchOf(patch.Key).Component)
		}
		says = names[0] + " needs the patch too."
		if last := len(names) - 1; last > 0 {
			says = strings.Join(names[:last], ", ") + " and " + names[last] + " need the patch too."
		}
	})
	return says
}

// isCleanWith reports whether the run breaks no rule when more components are patched.
func (u *Run) isCleanWith(patches []engine.Assignment) bool {
	setup, err := u.setup.With(patches...)
	return err == nil && u.analysis.Variant(setup, u.a.Schedule).Status() == analysis.Clean
}
