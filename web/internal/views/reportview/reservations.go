package reportview

import (
	"slices"

	"interleave/engine/report/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/places"
)

// A reservation is a line of objections to the patch that share a label, such as "Known gap" or "Regression".
type reservation struct {
	label    string
	id       string      // of its text on the page, or ""
	line     answerTopic // under which the Report lists its first point
	isUrgent bool        // it is a regression, or the ticket lacks it
	clauses  []reservationClause
}

type reservationClause struct {
	says   string
	href   string // plays the run that shows it; may be empty
	remark string // follows the link
}

// reservations returns what speaks against the patch, the urgent ones first. isShown selects the points.
func (a reportAnswer) reservations(p *places.Places, isShown func(answerPoint) bool) (all []reservation) {
	for _, point := range a.points() {
		label := point.reservationLabel()
		if label == "" || !isShown(point) {
			continue
		}
		if point.Topic == topicWorsens && point.Kind == fix.StatedLimit && !point.IsNew {
			label += ", in the ticket"
		}
		clause := reservationClause{says: sentences.Sentence(point.Brief)}
		if point.hasRun() {
			clause.href = p.Href(point.Run) + places.WatchFragment
		}
		all = addReservation(all, reservation{label: label, line: point.line(), isUrgent: point.isUrgent()}, clause)
	}
	return slices.Concat(splitByUrgency(all))
}

// tag returns the label for a place without the clauses, where "Not fixed" would seem to mean the ticket's bug.
func (r reservation) tag() string {
	if r.label == topicLeaves.label() {
		return "Another failure remains"
	}
	return r.label
}

func splitByUrgency(all []reservation) (urgent, others []reservation) {
	for _, r := range all {
		if r.isUrgent {
			urgent = append(urgent, r)
		} else {
			others = append(others, r)
		}
	}
	return urgent, others
}

func addReservation(all []reservation, r reservation, clause reservationClause) []reservation {
	i := slices.IndexFunc(all, func(other reservation) bool { return other.label == r.label })
	if i < 0 {
		i = len(all)
		all = append(all, r)
	}
	all[i].clauses = append(all[i].clauses, clause)
	return all
}

// reservationLabel says how a point counts against the patch. It is "" if it does not, or has no evidence.
func (p answerPoint) reservationLabel() (label string) {
	switch {
	case p.Doubt != "" || p.Brief == "" || p.Kind == fix.Note:
		return ""
	case p.Kind == fix.OtherBug:
		label = "Another bug"
	case p.Kind == fix.StatedCost:
		label = "Cost"
	case p.Topic == topicWorsens:
		label = "Regression"
	case p.Topic != topicLeaves && p.Kind != fix.Gap:
		return ""
	case p.IsNew:
		return "New gap"
	case p.Kind == "", p.isOld: // without a kind, nobody has said whether the ticket has it
		return "Not fixed"
	default:
		return "Known gap"
	}
	if p.IsNew {
		label += ", not in the ticket"
	}
	return label
}

func (p answerPoint) isUrgent() bool {
	return p.Kind == fix.Gap || p.Topic == topicWorsens && p.Kind != fix.StatedCost
}

// isMixedRegression reports whether the point shows a failure that comes with a partial upgrade.
func (p answerPoint) isMixedRegression() bool {
	isRegression := p.Topic == topicWorsens && p.isUrgent() && p.reservationLabel() != ""
	return isRegression && p.hasRun() && p.Run.Setup != withPatch(p.Run.Setup)
}
