package reportview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/explore/checkplan"
	"interleave/engine/report/assess"
	"interleave/engine/report/checktable"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/page"
)

const (
	upgradeLabel     = "Rolling upgrade"
	noRollingUpgrade = "Do not upgrade one node at a time"
)

// String returns the text of a remark without its link, or "" if it only has the words that would follow.
func (r remark) String() string {
	if r.says == "" {
		return ""
	}
	return page.JoinNonEmpty(" ", r.says, r.more)
}

// patchAdvice says whether the patch can go to one node at a time, and which nodes need it. It is followed by the
// author's remark.
func (v checkView) patchAdvice() (advice remark) {
	advice.more = v.Table.Remark
	for _, row := range v.Answer.RowsWith(patch.Regression) {
		if row.Nodes != nil {
			advice.says = noRollingUpgrade + ": " + sentences.HumanizeSettings(v.Setup.Scenario(), row.Name) + "."
			advice.href = v.counterexampleURL(row.Patched())
			advice.isWarning = true
			advice.more = page.JoinNonEmpty(" ", describeSharers(v.Answer.Grid, row), advice.more)
			return advice
		}
	}
	v.containFailure(func() { advice.says = v.describeNeededNodes(v.Table.Patch(), "the patch") })
	return advice
}

// describeSharers names the other fixes with which a partial upgrade has the regression of a row too, or returns "".
// Without that, they would look safer than the patch.
func describeSharers(g patch.Grid, row patch.Row) string {
	others := g.Columns[checkplan.PatchColumn+1:]
	var sharers []string
	for i, column := range others {
		if row.Cells[checkplan.PatchColumn+1+i].Sign.IsRegression() {
			sharers = append(sharers, column.Title)
		}
	}
	switch len(sharers) {
	case 0:
		return ""
	case 1:
		return "The fix " + assess.QuoteProperties(sharers) + " shares this problem."
	case len(others):
		return "The other fixes share this problem."
	}
	return "The fixes " + assess.QuoteProperties(sharers) + " share this problem."
}

// candidateAdvice is like patchAdvice, for another fix.
func (v checkView) candidateAdvice(u checkplan.Upgrade) (advice remark) {
	v.containFailure(func() {
		if f, ok := v.Table.MixedFailure(u, v.searchResultOf); ok {
			advice = remark{says: noRollingUpgrade + ": only with mixed versions, " + v.describeFinding(f) + ".", isWarning: true}
			advice.href = v.resultOfFinding(f).Href
		} else if end, ok := v.Table.Divergence(u); ok {
			advice = remark{says: noRollingUpgrade + ": with mixed versions, replicas that would agree can diverge.", isWarning: true}
			advice.href = v.playURL(end)
		} else {
			advice.says = v.describeNeededNodes(u, "this fix")
		}
	})
	return advice
}

// describeNeededNodes returns a sentence on the nodes that need a fix, or "". When it says that only some nodes need
// the fix, it also names the bounds of the search. So an author's remark about other settings cannot contradict it.
// If the table lacks some combinations of nodes, the sentence speaks only for those that it has.
func (v checkView) describeNeededNodes(u checkplan.Upgrade, name string) string {
	if len(u.Nodes) == 1 {
		return "The table varies only " + u.Nodes[0] + ", so it says nothing about mixed versions."
	}
	needed, isKnown := v.Table.Needed(u, v.searchResultOf)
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
func hasAllCombinations(u checkplan.Upgrade) bool { return len(u.Sets) == 1<<len(u.Nodes) }

// countCombinations says how many sets of nodes have a row: "12 of 32 combinations".
func countCombinations(u checkplan.Upgrade) string {
	return fmt.Sprintf("%d of %d combinations", len(u.Sets), 1<<len(u.Nodes))
}

// isEnough reports whether the page knows of no failure, in any settings, once some nodes have a fix.
func (v checkView) isEnough(u checkplan.Upgrade, nodes []string) bool {
	failsElsewhere := func(r patch.Row) bool { return r.Patched().Sign.IsFailure() && r.Group.Effect != patch.OtherBug }
	if u.Complete().Has(PatchedSetup(v.Setup.Scenario())) && v.Answer.HasPatch() && slices.ContainsFunc(v.Answer.Rows, failsElsewhere) {
		return false
	}
	others := v.declaredSetups()
	if v.ownSearch().HasResult {
		others = append(others, v.Setup)
	}
	return v.Table.IsEnough(u, nodes, others, v.searchResultOf)
}

func (v checkView) defaultBounds() string {
	return cmp.Or(describeScope(v.Table.Patched().Setups[0]), "the default settings")
}

// describeBounds returns sentences on what the searches of the table of nodes cover.
func (v checkView) describeBounds() string {
	says := sentences.Sentence(v.defaultBounds())
	var cases []string
	v.containFailure(func() {
		shared := v.Table.Shared(v.searchResultOf)
		for i, words := range v.Table.Cases {
			isShared := slices.ContainsFunc(shared, func(f checktable.Finding) bool { return f.Settings == words })
			if i > 0 && !isShared && v.Table.Assumptions[i] == "" {
				cases = append(cases, words)
			}
		}
	})
	if len(cases) > 0 {
		says += " Each row was also searched with " + strings.Join(cases, ", and with ") + "."
	}
	if _, brief := v.Answer.describeReportSetup(); brief != "" && v.Answer.reportSetup != v.Table.Patched().Setups[0] {
		says += " In " + v.Answer.setupName() + ", " + brief + "."
	}
	return says + v.Answer.describeExclusions()
}
