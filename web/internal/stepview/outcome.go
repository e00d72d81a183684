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

// modelStepHeadline returns the headline of the step shown, for a run of a model: the step's event,
// or what the chosen version of the code does instead of that event.
func modelStepHeadline(r *Run) string {
	if r.addr.Step == 0 {
		return eventHeadline(r)
	}
	return r.capitalize(r.forecast.Headline(r.addr.Step))
}

// stepVerdict returns the line under the headline for a run of a model, without links: the outcome
// of the step shown, or else whether the replicas agree.
func stepVerdict(r *Run) Verdict {
	f, n := r.forecast, r.addr.Step
	v := newVerdict(signTones[f.Sign(n)], f.Line(n))
	if n == f.Marks.Acts && f.At(n) == analysis.Well && n < f.Trace.Len() {
		v.Key = "Here " + versionNounPhrase(r.setup) + " acts: " + f.ActsLine() + "."
	}
	if v.Key == "" {
		var differ bool
		if v.Key, differ = r.timelineBand().Agreement(n, r.Stage().Scene.Outlook); differ {
			v.Tone, v.Mark = "", "≠"
		}
	}
	return v
}

// versionNounPhrase returns "the patch" if a component runs the patch in setup, and otherwise "this
// version".
func versionNounPhrase(setup engine.Setup) string {
	if slices.ContainsFunc(whatif.Patches(setup), func(p whatif.Patch) bool { return p.IsOn }) {
		return "the patch"
	}
	return "this version"
}

// outcomeVerdict returns the verdict on the step shown, with a link to what the reader should see
// next.
func (nr *narrator) outcomeVerdict() Verdict {
	if nr.run.analysis.Status() == analysis.Unchecked {
		return recordedRunVerdict(nr.run)
	}
	f, n, v := nr.run.forecast, nr.run.addr.Step, stepVerdict(nr.run)
	switch now := f.At(n); {
	case now == analysis.Harm:
		v.Hint, v.HasWhy = missingPatchSentence(nr.run), true
	case now == analysis.Healed:
		v.HasWhy = true
	case now == analysis.Unfit:
		v.Next = nr.run.presetButton("Open a run that fits", nr.run.account.RunEnding().Fitting)
	case now == analysis.Decided && f.Marks.Harm > n:
		v.Next = nr.position.mainButton("See it happen", f.Marks.Harm)
	case nr.run.trace.Len() == 0:
		v.Next = button{id: "main-button", label: "Watch it fail", link: page.Link{Href: nr.run.places.Watch(nr.run.addr.Scenario)}}
	case f.Marks.Harm > n && f.Marks.Harm <= lastTailStep(f) && f.End != analysis.Open && !nr.run.hasLongAddress():
		v.Next = button{id: "main-button", label: "Watch it fail", link: page.Link{Href: nr.run.places.Href(f.StepInto(nr.run.addr, f.Marks.Harm)) + places.WatchFragment}}
	case n < nr.position.last:
		v.Next = nr.position.mainButton("See the end", nr.position.last)
	case f.Stop != analysis.OutOfBudget && n == f.Trace.Len():
		v.More = f.StopLine() + "."
	}
	return v
}
