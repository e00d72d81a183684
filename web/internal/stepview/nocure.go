package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/web/internal/page"
)

// A single change of settings can look like a cure although the failure only needs a second change. The links in this
// file lead to a preset that shows it.

// sameChangeButton returns the link to a preset that shows the bug unpatched, and differs from the main runs in all
// the ways in which the given setup does. With one OM, for example, HDDS-17579 fails only if that OM may crash.
func sameChangeButton(r *Run, unpatched engine.Setup) button {
	start := closestSetup(unpatched, func(p engine.Preset, _ engine.Schedule) bool { return isMainRun(p) })
	if fix.Settings(unpatched, start) == "" {
		return button{}
	}
	hasSameChange := func(preset engine.Setup) bool {
		return !slices.ContainsFunc(r.addr.Scenario.Choosable(), func(sw engine.Switch) bool {
			mustMatch := sw.Version || start.Get(sw.Key) != unpatched.Get(sw.Key)
			return mustMatch && preset.Get(sw.Key) != unpatched.Get(sw.Key)
		})
	}
	return failingPresetButton(r, hasSameChange, "")
}

// linkPatchGap sets the main button at the end of a counterexample that passes with the patch, if a patched preset
// violates the same property. In HDDS-17579, the patch stops a stale allow-follower read unless reads go through Ratis.
func (p *Page) linkPatchGap() {
	r := p.Run
	if !r.addr.Look.Found || !isPatchedSetup(r.setup) || !endsPatchedRun(r) || hasFailed(r) {
		return
	}
	r.tryModelCall(func() {
		failing := versionsWithBug(r.account)
		if failing == nil {
			return
		}
		bug, _ := findBug(failing)
		if gap := failingPresetButton(r, isPatchedSetup, bug.property); gap.link.IsSet() {
			gap.label = "See the patch’s gap"
			p.Headline.sequel = gap
		}
	})
}

func isPatchedSetup(setup engine.Setup) bool {
	patched, hasPatch := compare.WithRole(setup, engine.SetupPatched)
	return hasPatch && patched == setup
}

// failingPresetButton returns the link to the failure of the first preset whose setup matches and that shows the bug.
// If property is set, the failure must violate it.
func failingPresetButton(r *Run, matches func(engine.Setup) bool, property string) button {
	runs := slices.DeleteFunc(presetRuns(r.addr.Scenario), func(run address.Address) bool { return !matches(run.Setup) })
	for _, run := range runs {
		account := analysis.NewPageAccount(r.replays.Known(), run)
		bug, ok := findBug(account)
		if !ok || property != "" && bug.property != property {
			continue
		}
		preset, _ := presetNamed(run.Scenario, run.Preset)
		label := "See the run “" + presetLabel(preset) + "”"
		link := page.Link{Href: r.places.Href(account.Forecast.StepInto(run, bug.step))}
		return button{id: "failing-preset", label: label, link: link}
	}
	return button{}
}
