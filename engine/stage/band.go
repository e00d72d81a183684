package stage

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// TimelineWidth is the width of the band's drawing, which the browser stretches.
const TimelineWidth = 1000

// mood is what the band says of a step. It is also a class.
type mood string

const (
	moodUnknown mood = ""
	moodAgree   mood = "agree" // or, without replicas to compare: no rule is broken
	moodDiffer  mood = "differ"
	moodBroken  mood = "broken"
)

// stretch is consecutive steps with the same mood.
type stretch struct {
	mood        mood
	first, last int
}

// Band says for each step of a run whether the replicas agree, they differ, or a rule is broken.
type Band struct {
	trace     engine.Trace
	stretches []stretch
}

// NewBand judges each step of a run. Without rules or replicas, a step is never called good.
func NewBand(s *engine.Scenario, t engine.Trace) *Band {
	isChecked := t.ComparesReplicas() || analysis.IsChecked(s, t)
	b := &Band{trace: t}
	for n := range t.Steps {
		m := moodUnknown
		switch {
		case t.Steps[n].HasDefect():
			m = moodBroken
		case t.ReplicasDiffer(n):
			m = moodDiffer
		case isChecked:
			m = moodAgree
		}
		if end := len(b.stretches) - 1; end >= 0 && b.stretches[end].mood == m {
			b.stretches[end].last = n
		} else {
			b.stretches = append(b.stretches, stretch{m, n, n})
		}
	}
	return b
}

// Label names what the band shows. It is empty if the band is.
func (b *Band) Label() string {
	switch {
	case b.trace.ComparesReplicas():
		return "in sync?"
	case slices.ContainsFunc(b.stretches, func(s stretch) bool { return s.mood != moodUnknown }):
		return "rules"
	}
	return ""
}

// X returns the position of a step in the band.
func (b *Band) X(step int) int { return b.halfStepX(2 * step) }

func (b *Band) halfStepX(halves int) int {
	return min(max(0, halves*TimelineWidth/max(1, 2*b.trace.Len())), TimelineWidth)
}

// path returns all stretches of a mood as one path, so that a long run takes few bytes.
func (b *Band) path(m mood) string {
	var path []byte
	for _, s := range b.stretches {
		left, right := b.halfStepX(2*s.first-1), b.halfStepX(2*s.last+1)
		if m == moodBroken {
			left = min(left, right-2) // one step of a long run must stay visible
		}
		if s.mood == m && right > left {
			path = fmt.Appendf(path, "M%d 5H%d", left, right)
		}
	}
	return string(path)
}

// summary returns the beginning of the band in words.
func (b *Band) summary() string {
	const maxStretches = 8
	words := map[mood]string{moodUnknown: "nothing is checked", moodAgree: "no rule is broken", moodDiffer: "the replicas differ", moodBroken: "a rule is broken"}
	if b.trace.ComparesReplicas() {
		words[moodAgree] = "the replicas agree"
	}
	summary := ""
	for i, s := range b.stretches {
		if i == maxStretches {
			return summary + "And so on."
		}
		summary += fmt.Sprintf("From step %d %s. ", s.first, words[s.mood])
	}
	return summary
}

// Agreement returns the verdict on a step that breaks no rule, with the outlook of its scene.
func (b *Band) Agreement(step int, outlook string) (verdict string, differ bool) {
	hasDiffered := slices.ContainsFunc(b.stretches, func(s stretch) bool { return s.mood != moodAgree && s.first < step })
	switch differ = b.trace.ReplicasDiffer(step); {
	case !b.trace.ComparesReplicas():
		verdict = "No rule is broken at this step"
	case differ && HasWork(b.trace, step):
		verdict = "The replicas differ for now"
	case differ:
		verdict = "The replicas differ"
	case hasDiffered:
		verdict = "The replicas agree again"
	default:
		verdict = "The replicas agree"
	}
	switch {
	case outlook != "":
		return verdict + ". " + outlook, differ
	case differ:
		return verdict + ": " + b.trace.ReplicaDifference(step) + ".", differ
	}
	return verdict + ".", differ
}

// HasWork reports whether a fair event would change the state at a step. An event in which the
// model fails does not count.
func HasWork(t engine.Trace, step int) bool {
	state := t.Steps[step].State
	return slices.ContainsFunc(engine.Fair(t.Machine.Events()), func(event int) (changes bool) {
		_ = engine.Contain(func() { // whoever takes that event reports the failure
			next, _, _ := t.Machine.Step(state, event)
			changes = next != state
		})
		return changes
	})
}
