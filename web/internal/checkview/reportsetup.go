package checkview

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/verdicts"
	"interleave/web/internal/results"
)

// ReportSetup is what is known of the setup of a report's own run. The zero value shows nothing.
type ReportSetup struct {
	isJudged bool      // the patch is judged in this setup, so there is nothing to add
	findings []finding // as shipped, and with the patch
}

// finding is the result of a complete search or of random runs, in a sentence.
type finding struct {
	fix.Sign
	setup       engine.Setup
	example     engine.Schedule // that breaks a rule, or nil
	isSimulated bool
	isEarlier   bool
}

// NewReportSetup words the newest results of a report's own setup.
func NewReportSetup(rs *results.Results, sc *engine.Scenario) (r ReportSetup) {
	setups := verdicts.ReportSetups(sc)
	if len(setups) == 2 && setups[1] == PatchedSetup(sc) {
		return ReportSetup{isJudged: true}
	}
	for i, setup := range setups {
		known := rs.SearchStatus(setup)
		if !known.Stage.HasResult() || known.Result.Ended != explore.Exhausted {
			known = rs.SimulationStatus(setup)
		}
		if !known.Stage.HasResult() || known.Result.Failure != nil {
			continue
		}
		f := newFinding(setup, known.Result, [...]string{"As shipped", "With the patch"}[i])
		f.isEarlier = known.Stage == results.Stale
		r.findings = append(r.findings, f)
	}
	return r
}

// newFinding words a result. Only a complete search gets a tick.
func newFinding(setup engine.Setup, r explore.Result, version string) finding {
	a, fails := worstFailure(setup, r)
	f := finding{Sign: fix.Sign{Mark: "✕", Tone: fix.Bad}, setup: setup, example: a.Schedule, isSimulated: r.Simulation != nil}
	switch {
	case fails && f.isSimulated:
		f.Says = fmt.Sprintf("%s, this rule breaks in %s: “%s”.", version, shareOfRuns(r, a), a.Title)
	case fails:
		f.Says = fmt.Sprintf("%s, a search finds that this rule fails: “%s”.", version, a.Title)
	case f.isSimulated:
		f.Sign = fix.Sign{Mark: "?", Tone: fix.Neutral, Says: fmt.Sprintf("%s, no rule breaks in %s.", version, explore.RandomRuns(r.Simulation.Runs))}
	default:
		f.Sign = fix.Sign{Mark: "✓", Tone: fix.Good, Says: fmt.Sprintf("%s, every rule holds in all %s.", version, explore.States(r.States))}
	}
	return f
}

// shareOfRuns says how many random runs decide a rule: "143 of 20,000 random runs". It counts them,
// because a percentage would be read as a probability.
func shareOfRuns(r explore.Result, a explore.Answer) string {
	count := "none"
	if a.Runs > 0 {
		count = explore.Number(a.Runs)
	}
	return count + " of " + explore.RandomRuns(r.Simulation.Runs)
}

// worstFailure returns the failed rule that says most: a promised one before others, one about harm
// before one about a cause, and then the one by which the patch is judged.
func worstFailure(setup engine.Setup, r explore.Result) (explore.Answer, bool) {
	failed := slices.DeleteFunc(slices.Clone(r.Answers), func(a explore.Answer) bool { return !a.Failed() })
	if len(failed) == 0 {
		return explore.Answer{}, false
	}
	sc := setup.Scenario()
	var rules []engine.RuleEnding
	if sc.Ending != nil {
		rules = sc.Ending(setup).Rules
	}
	rank := func(a explore.Answer) int {
		switch {
		case a.Unpromised:
			return 3
		case slices.ContainsFunc(rules, func(rule engine.RuleEnding) bool { return rule.Name == a.Name && rule.IsCause }):
			return 2
		case a.Name != sc.FixRule:
			return 1
		}
		return 0
	}
	return slices.MinFunc(failed, func(a, b explore.Answer) int { return rank(a) - rank(b) }), true
}

func (r ReportSetup) hasSimulation() bool {
	return slices.ContainsFunc(r.findings, func(f finding) bool { return f.isSimulated })
}

func (r ReportSetup) hasSearch() bool {
	return slices.ContainsFunc(r.findings, func(f finding) bool { return !f.isSimulated })
}

func (r ReportSetup) isEarlier() bool {
	return slices.ContainsFunc(r.findings, func(f finding) bool { return f.isEarlier })
}
