package commentary

import "interleave/engine"

// reproduction returns "This run reproduces" and the report's issue if a reader's own unpatched run has had the
// reported failure by the step. Otherwise it returns "".
func (com Commentary) reproduction() string {
	if !com.IsOwn || com.Result.WithRole(engine.SetupUnpatched) != com.Result {
		return ""
	}
	failure := com.Result.Summarize(com.Step)
	if !failure.IsReported {
		return ""
	}
	if hasPatch := com.Result.WithRole(engine.SetupPatched) != com.Result; hasPatch && failure.FailsPatched {
		return "" // the patch prevents the ticket's bug, so this failure must be something else
	}
	return "This run reproduces " + com.scenario().Issue + "."
}
