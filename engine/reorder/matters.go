package reorder

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// Limits of [Matters]. They are low because a reader waits for its result after a click.
const (
	maxSampledMoments = 8
	maxSampledLength  = 200
)

// Matters reports whether the timing of the event at a step of f decides if the run fails in setup. That is so if
// the run fails with the event at one moment, and not at another. It tries only a sample: the event's own step, its
// two neighbours, both ends of the run, and the nearest of the given moments. It returns true for a run that is too
// long to try.
func Matters(f *analysis.ExtendedRun, step int, setup engine.Setup, moments []int) bool {
	if lastStep(f) > maxSampledLength {
		return true
	}
	source := &replaying{machines: map[engine.Setup]engine.Machine{f.Setup: f.Trace.Machine}}
	moments = slices.DeleteFunc(slices.Clone(moments), func(to int) bool { return to == step || to < 1 || to > lastStep(f) })
	slices.SortStableFunc(moments, func(a, b int) int { return max(a-step, step-a) - max(b-step, step-b) })
	seen := map[bool]bool{} // by whether the run fails
	alwaysTried := []int{step, lastStep(f), 1, min(step+1, lastStep(f)), max(step-1, 1)}
	nearest := moments[:min(len(moments), maxSampledMoments)]
	for _, to := range slices.Concat(alwaysTried, nearest) {
		run, ok := move(f, step, to)
		if !ok {
			continue
		}
		moved := f
		if to != step || setup != f.Setup {
			moved = analysis.Extend(source.Replay, setup, run.schedule)
		}
		if moved.Trace.Steps[run.step].Happened() {
			seen[moved.Landmarks.Failure >= 0] = true
		}
		if len(seen) == 2 {
			return true
		}
	}
	return false
}
