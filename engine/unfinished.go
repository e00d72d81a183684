package engine

import (
	"fmt"
	"slices"

	"interleave/engine/quote"
)

// DraftDefaults returns a message for each value that a draft has left to a default, but that a finished report
// must set.
func (s *Scenario) DraftDefaults() []string { return slices.Clone(s.ready.draftDefaults) }

// findDraftDefaults returns the messages of [Scenario.DraftDefaults]. It must be called before the defaults are set.
func (s *Scenario) findDraftDefaults() (all []string) {
	if !s.Draft {
		return nil
	}
	if s.ready != nil { // an earlier call of Ready has set them
		all = s.DraftDefaults()
	}
	if s.Area == "" {
		all = appendNew(all, `Area is empty: set it to the part of the system that has the bug, such as "Replication".`)
	}
	for _, sw := range slices.Concat(s.Switches, s.Settings) {
		for _, o := range sw.Choices {
			if o.Title == "" {
				all = appendNew(all, fmt.Sprintf("The choice %s has no Title.", o.Key))
			}
		}
	}
	if p, ok := s.ReportPreset(); ok && p.Events == "" {
		all = appendNew(all, "The preset report has no Events: give it those of a run that check prints.")
	}
	return all
}

// StalePresets returns a message for each preset that no longer fits the model: one of its events
// cannot happen, or it is the preset "report" and does not violate its Headline property. The preset "patched"
// may have events that only the patch refuses. A panic of the model is passed on.
func (s *Scenario) StalePresets() []string {
	var stale []string
	for _, p := range s.Presets {
		parsed := s.ready.presets[p.Name]
		run := Replay(parsed.setup.Machine(), parsed.schedule).Finalized()
		violates := func(step Step) bool {
			return slices.ContainsFunc(step.Properties, func(v PropertyStatus) bool { return v.Property == p.Headline && v.IsRequiredViolation() })
		}
		if n := s.findStaleStep(p, run); n >= 0 {
			const format = "In the preset %s, step %d (%s) cannot happen: %s."
			stale = append(stale, fmt.Sprintf(format, p.Name, n, run.Event(n).Code, run.Steps[n].Reason))
		} else if p.IsReport() && p.Headline == "" {
			stale = append(stale, "The preset report has no Headline: set it to the name of the property that the run violates.")
		} else if p.IsReport() && !slices.ContainsFunc(run.Steps, violates) {
			stale = append(stale, fmt.Sprintf("The preset report does not violate its property %s: correct the model, or give it the events of a run that check prints.", quote.Input(p.Headline)))
		}
	}
	return stale
}

// findStaleStep returns the first step of a preset's run that should happen but does not, or -1.
func (s *Scenario) findStaleStep(p Preset, run Trace) int {
	for n, step := range run.Steps {
		if !step.Happened() && !s.isRefusedByPatch(p, n) {
			return n
		}
	}
	return -1
}

// isRefusedByPatch reports whether p is the preset "patched", and its step n would happen with the unpatched versions.
func (s *Scenario) isRefusedByPatch(p Preset, n int) bool {
	baseline, hasUnpatched := s.Unpatched()
	if p.Name != string(SetupPatched) || !hasUnpatched {
		return false
	}
	parsed := s.ready.presets[p.Name]
	var versions []Assignment
	for _, sw := range s.Switches {
		if sw.Version && parsed.setup.Get(sw.Key) != baseline.Get(sw.Key) {
			versions = append(versions, Assignment{Key: sw.Key, Choice: baseline.Get(sw.Key)})
		}
	}
	unpatched, err := parsed.setup.With(versions...)
	return err == nil && Replay(unpatched.Machine(), parsed.schedule).Steps[n].Happened()
}
