package stage

import (
	"interleave/engine/analysis"
	"interleave/engine/scene"
)

// Judge fits the marks to the outcome of the step. A scene marks whatever breaks a rule, but before
// anybody is harmed that is only a cause, and what has healed needs no mark.
func (s *Stage) Judge(outcome analysis.Outcome) { judge(s.Scene, outcome) }

func judge(drawing scene.Scene, outcome analysis.Outcome) {
	if outcome == analysis.Harm {
		return
	}
	soften := func(flag *scene.Flag) {
		*flag = scene.Cause.If(*flag != scene.NoFlag && outcome != analysis.Healed)
	}
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			for i := range place.Items {
				soften(&place.Items[i].Flag)
			}
			for i := range place.Marks {
				soften(&place.Marks[i].Flag)
			}
		}
	}
}
