package reportview

import (
	"slices"
	"strings"

	"interleave/engine/explore/rollout"
	"interleave/engine/report/checktable"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
)

// A limitsPanel has what the page says of a fix beside its table.
type limitsPanel struct {
	id     string
	title  string
	urgent []reservation
	others []reservation

	isTitleHidden bool // only screen readers get it
}

func newLimitsPanel(id, title string, all []reservation) limitsPanel {
	urgent, others := splitByUrgency(all)
	return limitsPanel{id: id, title: title, urgent: urgent, others: others}
}

func (l limitsPanel) isEmpty() bool { return len(l.urgent)+len(l.others) == 0 }

func (v checkView) patchLimits() limitsPanel {
	panel := newLimitsPanel("patch-limits", "Upgrades, costs and other bugs", v.reservations())
	panel.isTitleHidden = true
	return panel
}

// candidateLimits returns the panel of another fix than the patch. id is that of the fix's section.
func (v checkView) candidateLimits(id string, candidate rollout.Upgrade) limitsPanel {
	advice := v.advise(candidate, "this fix").toReservations(id + "-needed")
	return newLimitsPanel(id+"-verdict", "Verdict on this fix", append(v.candidateVerdicts(candidate), advice...))
}

const sharedLabel = "With the patch too"

// reservations returns the advice on upgrading, and the reservations of the report's answer that are no row of the grid.
// It adds the failures that the table's rows share with the patch, unless a point already mentions them.
func (v checkView) reservations() []reservation {
	all := v.upgradeReservations()
	all = append(all, v.Answer.reservations(v.Places, func(p answerPoint) bool { return !p.isMixedRegression() && !v.isInGrid(p) })...)
	v.containFailure(func() {
		for _, f := range v.Table.Shared(v.searchResultOf) {
			isTold := slices.ContainsFunc(v.Answer.points(), func(p answerPoint) bool { return v.tellsOf(p, f) })
			if !isTold && !(f.IsFailure() && v.Grid.HasRowFor(f.Run.Setup, f.Property)) {
				r := v.resultOfFinding(f)
				all = addReservation(all, reservation{label: sharedLabel}, reservationClause{says: sentences.Sentence(r.Says), href: r.Href})
			}
		}
	})
	return all
}

// isInGrid reports whether a row of the grid shows that the patch has the failure of a point.
func (v checkView) isInGrid(p answerPoint) bool {
	for _, row := range v.Grid.Rows {
		if slices.Contains(row.Points, p.Says) {
			return row.Cells[rollout.PatchColumn].Sign.IsFailure()
		}
	}
	return p.Kind != fix.OtherBug && p.Kind != fix.StatedCost && v.Grid.HasRowFor(p.setup, p.property)
}

// upgradeReservations returns what the page says about upgrading one node at a time. If the report has a regression
// with mixed versions, that regression is the reason for the advice, so the two share one label.
func (v checkView) upgradeReservations() []reservation {
	const id = "needed"
	all := v.Answer.reservations(v.Places, answerPoint.isMixedRegression)
	if len(all) == 0 {
		return v.patchAdvice().toReservations(id)
	}
	for i, r := range all {
		all[i].label = upgradeLabel + ": " + strings.Replace(sentences.Uncapitalize(r.label), ", not in the ticket", " that the ticket does not mention", 1)
	}
	last := &all[len(all)-1]
	last.id = id
	last.clauses = append(last.clauses, reservationClause{says: noRollingUpgrade + ".", remark: v.mixedRemark()})
	return all
}

// tellsOf reports whether point p already warns of the settings in which finding f occurs. The point's setup may
// change more settings than the finding's setup does, provided that the point's property is violated in the
// finding's setup too.
func (v checkView) tellsOf(p answerPoint, f checktable.Finding) bool {
	if p.reservationLabel() == "" || !p.hasRun() || f.Run.Scenario == nil {
		return false
	}
	if p.Run.Setup == f.Run.Setup {
		return true
	}
	for _, a := range f.Run.Setup.Against(f.Run.Scenario.Default()) {
		if !p.setup.Is(a.Key, a.Choice) {
			return false
		}
	}
	a, _ := v.Search(f.Run.Setup).Result.Answer(p.property)
	return a.Failed()
}
