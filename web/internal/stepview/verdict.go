package stepview

import (
	"cmp"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// uncheckedRun is what the page says of a run whose status is [analysis.Unchecked].
const uncheckedRun = "There are no rules to check."

// Verdict is the line under the headline.
type Verdict struct {
	Tone     fix.Tone
	Mark     string           // a sign beside the colour
	Key      string           // the verdict itself
	Hint     string           // what a reader can do about a violation
	More     string           // what the rest of the run does
	Patch    *PatchComparison // what the same schedule does with other versions; nil: nothing is broken
	Step     int              // that More is about; -1: none
	Shortcut string           // the key that leads there; empty: that of a broken rule
}

func newVerdict(tone fix.Tone, key string) Verdict {
	return Verdict{Tone: tone, Mark: tone.Mark(), Key: key, Step: -1}
}

// ruleVerdict says what is broken at the step shown, or that nothing is, and what the rest of the
// run does.
func (u *Run) ruleVerdict() Verdict {
	if u.analysis.Status() == analysis.Unchecked {
		return Verdict{Key: u.a.Scenario.Title, More: uncheckedRun, Step: -1}
	}
	v, first := u.replicaVerdict(), u.firstViolationStep()
	why, broken := u.analysis.ViolationAt(u.a.Step)
	switch {
	case broken:
		v = newVerdict(fix.Bad, sentences.Headline(why.Reason, why.Title))
		v.Hint, v.Patch = u.missingPatchSentence(), u.compareWithPatch(why.Verdict)
		if first < u.a.Step {
			v.More = sentences.FirstBroke(first)
		}
	case first > u.a.Step:
		v.More = sentences.BreaksAt(first)
		if v.Tone == fix.Good {
			v.Tone = "" // a run that is going to fail does not look green
		}
	case first >= 0:
		v.Tone, v.More = fix.Warning, sentences.Broke(first)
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
		return Verdict{Tone: fix.Warning, Mark: "≠", Key: key, Step: -1}
	}
	return newVerdict(fix.Good, key)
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
		if verdicts[i].Defect() && (n == 0 || u.trace.Steps[n-1].Verdicts[i].Outcome != engine.Broken) {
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
