package commentary

import "interleave/engine"

// reproduction returns "This run reproduces" and the report's issue if a reader's own unpatched run has had the
// reported failure by the step. Otherwise it returns "".
func (n Commentary) reproduction() string {
	if !n.IsOwn || n.Result.UnderRole(engine.SetupUnpatched) != n.Result {
		return ""
	}
	failure := n.Result.Summarize(n.Step)
	if !failure.IsReported {
		return ""
	}
	if hasPatch := n.Result.UnderRole(engine.SetupPatched) != n.Result; hasPatch && failure.FailsPatched {
		return "" // the patch prevents the ticket's bug, so this failure must be something else
	}
	return "This run reproduces " + n.scenario().Issue + "."
}
