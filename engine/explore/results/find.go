package results

import (
	"slices"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/explore"
)

// Find returns the stored search or simulation of one setup. Like [Read], it leaves out a result that
// no longer fits the model.
func Find(setup engine.Setup) (explore.Result, bool) {
	text, heading := locate(setup)
	return findBlock(setup, text, heading)
}

// locate returns the text and the heading under which the result of a setup is stored, unless it is only for Check.
func locate(setup engine.Setup) (text, heading string) {
	if name := setup.Name(); name != "" {
		return setup.Scenario().Verdicts, name
	}
	return setup.Scenario().ReportVerdicts, reportBlockHeading(setup)
}

// Skim is like [FindInTable] for a search, but builds no machine and replays nothing, so it is far cheaper. Its answers
// lack their titles and reasons, and all count as required and applicable. ok is true only if the stored results are
// known to be current.
func Skim(setup engine.Setup) (r explore.Result, ok bool) {
	s := setup.Scenario()
	if !s.VerdictsAreCurrent {
		return r, false
	}
	lines, ok := blockLines(locate(setup))
	if !ok {
		lines, ok = blockLines(s.ReportVerdicts, tableBlockHeading(setup))
	}
	if !ok {
		return r, false
	}
	r, err := parseCounts(lines[0])
	if err != nil || r.Simulation != nil {
		return explore.Result{}, false
	}
	for _, line := range lines[1:] {
		name, _, _ := strings.Cut(line, " ")
		a := explore.PropertyResult{Name: name, Kind: engine.KindAlways, Loop: -1}
		if parseAnswer(s, line, &a) != nil {
			return explore.Result{}, false
		}
		if a.Finish != engine.NoFinish {
			a.Kind = engine.KindEventually
		} else if a.Verdict == engine.Reached || a.Verdict == engine.NotReached {
			a.Kind = engine.KindReachable
		}
		r.Answers = append(r.Answers, a)
	}
	return r, true
}

func findBlock(setup engine.Setup, text, heading string) (explore.Result, bool) {
	lines, ok := blockLines(text, heading)
	if !ok {
		return explore.Result{}, false
	}
	key := storedBlock{setup, strings.Join(lines, "\n")}
	known, isKnown := confirmed.Load(key)
	if !isKnown {
		r, ok := readResult(setup, lines)
		if !ok {
			return r, false
		}
		known, _ = confirmed.LoadOrStore(key, r)
	}
	return withOwnAnswers(known.(explore.Result)), true
}

// A storedBlock is the text of one stored search. Only reports have any, so it keeps no opened file alive.
type storedBlock struct {
	setup engine.Setup
	text  string
}

// confirmed maps a storedBlock to its [explore.Result]. Reading one builds a machine and replays each counterexample,
// and every judgement of a patch reads dozens.
var confirmed sync.Map

// withOwnAnswers returns a copy of r whose answers the caller may change.
func withOwnAnswers(r explore.Result) explore.Result {
	r.Answers = slices.Clone(r.Answers)
	for i := range r.Answers {
		r.Answers[i].Schedule = slices.Clone(r.Answers[i].Schedule)
	}
	return r
}

// blockLines returns the lines under a heading.
func blockLines(text, heading string) ([]string, bool) {
	_, block, ok := strings.Cut(text, "\n\n"+heading+"\n")
	if !ok {
		return nil, false
	}
	block, _, _ = strings.Cut(block, "\n\n")
	return strings.Split(strings.TrimSpace(block), "\n"), true
}
