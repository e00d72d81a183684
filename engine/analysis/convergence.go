package analysis

import (
	"interleave/engine"
	"interleave/engine/internal/replicas"
)

// Replicas returns the comparison of the replicas at each step. It is made at the first call.
func (f *ExtendedRun) Replicas() *replicas.Run {
	if f.compareReplicas == nil {
		return f.newComparison()
	}
	return f.compareReplicas()
}

func (f *ExtendedRun) newComparison() *replicas.Run {
	var recovered []int
	for n, step := range f.steps {
		if step.outcome == Healed {
			recovered = append(recovered, n)
		}
	}
	return replicas.OfTrace(f.Setup.Scenario(), f.Trace, recovered...)
}

// EndsDiverged reports whether the replicas have diverged at the end of the tail, as [ExtendedRun.Replicas] tells. ok is
// false if the model does not say what they hold.
func (f *ExtendedRun) EndsDiverged() (hasDiverged, ok bool) {
	last := f.Trace.Len()
	ends := engine.Trace{Machine: f.Trace.Machine, Steps: []engine.Step{f.Trace.Steps[0], f.Trace.Steps[last]}}
	// Only replicas that differ in the end need a drawing of every step, which tells lag from divergence.
	if quick := replicas.OfTrace(f.Setup.Scenario(), ends); quick.At(1).Relation().Agrees() {
		return false, quick.HasData()
	}
	return f.Replicas().At(last).Relation() == replicas.Diverged, f.Replicas().HasData()
}

// Convergence returns the step at which pages announce that the replicas have converged, or -1. It is -1 unless the
// run ends well. By that step the patch has taken effect, if it ever does. From that step on, all replicas are up,
// and neither the diagram's data nor the model's own comparison shows a difference. For a model without
// [interleave/engine/scene.Data], the step is Marks.Agree.
func (f *ExtendedRun) Convergence() int {
	if f.End != Well || f.Sign(f.Trace.Len()) != Good {
		return -1
	}
	if !f.Replicas().HasData() {
		return f.Marks.Agree
	}
	settled := f.Replicas().SettledFrom()
	differsAtEnd := resultOrZero(func() bool { return f.Trace.ReplicasDiffer(f.Trace.Len()) })
	if settled < 0 || differsAtEnd {
		return -1
	}
	return max(settled, f.Marks.Acts, f.Marks.Agree)
}

// HasConverged reports whether a step is at or after the step that [ExtendedRun.Convergence] returns.
func (f *ExtendedRun) HasConverged(step int) bool {
	from := f.Convergence()
	return from >= 0 && step >= from
}
