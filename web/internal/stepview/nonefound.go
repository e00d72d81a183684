package stepview

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
)

// noneFound is the answer for settings in which the search finds no run with the bug. Step 0 of any run with those
// settings gives it as its headline. It comes from the boxes of the empty run, so no address can claim it.
type noneFound struct {
	unpatched analysis.Box
	others    []analysis.Box // of the other versions
}

// searchStart returns the boxes of the empty run in the settings of a run: own for the run's versions, and the others.
// It leaves the others out if own is pending, or if its first search has found the bug.
func searchStart(run *analysis.Account) (own analysis.Box, others []analysis.Box) {
	own, mayShowBug := run.FailingOrder()
	if mayShowBug || own.Failure != nil {
		return own, nil
	}
	for _, box := range own.Of.Judge(false).Boxes {
		if box.Setup != own.Setup {
			others = append(others, box)
		} else if box.Outlook != nil { // it may have adopted the counterexample of another box
			own = box
		}
	}
	return own, others
}

// findNone returns false unless r is at step 0, and a finished search of the unpatched code has not found the bug.
func findNone(r *Run) (answer noneFound, ok bool) {
	s := r.addr.Scenario
	if r.addr.Step > 0 || !r.offers(withRefit) || len(s.Settings) == 0 || r.analysis.Status() == analysis.Unchecked {
		return answer, false
	}
	unpatched := r.account.UnderRole(engine.SetupShipped)
	if unpatched == nil {
		unpatched = r.account // the report has only one version
	}
	fails := unpatched.Forecast.Marks.Harm >= 0 || r.forecast.Marks.Harm >= 0
	if fails && len(r.addr.Schedule) > 0 {
		return answer, false // the run has a failure of its own to tell
	}
	answer.unpatched, answer.others = searchStart(unpatched)
	box := answer.unpatched
	if box.Failure != nil || box.Outlook.Failure != nil || box.IsPending {
		return answer, false
	}
	return answer, box.Outlook.Harm != analysis.HarmDone && (!canFail(box) || box.Conclusion.IsOtherProblem)
}

func canFail(box analysis.Box) bool {
	return slices.Contains([]analysis.ConclusionKind{analysis.CanFail, analysis.RunFails, analysis.TailFails}, box.Conclusion.Kind)
}

// setNoneFoundHeadline sets the headline if the search finds no run with the bug in the page's settings.
func (p *Page) setNoneFoundHeadline() {
	r := p.Run
	r.tryModelCall(func() {
		answer, ok := findNone(r)
		if !ok {
			return
		}
		v := newVerdict("", answer.line())
		v.Next = sameChangeButton(r, answer.unpatched.Setup)
		if v.Next.link.IsSet() {
			v.Key += " But with further changes, the bug returns."
		}
		p.setHeadline(answer.headline(), v)
		p.Headline.premise = r.addr.Scenario.Premise
	})
}

func (n noneFound) isComplete() bool { return n.unpatched.Conclusion.Kind == analysis.CannotFail }

func (n noneFound) headline() string {
	scope := "with these settings"
	if n.isOnlyOfUnpatched() {
		scope = "in the unpatched code"
	}
	switch {
	case canFail(n.unpatched):
		return "This bug was not found " + scope
	case !n.isComplete():
		return "No failure was found " + scope
	case n.unpatched.Conclusion.MayStall:
		return "This bug cannot happen " + scope
	}
	return "No interleaving fails " + scope
}

// isOnlyOfUnpatched reports whether the headline would claim too much for another version.
func (n noneFound) isOnlyOfUnpatched() bool {
	return slices.ContainsFunc(n.others, func(box analysis.Box) bool {
		if n.isComplete() {
			return box.Conclusion.Kind != analysis.CannotFail
		}
		isSameProblem := canFail(n.unpatched) && box.Conclusion.IsOtherProblem
		return canFail(box) && !isSameProblem
	})
}

// line says whether the search was complete, and names each failure that a box has found all the same.
func (n noneFound) line() string {
	text := "The search was not complete, so the bug is not ruled out."
	if n.isComplete() {
		text = "The search was complete, within the model’s bounds."
	}
	if canFail(n.unpatched) {
		return text + " " + n.unpatched.Conclusion.String() + "."
	}
	if i := slices.IndexFunc(n.others, canFail); i >= 0 {
		box := n.others[i]
		versions := sentences.Capitalize(sentences.PageVersions(box.Setup))
		return fmt.Sprintf("%s %s: %s.", text, versions, sentences.Uncapitalize(box.Conclusion.String()))
	}
	return text
}
