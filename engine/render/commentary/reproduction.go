package commentary

import "interleave/engine"

// reproduction returns "This run reproduces" and the report's issue if a reader's own unpatched run has had the
// reported failure by the step. Otherwise it returns "".
func (n Narrative) reproduction() string {
	if !n.IsOwn || n.Account.UnderRole(engine.SetupShipped) != n.Account {
		return ""
	}
	failure := n.Account.Summarize(n.Step)
	if !failure.IsReported {
		return ""
	}
	if hasPatch := n.Account.UnderRole(engine.SetupPatched) != n.Account; hasPatch && failure.FailsPatched {
		return "" // the patch prevents the ticket's bug, so this failure must be something else
	}
	return "This run reproduces " + n.scenario().Issue + "."
}
