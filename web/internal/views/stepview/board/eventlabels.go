package board

import (
	"slices"

	"interleave/engine/analysis"
)

var labelsByUrgency = []analysis.Label{analysis.CausesFailure, analysis.MakesFailureInevitable, analysis.PreventsFailure, analysis.EndsWell}

// A labelStyle is how an event's button shows a label.
// A grid has no room for the text, so it shows the sign.
type labelStyle struct{ class, sign, text, means string }

var (
	failureLabel          = labelStyle{"harms", "✕", "causes failure", "the failure happens with this event"}
	towardsLabel          = labelStyle{"towards", "▲", "leads to failure", "it makes the failure inevitable"}
	rulesOutLabel         = labelStyle{"prevents", "✓", "avoids failure", "no interleaving fails after it"}
	violatesPropertyLabel = labelStyle{"harms", "✕", "violation", "this event violates a property of the file"}
)

var labelStyles = map[analysis.Label]labelStyle{
	analysis.CausesFailure:          failureLabel,
	analysis.MakesFailureInevitable: towardsLabel,
	analysis.PreventsFailure:        rulesOutLabel, analysis.EndsWell: rulesOutLabel,
}

// labelStyle returns the label on the button of e, or false if it has none. No search looks ahead in an opened
// file, so its only label says that e itself violates a property.
func (e Event) labelStyle(isFromFile bool) (labelStyle, bool) {
	if isFromFile && e.Violations != "" {
		return violatesPropertyLabel, true
	}
	style, ok := labelStyles[e.label]
	return style, ok
}

// mostUrgentLabel returns the first of labelsByUrgency that one of the events has, or the zero label.
func mostUrgentLabel(events []Event) (none analysis.Label) {
	for _, label := range labelsByUrgency {
		if slices.ContainsFunc(events, func(e Event) bool { return e.label == label }) {
			return label
		}
	}
	return none
}
