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

// outcomeHeadline returns the event of the step shown, or what this version does instead.
func outcomeHeadline(u *Run) string {
	if u.addr.Step == 0 {
		return eventHeadline(u)
	}
	return u.capitalize(u.forecast.Headline(u.addr.Step))
}

// stepVerdict returns the verdict on the step shown, without links.
func stepVerdict(u *Run) Verdict {
	f, n := u.forecast, u.addr.Step
	v := newVerdict(signTones[f.Sign(n)], f.Line(n))
	if n == f.Marks.Acts && f.At(n) == analysis.Well && n < f.Trace.Len() {
		v.Key = "Here " + versionNounPhrase(u.setup) + " acts: " + f.ActsLine() + "."
	}
	if v.Key == "" {
		var differ bool
		if v.Key, differ = u.timelineBand().Agreement(n, u.Stage().Scene.Outlook); differ {
			v.Tone, v.Mark = "", "≠"
		}
	}
	return v
}

// versionNounPhrase returns "the patch" or "this version", as the subject of a sentence about a setup.
func versionNounPhrase(setup engine.Setup) string {
	if slices.ContainsFunc(whatif.Patches(setup), func(p whatif.Patch) bool { return p.IsOn }) {
		return "the patch"
	}
	return "this version"
}

// outcomeVerdict returns the verdict on the step shown, with a link to what comes of it.
func (p *narrator) outcomeVerdict() Verdict {
	if p.run.analysis.Status() == analysis.Unchecked {
		return ruleVerdict(p.run)
	}
	f, n, v := p.run.forecast, p.run.addr.Step, stepVerdict(p.run)
	switch now := f.At(n); {
	case now == analysis.Harm:
		v.Hint, v.HasWhy = missingPatchSentence(p.run), true
	case now == analysis.Healed:
		v.HasWhy = true
	case now == analysis.Unfit:
		v.Next = p.run.presetButton("Open a run that fits", p.run.account.RunEnding().Fitting)
	case now == analysis.Decided && f.Marks.Harm > n:
		v.Next = p.position.mainButton("See it happen", f.Marks.Harm)
	case p.run.trace.Len() == 0:
		v.Next = button{id: "main-button", label: "Watch it fail", link: page.Link{Href: p.run.places.Watch(p.run.addr.Scenario)}}
	case f.Marks.Harm > n && f.Marks.Harm <= lastTailStep(f) && f.End != analysis.Open && !p.run.hasLongAddress():
		v.Next = button{id: "main-button", label: "Watch it fail", link: page.Link{Href: p.run.places.Href(f.StepInto(p.run.addr, f.Marks.Harm)) + places.WatchFragment}}
	case n < p.position.last:
		v.Next = p.position.mainButton("See the end", p.position.last)
	case f.Stop != analysis.OutOfBudget && n == f.Trace.Len():
		v.More = f.StopLine() + "."
	}
	return v
}
