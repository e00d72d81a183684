package stage

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// TimelineWidth is the width of a band in SVG units. The browser stretches it to fit.
const TimelineWidth = 1000

// A mood is what the band says of a step. Several share a look.
type mood string

const (
	moodUnknown mood = ""
	moodAgree   mood = "agree"   // or, without replicas to compare: no rule is broken
	moodRightly mood = "rightly" // the replicas differ, but harmlessly
	moodDiffer  mood = "differ"
	moodDormant mood = "dormant"
	moodDecided mood = "decided"
	moodHealed  mood = "healed"
	moodBroken  mood = "broken"
)

// A bandLook is one of the four ways in which the band draws a step.
type bandLook struct {
	class string
	moods []mood
}

// bandLooks lists the looks. Later ones are drawn over earlier ones.
var bandLooks = []bandLook{
	{"agree", []mood{moodAgree}},
	{"differ", []mood{moodRightly, moodDiffer}},
	{"defect", []mood{moodDormant, moodDecided, moodHealed}},
	{"broken", []mood{moodBroken}},
}

// A stretch is a range of consecutive steps with the same mood.
type stretch struct {
	mood        mood
	first, last int
}

// Band is the coloured strip of a timeline. For each step it shows whether the replicas agree,
// differ, or a rule is broken.
type Band struct {
	trace     engine.Trace
	stretches []stretch
	lastStep  int  // the step at the right end
	ownSteps  int  // the number of steps before the tail
	hasTail   bool // the trace includes the tail

	startOf func(step int) int // see Along; nil: the steps are evenly spaced
}

// NewBand returns the coloured strip of a timeline for t, without a tail. It shows for each step
// whether a rule is broken and, if not, whether the replicas differ. If there are no rules to check
// and no replicas to compare, the steps stay blank.
func NewBand(s *engine.Scenario, t engine.Trace) *Band {
	isChecked := t.ComparesReplicas() || analysis.IsChecked(s, t)
	b := &Band{trace: t, lastStep: t.Len()}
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
		b.addStep(n, m)
	}
	return b
}

// NewOutcomeBand returns the coloured strip of a timeline that shows the outcome of each step of f,
// up to the step last. If that lies beyond the tail, the last colour extends to it. A step at which
// all seems well stays blank until its outcome is final.
func NewOutcomeBand(f *analysis.Forecast, last int) *Band {
	b := &Band{trace: f.Trace, lastStep: last, hasTail: true, ownSteps: f.Own}
	isChecked := f.Trace.ComparesReplicas() || analysis.IsChecked(f.Setup.Scenario(), f.Trace)
	for n := range min(last, f.Trace.Len()) + 1 {
		m := moodUnknown
		switch outcome := f.At(n); {
		case outcome != analysis.Well:
			m = outcomeMoods[outcome]
		case f.Trace.ReplicasDiffer(n) && !f.DiffersRightly(n):
			m = moodDiffer
		case f.Trace.ReplicasDiffer(n):
			m = moodRightly
		case isChecked && f.IsKnown(n):
			m = moodAgree
		}
		b.addStep(n, m)
	}
	b.stretches[len(b.stretches)-1].last = last // after its tail a run stays as it is
	return b
}

var outcomeMoods = map[analysis.Outcome]mood{
	analysis.Dormant: moodDormant, analysis.Decided: moodDecided, analysis.Healed: moodHealed, analysis.Harm: moodBroken,
}

// Blind returns a copy of the band that leaves two kinds of step blank: those where all is well and
// no replicas differ, and those where harm is certain but not yet done. Only a search tells them
// apart, and the player of a challenge should find that out unaided.
func (b *Band) Blind() *Band {
	blind := *b
	blind.stretches = slices.Clone(b.stretches)
	for i, s := range blind.stretches {
		if s.mood == moodDecided || s.mood == moodAgree {
			blind.stretches[i].mood = moodUnknown
		}
	}
	return &blind
}

// Along returns a copy of the band for a timeline whose steps are not evenly spaced. The colour of a
// step begins at startOf(step), from 0 to [TimelineWidth], and ends where that of the next one begins.
func (b *Band) Along(startOf func(step int) int) *Band {
	along := *b
	along.startOf = startOf
	return &along
}

func (b *Band) addStep(step int, m mood) {
	if end := len(b.stretches) - 1; end >= 0 && b.stretches[end].mood == m {
		b.stretches[end].last = step
	} else {
		b.stretches = append(b.stretches, stretch{m, step, step})
	}
}

// Label returns the caption of the timeline's coloured strip: "in sync?" if the run compares
// replicas, and otherwise "status". It returns "" instead of "status" for a blank band from [NewBand].
func (b *Band) Label() string {
	switch {
	case b.trace.ComparesReplicas():
		return "in sync?"
	case b.hasTail || slices.ContainsFunc(b.stretches, func(s stretch) bool { return s.mood != moodUnknown }):
		return "status"
	}
	return ""
}

// Signs returns the legend entries that the band needs: one for each look in it, and
// one for the tail if the band reaches into it.
func (b *Band) Signs() Signs {
	byMood := map[mood]Signs{moodAgree: signUnbroken, moodRightly: signDiffer, moodDiffer: signDiffer,
		moodDormant: signDefect, moodDecided: signDefect, moodHealed: signDefect, moodBroken: signBroken}
	if b.trace.ComparesReplicas() {
		byMood[moodAgree] = signInSync
	}
	signs := signTail.onlyIf(b.hasTail && b.ownSteps < b.lastStep)
	for _, s := range b.stretches {
		signs |= byMood[s.mood]
	}
	return signs
}

// X returns the horizontal position of a step, from 0 to [TimelineWidth].
func (b *Band) X(step int) int { return b.halfStepX(2 * step) }

// halfStepX returns the horizontal position of step halves/2, from 0 to [TimelineWidth]. It counts
// half steps because the colour changes midway between two steps.
func (b *Band) halfStepX(halves int) int {
	return min(max(0, halves*TimelineWidth/max(1, 2*b.lastStep)), TimelineWidth)
}

// svgPath returns the SVG path data, such as "M0 5H250M750 5H1000", for all steps that have the
// look, or "" if none has. One path for each look keeps a long run small.
func (b *Band) svgPath(look bandLook) string {
	var path []byte
	for _, s := range b.stretches {
		left, right := b.halfStepX(2*s.first-1), b.halfStepX(2*s.last+1)
		if b.startOf != nil {
			left, right = b.startOf(s.first), b.startOf(s.last+1)
		}
		if s.mood == moodBroken {
			left = min(left, right-2) // one step of a long run must stay visible
		}
		if slices.Contains(look.moods, s.mood) && right > left {
			path = fmt.Appendf(path, "M%d 5H%d", left, right)
		}
	}
	return string(path)
}

// screenReaderText returns the first few colour ranges of the band as sentences, such as "From step
// 0 the replicas agree. From step 4 a property is violated. ".
func (b *Band) screenReaderText() string {
	const maxStretches = 8
	words := map[mood]string{moodUnknown: "nothing is checked", moodAgree: "no property is violated", moodDiffer: "the replicas differ",
		moodRightly: "the replicas differ, as they may", moodBroken: "a property is violated"}
	if b.hasTail {
		words[moodUnknown], words[moodBroken] = "nothing is claimed", "the run has failed"
		words[moodDormant], words[moodDecided], words[moodHealed] = "there is a latent defect", "a failure is inevitable", "the system has recovered"
	}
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

// Agreement returns a text such as "The replicas agree." for a step that breaks no rule, and
// whether the replicas differ there. The text ends with outlook, the model's own sentence about the
// step ([scene.Scene.Outlook]). If outlook is "", it ends with how the replicas differ, if they do.
func (b *Band) Agreement(step int, outlook string) (verdict string, differ bool) {
	switch differ = b.trace.ReplicasDiffer(step); {
	case !b.trace.ComparesReplicas():
		verdict = "No property is violated at this step"
	case differ:
		verdict = "The replicas differ"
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

// HasWork reports whether a fair event would change the state at a step. It ignores events in which
// the model panics.
//
// Deprecated: No output forecasts whether replicas will agree.
func HasWork(t engine.Trace, step int) bool {
	state := t.Steps[step].State
	return slices.ContainsFunc(engine.Fair(t.Machine.Events()), func(event int) (changes bool) {
		_ = engine.Contain(func() { // the panic is reported when the event is really taken
			next, _, _ := t.Machine.Step(state, event)
			changes = next != state
		})
		return changes
	})
}
