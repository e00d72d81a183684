package stepview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
)

// uncheckedRun is what the page says of a run whose status is [analysis.Unchecked].
const uncheckedRun = "There are no rules to check."

// Verdict is the line under the headline.
type Verdict struct {
	Tone     string           // "bad", "warn" or "ok"
	Mark     string           // a sign beside the colour
	Key      string           // the verdict itself
	Hint     string           // what a reader can do about a violation
	More     string           // what the rest of the run does
	Patch    *PatchComparison // what the same schedule does with other versions; nil: nothing is broken
	Step     int              // that More is about; -1: none
	Shortcut string           // the key that leads there; empty: that of a broken rule
}

// Verdict says what is broken at the step shown, or that nothing is, and what the rest of the run
// does. Of two runs it says where they differ.
func (u *Run) Verdict() Verdict {
	s, first := u.a.Scenario, u.firstViolationStep()
	switch {
	case u.other != nil:
		return u.difference()
	case s.Origin == engine.OriginGraph:
		return u.graphVerdict()
	case u.analysis.Status() == analysis.Unchecked:
		return Verdict{Key: s.Title, More: uncheckedRun, Step: -1}
	}
	v := u.replicaVerdict()
	why, broken := u.analysis.ViolationAt(u.a.Step)
	switch {
	case broken:
		v = Verdict{Tone: "bad", Mark: "✕", Key: sentences.Headline(why.Reason, why.Title), Hint: u.missingPatchSentence(), Patch: u.compareWithPatch(why.Verdict), Step: -1}
		if first < u.a.Step {
			v.More = sentences.FirstBroke(first)
		}
	case first > u.a.Step:
		v.More = sentences.BreaksAt(first)
		if v.Tone == "ok" {
			v.Tone = "" // a run that is going to fail does not look green
		}
	case first >= 0:
		v.Tone, v.More = "warn", sentences.Broke(first)
	case u.trace.Len() > 0:
		v.More = u.cleanSentence()
	}
	if first >= 0 && first != u.a.Step {
		v.Step = first
	}
	return v
}

// replicaVerdict says whether the replicas agree at a step that breaks no rule.
func (u *Run) replicaVerdict() Verdict {
	key, differ := u.band().Agreement(u.a.Step, u.Stage().Scene.Outlook)
	if differ {
		return Verdict{Tone: "warn", Mark: "≠", Key: key, Step: -1}
	}
	return Verdict{Tone: "ok", Mark: "✓", Key: key, Step: -1}
}

// cleanSentence describes a run that breaks no rule: what its preset is about, and what the same run
// does as shipped.
func (u *Run) cleanSentence() string {
	p := u.preset()
	start, _ := u.places.Preset(u.a.Scenario, p.Name)
	if p.Title != "" && start.Step == u.a.Step && start.Setup == u.setup && len(start.Schedule) == u.trace.Len() { // or else it is about another state
		return strings.TrimSpace(u.capitalize(sentences.Title(p.Title)) + " " + u.baselineSentence())
	}
	return cmp.Or(u.baselineSentence(), sentences.BreaksNone)
}

// preset is the one that the address names; without one it is empty.
func (u *Run) preset() engine.Preset {
	for _, p := range u.a.Scenario.Presets {
		if p.Name == u.a.Preset {
			return p
		}
	}
	return engine.Preset{}
}

// graphVerdict returns the headline for a state graph. It never says that all is well, because
// only the checker's finding is known.
func (u *Run) graphVerdict() Verdict {
	if v, ok := u.analysis.ViolationAt(u.a.Step); ok {
		return Verdict{Tone: "bad", Mark: "✕", Key: v.Reason + ".", Step: -1}
	}
	v := Verdict{Key: sentences.Choose, More: sentences.Judged(u.a.Scenario.Graph), Step: u.firstViolationStep()}
	if can, _ := u.trace.Next(u.a.Step); len(can) == 0 {
		v.Key, v.More = u.endSentence(), ""
	}
	switch {
	case v.Step > u.a.Step:
		v.Tone, v.Mark, v.More = "warn", "▲", sentences.BreaksAt(v.Step)
	case v.Step >= 0:
		v.Tone, v.Mark, v.More = "warn", "▲", sentences.Broke(v.Step)
	}
	return v
}

// endSentence says why there is no next event, and what that means for the rules.
func (u *Run) endSentence() string {
	s := u.a.Scenario
	switch {
	case s.Truncated:
		return sentences.CutHere
	case s.Origin == engine.OriginGraph:
		return sentences.NoSuccessor
	case !s.Origin.CanBranch() && !s.Ends:
		return "The recorded run ends here."
	}
	var titles []string
	for _, v := range u.analysis.Violations(u.a.Step) {
		if v.Kind == engine.KindEventually {
			titles = append(titles, v.Title)
		}
	}
	return sentences.Nothing(titles)
}

// IsBroken reports whether something that is promised does not hold at the step
// shown.
func (u *Run) IsBroken() bool { return len(u.analysis.Violations(u.a.Step)) > 0 }

// breaksRule reports whether step n breaks a promised rule that held before. The timeline asks
// that of every step, so it allocates nothing.
func (u *Run) breaksRule(n int) bool {
	verdicts := u.trace.Steps[n].Verdicts
	for i := range verdicts {
		if v := &verdicts[i]; v.Outcome == engine.Broken && !v.Unpromised && (n == 0 || u.trace.Steps[n-1].Verdicts[i].Outcome != engine.Broken) {
			return true
		}
	}
	return false
}

// firstViolationStep returns the step of the run's first violation, or -1.
func (u *Run) firstViolationStep() int {
	if v, ok := u.analysis.FirstViolation(); ok {
		return v.Step
	}
	return -1
}

// rule is a property at the step shown, as the list of rules has it.
type rule struct {
	Tone, Mark, Word string
	Reason           string
	When             string // "broken first at step 15"
	Step             int    // to which that leads; -1: nowhere
	Never            string // address of a run that never comes to it; empty: none is known
}

var outcomes = map[engine.Outcome]rule{
	engine.Holds:      {Mark: "✓", Tone: "o", Word: "holds"},
	engine.Broken:     {Mark: "✕", Tone: "x", Word: "broken"},
	engine.Reached:    {Mark: "✓", Tone: "o", Word: "reached", When: "it has happened"},
	engine.NotReached: {Mark: "·", Tone: "q", Word: "not reached yet", When: "it has not happened yet"},
	engine.Unknown:    {Mark: "?", Tone: "q", Word: "unknown while stepping"},
}

// rule says how things stand with a property, the i-th of the setup.
func (u *Run) rule(i int) rule {
	v := u.trace.Steps[u.a.Step].Verdicts[i]
	r := outcomes[v.Outcome]
	r.Step = -1
	if v.Kind == engine.KindReachable {
		return r
	}
	r.Reason = v.Reason
	if v.Unpromised && v.Outcome == engine.Broken {
		r.Mark, r.Tone, r.Word, r.When = "○", "q", "false, and nobody expects it to be true", "False here, and nobody expects it to be true."
		return r
	}
	if v.Kind == engine.KindEventually && v.Outcome != engine.Broken {
		u.addLivenessResult(v.Property, &r)
	}
	switch n := u.firstBroken(i); {
	case n < 0:
	case n == u.a.Step:
		r.When = "broken by this step"
	case n < u.a.Step:
		r.When, r.Step = fmt.Sprintf("◂ first broken at step %d", n), n
	default:
		r.When, r.Step = fmt.Sprintf("first broken at step %d ▸", n), n
	}
	return r
}

// firstBroken returns the first step at which rule i is broken, or -1.
func (u *Run) firstBroken(i int) int {
	if !u.a.Scenario.Origin.CanBranch() { // a trace has one rule, and may be very long
		return u.firstViolationStep()
	}
	return slices.IndexFunc(u.trace.Steps, func(s engine.Step) bool { return s.Verdicts[i].Outcome == engine.Broken })
}

// addLivenessResult adds what a search of this setup has found about a property that no single schedule
// decides. Other schedules may meet it where one does not. In a challenge it adds nothing.
func (u *Run) addLivenessResult(property string, r *rule) {
	r.Reason = sentences.Capitalize(sentences.OnlySearch) + "."
	if u.lookupResult == nil || u.a.Play.Name != "" {
		return
	}
	found, _ := u.lookupResult(u.setup)
	switch a, _ := found.Answer(property); a.Verdict {
	case engine.Holds:
		*r = outcomes[engine.Holds]
		r.Step, r.When = -1, withProvenance(found, found.Sentence(a))
	case engine.Broken:
		r.Reason = withProvenance(found, sentences.Capitalize(sentences.NotAlways))
		r.Never = u.places.Href(address.Of(u.a.Scenario, u.setup, a.Schedule).At(0))
	}
}
