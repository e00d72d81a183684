package replays

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/analysis"
)

// maxSummaries is the number of summaries that are kept. One may refer to all steps of a run.
const maxSummaries = 16

// Subject says what a summary is about.
type Subject struct {
	Setup    engine.Setup
	Extended *analysis.ExtendedRun // nil for an opened file
	Topic    string
}

type summary struct {
	Subject
	kind any // a nil pointer to the type of value

	mu    sync.Mutex // is held while value is computed, so that the first visitors wait for one result
	value any
}

// Summary returns the result of compute. It caches the result if the subject has an extended run, or if schedule is the
// recorded run of a file. A recorded run may have 200,000 steps, and each of its pages shows an overview of all
// steps. The result must depend only on the subject, and callers must not modify it.
func Summary[T any](r *Cache, about Subject, schedule engine.Schedule, compute func() T) T {
	run := about.Setup.Scenario().Run
	isRecordedRun := len(run) > 0 && len(run) == len(schedule) && &run[0] == &schedule[0]
	if about.Extended == nil && !isRecordedRun {
		return compute()
	}
	s := r.summaryOf(about, (*T)(nil))
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.value == nil {
		s.value = compute()
	}
	value, _ := s.value.(T)
	return value
}

// summaryOf returns the entry for a summary, and adds an empty one if there is none.
func (ca *Cache) summaryOf(about Subject, kind any) *summary {
	ca.mu.Lock()
	defer ca.mu.Unlock()
	for _, s := range ca.summaries {
		if s.Subject == about && s.kind == kind {
			return s
		}
	}
	s := &summary{Subject: about, kind: kind}
	ca.summaries = append(slices.Delete(ca.summaries, 0, max(0, len(ca.summaries)+1-maxSummaries)), s)
	return s
}
