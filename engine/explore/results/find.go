package results

import (
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
)

// Find returns the stored search or simulation of one setup. Like [Read], it leaves out a result that
// no longer fits the model.
func Find(setup engine.Setup) (explore.Result, bool) {
	text := setup.Scenario().Verdicts
	name := setup.Name()
	if name == "" {
		text = setup.Scenario().ReportVerdicts
		name = reportBlockHeading(setup)
	}
	return findBlock(setup, text, name)
}

// Peek returns the stored verdict on each property of a declared setup. It builds no machine and replays nothing, so it
// is far cheaper than [Find], but ok is true only if the stored results are known to be current.
func Peek(setup engine.Setup) (byProperty map[string]engine.Outcome, ok bool) {
	s := setup.Scenario()
	if !s.VerdictsAreCurrent || setup.Name() == "" {
		return nil, false
	}
	lines, ok := blockLines(s.Verdicts, setup.Name())
	if !ok {
		return nil, false
	}
	byProperty = map[string]engine.Outcome{}
	for _, line := range lines[1:] {
		answer, _, _ := strings.Cut(line, ", ")
		name, verdict, _ := strings.Cut(answer, " ")
		byProperty[name] = engine.Outcome(verdict)
	}
	return byProperty, true
}

func findBlock(setup engine.Setup, text, heading string) (explore.Result, bool) {
	lines, ok := blockLines(text, heading)
	if !ok {
		return explore.Result{}, false
	}
	return readResult(setup, lines)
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
