package replays

import (
	"interleave/engine"
	"interleave/engine/stage"
)

// maxSurveys is the number of setups whose signs are kept.
const maxSurveys = 1000

// Signs returns what [stage.SurveySigns] returns for a setup of a model.
func (r *Cache) Signs(setup engine.Setup) stage.Signs {
	r.mu.Lock()
	signs, ok := r.signs[setup]
	r.mu.Unlock()
	if ok {
		return signs
	}
	signs = stage.SurveySigns(setup)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.signs == nil || len(r.signs) >= maxSurveys {
		r.signs = map[engine.Setup]stage.Signs{}
	}
	r.signs[setup] = signs
	return signs
}
