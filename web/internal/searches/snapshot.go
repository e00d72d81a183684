package searches

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/verdict"
)

// Snapshot holds the searches of one scenario at one moment. A page reads a single snapshot, so it stays consistent
// even if a search ends while the page is rendered. A Snapshot is not safe for concurrent use.
type Snapshot struct {
	results  *Results
	scenario *engine.Scenario
	jobs     map[Key]JobState
	statuses map[engine.Setup]Status // caches Search
}

// Status holds the last result of a setup's search or random runs, and the progress of the next.
type Status struct {
	Result     explore.Result
	HasResult  bool
	IsStored   bool // the result came with the report, and this server has not repeated its search
	IsTooLarge bool // the stored result stays, because a server cannot repeat its search
	IsCurrent  bool // the stored result stays, because the model has not changed since
	IsPending  bool // there is no result yet, and the server searches in the background

	Stage    Stage            // of the search that a reader has started
	Progress explore.Progress // of that search, while it runs
}

// IsActive reports whether a search that a reader has started waits or runs.
func (s Status) IsActive() bool { return s.Stage == Queued || s.Stage == Running }

// Snapshot returns the present state of a scenario's searches.
func (rs *Results) Snapshot(sc *engine.Scenario) *Snapshot {
	return &Snapshot{results: rs, scenario: sc, jobs: rs.statesOf(sc), statuses: map[engine.Setup]Status{}}
}

// Search returns the status of a setup's search, and starts none. A search that waits, runs or was
// cut short never hides an earlier result.
func (s *Snapshot) Search(setup engine.Setup) Status {
	status, ok := s.statuses[setup]
	if !ok {
		status = s.newSearchStatus(setup)
		s.statuses[setup] = status
	}
	return status
}

func (s *Snapshot) newSearchStatus(setup engine.Setup) Status {
	asked := s.jobs[FullKey(setup)]
	background := s.jobs[Key{Setup: setup, Kind: Background}]
	stored, isStored := s.results.storedResult(setup)
	status := asked.status()
	if asked.isFinal() {
		return status
	}
	switch {
	case background.Stage == Done:
		status.Result = background.Result
		status.HasResult = true
	case isStored:
		s.useStored(&status, stored)
	case !status.HasResult:
		isListed := setup.Name() != "" || verdict.TableOf(s.scenario).Has(setup)
		status.IsPending = isListed && !slices.Contains(s.results.refused, Background)
	}
	return status
}

// status returns the status of a setup about which nothing but this job is known.
func (j JobState) status() Status {
	status := Status{Result: j.Result, HasResult: j.Stage == Done, Stage: j.Stage}
	if j.Stage == Running {
		status.Progress = j.Progress
	}
	return status
}

// useStored gives status a result that came with the report. A trusted one counts as the server's own.
func (s *Snapshot) useStored(status *Status, stored explore.Result) {
	status.Result = stored
	status.HasResult = true
	if s.results.isTrusted {
		return
	}
	status.IsStored = true
	status.IsTooLarge = stored.States > results.MaxStates
	status.IsCurrent = s.scenario.VerdictsAreCurrent
}

// NeedsRefresh reports whether the result is missing or may be out of date. A server then searches the setup in the
// background, without waiting for a reader to ask.
func (s Status) NeedsRefresh() bool {
	mayBeStale := s.IsStored && !s.IsCurrent
	return s.IsPending || (mayBeStale && !s.IsTooLarge)
}

// Refresh is like Search. If the status needs it, it also has the setup searched in the background,
// once per process. Only later snapshots show that search.
func (s *Snapshot) Refresh(setup engine.Setup) Status {
	status := s.Search(setup)
	isCutShort := status.HasResult && !status.Result.Complete && setup.Name() != ""
	if status.NeedsRefresh() || isCutShort {
		s.results.Start(Key{Setup: setup, Kind: Background})
	}
	return status
}

// Watch is like Refresh, for a page that follows the searches. It also renews the lease of a search
// that a reader has started.
func (s *Snapshot) Watch(setup engine.Setup) Status {
	s.results.Poll(FullKey(setup))
	return s.Refresh(setup)
}

// IsSearching reports whether a search of the scenario waits or runs, so that a later snapshot may have more results.
func (s *Snapshot) IsSearching() bool {
	for _, j := range s.jobs {
		if j.status().IsActive() {
			return true
		}
	}
	return false
}

// Found returns the result of [Snapshot.Search], if it has one.
func (s *Snapshot) Found(setup engine.Setup) (explore.Result, bool) {
	status := s.Search(setup)
	return status.Result, status.HasResult
}

// Searched returns the latest result of a setup, if there is one.
func (rs *Results) Searched(setup engine.Setup) (explore.Result, bool) {
	return rs.Snapshot(setup.Scenario()).Found(setup)
}
