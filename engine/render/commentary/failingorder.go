package commentary

import (
	"slices"

	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/verdict"
)

// This file words the warning that a run passes only by luck: see [verdict.AnotherRunFails].

// otherRunText says "run", since the counterexample may have other settings.
const otherRunText = "This run passes, but another one fails"

// FailingOrder returns the address of a counterexample with the run's versions. ok is true only if those versions are
// mixed or an alternative to the patch, they seem to cure this run, and a search has found another order that fails.
func (com Commentary) FailingOrder() (failure address.Address, ok bool) {
	return com.ownBox().Objection.At, com.ownBox().Objection.Kind == verdict.AnotherRunFails
}

// OrderWarning returns the warning that the run's versions fail in another order.
// It returns "" if there is no such order.
func (com Commentary) OrderWarning() string {
	if failure := com.describeFailingOrder(); failure != "" {
		return otherRunText + ". " + failure
	}
	return ""
}

// describeFailingOrder says how the run's versions fail in another order, or returns "". It puts that run's settings
// into a sentence of their own, because a reader would take them for the reason, or look for them in the diagram.
func (com Commentary) describeFailingOrder() string {
	other := com.ownBox().Objection
	if other.Kind != verdict.AnotherRunFails {
		return ""
	}
	failure := com.capitalize(other.Risk) + "."
	if reason := com.describeUnpatchedNodes(); reason != "" {
		failure = reason + ", so " + com.spell(other.Risk) + "."
	}
	if other.At.Setup == com.Result.Address.Setup {
		return failure
	}
	if other.Settings == "" {
		return failure + " That run has the default settings."
	}
	return failure + " That run has other settings: " + other.Settings + "."
}

// describeUnpatchedNodes returns a clause such as "om1 is still unpatched" if the run has the patch on only some
// nodes. That is why the other run fails, since it passes with the patch on all nodes. If a node has another fix, that
// fix may be the reason, so the clause is "".
func (com Commentary) describeUnpatchedNodes() string {
	if com.hasOtherVersion() {
		return ""
	}
	var nodes []string
	for _, p := range compare.Patches(com.Result.Address.Setup) {
		if !p.IsOn && !slices.Contains(nodes, p.Switch.Component) {
			nodes = append(nodes, p.Switch.Component)
		}
	}
	switch len(nodes) {
	case 0:
		return ""
	case 1:
		return com.joinTitles(nodes) + " is still unpatched"
	}
	return com.joinTitles(nodes) + " are still unpatched"
}
