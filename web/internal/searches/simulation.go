package searches

import (
	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/verdicts"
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
		Runs: verdicts.Runs, Seed: verdicts.Seed, Timeout: o.Timeout, Threads: o.Threads, Progress: o.Progress, UsedUp: explore.UsedUp(setup),
	}
}

// SimulationStatus returns the random runs of a setup: those stored with its report, or else those
// that somebody has started. It has stored ones repeated in the background, once per process,
// unless they are current.
func (rs *Results) SimulationStatus(setup engine.Setup) Snapshot {
	stored, ok := rs.simulations.Get(setup.Scenario(), verdicts.ReadSimulations)[setup]
	if !ok {
		return rs.Poll(SimulationKey(setup))
	}
	if rs.isTrusted {
		return Snapshot{Stage: Done, Result: stored}
	}
	if setup.Scenario().VerdictsAreCurrent {
		return Snapshot{Stage: Stale, Result: stored, IsCurrent: true}
	}
	again := Key{Setup: setup, Kind: Background, Subject: randomRuns}
	rs.Start(again)
	if now := rs.Poll(again); now.Stage == Done {
		return now
	}
	return Snapshot{Stage: Stale, Result: stored}
}
