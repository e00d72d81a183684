package reportview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/places"
	"interleave/web/internal/setupwords"
)

// patchAnswer returns the sentence that stands above the table.
func (v checkView) patchAnswer() (answer fix.Sign) {
	answer = fix.Sign{Tone: fix.Neutral, Says: "The model fails."}
	v.containFailure(func() {
		cell := v.Table.Judge(v.Table.Patched(), v.searchResultOf)
		j := v.Judgement
		switch {
		case j.Fixed == fix.No || j.Fixed == fix.Yes && j.Bug == fix.No:
			answer = firstSentence(v.Answer.Verdict)
		case cell.Failures != nil && j.Fixed == fix.Yes:
			says := "The patch removes the reported bug, but " + v.describeFailure(cell.Failures[0]) + "."
			answer = fix.Sign{Mark: "▲", Tone: fix.Warning, Says: says}
		case cell.IsUnsearched || cell.IsUnfinished || j.Fixed != fix.Yes || j.Bug != fix.Yes:
			answer.Says = "There is no answer yet: not all orders were searched."
		case cell.Doubt != nil:
			answer.Says = "The patch removes the reported bug. Beyond that: " + v.describeFinding(*cell.Doubt) + "."
		default:
			answer = v.passingAnswer()
		}
	})
	return answer
}

// passingAnswer returns the answer for a patch that passes the table's searches. It is not green if the patch
// fails in other settings.
func (v checkView) passingAnswer() fix.Sign {
	nodes, _ := v.Table.Needed(v.searchResultOf)
	if nodes == nil || !v.isEnough(v.Table.Patch(), nodes) {
		nodes = v.Table.Nodes
	}
	says := "With the model’s default settings, " + v.passingWords() + " if the patch is on " + sentences.JoinWithAnd(nodes) + "."
	if v.failsInOtherSettings() {
		return fix.Sign{Mark: "▲", Tone: fix.Warning, Says: says + " With other settings, some do."}
	}
	return fix.Sign{Mark: "✓", Tone: fix.Good, Says: says}
}

// failsInOtherSettings reports whether some run fails although all nodes have the patch. Failures that another bug
// causes do not count.
func (v checkView) failsInOtherSettings() bool {
	isFailure := func(p answerPoint) bool {
		countsAgainst := p.reservationLabel() != "" && p.Kind != fix.StatedCost && p.Kind != fix.OtherBug
		return countsAgainst && p.HasRun() && p.Run.Setup == withPatch(p.Run.Setup)
	}
	exception, ok := v.exceptionOf(v.Table.Shared(v.searchResultOf))
	return slices.ContainsFunc(v.Answer.Points(), isFailure) || ok && exception.IsFailure()
}

// firstSentence returns a verdict without the findings and the counts that follow it.
func firstSentence(verdict fix.Sign) fix.Sign {
	if first, _, isCut := strings.Cut(verdict.Says, ". "); isCut {
		verdict.Says = first + "."
	}
	return verdict
}

// describeScope says what a search of a setup covers, in the author's words or else by the values of its settings.
// It returns "" for a model that has neither.
func describeScope(setup engine.Setup) string {
	return cmp.Or(fix.Scope(setup), setupwords.Line(setupwords.AllSettings(setup)))
}

func (v checkView) defaultBounds() string {
	return cmp.Or(describeScope(v.Table.Patched().Setups[0]), "the default settings")
}

// describeBounds returns sentences on what the table's searches cover.
func (v checkView) describeBounds() string {
	says := sentences.Sentence(v.defaultBounds())
	var cases []string
	v.containFailure(func() {
		shared := v.Table.Shared(v.searchResultOf)
		cases = slices.DeleteFunc(slices.Clone(v.Table.Cases[1:]), func(words string) bool {
			return slices.ContainsFunc(shared, func(f fix.TableFinding) bool { return f.Settings == words })
		})
	})
	if len(cases) > 0 {
		says += " Each row was also searched with " + strings.Join(cases, ", and with ") + "."
	}
	if a := v.Answer; a.OwnSetup != "" && a.Searched != v.Table.Patched().Setups[0] {
		says += " In " + a.SetupName + ", " + a.OwnSetup + "."
	}
	return says + v.Answer.describeExclusions()
}

// A reservation is a line of objections to the patch that share a label, such as "Known gap" or "Regression".
type reservation struct {
	label    string
	isUrgent bool // it is a regression, or the ticket lacks it
	clauses  []reservationClause
}

type reservationClause struct{ says, href string }

// reservations returns what speaks against the patch, the urgent ones first. isShown selects the points.
func (a reportAnswer) reservations(p *places.Places, isShown func(answerPoint) bool) (all []reservation) {
	for _, point := range a.Points() {
		label := point.reservationLabel()
		if label == "" || !isShown(point) {
			continue
		}
		if point.Topic == topicWorsens && point.Kind == fix.StatedLimit && !point.IsNew {
			label += ", in the ticket"
		}
		clause := reservationClause{says: sentences.Sentence(point.Brief)}
		if point.HasRun() {
			clause.href = p.Href(point.Run) + places.WatchFragment
		}
		all = addReservation(all, reservation{label: label, isUrgent: point.isUrgent()}, clause)
	}
	urgent := slices.DeleteFunc(slices.Clone(all), func(r reservation) bool { return !r.isUrgent })
	return append(urgent, slices.DeleteFunc(all, func(r reservation) bool { return r.isUrgent })...)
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
	case p.Kind == "": // nobody has said whether the ticket has it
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

const sharedLabel = "With the patch too"

// reservations returns the reservations of the report's answer. It adds the failures that the table's rows share
// with the patch, unless a point already mentions them.
func (v checkView) reservations() []reservation {
	all := v.Answer.reservations(v.Places, func(answerPoint) bool { return true })
	v.containFailure(func() {
		for _, f := range v.Table.Shared(v.searchResultOf) {
			if !slices.ContainsFunc(v.Answer.Points(), func(p answerPoint) bool { return v.tellsOf(p, f) }) {
				r := v.resultOfFinding(f)
				all = addReservation(all, reservation{label: sharedLabel}, reservationClause{sentences.Sentence(r.Says), r.Href})
			}
		}
	})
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
