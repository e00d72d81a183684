package engine

import (
	"errors"
	"fmt"
	"slices"
)

// readPresets reads the setups and events of the presets. A draft goes on without those that its
// model has outdated, since only a search of that model can supply new ones.
func (s *Scenario) readPresets() error {
	var kept []Preset
	var errs []error
	for _, p := range s.Presets {
		o, err := s.open(p.Setup, p.Events)
		switch {
		case err == nil:
			s.ready.presets[p.Name], kept = o, append(kept, p)
		case !s.Draft:
			errs = append(errs, fmt.Errorf("%s, preset %s: %w", s.ID, p.Name, err))
		default:
			s.warn("preset "+p.Name, err)
			if p.IsReport() && s.FixRule == "" {
				s.FixRule = p.Headline
			}
		}
	}
	s.Presets = kept
	return errors.Join(errs...)
}

// open reads a setup and a schedule.
func (s *Scenario) open(words, events string) (opened, error) {
	setup, err := s.Setup(words)
	if err != nil {
		return opened{}, err
	}
	schedule, unknown := s.Schedule(events)
	if unknown != nil {
		return opened{}, fmt.Errorf("no event is called %s", Quote(unknown[0]))
	}
	return opened{setup, schedule}, nil
}

func (s *Scenario) warn(what string, err error) {
	s.Warnings = append(slices.Clip(s.Warnings), fmt.Sprintf("The %s is left out: %v. Give it the events of a run that check prints.", what, err))
}

// StalePresets describes each preset that the model has outdated: one of its events cannot happen,
// or it is the preset "report" and does not break its rule. It panics if the model does.
func (s *Scenario) StalePresets() []string {
	var stale []string
	for _, p := range s.Presets {
		o := s.ready.presets[p.Name]
		run := Replay(o.setup.Machine(), o.schedule).Ended()
		breaks := func(step Step) bool {
			return slices.ContainsFunc(step.Verdicts, func(v Verdict) bool { return v.Property == p.Headline && v.Defect() })
		}
		if n := slices.IndexFunc(run.Steps, func(step Step) bool { return !step.Happened() }); n >= 0 {
			stale = append(stale, fmt.Sprintf("In the preset %s, step %d (%s) cannot happen: %s.", p.Name, n, run.Event(n).Code, run.Steps[n].Reason))
		} else if p.IsReport() && !slices.ContainsFunc(run.Steps, breaks) {
			stale = append(stale, fmt.Sprintf("The preset report does not break its rule %s: correct the model, or give it the events of a run that check prints.", Quote(p.Headline)))
		}
	}
	return stale
}
