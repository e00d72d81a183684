package hdds17458

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

const premise = "Each Ozone Manager (OM) applies the same log to its cache, and writes it to disk (RocksDB) later. " +
	"A bucket cannot be deleted while it has a snapshot, a frozen copy. All OMs must reach the same result."

// summarize implements [engine.Ending.Synopsis].
func (n narrator) summarize(at engine.Moment) engine.Synopsis {
	if at.Harm < 0 {
		return n.summarizeGoodEnd(at)
	}
	switch at.Rule {
	case "no-false-delete":
		return engine.Synopsis{Outcome: "snapshot orphaned", Impact: "The snapshot is left without its bucket."}
	case "progress":
		violation, cause, effect := n.describeStall(at)
		return engine.Synopsis{Outcome: "DeleteBucket hangs", Failure: violation, Why: cause, Impact: effect,
			Patch: kit.Only(n.knownLimitPreset(at) != "", "wait for the flush, however long that takes.")}
	case "no-termination", "state-agreement":
		if !n.noOMTerminated(at) {
			name := omArgs[n.terminatedOM(at)].Name
			return engine.Synopsis{Outcome: name + " terminates", Failure: n.terminationText(at), Why: n.terminationCause(at),
				Impact: name + " is down, and no longer counts towards a majority.",
				Patch:  n.summarizeTerminationPatch(at)}
		}
	}
	return n.summarizeDivergence(at)
}

func (n narrator) summarizeTerminationPatch(at engine.Moment) string {
	if n.deletedBucketBeforeFlush(at) {
		return "wait for the flush, and only then delete the bucket."
	}
	return kit.Only(n.terminationCause(at) != "", "leave that lookup in the cache, which has the new bucket.")
}

func (n narrator) summarizeDivergence(at engine.Moment) engine.Synopsis {
	s := stateAt(at, at.Harm)
	words := engine.Synopsis{Outcome: "OMs diverge", Impact: "What clients see can depend on which OM leads."}
	keeper, deleter := n.findDivergedOMs(s)
	if keeper != "" {
		words.Failure = deleter + " has deleted the bucket, but " + keeper + " keeps it"
		words.Impact = "Clients will see the deleted bucket whenever " + keeper + " leads."
		if keeper == omArgs[s.leader].Name {
			words.Impact = "Clients still see the bucket, but it vanishes if " + deleter + " takes the lead."
		}
	}
	if at.Rule == "log-function" {
		words = engine.Synopsis{Outcome: "wrong answer", Impact: "The OMs diverge if another one answers as the log implies."}
	}
	if key := at.Trace.KeyEvent(at.Harm); key.NamesFailure {
		words.Failure = key.Caption
	}
	if k, _ := n.findWrongRefusal(s); k >= 0 {
		words.Why = kit.Only(n.rules[k].Version.CountsMarkers, "DeleteBucket counts a purged snapshot as live until this OM has flushed and evicted it.")
		words.Patch = "on a delete marker, wait until the purge is flushed, then ask RocksDB."
	}
	return words
}

func (n narrator) summarizeGoodEnd(at engine.Moment) (words engine.Synopsis) {
	s := stateAt(at, at.Step)
	if n.firstOMWhere(s, func(o *om.OM) bool { return !n.hasDeletedBucket(o) }) == "" {
		words.Outcome = "all delete the bucket"
	}
	if at.Acts < 0 {
		return words
	}
	name := at.Trace.Event(at.Acts).Component
	x := kit.IndexOf(omArgs, name)
	if x < 0 {
		return words
	}
	switch {
	case stateAt(at, at.Acts).oms[x].Waiting:
		words.Patch = "it made " + name + " wait for its flush before asking RocksDB. A waiting OM applies nothing else."
	case !n.rules[x].Version.CountsMarkers:
		words.Patch = "it kept " + name + " from counting the delete marker as a snapshot."
	}
	return words
}
