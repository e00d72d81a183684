package stepview

import (
	"interleave/engine/analysis"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// endsPatchedRun reports whether the step shown is the last one of a run in which a patch has acted.
func endsPatchedRun(r *Run) bool {
	return r.addr.Step == r.forecast.Trace.Len() && r.forecast.Marks.Acts >= 0
}

// hasFailed reports whether r has had a failure by the step shown.
func hasFailed(r *Run) bool {
	return 0 <= r.forecast.Marks.Harm && r.forecast.Marks.Harm <= r.addr.Step
}

// setModelHeadline sets the headline of one run of a model. It also chooses the buttons beside it, such as "Now
// with the patch", "Try it yourself" and "Next bug".
func (p *Page) setModelHeadline() {
	r := p.Run
	told := r.narrative().Headline(r.Stage().Scene)
	v := Verdict{Tone: told.Tone, Mark: told.Mark, Key: told.Line, Step: -1, HasWhy: hasFailed(r)}
	sequel := sequelButton(r)
	var sideStep button
	switch preset, _ := matchingPreset(r); {
	case r.analysis.Status() == analysis.Unchecked:
		v = bannerVerdict(r.narrative().Banner(r.Stage()))
	case told.IsOutcome && r.addr.Step == r.forecast.Trace.Len() && failingOrderButton(r, "").link.IsSet():
		sequel = failingOrderButton(r, "failing-sequel")
	case told.IsFinale && sequel.link.IsSet():
		// The patched run ends well, and the main button plays one more run, such as "See a run that converges".
		// The reader gets "Try it yourself" and "Next bug" at the end of that run, not here.
		if !preset.IsReport() {
			// Offer "A harder task" now: it needs the events with which the reader has won, and the next run has others.
			v.Next = nextTaskButton(r)
		}
	case told.IsFinale:
		sequel = tryItButton(r)
		v.Next = nextBugButton(r)
	case preset.IsReport() && endsPatchedRun(r):
		sideStep = tryItButton(r)
		v.Next = nextBugButton(r)
	case endsPatchedRun(r) && nextTaskButton(r).link.IsSet(): // the patched run fails too, in another way
		v.Next = nextTaskButton(r)
	case hasFlagAt(r.forecast, analysis.FlagDecided, r.addr.Step) && r.narrative().FailureStep() < 0:
		// This is the point of no return. If the tab "Story" told of a failure, it would have this link already.
		v.Next = otherOrderButton(r, r.forecast.Marks.Harm)
	case hasWatchedMainRun(r):
		v.Next = tryItButton(r)
	case awaitsFirstEvent(r):
		v.More = describeControls(r)
	default:
		v.More = describeStop(r, p.position)
	}
	if next := describeNext(r, p.position); next != "" {
		v.More = next
		v.Step = -1
	}
	p.setHeadline(told.Text, v)
	p.Headline.isOutcome = told.IsOutcome
	p.Headline.isDense = told.IsDense
	p.Headline.sequel = sequel
	p.Headline.sideStep = sideStep
	switch {
	case told.NamesFinding: // the verdict already warns of a gap or a regression, so do not ask whether the patch holds
		p.Headline.evidence = checkButton(r, "See the evidence")
	case told.IsFinale:
		p.Headline.question = checkButton(r, "Does it hold in every order?")
	default:
		p.Headline.question = consequenceButton(r)
	}
	if r.addr.Step == 0 {
		p.Headline.premise = r.addr.Scenario.Premise
	}
}

// checkButton returns the link from the end of a patched run to Check.
func checkButton(r *Run, label string) button {
	return button{id: "every-order", label: label, link: page.Link{Href: r.places.Check(r.addr.Scenario.Default())}}
}

// describeStop says why nothing follows the step shown, or returns "".
func describeStop(r *Run, at position) string {
	step := r.addr.Step
	if hasFailed(r) || step == 0 || step != at.last {
		return ""
	}
	if r.next.wayOn != nil {
		return "" // Next goes on, even while describeNext waits for a search
	}
	if endsApart(r) {
		return "The replicas cannot converge in this run."
	}
	if f := r.forecast; f.At(step) != analysis.Unfit && f.Stop != analysis.OutOfBudget {
		return f.StopLine() + "."
	}
	return ""
}

func nextBugButton(r *Run) button {
	return button{id: "next-bug", label: "Next bug", link: page.Link{Href: places.NextBug(r.places, r.addr.Scenario)}}
}
