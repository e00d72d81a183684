package analysis

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
)

// Bounds of the search behind an outlook. They count states and runs, not time, so a link always gets the same answer.
const (
	maxOutlookStates = 20_000  // of the search from the step
	maxOutlookRuns   = 1_000   // random runs after that
	maxLastStates    = 200_000 // of a final, larger search of the unpatched version: see largersearch.go
	maxLabelStates   = 10_000  // to find the next events that make a failure inevitable
	maxBoundStates   = 2_000   // to find a bound of the model that may hide a failure
	maxKnownRuns     = 4       // known runs that are tried before the random ones
)

// OutlookQuery identifies the search that an [Outlook] needs. It is comparable, and equal queries have
// equal results.
type OutlookQuery struct {
	setup             engine.Setup
	from              node
	hasCounterexample bool // the run itself fails later, so only a shorter counterexample is of interest
	// ignored has a bit for each property that does not count. If any bit is set, the search only looks for a counterexample.
	ignored uint64

	excusesWaits bool
	isLarger     bool // run the final, larger search even if the version is not the unpatched one
}

// OutlookResult is the result of an [OutlookQuery].
type OutlookResult struct {
	path        counterexample
	isSafe      bool
	isSetupSafe bool      // a stored search has found no failure in the whole setup
	isAbstract  bool      // only the stored search of an abstraction rules a failure out
	spent       condition // if isSafe: a bound of the model that refuses an event in some order from here
	canStall    bool      // if isSafe: a stall is known to be possible all the same
	panicked    *engine.Panic
	endingPanic *engine.Panic // a panic in a function of the scenario's ending, after which the search went on
	labels      map[engine.Event]Label
	after       map[engine.Event]Prospect

	isUnrepeated     bool // isSafe rests only on a stored search, perhaps of an older model; see [Rechecking]
	neededLastSearch bool // only the final, larger search could show isSafe
}

// outlookQueryAt returns the query for a search that tells whether a failure can follow step. hasCounterexample
// says that the run itself leads to a failure from there, so only a shorter path is of interest.
func (ext *ExtendedRun) outlookQueryAt(step int, hasCounterexample bool) OutlookQuery {
	met := ext.propertyMasks().metPropertiesPerStep(ext.Trace.Steps[:step+1])[step]
	return OutlookQuery{
		setup:             ext.Setup,
		from:              node{ext.Trace.Steps[step].State, met},
		hasCounterexample: hasCounterexample,
		excusesWaits:      ext.hasRemedies(),
	}
}

// Search looks for a path to a failure from o's state and, if a failure is possible, gives the next events a
// [Label], such as [PreventsFailure]. If the model panics, the result holds only the failure. The only
// error is that of ctx.
//
// It searches breadth first. If that decides nothing, it replays each suffix of the stored
// counterexamples and of the report's run, and then tries seeded random runs. For the unpatched
// version, a larger search comes last. An event prevents a failure if neither a failing nor an unexpanded
// state can be reached after it.
func (o OutlookQuery) Search(ctx context.Context) (*OutlookResult, error) {
	stored, _ := results.Find(o.setup)
	return o.searchGiven(ctx, stored, true)
}

// searchGiven is like Search, but takes the search result for the whole setup as an argument. usesAbstraction says
// whether a stored proof on an abstraction counts.
func (o OutlookQuery) searchGiven(ctx context.Context, whole explore.Result, usesAbstraction bool) (*OutlookResult, error) {
	seen := &OutlookResult{}
	if panicked := engine.CatchPanic(func() { seen = o.search(ctx, whole, usesAbstraction) }); panicked != nil {
		seen.panicked = panicked
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return seen, nil
}

// hasLastSearch reports whether a larger search follows the random runs.
func (o OutlookQuery) hasLastSearch() bool {
	if o.ignored != 0 {
		return false
	}
	// A patch usually leaves no failure to find, so every step would pay for the larger search in vain.
	return isUnpatched(o.setup) || o.isLarger
}

func (o OutlookQuery) search(ctx context.Context, whole explore.Result, usesAbstraction bool) *OutlookResult {
	f := newExtendedRunWithoutTail(o.setup, replayUncached(o.setup, nil))
	f.excusesWaits = o.excusesWaits
	if len(f.roles) > maxProperties {
		return &OutlookResult{}
	}
	s := newSearch(ctx, f, maxLabelStates)
	q := s.newFailureQuery(o.from, o.ignored)
	q.HasCounterexample = o.hasCounterexample
	isProven := f.isSetupProvenSafe(whole)
	isAbstract := usesAbstraction && f.isAbstractionSafe()
	if !o.hasCounterexample {
		q.KnownRuns = f.likelyFailingRuns(whole)
		if !isProven && !isAbstract {
			q.Runs = maxOutlookRuns
		}
		if q.Runs > 0 && o.hasLastSearch() {
			q.LastStates = maxLastStates
		}
	}
	found, err := explore.FindFailure(ctx, f.Trace.Machine, q)
	seen := &OutlookResult{path: counterexample{events: found.Counterexample, property: found.Property, isShortest: found.IsShortest}}
	defer func() { seen.endingPanic = f.panics.first.Load() }()
	if o.ignored != 0 {
		return seen
	}
	if err != nil || found.Counterexample == nil && !o.hasCounterexample {
		seen.isSetupSafe = isProven || isAbstract
		seen.isSafe = found.IsSafe || seen.isSetupSafe
		if found.IsSafe && !isProven {
			seen.spent = s.boundsBehindSafety(f, o.from, true)
		}
		seen.neededLastSearch = found.IsSafe && found.Runs > 0 // random runs precede only the last search
		seen.canStall = seen.isSafe && f.canStall(s.walker, o.from.state)
		isShownDirectly := isProven || found.IsSafe && !seen.spent.holds
		seen.isAbstract = isAbstract && !isShownDirectly
		return seen
	}
	seen.labels = s.labelNextEvents(f, o.from, found.SafeAfter)
	seen.after = map[engine.Event]Prospect{}
	for prospect, events := range map[Prospect][]int{FailurePossible: found.FailsAfter, FailureImpossible: found.SafeAfter} {
		for _, e := range events {
			seen.after[s.events[e].Event] = prospect
		}
	}
	return seen
}

// newFailureQuery returns a query for a failure that is reachable from a node. Properties whose bit is set in ignored do
// not count.
func (s *search) newFailureQuery(from node, ignored uint64) explore.FailureQuery {
	q := explore.FailureQuery{From: from.state, MaxStates: maxOutlookStates, UsedUp: s.describeExcuse}
	counted := (s.failing | s.progress&^from.met) &^ ignored
	for i := range s.model.roles {
		if counted&(1<<i) != 0 {
			q.Properties = append(q.Properties, i)
		}
	}
	return q
}

// isSetupProvenSafe reports whether the given stored search of the whole setup is complete and
// found no failure. It is false for a draft, which changes too often. If it is true, the caller
// skips the random runs. It still runs its own bounded search, because the stored one may be stale.
func (ext *ExtendedRun) isSetupProvenSafe(stored explore.Result) bool {
	for i, a := range stored.Answers {
		if ext.roles[i] >= failing && a.Verdict != engine.Holds {
			return false
		}
	}
	return stored.Complete && !ext.Setup.Scenario().Draft
}

// isAbstractionSafe reports whether the stored search of the setup's abstraction proves each property
// whose violation is a failure.
func (ext *ExtendedRun) isAbstractionSafe() bool {
	proof, ok := results.FindProof(ext.Setup)
	for i, v := range ext.Trace.Steps[0].Properties {
		ok = ok && (ext.roles[i] < failing || proof.Proves(v.Property))
	}
	return ok
}

// likelyFailingRuns returns at most maxKnownRuns runs that are likely to fail. First come the
// counterexamples of the given stored search of ext's setup. Then come the report's run, and the
// presets of that setup whose Headline names a property.
func (ext *ExtendedRun) likelyFailingRuns(stored explore.Result) (all []engine.Schedule) {
	s := ext.Setup.Scenario()
	for i, a := range stored.Answers {
		if ext.roles[i] >= failing && a.HasSchedule() {
			all = append(all, a.Schedule)
		}
	}
	for _, p := range s.Presets {
		setup, schedule, err := s.Preset(p.Name)
		failsInThisSetup := setup == ext.Setup && p.Headline != ""
		if err == nil && (p.IsReport() || failsInThisSetup) {
			all = append(all, schedule)
		}
	}
	return all[:min(len(all), maxKnownRuns)]
}

// labelNextEvents returns a [Label] for each event at the node from that causes a failure, makes one
// inevitable, or prevents it. A failure must still be possible at that node. safe lists the events
// after which it is impossible.
func (s *search) labelNextEvents(f *ExtendedRun, from node, safe []int) map[engine.Event]Label {
	labels := map[engine.Event]Label{}
	isInevitable := s.checkFailureAvoidable(from, -1) == doomed
	for _, m := range s.successors(from.state, s.allEvents()) {
		to, failing, passes := s.applyMove(from, 0, m)
		switch event := s.events[m.event].Event; {
		case !passes || s.isStuck(to, failing):
			labels[event] = CausesFailure
		case !slices.Contains(safe, m.event):
			if !isInevitable && s.checkFailureAvoidable(to, m.event) == doomed {
				labels[event] = MakesFailureInevitable
			}
		default:
			if label := s.labelSafeEvent(f, to, detour{to, failing, []move{m}}); label != 0 {
				labels[event] = label
			}
		}
	}
	return labels
}

// labelSafeEvent returns the label of an event after which no order fails. d is a detour with only that event. It
// returns no label if that safety may be due to a bound of the model, or to a system that has halted.
func (s *search) labelSafeEvent(f *ExtendedRun, to node, d detour) Label {
	switch spent, halted := f.limitsAfter(s.walker, d.moves[0]); {
	case spent.holds || halted.holds || s.boundsBehindSafety(f, to, false).holds:
		return 0
	case f.Setup.Rejected() == "" && s.tailOutcome(d) == OK:
		return EndsWell
	}
	return PreventsFailure
}

// isStuck reports whether no fair event is enabled at n although a liveness property is unmet, and
// neither a bound nor a fault excuses that. failing is the bit mask of the properties that fail at n.
func (s *search) isStuck(n node, failing uint64) bool {
	isUnmet := failing&s.progress&^n.met != 0
	return isUnmet && len(s.successors(n.state, s.order.After(-1))) == 0 && !s.isExcused(n.state)
}
