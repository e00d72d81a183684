package board

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/web/internal/steprun"
)

// voteChoice is what a class's vote on the next event needs to know about one event. An open vote has a page of its
// own. A revealed vote has the ordinary page of its step, so that page always has the answers.
type voteChoice struct {
	verdicts []engine.PropertyStatus // of the step to which the event leads; nil if they are not known
	property string                  // the title of the property in the question, or ""; all events of a step have the same
	isAnswer bool                    // the event violates that property; false while the vote is open
	effect   string                  // what the event does, or "" if its sentence says it all
}

// VotedProperty returns the title of the property about which a vote on the given events asks. It returns "" if the
// vote has no answer, which is also the case for two runs, since each would have its own.
func VotedProperty(next []Event) string {
	if len(next) == 0 {
		return ""
	}
	return next[0].vote.property
}

// prepareOpenVote chooses the question of a vote on the next events of one run, and hides what would answer it.
func prepareOpenVote(r *steprun.Run, next []Event) {
	r.TryModelCall(func() {
		for i, e := range next {
			next[i].vote.verdicts = r.Analysis().Peek(r.Addr().Step, e.Event.Event).Properties
		}
	})
	asked, hasAnswer := chooseProperty(r, next)
	if !hasAnswer {
		return
	}
	for i := range next {
		e := &next[i]
		e.vote.property = propertyTitle(r, e.vote.verdicts[asked])
		e.Words.Sentence = e.Event.Label // a sentence may end with the result, as in "…: w2 not found"
	}
}

// prepareReveal marks the answers among the next events of one run, and says where each of the other events leads.
func prepareReveal(r *steprun.Run, next []Event) {
	asked, hasAnswer := chooseProperty(r, next)
	for i := range next {
		e := &next[i]
		if hasAnswer {
			e.vote.property = propertyTitle(r, e.vote.verdicts[asked])
			e.vote.isAnswer = e.vote.verdicts[asked].IsRequiredViolation()
		}
		if consequence := describeConsequence(r, *e); consequence != "" && !e.vote.isAnswer {
			e.vote.effect = cmp.Or(e.vote.effect, e.Words.Sentence) + consequence
		}
	}
}

// chooseProperty returns the index of the first property that some of the events violate at once, and others do not.
// That needs no search, so an open vote and its result always agree.
func chooseProperty(r *steprun.Run, next []Event) (index int, ok bool) {
	for i, now := range r.Trace().Steps[r.Addr().Step].Properties {
		// A liveness property is judged only at the end of a run, and the page of an open vote ends at this step.
		isViolatedAlready := now.Result == engine.Violated && now.Kind != engine.KindEventually
		if !isViolatedAlready && tellsApart(i, next) {
			return i, true
		}
	}
	return 0, false
}

// tellsApart reports whether some of the events violate the property with an index, and all others are known not to.
// An opened graph knows only the one violation that its model checker has reported, so it tells no events apart.
func tellsApart(property int, next []Event) bool {
	violations := 0
	for _, e := range next {
		if e.vote.verdicts == nil {
			return false
		}
		v := e.vote.verdicts[property]
		if v.Kind == engine.KindAlways && v.Result == engine.Unknown {
			return false
		}
		if v.IsRequiredViolation() {
			violations++
		}
	}
	return 0 < violations && violations < len(next)
}

// describeConsequence returns the end of a sentence about e: the first property that e violates, or else its label.
// It returns "" if there is neither.
func describeConsequence(r *steprun.Run, e Event) string {
	if violated := newViolations(r, e.vote.verdicts); len(violated) > 0 {
		return fmt.Sprintf(", which violates “%s”", propertyTitle(r, violated[0]))
	}
	if style, ok := labelStyles[e.label]; ok {
		return fmt.Sprintf(" (%s)", style.text)
	}
	return ""
}

// newViolations returns the violations among the verdicts of a next step that the step shown does not have.
func newViolations(r *steprun.Run, next []engine.PropertyStatus) (violated []engine.PropertyStatus) {
	now := r.Trace().Steps[r.Addr().Step].Properties
	for i, v := range next {
		if v.IsRequiredViolation() && now[i].Result != engine.Violated {
			violated = append(violated, v)
		}
	}
	return violated
}

func propertyTitle(r *steprun.Run, v engine.PropertyStatus) string {
	return strings.TrimSuffix(v.Title, ".")
}

// captionOfNext returns the caption that the tab "Story" would give to a step after the one shown, or "".
func captionOfNext(r *steprun.Run, next engine.Step) string {
	now := r.Trace().Steps[r.Addr().Step]
	transition := engine.Trace{Machine: r.Machine(), Steps: []engine.Step{now, next}}
	return sentences.HumanizeSettings(r.Addr().Scenario, transition.KeyEvent(1).Caption)
}
