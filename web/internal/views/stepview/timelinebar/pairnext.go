package timelinebar

import (
	"strings"

	"interleave/engine"
	"interleave/engine/render/textwidth"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// nextEventOfPair returns the words for the event that Next takes to reach a step of two runs. names has a word for
// each run. It takes the fullest wording that fits one line of a phone.
func nextEventOfPair(runs []*steprun.Run, names [2]string, step int) string {
	const width textwidth.Em = 28
	asSentence := func(t engine.Trace) string { return t.Words(step).Sentence }
	asLabel := func(t engine.Trace) string { return t.Event(step).Label } // it does not depend on the state
	for _, describe := range []func(engine.Trace) string{asSentence, asLabel} {
		if text := describeStepOfPair(runs, names, step, describe); textwidth.Of(text) <= width {
			return text
		}
	}
	asCommand := func(t engine.Trace) string {
		return page.JoinNonEmpty(" · ", runs[0].Addr().Scenario.TitleOf(t.Event(step).Component), controls.StepCommand(t, step))
	}
	return describeStepOfPair(runs, names, step, asCommand)
}

// describeStepOfPair returns the words for a step once if both runs agree on them, and otherwise for each run in
// which the step happens.
func describeStepOfPair(runs []*steprun.Run, names [2]string, step int, describe func(engine.Trace) string) string {
	var texts, named []string
	for i, r := range runs {
		if t := r.OwnExtendedRun().Trace; step <= t.Len() && t.Steps[step].Happened() {
			texts = append(texts, describe(t))
			named = append(named, describe(t)+" ("+names[i]+")")
		}
	}
	if len(texts) == 0 {
		return "skip an event that happens in neither run"
	}
	if len(texts) == len(runs) && texts[0] == texts[1] {
		return texts[0]
	}
	return strings.Join(named, "; ")
}
