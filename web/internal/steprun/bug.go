package steprun

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// SearchStart returns the boxes of the empty run in the settings of a run: own for the run's versions, and the others.
// It leaves the others out if own is pending, or if its first search has found the bug.
func SearchStart(run *analysis.Result) (own analysis.VersionResult, others []analysis.VersionResult) {
	own, mayShowBug := run.FailingOrder()
	if mayShowBug || own.Panic != nil {
		return own, nil
	}
	for _, box := range own.Result.InEachVersion(false).Versions {
		if box.Setup != own.Setup {
			others = append(others, box)
		} else if box.Outlook != nil { // it may have adopted the counterexample of another box
			own = box
		}
	}
	return own, others
}

// FindsNoBug reports whether a finished search of the unpatched code has not found the bug in the settings of a run,
// and the run has no failure of its own to tell. It also returns the boxes of that search: see [SearchStart].
func FindsNoBug(run *analysis.Result) (box analysis.VersionResult, others []analysis.VersionResult, ok bool) {
	unpatched := run.WithRole(engine.SetupUnpatched)
	if unpatched == nil {
		unpatched = run // the report has only one version
	}
	fails := unpatched.Extended.Landmarks.Failure >= 0 || run.Extended.Landmarks.Failure >= 0
	if fails && len(run.Address.Schedule) > 0 {
		return box, nil, false
	}
	box, others = SearchStart(unpatched)
	if box.Panic != nil || box.Outlook.Panic != nil || box.IsPending {
		return box, others, false
	}
	return box, others, box.Outlook.Failure != analysis.FailureDone && (!CanFail(box) || box.Conclusion.IsOtherProblem)
}

// CanFail reports whether a box says that its run fails, or still can.
func CanFail(box analysis.VersionResult) bool {
	return slices.Contains([]analysis.ConclusionKind{analysis.CanFail, analysis.RunFails, analysis.TailFails}, box.Conclusion.Kind)
}

// A BugFailure is a failure that the report's bug has caused.
type BugFailure struct {
	Step     int
	Property string
}

// FindBug returns the first failure of a run or its tail that is not another problem than the report's bug.
func FindBug(run *analysis.Result) (BugFailure, bool) {
	f := run.Extended
	if f.Landmarks.Failure < 0 {
		return BugFailure{}, false
	}
	for step := f.Landmarks.Failure; step <= LastTailStep(f); step++ {
		mayBegin := step == f.Landmarks.Failure || violatesAnew(f.Trace, step)
		if f.OutcomeAt(step) != analysis.Failed || !mayBegin {
			continue
		}
		if told := run.Summarize(step); !told.IsOtherProblem {
			return BugFailure{Step: step, Property: told.Property}, true
		}
	}
	return BugFailure{}, false
}

// violatesAnew reports whether a step violates a property that the step before it did not.
func violatesAnew(t engine.Trace, step int) bool {
	for i, v := range t.Steps[step].Properties {
		if v.Result == engine.Violated && t.Steps[step-1].Properties[i].Result != engine.Violated {
			return true
		}
	}
	return false
}
