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
func outcomeHeadline(u *Run) string {
	if u.a.Step == 0 {
		return eventHeadline(u)
	}
	return u.capitalize(u.forecast.Headline(u.a.Step))
}

// standing says where the step shown stands.
func standing(u *Run) Verdict {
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
func (p *narrator) outcomeVerdict() Verdict {
	if p.run.analysis.Status() == analysis.Unchecked {
		return ruleVerdict(p.run)
	}
	f, n, v := p.run.forecast, p.run.a.Step, standing(p.run)
	switch now := f.At(n); {
	case now == analysis.Harm:
		v.Hint, v.HasWhy = missingPatchSentence(p.run), true
	case now == analysis.Healed:
		v.HasWhy = true
	case now == analysis.Unfit:
		v.Next = p.run.presetButton("Open a run that fits", p.run.account.RunEnding().Fitting)
	case now == analysis.Decided && f.Marks.Harm > n:
		v.Next = p.position.button("See it happen", f.Marks.Harm)
	case p.run.trace.Len() == 0:
		v.Next = button{id: "main-button", label: "Watch it fail", link: page.Link{Href: p.run.places.Watch(p.run.a.Scenario)}}
	case f.Marks.Harm > n && f.Marks.Harm <= lastStep(f) && f.End != analysis.Open && !p.run.long():
		v.Next = button{id: "main-button", label: "Watch it fail", link: page.Link{Href: p.run.places.Href(f.StepInto(p.run.a, f.Marks.Harm)) + places.WatchFragment}}
	case n < p.position.last:
		v.Next = p.position.button("See the end", p.position.last)
	case f.Stop != analysis.OutOfBudget && n == f.Trace.Len():
		v.More = f.StopLine() + "."
	}
	return v
}
