package hdds17579

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

const statusCheck = "getLeaderStatus"

// diffs holds the source diffs of the patch, and of the fix that the report rejects.
var diffs = map[string][]engine.Hunk{
	"term-check": {{Function: statusCheck, Lines: []string{
		"role   |   if not the leader: return NOT_LEADER",
		"ratis  |   ready = Ratis has reached the startup entry",
		"term   | + if ready: ready = (lastApplied.term == term)",
		"return |   return ready ? READY : NOT_READY",
	}}},
	"ratis-waits": {{Function: statusCheck, Lines: []string{
		"role   |   if not the leader: return NOT_LEADER",
		"ratis  |   ready = Ratis has reached the startup entry",
		"waits  | +   and Ratis has seen all earlier writes applied",
		"return |   return ready ? READY : NOT_READY",
	}}},
}

// standings says where the follow-ups stand that have real code.
var standings = map[string]engine.Standing{
	"term-check-lease-fix": {
		PullRequest: "12421", AsOf: "2027-01-02", URL: "https://github.com/apache/ozone/pull/12421",
		Remark: "It does a little more than the model’s version, since a follower must also know its leader. " +
			"It also does a little less: a ready leader still answers a read without a hint at once.",
	},
	"term-check-in-order": {
		Project: "Ratis", Commit: "37286781", Date: "2026-12-17", Fixed: true, AsOf: "2027-01-02",
		URL:    "https://github.com/apache/ratis/commit/37286781f0a81eb130014e0fad5838afb6664760",
		Remark: "Ozone master has Ratis 3.3.1, which lacks it.",
	},
}

// recordStatusCall records the leader status on which a read, a write or a service of OM x relies.
func (m *model) recordStatusCall(s *state, x int8, rec *engine.Recorder) {
	if rec == nil {
		return
	}
	call := rec.Call(omNames[x], statusCheck)
	status := m.leaderStatus(s, x)
	if call.Tested("role", status == om.NotLeader) {
		return
	}
	o, n := s.omAndLog(x)
	hasReachedStartup := o.StartupDone(&om.Readiness{}, n)
	isReady := status == om.LeaderReady
	call.Ran("ratis", "%t", hasReachedStartup)
	call.Ran("return", "NOT_READY")
	if isReady {
		call.Ran("return", "READY")
	}
	line := "return"
	switch v := &m.versions[x]; {
	case v.NeedsTerm && call.Tested("term", hasReachedStartup):
		line = "term"
		call.Ran(line, "%d == %d: %t", n.At(o.Applied).Term, n.Term, isReady)
	case v.StartupWaits && hasReachedStartup:
		line = "waits"
		call.Ran(line, "%t", isReady)
	}
	if hasReachedStartup && !(isReady && o.CaughtUp(n)) {
		call.Decisive = line
		call.Postpones = !isReady
	}
}

// findRace returns the race behind a stale read: an OM gets the read before it has applied an acknowledged write.
func findRace(at engine.Moment) engine.Race {
	failed := engine.StateAt[state](at.Trace, at.Harm)
	r := &failed.client.read
	acked := failed.client.acked.last()
	if r.phase != answered || !r.isStale() {
		return engine.Race{}
	}
	node := omNames[r.om]
	return engine.Race{
		Step: kit.LastStep(at.Trace, at.Harm, func(_ int, e engine.EventInfo) bool { return e.Action == "read" }),
		Text: fmt.Sprintf("%s gets the read before it has applied all acknowledged writes.", node), Label: "Apply first",
		Question: "What if " + node + " applies the writes first?",
		Answer: func(end engine.Moment) string {
			other := &engine.StateAt[state](end.Trace, end.Step).client.read
			findsAll := other.foundThrough >= acked && other.lockedBuckets == 0
			return kit.Only(other.phase == answered && other.om == r.om && findsAll, "the read finds them")
		},
		First: kit.EventsOf(node, "release", "apply", "hand", "learn", "flush", "swap"), Rival: "apply:" + node,
		Until: func(s engine.State) bool { return s.(state).oms[r.om].Executed >= acked },
	}
}
