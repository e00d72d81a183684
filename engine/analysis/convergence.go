package analysis

import (
	"interleave/engine"
	"interleave/engine/internal/replicas"
)

// Replicas returns the comparison of the replicas at each step. It is made at the first call.
func (ext *ExtendedRun) Replicas() *replicas.Run {
	if ext.compareReplicas == nil {
		return ext.newComparison()
	}
	return ext.compareReplicas()
}

// Counter returns the number in which the replicas converge, or nil if the model declares none.
func (ext *ExtendedRun) Counter() *replicas.Counter { return ext.counter }

func (ext *ExtendedRun) newComparison() *replicas.Run {
	var recovered []int
	for n, step := range ext.steps {
		if step.outcome == Recovered {
			recovered = append(recovered, n)
		}
	}
	return replicas.OfTrace(ext.Setup.Scenario(), ext.Trace, recovered...)
}

// EndsDiverged reports whether the replicas have diverged at the end of the tail, as [ExtendedRun.Replicas] tells. ok is
// false if the model does not say what they hold.
func (ext *ExtendedRun) EndsDiverged() (hasDiverged, ok bool) {
	last := ext.Trace.Len()
	ends := engine.Trace{Machine: ext.Trace.Machine, Steps: []engine.Step{ext.Trace.Steps[0], ext.Trace.Steps[last]}}
	// Only replicas that differ in the end need a drawing of every step, which tells lag from divergence.
	if quick := replicas.OfTrace(ext.Setup.Scenario(), ends); quick.At(1).Relation().Agrees() {
		return false, quick.HasData()
	}
	return ext.Replicas().At(last).Relation() == replicas.Diverged, ext.Replicas().HasData()
}

// Convergence returns the step at which pages announce that the replicas have converged, or -1. It is -1 unless the
// run ends well. By that step the patch has taken effect, if it ever does. From that step on, all replicas are up,
// and neither the diagram's data nor the model's own comparison shows a difference. For a model without
// [interleave/engine/scene.Data], the step is Landmarks.Agree.
func (ext *ExtendedRun) Convergence() int {
	if ext.End != OK || ext.Sign(ext.Trace.Len()) != Good {
		return -1
	}
	if !ext.Replicas().HasData() {
		return ext.Landmarks.Agree
	}
	settled := ext.Replicas().SettledFrom()
	differsAtEnd := resultOrZero(func() bool { return ext.Trace.ReplicasDiffer(ext.Trace.Len()) })
	if settled < 0 || differsAtEnd {
		return -1
	}
	return max(settled, ext.Landmarks.Acts, ext.Landmarks.Agree)
}

// HasConverged reports whether a step is at or after the step that [ExtendedRun.Convergence] returns.
func (ext *ExtendedRun) HasConverged(step int) bool {
	from := ext.Convergence()
	return from >= 0 && step >= from
}
