package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/whatif"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

var signTones = map[analysis.Sign]fix.Tone{analysis.Good: fix.Good, analysis.Warning: fix.Warning, analysis.Bad: fix.Bad}

// outcomeHeadline says what has just happened, or what this version does instead.
func (u *Run) outcomeHeadline() string {
	if u.a.Step == 0 {
		return u.headline()
	}
	return u.capitalize(u.forecast.Headline(u.a.Step))
}

// standing says where the step shown stands.
func (u *Run) standing() Verdict {
	f, n := u.forecast, u.a.Step
	v := newVerdict(signTones[f.Sign(n)], f.Line(n))
	if n == f.Marks.Acts && f.At(n) == analysis.Well && n < f.Trace.Len() {
		v.Key = "Here " + actor(u.setup) + " acts: " + f.ActsLine() + "."
	}
	if v.Key == "" {
		var differ bool
		if v.Key, differ = u.band().Agreement(n, u.Stage().Scene.Outlook); differ {
			v.Tone, v.Mark = "", "≠"
		}
	}
	return v
}

// actor names what makes a setup differ from the shipped one.
func actor(setup engine.Setup) string {
	if slices.ContainsFunc(whatif.Patches(setup), func(p whatif.Patch) bool { return p.IsOn }) {
		return "the patch"
	}
	return "this version"
}

// outcomeVerdict says where the step stands, and offers the way to what comes of it.
func (p *Page) outcomeVerdict() Verdict {
	if p.analysis.Status() == analysis.Unchecked {
		return p.ruleVerdict()
	}
	f, n, v := p.forecast, p.a.Step, p.standing()
	switch now := f.At(n); {
	case now == analysis.Harm:
		v.Hint, v.HasWhy = p.missingPatchSentence(), true
	case now == analysis.Healed:
		v.HasWhy = true
	case now == analysis.Unfit:
		v.Next = p.presetButton("Open a run that fits", f.Ending(nil).Fitting)
	case now == analysis.Decided && f.Marks.Harm > n:
		v.Next = p.stepButton("See it happen", f.Marks.Harm)
	case p.trace.Len() == 0:
		v.Next = button{id: "main-button", label: "Watch it fail", link: page.Link{Href: p.places.Watch(p.a.Scenario)}}
	case f.Marks.Harm > n && f.Marks.Harm <= lastStep(f) && f.End != analysis.Open && !p.long():
		v.Next = button{id: "main-button", label: "Watch it fail", link: page.Link{Href: p.places.Href(stepInto(p.a, f, f.Marks.Harm)) + places.WatchFragment}}
	case n < p.Timeline.last:
		v.Next = p.stepButton("See the end", p.Timeline.last)
	case f.Stop != analysis.OutOfBudget && n == f.Trace.Len():
		v.More = f.StopLine() + "."
	}
	return v
}

func (p *Page) stepButton(label string, n int) button {
	return button{id: "main-button", label: label, link: p.Timeline.link(n), attributes: step(n)}
}

// presetButton leads to a preset. It leads nowhere if there is none of that name.
func (p *Page) presetButton(label, preset string) button {
	if at, ok := p.places.Preset(p.a.Scenario, preset); ok {
		return button{label: label, link: page.Link{Href: p.places.Href(at)}}
	}
	return button{}
}
