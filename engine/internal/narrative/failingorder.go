package narrative

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/internal/checktable"
	"interleave/engine/verdicts"
)

// failingOrder is a failure with the versions of a run that passes.
type failingOrder struct {
	at        address.Address
	risk      string // a clause
	settings  string // to follow "with"; empty for those of the run
	isPending bool   // its search has not run
}

// findFailingOrder looks in the run's own settings, and then in those of Check's table. It returns nil if
// it knows of no failure.
func findFailingOrder(account *analysis.Account) (found *failingOrder) {
	if box, ok := account.FailingOrder(); ok && box.IsPending {
		return &failingOrder{isPending: true}
	} else if ok {
		at, _ := box.WayToHarm()
		return &failingOrder{at: at, risk: box.Conclusion.Detail}
	}
	_ = engine.Contain(func() { // Check reports a panic
		table := checktable.New(account.At.Scenario)
		row, ok := table.RowOf(account.At.Setup)
		if !ok {
			return
		}
		for _, f := range table.Judge(row, verdicts.FindInTable).Failures {
			if found = (&failingOrder{at: f.Run, risk: f.Risk, settings: f.Settings}); f.Settings == "" && f.Run.Setup != account.At.Setup {
				found.settings = "the default settings"
			}
		}
	})
	return found
}

// FailingOrder returns the address of a failure with the run's versions. ok is false unless those are mixed or an
// alternative to the patch, this run passes, and a search has found that another one does not.
func (n Narrative) FailingOrder() (failure address.Address, ok bool) {
	if n.failingOrder == nil {
		return failure, false
	}
	return n.failingOrder.at, n.failingOrder.at.Scenario != nil
}

// describeFailingOrder returns a sentence on the failure that the run's versions have in another order, or "".
func (n Narrative) describeFailingOrder() string {
	switch other := n.failingOrder; {
	case other == nil || other.isPending:
		return ""
	case other.settings != "":
		return "With these versions and " + other.settings + ", " + n.spell(other.risk) + "."
	default:
		return "With these versions, " + n.spell(other.risk) + "."
	}
}
