package searches

import (
	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
)

// randomRuns is the Subject of a full or background search that makes random runs instead.
const randomRuns = "random runs"

// SimulationKey identifies the random runs that the check page starts. They share the queue and
// the time limit of its searches.
func SimulationKey(setup engine.Setup) Key { return Key{Setup: setup, Kind: Full, Subject: randomRuns} }

func (k Key) isSimulation() bool {
	return k.Subject == randomRuns && (k.Kind == Full || k.Kind == Background)
}

// simulationOptions returns the options of the runs that are stored with reports, within the limits of a search.
func simulationOptions(setup engine.Setup, o explore.Options) explore.SimulationOptions {
	return explore.SimulationOptions{
		Runs:     results.Runs,
		Seed:     results.Seed,
		Timeout:  o.Timeout,
		Threads:  o.Threads,
		Progress: o.Progress,
		UsedUp:   explore.UsedUp(setup),
	}
}

// WatchSimulation is like [Snapshot.Watch] for the random runs of a setup: those stored with its report,
// or else those that a reader has started.
func (s *Snapshot) WatchSimulation(setup engine.Setup) Status {
	s.results.Poll(SimulationKey(setup))
	status := s.jobs[SimulationKey(setup)].status()
	again := Key{Setup: setup, Kind: Background, Subject: randomRuns}
	stored, isStored := s.results.simulations.Get(setup.Scenario(), results.ReadSimulations)[setup]
	switch {
	case s.jobs[again].Stage == Done:
		status.Result = s.jobs[again].Result
		status.HasResult = true
	case isStored:
		s.useStored(&status, stored)
	}
	if status.NeedsRefresh() {
		s.results.Start(again)
	}
	return status
}
