package verdicts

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

func findBlock(setup engine.Setup, text, heading string) (explore.Result, bool) {
	_, block, ok := strings.Cut(text, "\n\n"+heading+"\n")
	if !ok {
		return explore.Result{}, false
	}
	block, _, _ = strings.Cut(block, "\n\n")
	return readResult(setup, strings.Split(strings.TrimSpace(block), "\n"))
}
