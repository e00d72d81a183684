package stepview

import (
	"fmt"

	"interleave/engine/analysis"
	"interleave/engine/sentences"
	"interleave/web/internal/reorder"
)

// orderLine is the race behind a failure.
type orderLine struct {
	text  string
	steps string // those of the two events, which the timeline marks: "15 24"
	play  button
}

// newOrderLine returns the race behind the failure that e explains, or nil if no replay shows that
// the other order avoids it.
func (nr *narrator) newOrderLine(e analysis.Explanation) *orderLine {
	r := nr.run
	if e.Of == nil || nr.givesOutlooks() || !r.offers(withFuture) || e.HarmStep > maxVariantEvents || r.hasLongAddress() {
		return nil
	}
	var other reorder.Alternative
	var ok bool
	var keyStep int
	r.tryModelCall(func() {
		if other, ok = reorder.Find(r.source, e.Of.Forecast, e.Rule, e.HarmStep); ok {
			keyStep = firstKeyStep(e, other.Step)
		}
	})
	if !ok {
		return nil
	}
	to := e.Of.At.Onto(other.Schedule, len(other.Schedule))
	label := nr.termWithVersion("Try the other order", e) + ": " + sentences.Uncapitalize(other.Label)
	line := &orderLine{text: other.Text, play: playButton(r, "other-order", label, to, other.Step-1)}
	for _, step := range []int{keyStep, other.RivalStep} {
		// Another version has another tail.
		if shown := r.forecast.Schedule; step > 0 && step <= len(shown) && shown[step-1] == e.Of.Forecast.Schedule[step-1] {
			line.steps = joinNonEmpty(" ", line.steps, fmt.Sprint(step))
		}
	}
	return line
}

// button returns the button that plays the other order, or the zero button if o is nil.
func (o *orderLine) button() button {
	if o == nil {
		return button{}
	}
	return o.play
}

// firstKeyStep returns the first step from the given one on that the timeline names on the same node,
// since a routine step may only choose the order. It returns from if none comes before the failure.
func firstKeyStep(e analysis.Explanation, from int) int {
	t := e.Of.Forecast.Trace
	for n := from; n < e.HarmStep; n++ {
		if t.Event(n).Component == t.Event(from).Component && t.KeyEvent(n).Name != "" {
			return n
		}
	}
	return from
}

// pointOfNoReturn returns a line on the step from which the run's first failure is inevitable, if any.
func (nr *narrator) pointOfNoReturn() []answerLine {
	r := nr.run
	for _, flag := range r.forecast.Flags() {
		if flag.Kind == analysis.FlagDecided && !nr.givesOutlooks() {
			step := button{id: "no-return", label: fmt.Sprint("Step ", flag.Step), link: nr.position.link(flag.Step)}
			return []answerLine{{term: joinNonEmpty(", ", "Point of no return", r.caption), step: step, text: ": " + flag.Note}}
		}
	}
	return nil
}

// offerOrderInHeadline replaces the headline's link to some order without the failure by the named one.
func (p *Page) offerOrderInHeadline() {
	if next := &p.Headline.Verdict.Next; next.id == "escape-here" && p.Why.order != nil {
		play := p.Why.order.play
		next.label, next.link, next.attributes = "Try the other order", play.link, play.attributes
	}
}
