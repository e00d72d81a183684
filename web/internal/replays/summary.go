package replays

import (
	"slices"

	"interleave/engine"
)

// maxSummaries is the number of setups whose summary is kept. One may refer to all steps of a run.
const maxSummaries = 4

type summary struct {
	setup engine.Setup
	value any
}

// Summary returns the result of compute, and caches it if the schedule is the recorded run of a
// file. That run may have 200,000 steps, and each of its pages shows an overview of all. The result
// must depend only on the setup and the schedule, and callers must not modify it.
func Summary[T any](r *Cache, setup engine.Setup, schedule engine.Schedule, compute func() T) T {
	run := setup.Scenario().Run
	if len(run) == 0 || len(run) != len(schedule) || &run[0] != &schedule[0] {
		return compute()
	}
	r.mu.Lock()
	for _, s := range r.summaries {
		if value, ok := s.value.(T); ok && s.setup == setup {
			r.mu.Unlock()
			return value
		}
	}
	r.mu.Unlock()
	value := compute()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.summaries = append(slices.Delete(r.summaries, 0, max(0, len(r.summaries)+1-maxSummaries)), summary{setup, value})
	return value
}
