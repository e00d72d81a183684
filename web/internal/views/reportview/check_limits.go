package reportview

import (
	"slices"

	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// A limitsPanel has what the page says of a fix beside its table.
type limitsPanel struct {
	id     string
	title  string
	urgent []reservation
	others []reservation
}

func newLimitsPanel(id, title string, all []reservation) limitsPanel {
	urgent, others := splitByUrgency(all)
	return limitsPanel{id: id, title: title, urgent: urgent, others: others}
}

func (l limitsPanel) isEmpty() bool { return len(l.urgent)+len(l.others) == 0 }

func (v checkView) patchLimits() limitsPanel {
	return newLimitsPanel("patch-limits", "Limits of the patch", v.reservations())
}

// candidateLimits returns the panel of another fix than the patch. id is that of the fix's section.
func (v checkView) candidateLimits(id string, candidate fix.TableUpgrade) limitsPanel {
	advice := v.advise(candidate, "this fix").toReservations(id + "-needed")
	return newLimitsPanel(id+"-verdict", "Verdict on this fix", append(v.candidateVerdicts(candidate), advice...))
}

const sharedLabel = "With the patch too"

// reservations returns the limits of the patch: the advice on upgrading, and the reservations of the report's answer.
// It adds the failures that the table's rows share with the patch, unless a point already mentions them.
func (v checkView) reservations() []reservation {
	all := v.upgradeReservations()
	all = append(all, v.Answer.reservations(v.Places, func(p answerPoint) bool { return !p.isMixedRegression() })...)
	v.containFailure(func() {
		for _, f := range v.Table.Shared(v.searchResultOf) {
			if !slices.ContainsFunc(v.Answer.Points(), func(p answerPoint) bool { return v.tellsOf(p, f) }) {
				r := v.resultOfFinding(f)
				all = addReservation(all, reservation{label: sharedLabel}, reservationClause{says: sentences.Sentence(r.Says), href: r.Href})
			}
		}
	})
	return all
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
		all[i].label = upgradeLabel + ": " + sentences.Uncapitalize(r.label)
	}
	last := &all[len(all)-1]
	last.id = id
	last.clauses = append(last.clauses, reservationClause{says: noRollingUpgrade + ".", remark: v.Table.Remark})
	return all
}

// tellsOf reports whether point p already warns of the settings in which finding f occurs. The point's setup may
// change more settings than the finding's setup does, provided that the point's property is violated in the
// finding's setup too.
func (v checkView) tellsOf(p answerPoint, f fix.TableFinding) bool {
	if p.reservationLabel() == "" || !p.HasRun() || f.Run.Scenario == nil {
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
	a, _ := v.Search(f.Run.Setup).Result.Answer(p.rule)
	return a.Failed()
}
