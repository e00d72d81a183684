// Package commentary tells the story of a model's run at one step: the headline, the outcome in each version,
// the key events, and at a failure its cause and the patch. The step page, the saved page and the terminal
// print it. Package verdict decides what each box says.
package commentary

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/timeline"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/verdict"
)

// Commentary is the story of a run at one step. Its wording may change in any release.
type Commentary struct {
	Result   *analysis.Result // from [analysis.Analyze], with an extended run
	Verdict  *verdict.Verdict // of that run; nil if the commentary must not say how the run can end
	Timeline *timeline.Run    // of its extended run
	Step     int              // it may lie in the tail
	// IsOwn marks a run that a reader is building. Its story ends at its last event, without the tail.
	IsOwn bool

	saved      *savedRun // see NewSaved
	recentFrom int       // the story also lists the routine steps from this one on; 0 if it lists none

	foldOf map[int]fold // by step, if rows give way to a curve
}

// New returns the commentary of a judged run, at the step that its address shows. It has no timeline.
func New(v *verdict.Verdict) Commentary {
	run := v.Run()
	step := min(run.Address.Step+run.Address.Tail, run.Extended.Trace.Len())
	return Commentary{Result: run, Verdict: v, Step: step, IsOwn: v.IsOwnRun}
}

// WithTimeline returns a copy of com with the timeline of its run, which the story needs.
func (com Commentary) WithTimeline(run *timeline.Run) Commentary {
	com.Timeline = run
	return com
}

func (com Commentary) extended() *analysis.ExtendedRun { return com.Result.Extended }
func (com Commentary) scenario() *engine.Scenario      { return com.Result.Address.Scenario }

// lastStep returns the step at which the story ends.
func (com Commentary) lastStep() int {
	if com.IsOwn && com.saved == nil {
		return com.extended().StepsBeforeTail
	}
	return min(com.extended().Trace.Len(), address.MaxEvents)
}

// ownBox returns the box of the run's own versions.
func (com Commentary) ownBox() verdict.Box { return com.Verdict.Own() }

// premise splits the scenario's premise into what the nodes are for, and its last sentence, which says what must hold.
func (com Commentary) premise() (purpose, guarantee string) {
	return splitPremise(com.scenario().Premise)
}

func splitPremise(text string) (purpose, guarantee string) {
	if end := strings.LastIndex(text, ". "); end >= 0 {
		return text[:end+1], text[end+2:]
	}
	return "", text
}

// capitalize prepares a clause for a page with [sentences.HumanizeSettings]. It capitalizes the first letter, unless the clause
// begins with the title of a component, such as "om2".
func (com Commentary) capitalize(clause string) string {
	s := com.scenario()
	clause = sentences.HumanizeSettings(s, clause)
	if slices.ContainsFunc(s.Components, func(c engine.Component) bool { return strings.HasPrefix(clause, s.TitleOf(c.Key)) }) {
		return clause
	}
	return sentences.Capitalize(clause)
}

var tones = map[analysis.Sign]assess.Tone{analysis.Good: assess.Good, analysis.Warning: assess.Warning, analysis.Bad: assess.Bad}
