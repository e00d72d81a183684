package replays

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// maxSummaries is the number of summaries that are kept. One may refer to all steps of a run.
const maxSummaries = 16

// Subject says what a summary is about.
type Subject struct {
	Setup    engine.Setup
	Forecast *analysis.Forecast // nil for an opened file
	Topic    string
}

type summary struct {
	Subject
	value any
}

// Summary returns the result of compute. It caches the result if the subject has a forecast, or if schedule is the
// recorded run of a file. A recorded run may have 200,000 steps, and each of its pages shows an overview of all
// steps. The result must depend only on the subject, and callers must not modify it.
func Summary[T any](r *Cache, about Subject, schedule engine.Schedule, compute func() T) T {
	run := about.Setup.Scenario().Run
	if about.Forecast == nil && (len(run) == 0 || len(run) != len(schedule) || &run[0] != &schedule[0]) {
		return compute()
	}
	r.mu.Lock()
	for _, s := range r.summaries {
		if value, ok := s.value.(T); ok && s.Subject == about {
			r.mu.Unlock()
			return value
		}
	}
	r.mu.Unlock()
	value := compute()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.summaries = append(slices.Delete(r.summaries, 0, max(0, len(r.summaries)+1-maxSummaries)), summary{about, value})
	return value
}
