package hdds17579

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

const (
	readyTooEarly = "A new leader reports ready when Ratis reaches its startup entry. Writes of earlier terms may then still wait in its apply queue."
	waitsForFlush = "A leader is ready only when it has applied and flushed all writes of earlier terms. Until then clients retry."
	indexStays    = "The patch waits until the last applied index is in the current term. Without HDDS-10546 only a new write moves it there."
)

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	cause, patch := kit.Text(readyTooEarly), kit.Text(waitsForFlush)
	var rules []engine.RuleEnding
	for _, mode := range append([]string{"follower"}, modeNames...) {
		rules = append(rules, engine.RuleEnding{Name: "fresh-" + mode, Label: "stale read", Cause: n.whyStale, Broken: n.misses, Held: n.heldAtRead, Patch: n.patchOfRead,
			Threat: kit.Text("the read will miss an acknowledged write"), Effect: kit.Text("The client gets KEY_NOT_FOUND, and nothing corrects that answer.")})
	}
	return engine.Ending{
		Rules: append(rules, []engine.RuleEnding{
			// A plain key is written correctly whatever the leader lacks.
			{Name: "write-admission", IsCause: !n.buckets, Label: "wrong write", Cause: cause, Broken: n.admits, Held: n.heldOnLeader, Patch: patch},
			{Name: "service-gate", Label: "stale service", Cause: cause, Broken: kit.Text("a background service starts without an acknowledged write"),
				Threat: kit.Text("a background service will start without an acknowledged write"), Held: n.heldOnLeader,
				Patch: kit.Text("A service starts only on a ready leader, which has then applied all writes of earlier terms.")},
			{Name: "service-run", Label: "stale request", Broken: kit.Text("a running service submits a request from stale state"),
				Threat: kit.Text("a running service will submit a request from stale state"),
				Cause:  kit.Text("A service checks the leader's status only when it starts. It goes on with its old view after the lead has moved away and back."),
				Patch:  kit.Text("The patch does not stop a service that runs already. That is HDDS-16794.")},
			{Name: "becomes-ready", Label: "never ready", Cause: kit.Text(indexStays), Broken: n.neverReady, Threat: kit.Text("the leader will never become ready"),
				Effect: kit.Text("The leader refuses every read and write.")},
			{Name: "read-answered", Label: "no answer", Broken: kit.Text("the client never gets an answer"), Threat: kit.Text("the client will never get an answer")},
			{Name: "ready-means-applied", IsCause: true, Cause: cause, Broken: n.isReadyEarly, Held: n.heldOnLeader, Patch: patch,
				Effect: kit.Text("Nobody is harmed unless a read, a write or a service comes before the leader has caught up.")},
			{Name: "ready-means-flushed", IsCause: true},
			{Name: "idle-leader-ready", IsCause: true, Cause: kit.Text(indexStays)},
		}...),
		IsRestored: n.isRestored, IsRestingPlace: n.isRestingPlace, Well: n.well, Healed: n.healed, Acts: n.acts, Instead: n.instead,
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, max(step, 0)) }

// isStale reports whether the client has an answer that lacks an acknowledged write.
func isStale(s *state) bool { return s.client.read.phase == answered && s.client.read.asked > 0 }

// isFresh reports whether the client has an answer with every acknowledged write.
func (n narrator) isFresh(s *state) bool {
	r := &s.client.read
	return r.phase == answered && r.found >= s.client.last()
}

// isRestingPlace ends the client's endless reads with an answer of the leader.
func (n narrator) isRestingPlace(at engine.State) bool {
	s := at.(state)
	return s.client.read.phase == answered && s.client.read.om == n.leader(&s)
}

func (n narrator) isRestored(at engine.Moment) bool {
	harmed, s := stateAt(at, at.Harm), stateAt(at, at.Step)
	r := &harmed.client.read
	hasOtherHarm := n.buckets && s.client.lacked > 0 || s.service.early || s.service.stale
	return isStale(harmed) && !hasOtherHarm && s.oms[r.om].Executed >= r.asked && n.isFresh(s)
}

func (n narrator) healed(at engine.Moment) string {
	r := &stateAt(at, at.Harm).client.read
	return fmt.Sprintf("The read at step %d was stale. %s has caught up since, and a new read is right.", at.Harm, omNames[r.om])
}

// countWrites returns "an acknowledged write" or "two acknowledged writes".
func countWrites(count int, kind string) string {
	if numbers := []string{"two", "three", "four", "five", "six"}; count >= 2 && count-2 < len(numbers) {
		return numbers[count-2] + " " + kind + " writes"
	} else if count > 1 {
		return fmt.Sprintf("%d %s writes", count, kind)
	}
	return "an " + kind + " write"
}

func missedWrites(s *state) int {
	r := &s.client.read
	return s.ring[r.om].Between(r.found, r.asked)
}

func (n narrator) misses(at engine.Moment) string {
	s := stateAt(at, at.Step)
	kind := "a read"
	switch r := &s.client.read; {
	case !r.leader:
		kind = "a follower's read"
	case r.mode != om.DefaultRead && r.mode != om.NoHint:
		kind = modeArgs[r.mode].Title
	}
	return kind + " misses " + countWrites(missedWrites(s), "acknowledged")
}

func (n narrator) whyStale(at engine.Moment) string {
	switch r := &stateAt(at, at.Harm).client.read; {
	case at.Trace.Event(at.Harm).Action == "serve":
		return "Ratis counts a startup entry as applied at once, although earlier writes are still queued. So a read that waits for that index goes on too early."
	case r.mode == om.LocalLease:
		return "A leader answers a local-lease read from its own state, even if it has not applied the writes of earlier terms."
	}
	return readyTooEarly
}

func (n narrator) patchOfRead(at engine.Moment) string {
	switch r := &stateAt(at, at.Harm).client.read; {
	case !r.leader:
		return "The patch changes only when a leader is ready. It does not cover reads from a follower."
	case r.mode == om.AllowFollower || r.mode == om.LocalLease:
		return "The patch makes the leader report that it is not ready, but " + modeArgs[r.mode].Title + " does not ask for that."
	case n.code[r.om].NeedsTerm:
		return "The patch checks the leader's status when the read arrives, and not again when Ratis lets it go on."
	}
	return waitsForFlush
}

func (n narrator) heldAtRead(at engine.Moment) string {
	r, s := &stateAt(at, at.Harm).client.read, stateAt(at, at.Step)
	if behind := s.ring[r.om].Between(s.oms[r.om].Executed, r.asked); behind > 0 {
		return fmt.Sprintf("while %s had not applied %s", omNames[r.om], countWrites(behind, "acknowledged"))
	}
	return ""
}

func (n narrator) heldOnLeader(at engine.Moment) string {
	s := stateAt(at, at.Step)
	if l := n.leader(s); l >= 0 && !n.caughtUp(s, l) {
		return fmt.Sprintf("while %s had not applied %s", omNames[l], countWrites(s.earlierWritesAfter(l, s.oms[l].Executed), "earlier"))
	}
	return ""
}

func (n narrator) isReadyEarly(at engine.Moment) string {
	s := stateAt(at, at.Step)
	for x := range int8(oms) {
		if n.whole.Has(x) && n.status(s, x) == om.LeaderReady && !n.caughtUp(s, x) {
			return fmt.Sprintf("%s reports ready, and has not applied %s", omNames[x], countWrites(s.earlierWritesAfter(x, s.oms[x].Executed), "earlier"))
		}
	}
	return ""
}

func (n narrator) admits(at engine.Moment) string {
	switch c := &stateAt(at, at.Step).client; {
	case c.refused > 0:
		return "a write gets BUCKET_NOT_FOUND for a bucket that exists"
	case c.layout:
		return "a key is built for the layout of a deleted bucket"
	}
	return "the new leader took a write before it had caught up"
}

func (n narrator) neverReady(at engine.Moment) string {
	return omNames[n.leader(stateAt(at, at.Step))] + " leads, but never becomes ready"
}

func (n narrator) well(at engine.Moment) string {
	switch at.Rule {
	case "write-admission":
		return "the new leader takes no write until it has caught up"
	case "service-gate", "service-run":
		return "no background service acts on stale state"
	case "becomes-ready", "idle-leader-ready", "read-answered":
		return "the leader becomes ready, and serves its clients"
	case "ready-means-applied", "ready-means-flushed":
		return "no leader is ready before it has caught up"
	}
	refusal := kit.FirstStep(at.Trace, func(s *state) bool { return s.client.read.why == notReady && !n.caughtUp(s, s.client.read.om) })
	if refusal < 0 || !n.isFresh(stateAt(at, at.Step)) {
		return "no read misses an acknowledged write"
	}
	s := stateAt(at, refusal)
	x := s.client.read.om
	writes := map[int]string{1: "the write", 2: "both"}[s.earlierWritesAfter(x, s.oms[x].Executed)]
	if writes == "" {
		writes = "them all"
	}
	return omNames[x] + " refuses the read until it has applied " + kit.Only(n.code[x].NeedsTerm || n.code[x].NeedsIndex, "and flushed ") + writes
}

func (n narrator) acts(at engine.Moment, shipped engine.Trace) string {
	s, other := stateAt(at, at.Step), engine.StateAt[state](shipped, at.Step)
	for x := range int8(oms) {
		if n.whole.Has(x) && n.status(s, x) == om.LeaderNotReady && other.oms[x].Status(&om.Readiness{}, &other.ring[x]) == om.LeaderReady {
			return omNames[x] + " stays not ready, where it would have reported ready"
		}
	}
	switch here, there := &s.client.read, &other.client.read; {
	case here.phase == rejected && there.phase != rejected:
		return omNames[here.om] + " refuses the read, where it would have taken it"
	case here.isOpen() && there.phase == answered:
		return "the read waits on " + omNames[here.om] + ", where it would have been answered"
	case s.service.om == 0 && other.service.om != 0:
		return "the background service waits, where it would have started"
	}
	return ""
}

func (n narrator) instead(at engine.Moment) string {
	event, s := at.Trace.Event(at.Step), stateAt(at, at.Step)
	r := &s.client.read
	if l := n.leader(s); l >= 0 && string(event.Event) == "write:"+omNames[l] && n.status(s, l) == om.LeaderNotReady {
		return omNames[l] + " refuses the write, because it is not ready yet"
	}
	if event.Absent != "" || event.Action != "index" && event.Action != "serve" {
		return ""
	}
	switch name := omNames[r.om]; {
	case r.phase == rejected:
		return name + " has refused the read, and the client must retry"
	case r.phase == answered:
		return name + " has answered the read already"
	case r.isOpen():
		return "The read still waits on " + name
	}
	return ""
}
