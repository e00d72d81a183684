package stepview

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

// "Why?" has three forms: for a run that has failed or must fail, for one whose failure the patch
// prevents, and for all others. Only the first tells an order and an impact.

// hasFailed reports whether r has had a failure by the step shown.
func hasFailed(r *Run) bool {
	return 0 <= r.forecast.Marks.Harm && r.forecast.Marks.Harm <= r.addr.Step
}

// showsFailure reports whether the failure that e explains has happened in a run of the page, or is
// inevitable there.
func (nr *narrator) showsFailure(e analysis.Explanation) bool {
	return e.HarmStep >= 0 && slices.ContainsFunc(nr.runs, func(r *Run) bool {
		return e.Of.At.Setup == r.setup && (e.HarmStep <= r.addr.Step || r.forecast.At(r.addr.Step) == analysis.Decided)
	})
}

// showsCure reports whether the page's run avoids the unpatched failure that e explains because some
// or all components have the patch.
func (nr *narrator) showsCure(e analysis.Explanation) bool {
	r := nr.run
	if !r.offers(withGuide) || r.forecast.End != analysis.Well || r.forecast.Marks.Acts < 0 || e.Of == nil || e.Of != r.account.UnderRole(engine.SetupShipped) {
		return false
	}
	patched, _ := compare.WithRole(r.setup, engine.SetupPatched)
	hasOtherVersion := slices.ContainsFunc(r.setup.Against(e.Of.At.Setup), func(a engine.Assignment) bool { return !patched.Is(a.Key, a.Choice) })
	own := nr.ownBox()
	return !hasOtherVersion && (own.Sign == analysis.Good || own.Conclusion.Achieved != "")
}

// ownBox returns the box of the run's own versions, or the zero value beside a second run.
func (nr *narrator) ownBox() (own analysis.Box) {
	if g := nr.run.guide; g != nil {
		own = g.Boxes[slices.IndexFunc(g.Boxes, func(b analysis.Box) bool { return b.Setup == nr.run.setup })]
	}
	return own
}

// tellFailure adds the order, the cause, the patch and the impact to a.
func (nr *narrator) tellFailure(a *Answer, e analysis.Explanation) {
	if o := a.order; o != nil {
		a.lines = append(a.lines, answerLine{topic: ofOrder, term: nr.termWithVersion(topicTerms[ofOrder], e), text: o.text, link: o.play, marks: o.steps})
	}
	a.lines = append(a.lines, nr.pointLine(e, analysis.OfCause, ofCause))
	nr.addPatch(a, e)
	if e.HarmStep >= 0 {
		a.lines = append(a.lines, nr.pointLine(e, analysis.OfHarm, ofImpact))
	} else {
		a.lines = append(a.lines, nr.defectLine(e, "No failure."))
	}
}

// tellCure adds to a why the patch works, and its code.
func (nr *narrator) tellCure(a *Answer, e analysis.Explanation) {
	code := newLine(ofPatch, "")
	code.code = a.code
	a.lines = append(a.lines, newLine(ofCure, findPoint(e, analysis.OfPatch).Text), code)
	a.afterLines, a.orders = a.order.button(), append(a.orders, nr.patchEffectButton(e))
}

// tellRisk adds to a what can still happen, or that the run avoids the failure, and then the cause
// and the patch.
func (nr *narrator) tellRisk(a *Answer, e analysis.Explanation) {
	r, own := nr.run, nr.ownBox()
	canFail := own.Outlook != nil && own.Outlook.Harm == analysis.HarmPossible
	verdict := "No failure so far."
	if avoidsFailure(r, own) {
		verdict = joinNonEmpty(": ", "This run avoids the reported failure", ticketRunTitle(r)) + "."
	}
	cause := nr.pointLine(e, analysis.OfCause, ofCause)
	switch {
	case e.HarmStep >= 0:
		risk := newLine(ofRisk, r.capitalize(e.Risk)+".")
		risk.term, risk.link = nr.termWithVersion(risk.term, e), a.order.button()
		a.lines = append(a.lines, risk)
	case canFail:
		a.lines = append(a.lines, newLine(ofRisk, r.capitalize(own.Conclusion.Detail)+"."))
	case e.Of == r.account && e.Deciding <= r.addr.Step:
		a.lines = append(a.lines, nr.defectLine(e, verdict))
	default:
		a.lines = append(a.lines, newLine(ofRun, verdict))
	}
	if e.Of == nil {
		cause.term = "The reported bug"
		if r.addr.Preset != engine.ReportPresetName {
			cause.link = r.presetButton("Open the report’s run", engine.ReportPresetName)
		}
	}
	a.lines = append(a.lines, cause)
	nr.addPatch(a, e)
}

// avoidsFailure reports whether r and its tail end without a failure, and no interleaving is known to
// have one. If the search is incomplete, that is worth saying only to a reader who has left another run.
func avoidsFailure(r *Run, own analysis.Box) bool {
	f, o := r.forecast, own.Outlook
	if f.Own == 0 || f.Marks.Harm >= 0 || f.End != analysis.Well && f.End != analysis.Dormant || own.IsPending {
		return false
	}
	return o == nil || o.Harm == analysis.HarmImpossible || o.Harm == analysis.HarmUnknown && len(r.addr.Branches) > 0
}

// ticketRunTitle returns the title of r's preset if r is that run unchanged, and otherwise "". It also
// does for a preset of ours, whose title the line on its origin has.
func ticketRunTitle(r *Run) string {
	preset, isPreset := matchingPreset(r)
	if !isPreset || preset.Ours {
		return ""
	}
	at, _ := r.places.Preset(r.addr.Scenario, preset.Name)
	if at.Setup != r.setup || !slices.Equal(at.Schedule, r.account.WithoutTail().Schedule) {
		return ""
	}
	return preset.Title
}

// addPatch adds the line on the patch to a. Its words go into the fold if the code can speak for it,
// which is not so where the patch has not helped.
func (nr *narrator) addPatch(a *Answer, e analysis.Explanation) {
	words := newLine(ofPatch, findPoint(e, analysis.OfPatch).Text)
	words.link = nr.patchEffectButton(e)
	line := words
	if a.code != nil && !(hasFailed(nr.run) && nr.run.account.UnderRole(engine.SetupPatched) == nr.run.account) {
		if line = newLine(ofPatch, ""); words.text != "" {
			a.folded = append(a.folded, words)
		}
	}
	line.code = a.code
	a.lines = append(a.lines, line)
}

// patchEffectButton returns the button to the step at which the patch prevents e's failure, or the
// zero button.
func (nr *narrator) patchEffectButton(e analysis.Explanation) button {
	if e.Patched == nil {
		return button{}
	}
	n := e.Patched.Forecast.Marks.Acts
	return button{id: "see-it-act", label: fmt.Sprint("See the patch take effect at step ", n), link: nr.stepLink(e.Patched, n)}
}

// defectLine returns a verdict on the run, followed by the latent defect that e explains.
func (nr *narrator) defectLine(e analysis.Explanation, verdict string) answerLine {
	line := nr.pointLine(e, analysis.OfHarm, ofRun)
	if !line.step.link.IsSet() {
		return newLine(ofRun, verdict)
	}
	line.lead = verdict + " But at "
	return line
}

// pointLine returns a point of e as a line about a topic, with a link to its step.
func (nr *narrator) pointLine(e analysis.Explanation, about analysis.Topic, t topic) answerLine {
	point := findPoint(e, about)
	line := newLine(t, point.Text)
	if e.Of != nil {
		line.term = nr.termWithVersion(line.term, e)
	}
	if point.Step >= 0 {
		line.lead, line.step = point.Lead, button{label: fmt.Sprint("step ", point.Step), link: nr.stepLink(e.Of, point.Step)}
	}
	return line
}

// findPoint returns e's point about a topic, or one without a text and a step.
func findPoint(e analysis.Explanation, about analysis.Topic) analysis.Point {
	if i := slices.IndexFunc(e.Lines, func(p analysis.Point) bool { return p.Topic == about }); i >= 0 {
		return e.Lines[i]
	}
	return analysis.Point{Step: -1}
}

// originLines returns a line that says so if the run is a preset that the report does not have. The
// preset's title comes first, unless the tab is going to explain a failure.
func (nr *narrator) originLines() []answerLine {
	r := nr.run
	i := slices.IndexFunc(r.addr.Scenario.Presets, func(p engine.Preset) bool { return p.Name == r.addr.Preset && p.Ours })
	if i < 0 {
		return nil
	}
	text := "It is ours, and not a schedule of the ticket."
	if at, _ := r.places.Preset(r.addr.Scenario, r.addr.Preset); at.Setup == r.setup && r.forecast.Marks.Harm < 0 {
		text += " " + r.capitalize(r.addr.Scenario.Presets[i].Title) + "."
	}
	return []answerLine{newLine(ofOrigin, text)}
}

func (l answerLine) termAttributes() templ.Attributes {
	if l.topic != ofOrder {
		return nil
	}
	return templ.Attributes{"data-marks-steps": l.marks}
}

func (l answerLine) textAttributes() templ.OrderedAttributes {
	a := templ.OrderedAttributes{{Key: "data-topic", Value: string(l.topic)}}
	if l.topic == ofOrder {
		a = append(a, templ.KV[string, any]("id", "order"), templ.KV[string, any]("data-marks-steps", l.marks))
	}
	return a
}
