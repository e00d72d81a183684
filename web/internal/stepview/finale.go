package stepview

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

const convergedHeadline = "The replicas have converged"

// endsPatchedRun reports whether the step shown is the last one of a run in which a patch has acted.
func endsPatchedRun(r *Run) bool {
	return r.addr.Step == r.forecast.Trace.Len() && r.forecast.Marks.Acts >= 0
}

// achievement returns the ending of a run in which a patch has prevented the failure, if the step shown
// is its last one.
func achievement(r *Run) (analysis.Ending, bool) {
	if !endsPatchedRun(r) {
		return analysis.Ending{}, false
	}
	for _, box := range r.guide.Boxes {
		if box.Setup == r.setup {
			return box.Ending, box.Conclusion.Kind == analysis.RunAvoidsBug || box.Conclusion.Achieved != ""
		}
	}
	return analysis.Ending{}, false
}

// setModelHeadline sets the headline of one run of a model, with the buttons that lead on from there.
func (p *Page) setModelHeadline() {
	r := p.Run
	if ending, ok := achievement(r); ok {
		p.setFinale(ending)
		return
	}
	p.setHeadline(modelStepHeadline(r), p.narrator.outcomeVerdict())
	h := &p.Headline
	h.sequel = sequelButton(r)
	if preset, _ := matchingPreset(r); preset.IsReport() && endsPatchedRun(r) {
		h.sideStep, h.Verdict.Next, h.Verdict.More = tryItButton(r), nextBugButton(r), ""
	}
}

// setFinale makes the outcome of a patched run the headline, in place of its last event, and offers the next bug.
func (p *Page) setFinale(ending analysis.Ending) {
	r := p.Run
	outcome := r.capitalize(ending.Conclusion.String())
	v := Verdict{Tone: signTones[ending.Sign], Key: stepVerdict(r).Key, Step: -1, Next: nextBugButton(r)}
	if r.forecast.HasConverged(r.addr.Step) {
		outcome, v.Key = convergedHeadline, outcome+"."
	}
	p.setHeadline(outcome, v)
	p.Headline.isOutcome, p.Headline.sequel = true, tryItButton(r)
	if other := convergingRunButton(r); other.link.IsSet() {
		p.Headline.sequel, p.Headline.sideStep = other, tryItButton(r)
	}
}

func nextBugButton(r *Run) button {
	return button{id: "next-bug", label: "Next bug", link: page.Link{Href: places.NextBug(r.places, r.addr.Scenario)}}
}

// tryItButton returns the button that leads to an empty run with the settings of r, unpatched.
func tryItButton(r *Run) button {
	unpatched, _ := compare.WithRole(r.setup, engine.SetupShipped)
	return button{id: "try-it", label: "Try it yourself", link: page.Link{Href: r.places.Href(address.Of(r.addr.Scenario, unpatched, nil))}}
}
