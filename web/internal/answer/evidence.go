package answer

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/internal/compared"
)

const notChecked = "no search has ended yet"

// judge weighs the entries of a plan against the results of one moment.
type judge struct {
	*plan
	fix.Judgement
	found fix.Found // a complete search, or else random runs
}

// outcome is what is known of a rule in a setup. Its method is empty if nothing is.
type outcome struct {
	explore.Answer
	method Method
}

func (j judge) outcome(setup engine.Setup, rule string) outcome {
	r, isKnown := j.found(setup)
	a, hasRule := r.Answer(rule)
	switch {
	case !isKnown || !hasRule || a.Inapplicable != "":
		return outcome{}
	case r.Simulation != nil:
		return outcome{a, RandomRuns}
	case a.Verdict == engine.Unknown:
		return outcome{}
	}
	return outcome{a, Search}
}

func (o outcome) fails() bool { return o.method != "" && o.Failed() }

// isProven reports whether the rule holds in all states.
func (o outcome) isProven() bool { return o.method == Search && !o.Failed() }

// point returns an entry with its evidence.
func (j judge) point(e replayed) Point {
	p := Point{Topic: e.topic, Says: e.says, Run: e.run, Claims: e.claims, Doubt: e.mistake}
	switch {
	case p.Doubt != "":
	case e.topic == Fixes:
		p.Doubt = j.supportFix(&p, e)
	default:
		p.Doubt = cmp.Or(j.supportHarm(&p, e), j.misplacement(e))
	}
	if p.Doubt != "" {
		p.Method, p.Real, p.Missed = "", nil, nil
	}
	for _, r := range p.Real {
		if r.Change != "" {
			p.Says += " (on " + r.Build + ": " + r.Change + ")"
		}
	}
	return p
}

// supportFix adds the evidence that a rule breaks without the patch and not with it. It returns
// what speaks against that, or "".
func (j judge) supportFix(p *Point, e replayed) string {
	with, without := j.outcome(e.setup, e.rule), j.outcome(withoutPatch(e.setup), e.rule)
	if !p.HasRun() && without.fails() && without.Found() {
		p.Run = address.Of(j.scenario, e.setup, without.Schedule)
	}
	if p.Method = with.method; p.Method == "" && e.search == "" && e.setup.Name() == "" {
		p.Method = Replay // nobody searches that setup
	}
	if e.isRerun {
		p.Real = j.realFixes(e.preset)
	} else {
		p.Real, p.Missed = j.realRuns(e.preset)
	}
	switch {
	case e.setup != withPatch(e.setup):
		return "its setup lacks the patch"
	case e.breaks || with.fails():
		return "the rule breaks with the patch"
	case p.Method == "" || without.method == "" && !e.breaksPlain:
		return notChecked
	case !without.fails() && !e.breaksPlain:
		return "the rule holds without the patch, too"
	}
	return ""
}

// supportHarm adds the evidence for a broken rule or a cost. It returns what speaks against it, or "".
func (j judge) supportHarm(p *Point, e replayed) string {
	seen := j.outcome(e.setup, e.rule)
	limit, isLimit := j.limit(e.preset)
	isCost := e.isCost || isLimit && limit.Origin == fix.Cost
	p.Method = Replay
	if seen.fails() && !isCost {
		p.Method = seen.method
	}
	if !p.HasRun() && seen.fails() && seen.Found() {
		p.Run = address.Of(j.scenario, e.setup, seen.Schedule)
	}
	recordedAs := e.preset
	if _, _, err := j.scenario.Preset(e.search); e.preset == "" && err != nil {
		recordedAs = e.search // a recording may be listed by its declared setup, unless a preset has that name
	}
	p.Real, p.Missed = j.realRuns(recordedAs)
	switch {
	case e.cell != "" && !e.isCost:
		return "the patch does not change " + e.cell + " there"
	case e.preset != "" && !e.breaks && !isLimit && !isCost:
		return "its run does not break the rule"
	case e.preset == "" && seen.method == "":
		return notChecked
	case e.preset == "" && !seen.fails():
		return "the rule holds"
	case e.unlike != "" && !j.outcome(e.safe, e.rule).isProven():
		return "no search shows that the rule holds in " + e.unlike
	}
	return ""
}

// misplacement says why harm belongs to another line than its author has chosen, or returns "".
func (j judge) misplacement(e replayed) string {
	limit, isLimit := j.limit(e.preset)
	isAdded := e.isCost || j.outcome(withoutPatch(e.setup), e.rule).isProven()
	if isLimit {
		isAdded = limit.Origin.IsAdded()
	}
	switch {
	case (e.topic == Leaves || e.topic == Worsens) && e.setup == withoutPatch(e.setup):
		return "its setup lacks the patch"
	case e.topic == Leaves && isAdded:
		return "the patch adds it"
	case e.topic == Worsens && !isAdded:
		return "nothing shows that the patch adds it"
	case e.topic == Finds && isLimit && !limit.Ours:
		return "it is no finding of the model"
	}
	return ""
}

// realRuns returns the runs in which a real build did what a preset shows, and those in which it did not.
func (j judge) realRuns(preset string) (shown, missed []compared.Run) {
	for _, r := range j.compared.Of(preset) {
		if r.Reproduced {
			shown = append(shown, r)
		} else if !r.Fixed {
			missed = append(missed, r)
		}
	}
	return shown, missed
}

// realFixes returns the runs of a preset that the patch made harmless, on a build that has its bug.
func (j judge) realFixes(preset string) []compared.Run {
	bugs, _ := j.realRuns(preset)
	return slices.DeleteFunc(j.compared.Of(preset), func(r compared.Run) bool {
		return !r.Fixed || !slices.ContainsFunc(bugs, func(bug compared.Run) bool { return bug.Build == r.Build })
	})
}

// limit returns the known limit that a preset shows.
func (j judge) limit(preset string) (fix.Open, bool) {
	if i := slices.IndexFunc(j.Open, func(o fix.Open) bool { return o.Preset == preset }); i >= 0 && preset != "" {
		return j.Open[i], true
	}
	return fix.Open{}, false
}
