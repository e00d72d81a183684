package stepview

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/stage"
	"interleave/web/internal/places"
)

var signTones = map[analysis.Sign]fix.Tone{analysis.Good: fix.Good, analysis.Warning: fix.Warning, analysis.Bad: fix.Bad}

// stepTone returns the colour of step n. As in the band, it is red only while harm is there.
func stepTone(f *analysis.Forecast, n int) fix.Tone {
	if f.Sign(n) == analysis.Bad && f.At(n) != analysis.Harm {
		return fix.Warning
	}
	return signTones[f.Sign(n)]
}

// modelStepHeadline returns the headline of the step shown, for a run of a model: the step's event,
// or what the chosen version of the code does instead of that event.
func modelStepHeadline(r *Run) string {
	if r.addr.Step == 0 {
		return eventHeadline(r)
	}
	return r.capitalize(r.forecast.Headline(r.addr.Step))
}

// stepVerdict returns the line under the headline for a run of a model, without links: what is true
// at the step shown, or else whether the replicas agree.
func stepVerdict(r *Run) Verdict {
	f, n := r.forecast, r.addr.Step
	v := Verdict{Tone: stepTone(f, n), Mark: string(f.Sign(n)), Key: f.Now(n), Step: -1}
	if f.Sign(n) == analysis.Good && !r.guide.GivesEndings { // the run may go on, and the boxes say how
		v.Tone, v.Mark = "", ""
	}
	if f.At(n) == analysis.Decided && f.Marks.Harm < 0 { // an event from outside averts it, so the line has only a defect
		v.Mark = string(analysis.Warning)
	}
	if v.Key == "" {
		if f.At(n) == analysis.Decided { // the boxes say what follows
			v.Tone, v.Mark = "", ""
		}
		v.describeReplicas(r)
	}
	return v
}

// describeReplicas words v for a step of which the forecast says nothing.
func (v *Verdict) describeReplicas(r *Run) {
	n, outlook := r.addr.Step, r.Stage().Scene.Outlook
	band := stage.NewOutcomeBand(r.forecast, n)
	var differ bool
	v.Key, differ = band.Agreement(n, outlook)
	switch {
	case differ:
		v.Tone, v.Mark = "", band.DifferenceMark(n)
	case r.forecast.HasConverged(n) && r.guide.GivesEndings:
		v.Tone, v.Mark = fix.Good, string(analysis.Good)
	case outlook == "" || r.forecast.HasConverged(n):
	case r.trace.ComparesReplicas() && v.Mark == "": // it says more, but may not say what a ✓ is for
		v.Key = outlook
	case !r.trace.ComparesReplicas() && v.Tone == fix.Good:
		v.Key = outlook
	}
}

// outcomeVerdict returns the line under the headline, with its links.
func (nr *narrator) outcomeVerdict() Verdict {
	r := nr.run
	if r.analysis.Status() == analysis.Unchecked {
		return recordedRunVerdict(r)
	}
	f, n, v := r.forecast, r.addr.Step, stepVerdict(r)
	switch now := f.At(n); {
	case now == analysis.Harm:
		v.Hint, v.HasWhy = missingPatchSentence(r), true
	case now == analysis.Healed:
		v.HasWhy = true
	case hasFlagAt(f, analysis.FlagDecided, n):
		v.Next = nr.harmlessOrderButton("escape-here", r.account)
	case endsApart(r):
		v.More = "So the replicas cannot converge in this run."
	case now != analysis.Unfit && n > 0 && n == nr.position.last && f.Stop != analysis.OutOfBudget:
		v.More = f.StopLine() + "."
	}
	if !v.Next.link.IsSet() && hasWatchedMainRun(r) {
		v.Next = tryItButton(r)
	}
	return v
}

// hasWatchedMainRun reports whether the step shown is at or after the end of the report's own run, or of
// the shorter one that the start page plays.
func hasWatchedMainRun(r *Run) bool {
	s := r.addr.Scenario
	report, _ := r.places.ReportRun(s)
	short, _ := places.PictureRun(r.places, s)
	preset, isPreset := matchingPreset(r)
	for _, run := range []address.Address{report, short} {
		if isPreset && preset.Name == run.Preset && r.setup == run.Setup && r.addr.Step >= len(run.Schedule) {
			return true
		}
	}
	return false
}
