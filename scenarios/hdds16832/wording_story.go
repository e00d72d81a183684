package hdds16832

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/scenarios/kit"
)

const premise = "An Ozone Manager (OM) that falls far behind downloads the leader’s database, a checkpoint. " +
	"It looks up the leader’s address in its own “snapshot provider”. A lagging OM must catch up."

// summarize implements [engine.Ending.Synopsis].
func (n narrator) summarize(at engine.Moment) (words engine.Synopsis) {
	const (
		copiedTooEarly = "om1 filled its new provider from its peer list, and only then added the first peer to that list."
		patch          = "always add a new peer to the provider."
	)
	switch {
	case at.Harm < 0:
		return summarizeGoodEnd(at)
	case at.Rule == "provider-mirrors-peers":
		return engine.Synopsis{Outcome: "provider lacks a peer", Impact: "Nothing fails until the OM needs a checkpoint from that peer.",
			Why: kit.Only(isFirstPeerLeftOut(at), copiedTooEarly), Patch: kit.Only(isFirstPeerLeftOut(at), patch)}
	}
	words.Outcome = map[string]string{"no-lost-entry": "entry lost", "one-failure-tolerated": "nothing commits"}[at.Rule]
	if at.Rule == "no-lost-entry" || victim(at) < 0 {
		return words
	}
	words.Patch = kit.Only(n.isOtherProblem(at), "only complete the snapshot provider, which is not the cause here.")
	s := stateAt(at, at.Harm)
	x := victim(at)
	name := omTitles[x]
	switch at.Rule {
	case "no-unhandled-error":
		words.Outcome = "install fails"
		words.Failure = at.Trace.KeyEvent(at.Harm).Caption
		if endsWithoutCommits(at.Trace) { // or only the versions that handle the error would seem to halt
			words.Outcome = "nothing commits"
		}
		if n.lacksLeader(s, x) && s.oms[x].install.From == s.leader() {
			words.Impact = "Every retry fails too. " + name + " stays behind until it restarts, or another OM leads."
		}
	case "catch-up":
		words.Outcome = name + " is stuck"
		words.Impact = "While it is behind, " + name + " does not count towards a majority."
	}
	switch {
	case x == om1 && n.lacksLeader(s, x):
		words.Why = copiedTooEarly + " Falling behind only exposes this."
		words.Patch = patch
	case n.knownLimit(at) == "limit-waiting":
		words.Why = name + " rejects entries until a leader asks again about its checkpoint install. The new leader still has those entries, so it does not ask."
	case n.knownLimit(at) == "limit-already":
		words.Why = "The leader has purged " + name + "’s last entry, so it offers only a checkpoint. " +
			name + " is that far already, and the leader offers it again."
	case failsOnOldConfiguration(at):
		words.Why = name + " is new, and applied an old configuration that lacks the leader. So it removed the leader from its provider. " +
			"The model omits steps that may prevent this on real Ozone."
		words.Impact = "The next notification adds the leader again, so a retry can succeed."
	}
	return words
}

// endsWithoutCommits reports whether the two OMs that are up never commit their next entry.
func endsWithoutCommits(t engine.Trace) bool {
	return slices.ContainsFunc(t.Violations(t.Len()), func(v engine.PropertyStatus) bool { return v.Property == "one-failure-tolerated" })
}

// handlesDroppedSource reports whether some OM handles the error of an install from a leader that it has removed.
func handlesDroppedSource(t engine.Trace) bool {
	for step := 1; step <= t.Len(); step++ {
		before := engine.StateAt[state](t, step-1)
		after := engine.StateAt[state](t, step)
		for x := range oms {
			if before.oms[x].hasDroppedSource() && after.oms[x].install.Status == ha.Unavailable {
				return true
			}
		}
	}
	return false
}

func summarizeGoodEnd(at engine.Moment) (words engine.Synopsis) {
	s := stateAt(at, at.Step)
	hasInstalled := kit.FirstStep(at.Trace, func(s *state) bool { return s.oms[om1].install.Status == ha.Installed }) >= 0
	isComplete := kit.Keeps(at.Trace, "provider-mirrors-peers")
	hasCaughtUp := hasInstalled && s.leader() >= 0 && s.oms[om1].applied >= s.oms[s.leader()].applied
	if hasCaughtUp && at.Rule != "provider-mirrors-peers" { // with only that defect, om1 catches up unpatched too
		words.Outcome = "om1 catches up"
	} else if handlesDroppedSource(at.Trace) && at.Rule != "provider-mirrors-peers" {
		words.Outcome = "error is handled"
	} else if isComplete {
		words.Outcome = "provider has all peers"
	}
	if peer := firstOM(stateAt(at, at.Acts).oms[om1].members.Provider.Has); at.Acts >= 0 && isComplete && peer >= 0 {
		words.Patch = "it put " + omTitles[peer] + " into om1’s new snapshot provider, so that om1 can download from it."
	}
	return words
}
