package homeview

import (
	"sort"

	"interleave/engine/render/commentary"
	"interleave/engine/render/diagram"
	"interleave/engine/render/timeline"
)

// A lane is one version of the run in the demo.
type lane struct {
	version
	end       int // the step that shows its outcome
	told      commentary.Commentary
	annotator *diagram.Annotator
}

// newLanes returns the lanes of a run, and the one among them in which the run's page opens. Another version gets
// a lane only if its outcome is known.
func newLanes(run *shownRun) (all []*lane, own *lane) {
	for _, v := range run.versions {
		if v.box.Setup == run.at.Setup {
			own = newLane(v)
			all = append(all, own)
		} else if v.sentence != "" {
			all = append(all, newLane(v))
		}
	}
	return all, own
}

func newLane(v version) *lane {
	result := v.box.Result
	l := &lane{
		version:   v,
		told:      commentary.Commentary{Result: result, Timeline: timeline.OfExtendedRun(result.Extended)},
		annotator: diagram.NewAnnotator(result),
	}
	l.end = l.findEnd()
	return l
}

// findEnd returns the step of the failure that the lane's outcome names. Without one, it returns the first step with
// the cure, which stays once it has appeared, or else the last step.
func (l *lane) findEnd() int {
	if l.box.Step > 0 {
		return l.box.Step
	}
	return sort.Search(l.trace().Len(), func(step int) bool {
		_, _, _, averted := l.stillDiagram(step).Cure()
		return averted != ""
	})
}

func (l *lane) caption(step int) string {
	told := l.told
	told.Step = step
	return told.Caption()
}

// diagramOfEvent returns the diagram of a step, which shows what that step has changed. After its end, the lane rests.
func (l *lane) diagramOfEvent(step int) *diagram.Diagram {
	if step > l.end {
		return l.stillDiagram(l.end)
	}
	return l.diagram(step, max(0, step-1))
}

// stillDiagram returns the diagram of a step, without arrows or outlines for its event.
func (l *lane) stillDiagram(step int) *diagram.Diagram { return l.diagram(step, step) }

func (l *lane) diagram(step, since int) *diagram.Diagram {
	s := diagram.New(l.box.Setup.Scenario(), l.trace(), step, since)
	l.annotator.Annotate(s, step)
	return s
}
