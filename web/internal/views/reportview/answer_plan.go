package reportview

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/explore/results"
	"interleave/engine/report/checktable"
	"interleave/engine/report/compared"
	"interleave/engine/report/fix"
	"interleave/web/internal/places"
)

// A plan is the part of an answer that needs only replays and no search, so a server computes it once for each
// report.
type plan struct {
	scenario          *engine.Scenario
	entries           []replayedEntry
	limits            map[string]address.Address // by the preset of each known limitation: the step that shows it
	regressions       map[string]bool            // the presets whose step page says that they fail only with the patch
	caveat, setupName string                     // as the author has written them
	compared          compared.Comparison
	patched           []engine.Setup // the declared setups in which all components have the patch
	table             *checktable.Table
	reportSetups      []engine.Setup // the setup of the report's run, without and with the patch
	severity          severity
	followUps         []places.FollowUp
}

// replayedEntry is an entry with the results of replaying its preset.
type replayedEntry struct {
	entry
	setup             engine.Setup    // the setup whose search is the evidence
	safe              engine.Setup    // the setup that unlike names
	run               address.Address // the preset's run; for a fix, with the patch
	isRerun           bool            // run adds a fix that the preset's own setup lacks
	violates          bool            // the run violates the property
	violatesUnpatched bool            // the same events do so without the patch
	isCost            bool            // the patch changes the cell at the step
	real              realRun
	isOtherFix        bool     // the entry is about another version than the patch, which setup and run then have
	isSafeUnpatched   bool     // the recorded events violate nothing without the patch, as a control shows
	sharedBy          []string // for a regression with a partial upgrade: the titles of the other fixes that have it too
}

// newPlan replays the presets of the entries. It panics if the model does.
func newPlan(p *places.Places, s *engine.Scenario, j fix.Judgement, table *checktable.Table) *plan {
	pl := &plan{
		scenario:     s,
		table:        table,
		compared:     compared.Parse(s.Compared),
		reportSetups: results.ReportSetups(s),
		limits:       map[string]address.Address{},
	}
	pl.severity = newSeverity(s)
	pl.followUps = places.FollowUps(s)
	var entries []entry
	entries, pl.caveat, pl.setupName = parseEntries(s.Answer)
	if entries == nil {
		entries = defaultEntries(s, j)
	}
	for _, e := range entries {
		r := replayedEntry{entry: e}
		if e.outside != "" { // there is nothing to replay or to search
			pl.entries = append(pl.entries, r)
			continue
		}
		if setup, err := s.Setup(e.search); err == nil && e.topic == topicFixes && table.IsCandidate(setup) {
			r.setup = setup
			r.isOtherFix = true
		}
		err := r.resolveAndReplay(p, s, j.Property)
		if err == nil {
			err = r.useRecording(s, pl.compared)
		}
		if err != nil {
			r.parseError = cmp.Or(r.parseError, err.Error())
		} else if r.run.Scenario != nil {
			r.run = r.openingStep()
			r.sharedBy = r.fixesThatFailToo(table)
		}
		pl.entries = append(pl.entries, r)
	}
	pl.regressions = map[string]bool{}
	for _, preset := range s.Presets {
		if preset.IsLimit() {
			pl.limits[preset.Name] = failureAddress(p, s, preset)
		}
		if setup, events, _ := s.Preset(preset.Name); isRegression(setup, events) {
			pl.regressions[preset.Name] = true
		}
	}
	for _, n := range s.Setups {
		if u, _ := s.Named(n.Name); u == withPatch(u) && u != withoutPatch(u) && !slices.Contains(pl.patched, u) {
			pl.patched = append(pl.patched, u)
		}
	}
	return pl
}

// isRegression reports whether a run has a failure with the patch that it lacks without.
func isRegression(setup engine.Setup, events engine.Schedule) bool {
	if setup != withPatch(setup) || setup == withoutPatch(setup) {
		return false
	}
	result := analysis.Analyze(analysis.Replaying(), address.Of(setup.Scenario(), setup, events))
	added := result.Contrast().Added
	// Check that the property holds without the patch. A property may name only the first node that violates it, so a
	// failure on another node would otherwise look like a new one.
	return added != nil && !violates(withoutPatch(setup), events, added.Property) && !result.Summarize(added.Step).IsOtherProblem
}

// resolveAndReplay looks up what the entry names, and replays its preset.
func (r *replayedEntry) resolveAndReplay(p *places.Places, s *engine.Scenario, fixProperty string) (err error) {
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == r.preset })
	switch {
	case i >= 0:
		r.property = cmp.Or(r.property, s.Presets[i].Headline)
		if err := r.replayPreset(p, s, s.Presets[i]); err != nil {
			return err
		}
	case r.preset != "":
		return fmt.Errorf("there is no preset %q", r.preset)
	case r.search == "":
		return errors.New("it names no preset and no search")
	}
	r.property = cmp.Or(r.property, fixProperty)
	if r.search != "" {
		if r.setup, err = s.Setup(r.search); err != nil {
			return err
		}
	}
	if r.isOtherFix && r.preset == "" {
		r.replayReportRun(s)
	}
	if r.unlike != "" {
		if r.safe, err = s.Setup(r.unlike); err != nil {
			return err
		}
	}
	for _, id := range r.claims {
		if !slices.ContainsFunc(s.Claims, func(c engine.Claim) bool { return c.ID == id }) {
			return fmt.Errorf("there is no claim %q", id)
		}
	}
	return r.checkNeeds(s)
}

func (r *replayedEntry) replayPreset(p *places.Places, s *engine.Scenario, preset engine.Preset) error {
	own, events, _ := s.Preset(preset.Name)
	searched := r.setup
	r.setup = own
	r.run = failureAddress(p, s, preset)
	if r.topic == topicFixes {
		var err error
		if own, events, err = r.adjustRun(s, preset, events); err != nil {
			return err
		}
		r.setup = withPatch(own)
		if r.isOtherFix {
			if r.setup, err = own.With(compare.Versions(searched, own)...); err != nil {
				return err
			}
		}
		r.run = address.Of(s, r.setup, events)
		r.isRerun = r.setup != own
		if r.set+r.then == "" {
			r.run.Preset = preset.Name
		}
	} else if r.set+r.then != "" {
		return errors.New("set and then are only for a point about a fix")
	}
	with := engine.Replay(r.setup.Machine(), events)
	without := engine.Replay(withoutPatch(own).Machine(), events)
	r.violates = fix.Violates(with, r.property) == fix.Yes
	r.violatesUnpatched = fix.Violates(without, r.property) == fix.Yes
	if r.cell != "" && r.step > 0 && r.step <= with.Len() {
		r.run = r.run.At(r.step).Beside(withoutPatch(own))
		r.isCost = slices.Contains(compare.Cells(with.View(r.step), without.View(r.step)), r.cell)
	}
	return nil
}

// replayReportRun uses the report's run as the evidence for a fix other than the patch. It does so only if that run
// fails unpatched in the entry's settings. A published site has no search results for those settings.
func (r *replayedEntry) replayReportRun(s *engine.Scenario) {
	if _, events, err := s.Preset(engine.ReportPresetName); err == nil && violates(withoutPatch(r.setup), events, r.property) {
		r.run = address.Of(s, r.setup, events)
		r.violatesUnpatched = true
		r.violates = violates(r.setup, events, r.property)
	}
}

// adjustRun returns the setup and the events of a preset, changed by the entry: its field set replaces settings, and
// its field then appends events.
func (r *replayedEntry) adjustRun(s *engine.Scenario, preset engine.Preset, events engine.Schedule) (engine.Setup, engine.Schedule, error) {
	setup, err := s.Setup(preset.Setup + " " + r.set)
	more, unknown := s.Schedule(r.then)
	if len(unknown) > 0 {
		err = fmt.Errorf("no event is called %s", engine.Quote(unknown[0]))
	}
	return setup, slices.Concat(events, more), err
}

// openingStep returns the address at which the entry's link opens.
func (r *replayedEntry) openingStep() address.Address {
	switch {
	case r.step > 0 && r.cell == "":
		return r.run.At(min(r.step, len(r.run.Schedule)))
	case r.topic != topicFixes:
		return r.run
	case r.real.Build == "":
		return continueToEnd(retrySkippedEnd(r.run))
	}
	return continueToEnd(r.run)
}

// retrySkippedEnd handles a run whose last events are skipped because the patch puts them off. It extends the run
// until the system comes to rest, and then repeats those events. It returns the run unchanged if its last event is
// not skipped, or is skipped again.
func retrySkippedEnd(run address.Address) address.Address {
	trace := engine.Replay(run.Setup.Machine(), run.Schedule)
	last := trace.Len()
	for last > 0 && !trace.Steps[last].Happened() {
		last--
	}
	if last == trace.Len() {
		return run
	}
	events := slices.Clone(run.Schedule)
	continued, settled := analysis.Continue(trace)
	for step := trace.Len() + 1; step <= settled; step++ {
		events = append(events, continued.Event(step).Event)
	}
	events = append(events, run.Schedule[last:]...)
	if !engine.Replay(run.Setup.Machine(), events).Steps[len(events)].Happened() {
		return run
	}
	return address.Of(run.Scenario, run.Setup, events)
}

// continueToEnd returns the address of the step at which a run comes to rest. A fix shows only
// there: before it, the replicas may still differ or a request may wait.
func continueToEnd(run address.Address) address.Address {
	run = run.At(len(run.Schedule))
	_, settled := analysis.Continue(engine.Replay(run.Setup.Machine(), run.Schedule))
	run.Tail = max(0, settled-run.Step)
	return run
}

// failureAddress returns the address of the step at which a preset shows its failure or its cost.
func failureAddress(p *places.Places, s *engine.Scenario, preset engine.Preset) address.Address {
	at, _ := places.LimitRun(p, s, preset.Name)
	if preset.CostAt > 0 {
		return at.At(preset.CostAt)
	}
	return at
}

func withPatch(u engine.Setup) engine.Setup { return withRole(u, engine.SetupPatched) }

func withoutPatch(u engine.Setup) engine.Setup { return withRole(u, engine.SetupUnpatched) }

func withRole(u engine.Setup, role engine.SetupRole) engine.Setup {
	if other, ok := compare.WithRole(u, role); ok {
		return other
	}
	return u
}

// patchedSetups returns the setups in which all components have the patch: the declared ones, and those of the table.
func (pl *plan) patchedSetups() []engine.Setup {
	all := slices.Clone(pl.patched)
	if len(pl.table.Sets) == 0 {
		return all
	}
	for _, setup := range pl.table.Patched().Setups {
		if !slices.Contains(all, setup) {
			all = append(all, setup)
		}
	}
	return all
}

// searchedSetups returns the setups whose searches are evidence for a point or for a regression.
func (pl *plan) searchedSetups() []engine.Setup {
	all := pl.patchedSetups()
	for _, e := range pl.entries {
		if e.parseError != "" || e.outside != "" {
			continue
		}
		all = append(all, e.setup)
		if e.unlike != "" {
			all = append(all, e.safe)
		}
	}
	for _, setup := range all {
		all = append(all, withoutPatch(setup))
	}
	return all
}
