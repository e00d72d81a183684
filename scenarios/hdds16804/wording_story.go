package hdds16804

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/scenarios/kit"
)

const premise = "SCM, the cluster manager, tells datanodes to work on containers of data, for example to reconcile (repair) one. " +
	"Each command becomes a task. Dropping a duplicate must not lose its work."

// synopsis returns the words for the story of a failure, or of a run that has avoided it.
func (n narrator) synopsis(at engine.Moment) engine.Synopsis {
	if at.Harm < 0 {
		return n.goodSynopsis(at)
	}
	switch rules := n.rulesOf(at.Trace, at.Harm); at.Rule {
	case "one-at-a-time":
		return engine.Synopsis{Outcome: "runs twice at once", Failure: rules.Name() + " starts work that is already running",
			Impact: "Two threads work on one container at the same time.",
			Why: kit.Only(rules.Version.TermInKey, "This version takes tasks of different terms for different work, so it sees no duplicate.") +
				kit.Only(rules.Version.PeersInKey, "This version takes tasks with different peers for different work, so it sees no duplicate."),
			Patch: "leave task equality as it is unpatched, where such a duplicate does not start."}
	case "no-stale-start":
		return engine.Synopsis{Outcome: "old task starts", Failure: rules.Name() + " starts a task of an old term",
			Impact: "The datanode obeys a deposed leader of SCM.",
			Why:    "This version assumes that a queued task is still wanted, and does not check its term again.",
			Patch:  "still drop a task of an old term when it gets a thread."}
	}
	return n.lossSynopsis(at)
}

func (n narrator) lossSynopsis(at engine.Moment) engine.Synopsis {
	e := lostRequest(at)
	requests := &stateAt(at, at.Harm).requests
	words := engine.Synopsis{Outcome: "command lost"}
	if e == nil {
		return words
	}
	words.Failure = fmt.Sprintf("d%d has lost a command for c%d, of term %d", e.node, e.container, e.term)
	isSimpleSetup := n.nodeCount == 1 && len(n.kinds) == 1
	if isSimpleSetup && !requests.isWorkDone(e) && requests.timesRequested(e) == 2 && len(lostRequests(at)) == 1 {
		words.Outcome = fmt.Sprintf("c%d is skipped", e.container)
		words.Failure = fmt.Sprintf("Neither command for c%d has run", e.container)
	}
	words.Impact = "Nothing retries a lost reconcile command: somebody has to ask again."
	if e.work.FromManager() {
		words.Impact = "The repair waits until SCM asks again: after a timeout, or under a new leader."
	}
	task, isDropped := n.equalTaskOfLost(at)
	if !isDropped {
		return words
	}
	switch v := n.rules[e.node-1].Version; {
	case task.Term == e.term && e.has(duplicateOfExpired):
		words.Why = fmt.Sprintf("d%d assumes that the earlier task will do the duplicate’s work. But that task expires, although the duplicate has time left.", e.node)
		words.Patch = "queue a duplicate only if its term is newer, which this one’s is not."
	case task.Term < e.term && !v.KeepsEqual:
		fate := "is dropped for its old term"
		if !v.ChecksTerm {
			fate = "expires"
		} else if n.timePasses && e.work.FromManager() {
			fate += " or its deadline"
		}
		words.Why = fmt.Sprintf("d%d assumes that the earlier task will do the duplicate’s work. But that task %s.", e.node, fate)
		words.Patch = "keep the duplicate, and queue it if it is of a newer term and the old task is dropped."
	}
	return words
}

func (n narrator) goodSynopsis(at engine.Moment) (words engine.Synopsis) {
	kept, isKept := n.keptRequest(at)
	isPatched := isKept && n.rules[kept.node-1].Version.KeepsEqual
	switch {
	case at.Rule == "one-at-a-time":
		words.Outcome = "never twice at once"
	case at.Rule == "no-stale-start":
		words.Outcome = "no old task starts"
	case n.isKeptInVain(at):
		words.Outcome = "kept, but its term ends"
		const format = "d%d kept the duplicate for c%d, but its term ended before it could run."
		words.Patch = kit.Only(isPatched, fmt.Sprintf(format, kept.node, kept.container))
	case isKept && isMadeGood(stateAt(at, at.Step), &kept):
		words.Outcome = fmt.Sprintf("c%d is %s", kept.container, workResults[kept.work])
		words.Patch = kit.Only(isPatched, fmt.Sprintf("d%d kept the duplicate for c%d, so that the work was not lost with the old task.", kept.node, kept.container))
	case slices.ContainsFunc(stateAt(at, at.Step).requests[:], func(e request) bool { return e.has(expired) }):
		words.Outcome = "expired, but not lost"
	default:
		words.Outcome = "no current command lost"
	}
	return words
}
