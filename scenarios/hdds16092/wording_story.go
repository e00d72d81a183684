package hdds16092

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

const premise = "An Ozone Manager (OM) flushes applied log entries to RocksDB with a “transaction index”, after which a restart resumes. " +
	"Raft snapshots write that index too. No flushed entry may be applied again."

// summarize implements [engine.Ending.Synopsis].
func (n narrator) summarize(at engine.Moment) engine.Synopsis {
	if at.Harm < 0 {
		return summarizeGoodEnd(at)
	}
	caption := at.Trace.KeyEvent(at.Harm).Caption
	words := map[string]engine.Synopsis{
		"no-termination": {
			Outcome: "OM terminates",
			Failure: caption,
			Impact:  "It terminates at every start that repeats this entry.",
		},
		"blocks-kept":     {Outcome: "blocks at risk", Impact: "If this OM leads, it can delete data that a live key still uses."},
		"state-agreement": {Outcome: "data differs", Impact: "What clients see, or what is deleted, now depends on which OM leads."},
		"agreement":       {Outcome: "answers differ", Impact: "One request has had two results. The data may still be the same."},
		"progress":        {Outcome: "stays behind", Impact: "The cluster has one working replica fewer."},
		"index-covers":    {Outcome: "index too low", Failure: caption, Impact: "A restart from this index would apply flushed entries again."},
		"index-true":      {Outcome: "index too high", Impact: "A restart from this index would skip entries."},
	}[at.Rule]
	x := culpritOM(at)
	if x < 0 {
		return words
	}
	if at.Rule == "no-termination" {
		words.Outcome = omArgs[x].Name + " cannot restart"
	}
	words.Why = "A snapshot assumes that the applied index in memory is current, and stores it as the transaction index. But right after a flush, the applied index still lags."
	if n.versions[x].snapshot == om.SnapshotCompares {
		words.Why = "The snapshot compares the indexes without a lock. A flush comes between that and its write, so it still lowers the transaction index."
	} else if n.versions[x].upgrades {
		words.Why = "The old code took the snapshot, and lowered the transaction index. An upgrade does not repair an index that is too low already."
	}
	words.Patch = "let a snapshot only raise the transaction index, under a lock that keeps flushes out."
	return words
}

func summarizeGoodEnd(at engine.Moment) (words engine.Synopsis) {
	if at.Acts < 0 || !kit.Keeps(at.Trace, "index-covers") {
		return words
	}
	name := at.Trace.Event(at.Acts).Component
	words.Outcome = name + " keeps its index"
	words.Patch = "it kept " + name + "’s snapshot from lowering the transaction index, so no entry is applied twice."
	if o := &stateAt(at, at.Step).oms[kit.IndexOf(omArgs, name)]; o.hasStopped && o.phase == up {
		words.Outcome = name + " restarts cleanly"
	}
	return words
}
