package continuation

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/internal/carry"
	"interleave/engine/verdict/patch"
)

// FollowUps returns the follow-ups that may help a failing run. Check's searches must show that each closes a failure of
// the same property, and fails nowhere that the patch passes. So the list may grow when a search ends.
//
// Follow-ups that add to the run's own fix come first, and among them the smallest.
func FollowUps(backend analysis.Backend, run *analysis.ExtendedRun) []patch.Column {
	plan := patch.Of(run.Setup.Scenario())
	if run.Landmarks.Failure < 0 || !plan.HasFollowUps() {
		return nil
	}
	var adding, replacing []patch.Column
	grid := plan.Compare(backend.Searched)
	for _, i := range grid.FollowUps() {
		setup, isAllowed := grid.Columns[i].In(run.Setup)
		if !isAllowed || setup == run.Setup || !grid.IsSafe(i) || !hasFailureOf(grid.Closed(i), run) {
			continue
		}
		if replacedFix(run.Setup, setup) == "" {
			adding = append(adding, grid.Columns[i])
		} else {
			replacing = append(replacing, grid.Columns[i])
		}
	}
	return append(adding, replacing...)
}

// WithFollowUp replays a failing run with the first of its [FollowUps] with which it ends well.
//
// There is no continuation if the patch alone would do, unless the follow-up adds to one that the run has already.
func WithFollowUp(backend analysis.Backend, run *analysis.ExtendedRun) Continuation {
	_, hasFollowUp := patch.Of(run.Setup.Scenario()).FollowUpOf(run.Setup)
	for _, followUp := range FollowUps(backend, run) {
		setup, _ := followUp.In(run.Setup)
		replaced := replacedFix(run.Setup, setup)
		addsToFollowUp := hasFollowUp && replaced == ""
		if !addsToFollowUp && isCuredByPatch(backend, run) {
			break
		}
		if c := replay(backend, run, setup); c.IsSet() {
			c.FollowUp = followUp
			c.Replaced = replaced
			return c
		}
	}
	return Continuation{}
}

// replacedFix returns the title of a fix other than the patch that a node runs in one setup and loses in the other, or "".
func replacedFix(from, to engine.Setup) string {
	for _, p := range compare.Patches(from) {
		version := from.Chosen(p.Switch)
		isOtherFix := !p.IsOn && version.Key != p.Switch.Choices[0].Key
		if isOtherFix && !to.Is(p.Switch.Key, version.Key) {
			return version.Title
		}
	}
	return ""
}

// isCuredByPatch reports whether a run that lacks the patch alone passes with it.
func isCuredByPatch(backend analysis.Backend, run *analysis.ExtendedRun) bool {
	patched, _ := compare.PlainRole(run.Setup, engine.SetupPatched)
	events := analysis.Carry(backend, run.Schedule[:run.StepsBeforeTail], run.Setup, patched)
	return patched != run.Setup && backend.Extend(patched, events).Landmarks.Failure < 0
}

// hasFailureOf reports whether one of the rows is about a property that a run violates at its failure.
func hasFailureOf(rows []patch.Row, run *analysis.ExtendedRun) bool {
	return slices.ContainsFunc(run.Trace.Steps[run.Landmarks.Failure].Properties, func(v engine.PropertyStatus) bool {
		return v.Result == engine.Violated && slices.ContainsFunc(rows, func(row patch.Row) bool { return row.HasProperty(v.Property) })
	})
}

// replay returns the continuation of a run with other versions, or none unless it ends well. A client repeats a
// request that these versions have refused, and a bound that stops the run is raised.
func replay(backend analysis.Backend, run *analysis.ExtendedRun, setup engine.Setup) Continuation {
	own := run.Schedule[:run.StepsBeforeTail]
	events := analysis.Carry(backend, own, run.Setup, setup)
	f := withRetry(backend, backend.Extend(setup, events), run)
	var bound engine.Budget
	for f.Stop == analysis.AtModelBound {
		var canRaise bool
		if f, bound, canRaise = raise(backend, f); !canRaise {
			return Continuation{}
		}
	}
	if f.End != analysis.OK {
		return Continuation{}
	}
	c := of(f)
	c.Raised = bound
	c.IsReordered = !compare.HaveSameOrder(run.Setup, setup) && !events.HasPrefix(own)
	c.Left, c.From = lastAlikeSteps(run, f.Trace)
	return c
}

// withRetry lets a client ask again, if the failure of the original run was a wrong answer that f has refused to give.
func withRetry(backend analysis.Backend, f, original *analysis.ExtendedRun) *analysis.ExtendedRun {
	answer := original.Trace.Steps[original.Landmarks.Failure].Event
	if original.Landmarks.Failure == 0 || original.Trace.Event(original.Landmarks.Failure).Group != engine.GroupClient {
		return f
	}
	own := backend.Replay(f.Setup, f.Schedule[:f.StepsBeforeTail])
	for _, step := range slices.Backward(own.Steps[1:]) {
		if step.Event == answer && step.Happened() {
			break
		}
		if step.Event == answer {
			return backend.Extend(f.Setup, slices.Concat(f.Schedule[:f.StepsBeforeTail], carry.Retry(own, answer)))
		}
	}
	return f
}

// lastAlikeSteps returns the last steps at which two runs look the same after equally many events, up to the failure
// of the first. It ignores the cells that differ from the start, such as the counter of a bound.
func lastAlikeSteps(failing *analysis.ExtendedRun, other engine.Trace) (ofFailing, ofOther int) {
	own := failing.Trace
	counters := engine.Diff(own.View(0), other.View(0))
	isValue := func(c engine.Change) bool {
		return !slices.ContainsFunc(counters, func(counter engine.Change) bool { return counter.Key == c.Key })
	}
	ownSteps := stepsTaken(own, failing.Landmarks.Failure)
	otherSteps := stepsTaken(other, other.Len()-1) // the last step is left to play
	for n := min(len(ownSteps), len(otherSteps)) - 1; n >= 0; n-- {
		i, j := ownSteps[n], otherSteps[n]
		if own.Steps[i].State == other.Steps[j].State || !slices.ContainsFunc(engine.Diff(own.View(i), other.View(j)), isValue) {
			return i, j
		}
	}
	return 0, 0
}

// stepsTaken returns the steps up to a last one whose events have happened.
func stepsTaken(t engine.Trace, last int) (steps []int) {
	for step := 1; step <= last; step++ {
		if t.Steps[step].Happened() {
			steps = append(steps, step)
		}
	}
	return steps
}
