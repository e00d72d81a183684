package stepview

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// timelineWidth is the width of the timeline's drawings, which the browser stretches.
const timelineWidth = 1000

// maxLanes is the number of components up to which each has its own line in the timeline.
const maxLanes = 4

// mood is what the band under the timeline says of a step. It is also a class.
type mood string

const (
	moodUnknown mood = ""
	moodAgree   mood = "agree" // or, without replicas to compare: no rule is broken
	moodDiffer  mood = "differ"
	moodBroken  mood = "broken"
)

func (u *Run) moodAt(n int) mood {
	switch {
	case slices.ContainsFunc(u.trace.Steps[n].Verdicts, engine.Verdict.Defect):
		return moodBroken
	case u.trace.ReplicasDiffer(n):
		return moodDiffer
	case u.trace.ComparesReplicas() || u.isChecked():
		return moodAgree
	}
	return moodUnknown
}

// stretch is consecutive steps with the same mood.
type stretch struct {
	mood        mood
	first, last int
}

// band returns the moods of the whole run.
func (u *Run) band() []stretch {
	if u.stretches != nil {
		return u.stretches
	}
	for n := range u.trace.Steps {
		if m, end := u.moodAt(n), len(u.stretches)-1; end >= 0 && u.stretches[end].mood == m {
			u.stretches[end].last = n
		} else {
			u.stretches = append(u.stretches, stretch{m, n, n})
		}
	}
	return u.stretches
}

// bandPaths returns one path for each mood, so that a long run takes few bytes.
func (u *Run) bandPaths() map[mood]string {
	paths := map[mood][]byte{}
	for _, s := range u.band() {
		left, right := u.timelineX(2*s.first-1), u.timelineX(2*s.last+1)
		if u.trace.Len() == 0 {
			right = timelineWidth
		}
		if s.mood == moodBroken {
			left = min(left, right-2) // one step of a long run must stay visible
		}
		if right > left {
			paths[s.mood] = fmt.Appendf(paths[s.mood], "M%d 5H%d", left, right)
		}
	}
	return map[mood]string{moodAgree: string(paths[moodAgree]), moodDiffer: string(paths[moodDiffer]), moodBroken: string(paths[moodBroken])}
}

// timelineX returns the position of a point in the run, given in half steps.
func (u *Run) timelineX(halfSteps int) int {
	return min(max(0, halfSteps*timelineWidth/max(1, 2*u.trace.Len())), timelineWidth)
}

// bandLabel names what the band shows.
func (p Page) bandLabel(u *Run) string {
	switch {
	case p.other != nil && u == p.other:
		return "right"
	case p.other != nil:
		return "left"
	case u.trace.ComparesReplicas():
		return "in sync?"
	case u.isChecked() || u.firstViolationStep() >= 0:
		return "rules"
	}
	return ""
}

// bandSummary returns the beginning of the band in words.
func (u *Run) bandSummary() string {
	const maxStretches = 8
	words := map[mood]string{moodUnknown: "not checked", moodAgree: "no rule is broken", moodDiffer: "the replicas differ", moodBroken: "a rule is broken"}
	if u.trace.ComparesReplicas() {
		words[moodAgree] = "the replicas agree"
	}
	summary := ""
	for i, s := range u.band() {
		if i == maxStretches {
			return summary + "And so on."
		}
		summary += fmt.Sprintf("From step %d %s. ", s.first, words[s.mood])
	}
	return summary
}

// hasDiffered reports whether the replicas differed, or a rule was broken, before the step shown.
func (u *Run) hasDiffered() bool {
	return slices.ContainsFunc(u.band(), func(s stretch) bool { return s.mood != moodAgree && s.first < u.a.Step })
}

// timelineLanes returns the components that have a line of dots. One empty key stands for all.
func (p Page) timelineLanes() []string {
	if lanes := p.lanes(); len(lanes) > 0 && len(lanes)+len(p.Runs()) <= maxLanes+1 {
		return lanes
	}
	return []string{""}
}
