package match

import (
	"cmp"
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/symptom"
)

// Setups returns the setups that are searched when none is named: the declared ones, then those of
// the presets.
func Setups(s *engine.Scenario) []engine.Setup {
	var all []engine.Setup
	add := func(u engine.Setup, ok bool) {
		if ok && !slices.Contains(all, u) {
			all = append(all, u)
		}
	}
	for _, n := range s.Setups {
		add(s.Named(n.Name))
	}
	for _, p := range s.Presets {
		u, _, err := s.Preset(p.Name)
		add(u, err == nil)
	}
	return all
}

// Found holds what a search of several setups has found.
type Found struct {
	Result       // the best result; ties go to setups with unpatched versions, then to the first
	Searched int // the number of setups that were searched, at least in part
	Open     int // setups in which a better schedule is possible: their search was cut, or did not begin
	// Diagnosis says whether the lines show the bug. It has no Answer if the verdict is Unknown.
	Diagnosis symptom.Diagnosis
	// LacksLogs says that the answer is maybe because a log is absent or could not be read.
	LacksLogs bool
	// FallsShort says that the answer is maybe because the logs are of too few nodes, or lack a level. Unlike
	// LacksLogs, the known lines alone show that.
	FallsShort bool
}

// FitStatus says whether a search has found a run.
type FitStatus string

// The verdicts.
const (
	Fits        FitStatus = "fits"    // perhaps with lines set aside
	NothingFits FitStatus = "none"    // no line is known, or no run explains a line of the failure
	Unknown     FitStatus = "unknown" // the search was stopped before a run was found
)

// Verdict says whether a schedule fits.
func (f Found) Verdict() FitStatus {
	switch {
	case f.Fit != nil:
		return Fits
	case f.Open > 0:
		return Unknown
	}
	return NothingFits
}

// The setups compete in rounds. Each round searches only the best setups of the round before, with a wider beam.
const (
	firstEffort = 300 // places that the search of a setup expands in the first round
	growth      = 4   // each round multiplies the effort by this, and divides the number of setups by it
	rounds      = 4
)

// A setupContest finds the setup whose run explains the logs best.
type setupContest struct {
	*Lines
	limits  Limits
	entries []*contestant
	leader  *contestant
	best    *search // of the leader
}

// contestant is a setup in a contest.
type contestant struct {
	setup     engine.Setup
	order     int // of two equally good ones, the lower wins
	knownRuns []engine.Schedule
	cost, cut int32 // from its last search: the best cost found, and the least cost left unexpanded
	searched  bool
}

// Best returns the diagnosis of the lines, and the run that fits them best in any of the setups. It avoids setups
// with more nodes than the logs show and the default setup has. Such a setup wins only if it explains more of the
// lines on which the answer rests. Best returns soon after ctx is done.
func (l *Lines) Best(ctx context.Context, setups []engine.Setup, limits Limits) Found {
	if len(l.records) == 0 { // the empty run would fit any such log
		return Found{Result: Result{Setup: setups[0]}, Diagnosis: l.diagnosis, LacksLogs: l.lacksLogs, FallsShort: l.fallsShort}
	}
	f := l.findBestSetup(ctx, setups, limits)
	if most := l.countUnseenNodes(l.scenario.Default()); f.Fit != nil && l.countUnseenNodes(f.Setup) > most {
		if lean := slices.DeleteFunc(slices.Clone(setups), func(u engine.Setup) bool { return l.countUnseenNodes(u) > most }); len(lean) > 0 {
			if other := l.findBestSetup(ctx, lean, limits); other.unexplainedCost() <= f.unexplainedCost() {
				other.Searched = f.Searched
				f = other
			}
		}
	}
	if f.Fit != nil {
		f.Fit.Unlogged = l.unloggedNodeTitles(f.Setup, f.Fit)
	}
	return f
}

// unexplainedCost returns the cost of the lines on which the answer rests, and which the run sets
// aside.
func (f Found) unexplainedCost() (cost int32) {
	if f.Fit == nil {
		return never
	}
	for _, l := range f.Fit.SetAside {
		if l.cost > asideCost {
			cost += l.cost
		}
	}
	return cost
}

// findBestSetup returns the best run of some setups.
func (l *Lines) findBestSetup(ctx context.Context, setups []engine.Setup, limits Limits) Found {
	c := &setupContest{Lines: l, limits: limits, entries: l.newContestants(setups)}
	field := c.entries
	effort := firstEffort
	for range rounds {
		for _, e := range field {
			if c.best == nil || ctx.Err() == nil && c.canImprove(e) {
				c.searchSetup(ctx, e, effort)
			}
		}
		most := (len(field) + growth - 1) / growth
		field = slices.DeleteFunc(slices.Clone(c.entries), func(e *contestant) bool { return !c.canImprove(e) })
		slices.SortStableFunc(field, func(a, b *contestant) int { return cmp.Compare(a.cost, b.cost) })
		field = field[:min(most, len(field))]
		effort *= growth
	}
	open := 0
	if c.best.cost >= failureCost {
		open = c.findRunWithFailureLines(ctx)
	}
	return c.buildResult(ctx, open)
}

// newContestants returns a contestant for each setup. The setups in which all components are unpatched come first.
func (l *Lines) newContestants(setups []engine.Setup) []*contestant {
	var unpatched, others []*contestant
	for _, u := range setups {
		e := &contestant{setup: u, cost: never}
		for _, p := range l.scenario.Presets {
			if setup, schedule, err := l.scenario.Preset(p.Name); err == nil && setup == u {
				e.knownRuns = append(e.knownRuns, schedule)
			}
		}
		if slices.ContainsFunc(l.scenario.Switches, func(sw engine.Switch) bool { return sw.Version && u.Get(sw.Key) != sw.Choices[0].Key }) {
			others = append(others, e)
		} else {
			unpatched = append(unpatched, e)
		}
	}
	all := append(unpatched, others...)
	for i, e := range all {
		e.order = i
	}
	return all
}

// canImprove reports whether a wider search of a setup can find a better run, or more of the best
// ones.
func (c *setupContest) canImprove(e *contestant) bool { return c.wouldBeBestRun(e, e.cut) }

// wouldBeBestRun reports whether a run of a setup with a cost would take the lead.
func (c *setupContest) wouldBeBestRun(e *contestant, cost int32) bool {
	return cost < c.best.cost || cost == c.best.cost && e.order <= c.leader.order
}

// searchSetup searches one setup with the given effort, and makes it the leader if its run is the
// best so far.
func (c *setupContest) searchSetup(ctx context.Context, e *contestant, effort int) {
	ceiling := int32(never)
	if c.best != nil {
		ceiling = c.best.cost
	}
	s := c.newSearch(e.setup, ceiling)
	for _, schedule := range e.knownRuns {
		s.states.addKnownRun(schedule)
	}
	s.runBeamSearch(ctx, effort, c.limits)
	e.cost = s.cost
	e.cut = s.cheapestUnexpanded
	e.searched = true
	if c.best == nil || c.wouldBeBestRun(e, s.cost) {
		c.leader = e
		c.best = s
	}
}

// findRunWithFailureLines looks for any run that writes the lines of the failure, and aligns the
// logs along it. Without such a run it returns how many setups may still have one.
func (c *setupContest) findRunWithFailureLines(ctx context.Context) (open int) {
	lines := c.onlyFailureLines()
	left := c.limits.States
	field := slices.DeleteFunc(slices.Clone(c.entries), func(e *contestant) bool { return e.cut >= failureCost })
	for effort := firstEffort; len(field) > 0; effort *= growth {
		for _, e := range slices.Clone(field) {
			if left <= 0 || ctx.Err() != nil {
				return len(field)
			}
			s := lines.newSearch(e.setup, 0)
			s.missingLineCost = 0
			s.runBeamSearch(ctx, effort, c.limits)
			left -= s.expanded + 1
			if s.cost == 0 {
				e.knownRuns = []engine.Schedule{s.scheduleOfPath(s.pathTo(s.ends[0]))}
				c.searchSetup(ctx, e, firstEffort*growth)
				return len(field)
			}
			if s.isComplete() {
				field = slices.DeleteFunc(field, func(other *contestant) bool { return other == e })
			}
		}
	}
	return 0
}

// buildResult returns the result of the contest. open is the number of setups that may explain the
// failure, if the best run does not.
func (c *setupContest) buildResult(ctx context.Context, open int) Found {
	s := c.best
	f := Found{
		Result:     Result{Setup: s.setup, States: len(s.states.states), Places: len(s.visits)},
		Diagnosis:  c.diagnosis,
		LacksLogs:  c.lacksLogs,
		FallsShort: c.fallsShort,
	}
	for _, e := range c.entries {
		if e.searched {
			f.Searched++
		}
		if e.cut < s.cost {
			f.Open++
		}
	}
	if !s.isComplete() {
		f.Limit = s.bound
	}
	if ctx.Err() != nil && (f.Open > 0 || f.Limit != NoLimit) {
		f.Limit = TimeLimit
	}
	fit := s.bestFit()
	unexplained := s.cost >= failureCost
	switch {
	case unexplained && open == 0:
		f.Open = 0
		f.Limit = NoLimit
		f.Stops = s.unexplainedFailureLines(fit, "no run with these settings writes such a line")
	case unexplained && c.diagnosis.Answer == symptom.Bug, f.Limit == TimeLimit && len(fit.Schedule) == 0:
		f.Open = max(f.Open, 1)
		f.Limit = cmp.Or(f.Limit, PlaceLimit)
		f.Stops = s.unexplainedFailureLines(fit, "the search was stopped before it found a run that writes it")
		f.Diagnosis = symptom.Diagnosis{}
	default:
		f.Fit = fit
		if fit.Fewest {
			f.Least = fit.Missing
		}
	}
	return f
}
