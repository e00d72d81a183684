package board

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/render/diagram"
	"interleave/web/internal/steprun"
)

// patchSwitch is the switch "patch" of a component. It is on for any version that contains the patch. Switching it off
// leads to the unpatched version, and switching it on to the follow-up that the node has had, or else to the patch alone.
type patchSwitch struct {
	isOn    bool
	command string // the value of the form's button that flips it; "" if an upgrade has switched it on
}

// newPatchSwitch returns the on/off switch "patch" for a component's node. It returns false if
// the patch does not change that component.
func newPatchSwitch(r *steprun.Run, component string) (patchSwitch, bool) {
	for _, p := range compare.Patches(r.Setup()) {
		if p.Switch.Component != component {
			continue
		}
		if p.IsOn || r.Setup().Chosen(p.Switch).HasPatch {
			unpatched, _ := compare.PlainRole(r.Setup(), engine.SetupUnpatched)
			return patchSwitch{isOn: true, command: nodeCommand(r, component, unpatched)}, true
		}
		if _, isUpgraded := diagram.NodeVersion(r.Setup(), r.Trace(), r.Addr().Step, component); isUpgraded {
			return patchSwitch{isOn: true}, true
		}
		if followUp, ok := earlierFollowUp(r, component); ok {
			return patchSwitch{command: nodeCommand(r, component, followUp)}, true
		}
		return patchSwitch{command: r.SwitchCommand(p.Switch.Key, p.Choice)}, true
	}
	return patchSwitch{}, false
}

// earlierFollowUp returns the follow-up to which a component returns when it is switched on.
func earlierFollowUp(r *steprun.Run, component string) (setup engine.Setup, ok bool) {
	if !r.Offers(steprun.FeatureResult) || r.Addr().FollowUp.IsDeclined {
		return setup, false
	}
	setup, ok = r.Result().LeftFollowUp()
	hasPatch := func(p compare.Patch) bool {
		return p.Switch.Component == component && (p.IsOn || setup.Chosen(p.Switch).HasPatch)
	}
	return setup, ok && slices.ContainsFunc(compare.Patches(setup), hasPatch)
}

// nodeCommand returns the command that gives a component the code that it runs in a setup.
func nodeCommand(r *steprun.Run, component string, setup engine.Setup) string {
	return steprun.CarryPrefix + r.ChoicesCommand(compare.OnNode(r.Setup(), component, setup))
}

// attributes returns what makes the switch act. It chooses the version with which a node starts, so it is disabled
// after an upgrade.
func (s patchSwitch) attributes() templ.OrderedAttributes {
	if s.command == "" {
		return templ.OrderedAttributes{
			{Key: "type", Value: "button"},
			{Key: "aria-disabled", Value: "true"},
			{Key: "title", Value: "An upgrade has patched this node. To change the version with which it starts, go back before that step."},
		}
	}
	return templ.OrderedAttributes{{Key: "form", Value: "run"}, {Key: "name", Value: "to"}, {Key: "value", Value: s.command}}
}
