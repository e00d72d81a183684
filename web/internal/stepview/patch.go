package stepview

import (
	"slices"
	"strings"

	"interleave/engine/whatif"
)

// patchSwitch is the switch "patched" of a component.
type patchSwitch struct {
	isOn    bool
	command string // the value of the form's button that flips it
}

// newPatchSwitch returns the on/off switch "patched" for a component's node. It returns false if
// the patch does not change that component.
func newPatchSwitch(r *Run, component string) (patchSwitch, bool) {
	for _, p := range whatif.Patches(r.setup) {
		if p.Switch.Component != component {
			continue
		}
		to := p.Choice
		if p.IsOn {
			to = p.Switch.Choices[0].Key
		}
		return patchSwitch{p.IsOn, r.formCommandPrefix() + "switch." + p.Switch.Key + "." + to}, true
	}
	return patchSwitch{}, false
}

// missingPatchSentence returns a sentence such as "om2 needs the patch too." It returns "" if no
// component does, or if the run is too long to find out.
func missingPatchSentence(r *Run) string {
	var names []string
	if r.trace.Len() <= maxVariantEvents {
		r.tryModelCall(func() { names = r.account.MissingPatches() })
	}
	for _, sw := range r.addr.Scenario.Switches {
		if sw.Version && slices.Contains(names, sw.Component) && !r.setup.Is(sw.Key, sw.Choices[0].Key) {
			return "" // it runs a third version, which may lack something else than the patch
		}
	}
	for i, component := range names {
		names[i] = r.addr.Scenario.TitleOf(component)
	}
	end := " the patch too."
	if r.forecast.MayUpgrade() { // an upgrade during the run may have come too late
		end = " the patch too, from the start."
	}
	switch last := len(names) - 1; last {
	case -1:
		return ""
	case 0:
		return names[0] + " needs" + end
	default:
		return strings.Join(names[:last], ", ") + " and " + names[last] + " need" + end
	}
}
