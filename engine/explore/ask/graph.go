package ask

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
)

// SaysIn is like [Says] for a search of a setup. It never says "never" of a state graph, which may
// lack states of its model.
func SaysIn(setup engine.Setup, r explore.Result) string {
	if traceinfo.Of(setup.Scenario()).Origin != traceinfo.OriginGraph || r.Panic != nil {
		return Says(r)
	}
	a := r.Answers[0]
	answer := describeSearchResult(r)
	if a.Verdict == engine.NotReached {
		from := ""
		if r.Step > 0 {
			from = fmt.Sprintf(" from step %d on", r.Step)
		}
		answer = fmt.Sprintf("Not in this file%s: %s checked. %s", from, explore.FormatStates(r.States), sentences.Coverage(traceinfo.CoverageOf(setup)))
	}
	switch {
	case a.Reason == "":
		return answer
	case a.HasSchedule():
		return prependWarning("In this file "+a.Reason, answer)
	}
	return answer + " In this file " + a.Reason
}
