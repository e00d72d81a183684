package engine

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"interleave/engine/claim"
	"interleave/engine/quote"
)

// preparedData holds what [Scenario.Ready] derives from a scenario's fields.
type preparedData struct {
	events    []EventInfo
	byName    map[string]int
	setups    []Setup // parallel to Scenario.Setups
	choosable []Switch
	positions map[string]int // for each key, its index in choosable
	presets   map[string]parsedRun

	draftDefaults []string // see [Scenario.DraftDefaults]

	challenges map[string]ParsedChallenge
	isListed   bool // the declared setups are valid, so "viz list" can print them
	auditCache auditCache
	writers    func() map[string]bool // the components for which HasLog is true; computed on first use
}

// A parsedRun is the setup and the schedule of a preset or a challenge.
type parsedRun struct {
	setup    Setup
	schedule Schedule
}

// Ready validates a scenario and returns a copy that is prepared for use. Only that copy may be
// stepped or shown. The error has a line for each mistake.
func (s Scenario) Ready() (*Scenario, error) {
	defaults := s.findDraftDefaults()
	s.ready = nil // s may be a copy of another prepared scenario
	if s.URL == "" {
		s.URL = s.System.issueURL(s.Issue)
	}
	if s.Draft && s.Area == "" {
		s.Area = cmp.Or(s.System.Name, "Draft")
	}
	if s.Draft {
		s.Switches = withTitles(s.Switches)
		s.Settings = withTitles(s.Settings)
	}
	if err := errors.Join(s.checkRequiredFields(), s.prepare(), s.parseClaims()); err != nil {
		return nil, err
	}
	s.ready.draftDefaults = defaults
	return &s, nil
}

// withTitles returns a copy of switches without missing titles. A key stands in for its title.
func withTitles(switches []Switch) []Switch {
	switches = slices.Clone(switches)
	for i, sw := range switches {
		if sw.Version {
			sw.Title = cmp.Or(sw.Title, "version")
		}
		sw.Title = cmp.Or(sw.Title, sw.Key)
		sw.Choices = slices.Clone(sw.Choices)
		for j, o := range sw.Choices {
			sw.Choices[j].Title = cmp.Or(o.Title, o.Key)
		}
		switches[i] = sw
	}
	return switches
}

// StandIn returns a placeholder for a scenario that [Scenario.Ready] has rejected, so that the
// other scenarios of a program keep working. Building its machine panics with a [Panic] that
// lists the mistakes.
func (s Scenario) StandIn(mistakes error) *Scenario {
	id := cmp.Or(s.ID, "unnamed")
	panicked := Panic{Number: -1, Cause: strings.ReplaceAll(mistakes.Error(), failurePrefix, "")}
	if inner, ok := errors.AsType[*Panic](mistakes); ok {
		panicked.Stack = inner.Stack
	}
	return &Scenario{
		ID:       id,
		Issue:    cmp.Or(s.Issue, id),
		Title:    cmp.Or(s.Title, id),
		Area:     cmp.Or(s.Area, "Draft"),
		System:   s.System,
		Draft:    true,
		Mistakes: &panicked,
		Build:    func(Setup) Machine { panic(new(panicked)) },
		ready:    &preparedData{},
	}
}

// idForErrors returns the ID, or a placeholder if there is none.
func (s *Scenario) idForErrors() string { return cmp.Or(s.ID, "a scenario without an ID") }

// checkRequiredFields returns an error for each of ID, Issue, Title and Area that is empty.
func (s *Scenario) checkRequiredFields() error {
	var errs []error
	for _, field := range []struct{ name, value string }{{"ID", s.ID}, {"Issue", s.Issue}, {"Title", s.Title}, {"Area", s.Area}} {
		if field.value == "" {
			errs = append(errs, fmt.Errorf("%s: %s is empty: set that field of the Scenario", s.idForErrors(), field.name))
		}
	}
	return errors.Join(errs...)
}

// checkBuildFuncAndChoices returns an error if s.Build is nil, or if a switch or setting has no
// choices. It builds nothing.
func (s *Scenario) checkBuildFuncAndChoices() error {
	var errs []error
	if s.Build == nil {
		errs = append(errs, fmt.Errorf("%s: Build is nil, and without a machine there is nothing to step", s.idForErrors()))
	}
	for _, c := range s.Choosable() {
		if len(c.Choices) == 0 {
			errs = append(errs, fmt.Errorf("%s: %s has no choice, and the first one is its default", s.idForErrors(), quote.Input(c.Key)))
		}
	}
	return errors.Join(errs...)
}

// prepare builds the default machine, parses the setups, presets and challenges, and stores the
// results in s.ready. After an error it still runs the checks that do not depend on the faulty part,
// and returns all errors.
func (s *Scenario) prepare() error {
	if err := s.checkBuildFuncAndChoices(); err != nil {
		return err
	}
	r := &preparedData{
		byName:    map[string]int{},
		presets:   map[string]parsedRun{},
		choosable: s.Choosable(),
		positions: map[string]int{},
	}
	s.ready = r
	r.writers = sync.OnceValue(s.findWriters)
	for i, sw := range slices.Backward(r.choosable) { // backward, so that the first of two equal keys wins
		r.positions[sw.Key] = i
	}
	var m Machine
	if f := CatchPanic(func() { m = s.Default().Machine() }); f != nil {
		return errors.Join(f.In(s.ID), s.parseSetups())
	}
	if err := s.checkInitialState(m); err != nil {
		return errors.Join(err, s.parseSetups())
	}
	if s.Draft && !s.FromFile() {
		auditDraft(m)
	}
	if c, ok := m.(interface{ components() []Component }); ok && len(s.Components) == 0 {
		s.Components = c.components()
	}
	r.events = m.Events()
	for i, e := range r.events {
		r.byName[e.Code] = i
		r.byName[string(e.Event)] = i
	}
	err := errors.Join(s.parseSetups(), s.parsePresets())
	r.isListed = err == nil
	if err == nil {
		r.challenges, err = s.parseChallenges()
	}
	return err
}

func (s *Scenario) parseSetups() error {
	var errs []error
	for _, n := range s.Setups {
		setup, err := s.Setup(n.Set)
		if err != nil {
			errs = append(errs, fmt.Errorf("%s, setup %s: %w", s.ID, n.Name, err))
			setup = s.Default()
		}
		s.ready.setups = append(s.ready.setups, setup)
	}
	return errors.Join(errs...)
}

func (s *Scenario) parseClaims() (err error) {
	if s.ClaimsText == "" {
		return nil
	}
	if s.Claims, err = claim.Parse("claims.txt", s.ClaimsText); err != nil {
		return fmt.Errorf("claims of %s: %w", s.ID, err)
	}
	return nil
}

// checkInitialState returns an error if the initial state of m cannot be shown: the model lacks a
// required field, one of its functions panics, or two panels of one kind have different rows.
func (s *Scenario) checkInitialState(m Machine) error {
	var errs []error
	if c, ok := m.(interface{ describeMissingFields() []string }); ok && !s.FromFile() {
		for _, missing := range c.describeMissingFields() {
			errs = append(errs, fmt.Errorf("%s: %s", s.ID, missing))
		}
	}
	if errs != nil {
		return errors.Join(errs...)
	}
	var v View
	if f := CatchPanic(func() {
		t := Replay(m, nil)
		t.Choices(0)
		v = t.View(0)
	}); f != nil {
		return f.In(s.ID)
	}
	columns := map[string]Panel{} // the first panel of each kind
	for _, p := range v.Panels {
		if one, ok := columns[p.Kind]; !ok {
			columns[p.Kind] = p
		} else if rows := one.rowKeys(); rows != p.rowKeys() {
			errs = append(errs, fmt.Errorf("%s: the panels %s and %s are both of the kind %s and have different rows: give them the same, or kinds of their own", s.ID, one.Key, p.Key, p.Kind))
		}
	}
	return errors.Join(errs...)
}

// rowKeys returns the keys of the panel's tables and cells as one string, for comparison.
func (p Panel) rowKeys() string {
	var b strings.Builder
	for _, t := range p.Tables {
		b.WriteString(t.Key + "\n")
		for _, c := range t.Cells {
			b.WriteString("\t" + c.Key + "\n")
		}
	}
	return b.String()
}

// parsePresets parses the setups and events of the presets. A draft drops those that no longer
// parse, since only a search of its model can supply new ones.
func (s *Scenario) parsePresets() error {
	var kept []Preset
	var errs []error
	for _, p := range s.Presets {
		parsed, err := s.parseRun(p.Setup, p.Events)
		switch {
		case err == nil:
			s.ready.presets[p.Name] = parsed
			kept = append(kept, p)
		case !s.Draft:
			errs = append(errs, fmt.Errorf("%s, preset %s: %w", s.ID, p.Name, err))
		default:
			s.warnOfDroppedRun("preset "+p.Name, err)
			if p.IsReport() && s.FixRule == "" {
				s.FixRule = p.Headline
			}
		}
	}
	s.Presets = kept
	return errors.Join(errs...)
}

// parseRun parses words as a setup, such as "wait reader=on", and events as a schedule, such as
// "a1.a2". An unknown event is an error.
func (s *Scenario) parseRun(words, events string) (parsedRun, error) {
	setup, err := s.Setup(words)
	if err != nil {
		return parsedRun{}, err
	}
	schedule, unknown := s.Schedule(events)
	if unknown != nil {
		return parsedRun{}, fmt.Errorf("no event is called %s", quote.Input(unknown[0]))
	}
	return parsedRun{setup, schedule}, nil
}

// warnOfDroppedRun adds a warning that a preset or a challenge is left out because of err.
func (s *Scenario) warnOfDroppedRun(what string, err error) {
	warning := fmt.Sprintf("The %s is left out: %v. Give it the events of a run that check prints.", what, err)
	s.Warnings = append(slices.Clip(s.Warnings), warning)
}
