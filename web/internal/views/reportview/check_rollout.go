package reportview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore/rollout"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/places"
)

// upgradeAdvice says whether a fix can go to one node at a time, and which nodes need it.
type upgradeAdvice struct {
	says      string // empty while the searches do not tell
	href      string // of the run that shows a failure with mixed versions
	isWarning bool
	remark    string // the author's sentences
}

// String returns the advice with the author's remark, or "" while the searches do not tell.
func (a upgradeAdvice) String() string {
	if a.says == "" {
		return ""
	}
	return strings.TrimSpace(a.says + " " + a.remark)
}

// toReservations returns the advice as one reservation with an ID, or nil if there is nothing to say.
func (a upgradeAdvice) toReservations(id string) []reservation {
	if a.says+a.remark == "" {
		return nil
	}
	clause := reservationClause{says: a.says, href: a.href, remark: a.remark}
	return []reservation{{label: upgradeLabel, id: id, isUrgent: a.isWarning, clauses: []reservationClause{clause}}}
}

const (
	upgradeLabel     = "Rolling upgrade"
	noRollingUpgrade = "Do not upgrade one node at a time"
)

// patchAdvice returns the advice on the patch.
func (v checkView) patchAdvice() upgradeAdvice {
	advice := upgradeAdvice{says: noRollingUpgrade + ": mixed versions add a failure.", isWarning: true}
	if v.hasMixedRegression() { // such a regression has its own words and link
		advice.remark = v.mixedRemark()
		return advice
	}
	advice = v.advise(v.Table.Patch(), "the patch")
	advice.remark = v.Table.Remark
	return advice
}

// mixedRemark returns the author's remark on upgrades, and names the other fixes with which a partial upgrade adds the
// same failure. Without that, they would look safer than the patch.
func (v checkView) mixedRemark() string {
	i := slices.IndexFunc(v.Answer.points(), answerPoint.isMixedRegression)
	sharers := v.Answer.points()[i].sharedBy
	says := ""
	switch {
	case len(sharers) == 1:
		says = "The fix " + fix.QuoteProperties(sharers) + " shares this problem."
	case len(sharers) > 1 && len(sharers) == len(v.Table.Grid.Columns[rollout.PatchColumn+1:]):
		says = "The other fixes share this problem."
	case len(sharers) > 1:
		says = "The fixes " + fix.QuoteProperties(sharers) + " share this problem."
	}
	return strings.TrimSpace(v.Table.Remark + " " + says)
}

// hasMixedRegression reports whether a point of the report shows a failure that comes with a partial upgrade.
func (v checkView) hasMixedRegression() bool {
	return slices.ContainsFunc(v.Answer.points(), answerPoint.isMixedRegression)
}

// advise returns what the table shows about an upgrade. name is what its sentences call the fix.
func (v checkView) advise(u rollout.Upgrade, name string) (advice upgradeAdvice) {
	v.containFailure(func() {
		if f, ok := v.Table.MixedFailure(u, v.searchResultOf); ok {
			advice = upgradeAdvice{says: noRollingUpgrade + ": only with mixed versions, " + v.describeFinding(f) + ".", isWarning: true}
			advice.href = v.resultOfFinding(f).Href
		} else if end, ok := v.Table.Divergence(u); ok {
			advice = upgradeAdvice{says: noRollingUpgrade + ": with mixed versions, replicas that would agree can diverge.", isWarning: true}
			end.Preset = engine.ReportPresetName // it has the events of that run, and so gets its title
			advice.href = v.Places.Href(end) + places.WatchFragment
		} else {
			advice.says = v.describeNeededNodes(u, name)
		}
	})
	return advice
}

// describeNeededNodes returns a sentence on the nodes that need a fix, or "". When it says that only some nodes need
// the fix, it also names the bounds of the search. So an author's remark about other settings cannot contradict it.
// If the table lacks some combinations of nodes, the sentence speaks only for those that it has.
func (v checkView) describeNeededNodes(u rollout.Upgrade, name string) string {
	if len(u.Nodes) == 1 {
		return "The table varies only " + u.Nodes[0] + ", so it says nothing about mixed versions."
	}
	needed, isKnown := v.Table.NeededFor(u, v.searchResultOf)
	if !isKnown {
		return ""
	}
	theyNeedIt := sentences.JoinWithAnd(needed) + " need " + name
	if len(needed) == 1 {
		theyNeedIt = needed[0] + " needs " + name
	}
	var says string
	switch {
	case len(needed) == len(u.Nodes) && hasAllCombinations(u):
		says = "each node needs " + name + ": the bug remains until the last one has it."
	case len(needed) == len(u.Nodes):
		says = "the bug remains until all nodes have " + name + "."
	case v.isEnough(u, needed):
		says = "only " + theyNeedIt + ", within these bounds: " + v.defaultBounds() + "."
	default:
		says = "at least " + theyNeedIt + "."
	}
	if hasAllCombinations(u) {
		return sentences.Capitalize(says)
	}
	return "The searches cover " + countCombinations(u) + " of patched nodes. In those, " + says
}

// hasAllCombinations reports whether an upgrade has a row for each set of nodes. With many nodes it does not, and a
// combination without a row may fail although all similar rows pass.
func hasAllCombinations(u rollout.Upgrade) bool { return len(u.Sets) == 1<<len(u.Nodes) }

// countCombinations says how many sets of nodes have a row: "12 of 32 combinations".
func countCombinations(u rollout.Upgrade) string {
	return fmt.Sprintf("%d of %d combinations", len(u.Sets), 1<<len(u.Nodes))
}

// isEnough reports whether the page knows of no failure, in any settings, once some nodes have a fix.
func (v checkView) isEnough(u rollout.Upgrade, nodes []string) bool {
	if u.Complete().Has(PatchedSetup(v.Setup.Scenario())) && v.failsInOtherSettings() {
		return false
	}
	others := v.declaredSetups()
	if v.ownSearch().HasResult {
		others = append(others, v.Setup)
	}
	return v.Table.IsEnough(u, nodes, others, v.searchResultOf)
}

// candidateVerdicts returns what the report says that another fix removes, and whether the evidence agrees.
func (v checkView) candidateVerdicts(candidate rollout.Upgrade) (all []reservation) {
	for _, p := range v.Answer.points() {
		if p.Topic != topicOtherFixes || p.setup == (engine.Setup{}) || !candidate.Complete().Has(p.setup) {
			continue
		}
		verdict := reservation{label: "Confirmed"}
		clause := reservationClause{says: p.sentence()}
		if p.Doubt != "" {
			verdict = reservation{label: "Not confirmed", isUrgent: p.Doubt != notChecked}
			clause.says += " " + sentences.Sentence("but "+p.Doubt)
		} else if p.hasRun() {
			clause.href = v.Places.Href(p.Run) + places.WatchFragment
		}
		all = addReservation(all, verdict, clause)
	}
	return all
}
