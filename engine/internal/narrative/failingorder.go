package narrative

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/internal/checktable"
	"interleave/engine/verdicts"
	"interleave/engine/whatif"
)

// A partial upgrade, or a fix other than the patch, may pass one run by luck. If a reader could mistake that for a
// cure, the story warns that another run fails.

// Pages say "run", since the counterexample may have other settings. The terminal and the text exports say "order",
// which scripts may read.
const (
	otherRunText    = "This run passes, but another one fails"
	otherRunLabel   = "another run fails"
	otherOrderText  = "This order passes, but another one fails"
	otherOrderLabel = "another order fails"
)

// failingOrder describes a counterexample that has the same versions as a run that passes.
type failingOrder struct {
	at        address.Address
	risk      string // what goes wrong, as a clause
	settings  string // the name of the counterexample's settings on Check; empty for the default settings
	isPending bool   // the search for a counterexample has not run yet
}

// looksLikeCure reports whether the run's versions are mixed or another fix, and seem to remove a failure that the
// unpatched version has.
func (n Narrative) looksLikeCure() bool {
	return n.isMixed() && mayFail(n.Guide.Boxes[0]) && passes(n.ownBox())
}

// mayFail reports whether a box says that its run fails, or still can.
func mayFail(box analysis.Box) bool {
	kind := box.Conclusion.Kind
	return kind == analysis.RunFails || kind == analysis.TailFails || kind == analysis.CanFail
}

// passes reports whether a box says that its run passes or cannot fail, with no caveat about the run itself.
func passes(box analysis.Box) bool {
	c := box.Conclusion
	switch {
	case box.IsPending || c.WaitsFor != "" || box.Outcome == analysis.Dormant:
		return false
	case c.Achieved != "" || c.Caveat == analysis.VersionRejected:
		return true
	case c.Caveat != 0:
		return false
	case c.Kind == analysis.RunPasses:
		return c.Detail == "" // a Detail means that the model calls the run inconclusive
	}
	return c.Kind == analysis.RunAvoidsBug || c.Kind == analysis.CannotFail
}

// findFailingOrder looks for a failure of the account's versions that the patch on all nodes prevents. It tries
// the run's own settings, and then those of Check's table. It returns nil if it knows of none.
func findFailingOrder(account *analysis.Account) *failingOrder {
	box, ok := account.FailingOrder()
	if ok && box.IsPending {
		return &failingOrder{isPending: true}
	}
	if ok {
		if at, _ := box.WayToHarm(); passesWithPatch(at) {
			return &failingOrder{at: at, risk: box.Conclusion.Detail}
		}
	}
	var found *failingOrder
	_ = engine.Contain(func() { found = findInCheckTable(account.At.Setup) }) // the Check page reports a panic
	return found
}

// findInCheckTable returns the most serious failure that Check's table has for the versions of a setup, and that
// the patch on all nodes prevents. It returns nil if there is none.
func findInCheckTable(setup engine.Setup) (found *failingOrder) {
	table := checktable.New(setup.Scenario())
	row, ok := table.RowOf(setup)
	if !ok {
		return nil
	}
	for _, f := range table.Judge(row, verdicts.FindInTable).Failures {
		if f.Run.Scenario == nil || !passesWithPatch(f.Run) {
			continue
		}
		found = &failingOrder{at: f.Run, risk: f.Risk, settings: f.Settings}
	}
	return found
}

// passesWithPatch reports whether the events of an address, and their tail, have no failure with the patch on all nodes.
func passesWithPatch(at address.Address) bool {
	patched := analysis.NewPageAccount(analysis.Replaying(), at).UnderRole(engine.SetupPatched)
	return patched != nil && patched.Forecast.Marks.Harm < 0
}

// FailingOrder returns the address of a counterexample with the run's versions. ok is true only if those versions are
// mixed or an alternative to the patch, they seem to cure this run, and a search has found another order that fails.
func (n Narrative) FailingOrder() (failure address.Address, ok bool) {
	if n.failingOrder == nil {
		return failure, false
	}
	return n.failingOrder.at, n.failingOrder.at.Scenario != nil
}

// OrderWarning returns the warning that the run's versions fail in another order, worded for the terminal and the
// text exports. It returns "" if there is no such order.
func (n Narrative) OrderWarning() string {
	if failure := n.describeFailingOrder(); failure != "" {
		return otherOrderText + ". " + failure
	}
	return ""
}

// describeFailingOrder says how the run's versions fail in another order, or returns "". It puts that run's settings
// into a sentence of their own, because a reader would take them for the reason, or look for them in the diagram.
func (n Narrative) describeFailingOrder() string {
	other := n.failingOrder
	if other == nil || other.isPending {
		return ""
	}
	failure := n.capitalize(other.risk) + "."
	if reason := n.describeUnpatchedNodes(); reason != "" {
		failure = reason + ", so " + n.spell(other.risk) + "."
	}
	if other.at.Setup == n.Account.At.Setup {
		return failure
	}
	if other.settings == "" {
		return failure + " That run has the default settings."
	}
	return failure + " That run has other settings: " + other.settings + "."
}

// describeUnpatchedNodes returns a clause such as "om1 is still unpatched" if the run has the patch on only some
// nodes. That is why the other run fails, since it passes with the patch on all nodes. If a node has another fix, that
// fix may be the reason, so the clause is "".
func (n Narrative) describeUnpatchedNodes() string {
	if n.hasOtherVersion() {
		return ""
	}
	var nodes []string
	for _, p := range whatif.Patches(n.Account.At.Setup) {
		if !p.IsOn && !slices.Contains(nodes, p.Switch.Component) {
			nodes = append(nodes, p.Switch.Component)
		}
	}
	switch len(nodes) {
	case 0:
		return ""
	case 1:
		return n.joinTitles(nodes) + " is still unpatched"
	}
	return n.joinTitles(nodes) + " are still unpatched"
}
