package stepview

import (
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// uncheckedRun is what the page says of a run whose status is [analysis.Unchecked].
const uncheckedRun = "There are no properties to check."

// Verdict is the line under the headline.
type Verdict struct {
	Tone     fix.Tone
	Mark     string // a symbol, such as ✓, that repeats the tone
	Key      string // the verdict itself
	More     string // what the rest of the run does
	Step     int    // the step that More is about, or -1
	Shortcut string // the keyboard shortcut that leads to Step, or ""
	HasWhy   bool   // the story explains it
	Next     button // where a reader may want to go
}

func newVerdict(tone fix.Tone, key string) Verdict {
	return Verdict{Tone: tone, Mark: tone.Mark(), Key: key, Step: -1}
}

// recordedRunVerdict returns the verdict on the step shown of a recorded run: what is broken, and
// what the rest of the run does.
func recordedRunVerdict(r *Run) Verdict {
	if r.analysis.Status() == analysis.Unchecked {
		return Verdict{Key: r.addr.Scenario.Title, More: uncheckedRun, Step: -1}
	}
	v, first := agreementVerdict(r), r.firstViolationStep()
	why, broken := r.analysis.ViolationAt(r.addr.Step)
	switch {
	case broken:
		v = newVerdict(fix.Bad, sentences.Headline(why.Reason, why.Title))
		if first < r.addr.Step {
			v.More = sentences.FirstBroke(first)
		}
	case first > r.addr.Step:
		v.More = sentences.BreaksAt(first)
		if v.Tone == fix.Good {
			v.Tone = "" // a run that is going to fail does not look green
		}
	case first >= 0:
		v.Tone, v.More = fix.Warning, sentences.Broke(first)
	case r.trace.Len() > 0:
		v.More = "This run violates no property."
	}
	if first >= 0 && first != r.addr.Step {
		v.Step = first
	}
	return v
}

// agreementVerdict returns a line for under the headline that says whether the replicas agree at
// the step shown.
func agreementVerdict(r *Run) Verdict {
	key, differ := r.timelineBand().Agreement(r.addr.Step, r.Stage().Scene.Outlook)
	if differ {
		return Verdict{Tone: fix.Warning, Mark: "≠", Key: key, Step: -1}
	}
	return newVerdict(fix.Good, key)
}

// noNextEventSentence returns why there is no next event, and what that means for the rules.
func noNextEventSentence(r *Run) string {
	s := r.addr.Scenario
	switch {
	case s.Truncated:
		return sentences.CutHere
	case s.Origin == engine.OriginGraph:
		return sentences.NoSuccessor
	case !s.Origin.CanBranch() && !s.Ends:
		return "The recorded run ends here."
	}
	var titles []string
	for _, v := range r.analysis.Violations(r.addr.Step) {
		if v.Kind == engine.KindEventually {
			titles = append(titles, v.Title)
		}
	}
	return sentences.Nothing(titles)
}

// IsBroken reports whether a promised rule is broken at the step shown.
func (r *Run) IsBroken() bool { return len(r.analysis.Violations(r.addr.Step)) > 0 }

// breaksRule reports whether step n breaks a promised rule that held before. The timeline asks
// that of every step, so it allocates nothing.
func breaksRule(t engine.Trace, n int) bool {
	verdicts := t.Steps[n].Verdicts
	for i := range verdicts {
		if verdicts[i].Defect() && (n == 0 || t.Steps[n-1].Verdicts[i].Outcome != engine.Broken) {
			return true
		}
	}
	return false
}

// firstViolationStep returns the step of the run's first violation, or -1.
func (r *Run) firstViolationStep() int {
	if v, ok := r.analysis.FirstViolation(); ok {
		return v.Step
	}
	return -1
}
