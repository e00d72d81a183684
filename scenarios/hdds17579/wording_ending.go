package hdds17579

import (
	"cmp"
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// narrator describes how the runs of a setup end.
type narrator struct{ *model }

const (
	readyTooEarly = "A new leader reports ready when Ratis reaches its startup entry. Writes of earlier terms may then still wait in its apply queue."
	waitsForFlush = "A leader is ready only when it has applied and flushed all writes of earlier terms. Until then, requests that need a ready leader are retried."
)

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	cause := kit.TextIf(n.hasEarlyLeader, readyTooEarly)
	patch := kit.TextIf(n.hasEarlyLeader, waitsForFlush)
	needsIndexFixes := kit.TextIf(func(at engine.Moment) bool { return n.whyNotReady(at) != "" },
		"The patch adds that condition, so it relies on HDDS-10546 and HDDS-10798.")
	var properties []engine.RuleEnding
	for _, mode := range append([]string{"follower"}, modeNames...) {
		properties = append(properties, engine.RuleEnding{Name: "fresh-" + mode, IsAnswer: true, Label: "stale read", Risk: "a read can be stale",
			Cause: n.whyStale, Broken: n.describeMissedWrites, Held: n.heldAtRead, Patch: n.patchOfRead,
			Threat: kit.Text("a read will miss an acknowledged write"), Effect: staleEffect})
	}
	return engine.Ending{
		Rules: append(properties, []engine.RuleEnding{
			// An early write can go wrong only if it needs a bucket that the leader has not applied yet.
			// A plain key is still written correctly, so there the property marks only a possible cause of failure.
			{
				Name:     "write-admission",
				IsCause:  !n.writesNeedBucket,
				IsAnswer: n.writesNeedBucket,
				Label:    "early write",
				Risk:     "a write can see stale state",
				Cause:    cause,
				Broken:   n.describeAdmission,
				Held:     n.heldOnLeader,
				Patch:    patch,
				Effect:   kit.TextIf(isBuiltForOldLayout, "The bucket was created again with another layout, which is how it stores keys. The leader has not applied that, and builds a key for the old layout."),
			},
			{Name: "service-gate", Label: "stale service", Risk: "a service can start too early", Cause: cause, Held: n.heldOnLeader,
				Broken: kit.Text("a background service starts without a write of an earlier term"),
				Threat: kit.Text("a background service will start without a write of an earlier term"),
				Patch:  kit.Text("This service starts only on a ready leader, which has then applied all writes of earlier terms.")},
			{Name: "service-run", Label: "stale request", Risk: "a service can use stale state",
				Broken: kit.Text("a running service submits a request from stale state"),
				Threat: kit.Text("a running service will submit a request from stale state"),
				Cause:  kit.Text("In this model, a service reads its state when it starts. It goes on with that view after its OM has lost the lead and got it back."),
				Patch:  kit.Text("The patch does not stop a service that runs already. That is HDDS-16794.")},
			{Name: "becomes-ready", Label: "never ready", Risk: "a leader can get stuck", Cause: n.whyNotReady, Broken: n.describeNeverReady,
				Threat: kit.Text("the leader will never become ready"),
				Effect: kit.Text("The leader refuses the requests that check whether it is ready."), Patch: needsIndexFixes},
			{Name: "read-answered", Label: "no answer", Risk: "a read can get stuck", Cause: n.whyNotReady, Patch: needsIndexFixes,
				Broken: kit.Text("the client never gets an answer"), Threat: kit.Text("the client will never get an answer")},
			{Name: "ready-means-applied", IsCause: true, Cause: cause, Broken: n.describeEarlyLeader, Held: n.heldOnLeader, Patch: patch,
				Effect: kit.Text("That can cause a failure if a read, a write or a service needs what the leader lacks.")},
			{Name: "ready-means-flushed", IsCause: true, Patch: kit.Text(waitsForFlush),
				Cause: kit.Text("A new leader reports ready without waiting for the flush of the writes of earlier terms.")},
			{Name: "idle-leader-ready", IsCause: true, Cause: n.whyNotReady, Patch: needsIndexFixes,
				Effect: kit.Text("That can cause a failure if nothing moves its last applied index.")},
		}...),
		Synopsis:       n.summarize,
		IsRestored:     n.isRestored,
		IsRestingPlace: n.isRestingPlace,
		Spent:          n.reachedBounds,
		Halted:         n.whyHalted,
		Well:           n.describeGoodEnd,
		Healed:         n.describeHealing,
		Acts:           n.describePatchEffect,
		Attempt:        describeAttempt,
		Instead:        n.describeSkippedEvent,
		Limit:          n.knownLimit,
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, max(step, 0)) }

func (n narrator) describeHealing(at engine.Moment) string {
	name := omNames[stateAt(at, at.Harm).client.read.om]
	return fmt.Sprintf("The read at step %d was stale. %s then applied what it had missed, and a later read was not stale.", at.Harm, name)
}

// countWrites returns "an acknowledged write" or "two acknowledged writes".
func countWrites(count int, kind string) string {
	if count <= 1 {
		return "an " + kind + " write"
	}
	numbers := []string{2: "two", 3: "three", 4: "four", 5: "five", 6: "six"}
	if count < len(numbers) {
		return numbers[count] + " " + kind + " writes"
	}
	return fmt.Sprintf("%d %s writes", count, kind)
}

// heldOnLeader returns a clause about the writes that the leader lacks at a step, or "".
func (n narrator) heldOnLeader(at engine.Moment) string {
	s := stateAt(at, at.Step)
	if l := s.leader(); l >= 0 && !s.hasAppliedEarlierTerms(l) {
		return fmt.Sprintf("while %s had not applied %s", omNames[l], countWrites(s.earlierWritesAfter(l, s.oms[l].Executed), "earlier"))
	}
	return ""
}

func (n narrator) hasEarlyLeader(at engine.Moment) bool {
	return !n.readyMeansApplied(stateAt(at, at.Harm)).Well()
}

func (n narrator) describeEarlyLeader(at engine.Moment) string {
	s := stateAt(at, at.Step)
	for x := range int8(oms) {
		if n.isReadyBeforeApplied(s, x) {
			unapplied := countWrites(s.earlierWritesAfter(x, s.oms[x].Executed), "earlier")
			return fmt.Sprintf("%s reports ready, and has not applied %s", omNames[x], unapplied)
		}
	}
	return ""
}

// whyNotReady explains a leader that has flushed everything, and waits for its last applied index.
func (n narrator) whyNotReady(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	l := s.leader()
	if l < 0 || !n.isIdleNotReady(s, l) {
		return ""
	}
	waitsForIndex := n.versions[l].NeedsTerm || n.versions[l].NeedsIndex
	if !waitsForIndex {
		return ""
	}
	waits := omNames[l] + " waits until its last applied index is in the current term. These settings leave out "
	switch n.flows[l].Index {
	case om.IndexNone:
		return waits + "HDDS-10546, so only a new write moves it there. No release has that code."
	case om.Index10546:
		return waits + "HDDS-10798, so only another flush moves it there."
	default:
		return "" // the settings leave out neither fix
	}
}

func isBuiltForOldLayout(at engine.Moment) bool { return stateAt(at, at.Step).client.builtForOldLayout }

func (n narrator) describeAdmission(at engine.Moment) string {
	switch c := &stateAt(at, at.Step).client; {
	case c.bucketNotFound > 0:
		return "a write gets BUCKET_NOT_FOUND for a bucket that exists"
	case c.builtForOldLayout:
		return "a key is built for the layout of a deleted bucket"
	}
	step := kit.FirstStep(at.Trace, func(s *state) bool { return s.client.admittedWithout > 0 })
	when := kit.Only(step < at.Step, fmt.Sprint(", at step ", step))
	return omNames[stateAt(at, step).leader()] + " took a write before it had caught up" + when
}

func (n narrator) describeNeverReady(at engine.Moment) string {
	return "the leader " + omNames[stateAt(at, at.Step).leader()] + " never becomes ready"
}

// describeGoodEnd returns a sentence about the property that has held in a run, or "" if the run violated it.
func (n narrator) describeGoodEnd(at engine.Moment) string {
	if !kit.Keeps(at.Trace, at.Rule) {
		return ""
	}
	switch s := stateAt(at, at.Step); at.Rule {
	case "write-admission":
		return "the new leader takes no write until it has caught up"
	case "service-gate":
		return "no background service starts too early"
	case "service-run":
		return "no background service acts on stale state"
	case "becomes-ready", "idle-leader-ready", "read-answered":
		l := s.leader()
		return kit.Only(l >= 0 && n.leaderStatus(s, l) == om.LeaderReady, "the leader becomes ready")
	case "ready-means-applied", "ready-means-flushed":
		return kit.Only(kit.Keeps(at.Trace, "ready-means-applied"), "no leader is ready before it has caught up")
	}
	return cmp.Or(n.refusesUntilCaughtUp(at), "no read misses an acknowledged write")
}

// refusesUntilCaughtUp describes a run in which a leader refuses a read, and answers the next one only
// after it has caught up. It returns "" for any other run.
func (n narrator) refusesUntilCaughtUp(at engine.Moment) string {
	refusal := kit.FirstStep(at.Trace, func(s *state) bool {
		return s.client.read.rejection == notReady && !s.hasAppliedEarlierTerms(s.client.read.om)
	})
	if refusal < 0 {
		return ""
	}
	before := stateAt(at, refusal)
	x := before.client.read.om
	answer := kit.NextStep(at.Trace, refusal, func(s *state) bool { return s.client.read.phase == answered && s.client.read.om == x })
	last := lastEarlierWrite(&before.ring[x])
	after := &stateAt(at, answer).oms[x]
	if answer < 0 || after.Executed < last {
		return ""
	}
	writes := "all writes"
	switch before.earlierWritesAfter(x, before.oms[x].Executed) {
	case 1:
		writes = "the write"
	case 2:
		writes = "both writes"
	}
	flushes := (n.versions[x].NeedsTerm || n.versions[x].NeedsIndex) && after.Flushed >= last
	return omNames[x] + " refuses the read until it has applied " + kit.Only(flushes, "and flushed ") + writes
}

// describePatchEffect returns how a step differs from the same step without the patch, or "".
func (n narrator) describePatchEffect(at engine.Moment, baseline engine.Trace) string {
	s := stateAt(at, at.Step)
	other := engine.StateAt[state](baseline, at.Step)
	unpatched := &om.Readiness{}
	for x := range int8(oms) {
		isNotReady := n.applying.Has(x) && n.leaderStatus(s, x) == om.LeaderNotReady
		if isNotReady && other.oms[x].Status(unpatched, &other.ring[x]) == om.LeaderReady {
			return omNames[x] + " stays not ready, where it would have reported ready"
		}
	}
	switch here, there := &s.client.read, &other.client.read; {
	case here.phase == rejected && there.phase != rejected && here.om == there.om && kit.Happens(baseline, at.Step, "read"):
		return omNames[here.om] + " refuses the read, where it would have taken it"
	case here.isOpen() && there.phase == answered && here.om == there.om && kit.Happens(baseline, at.Step, "read", "serve"):
		return "the read waits on " + omNames[here.om] + ", where it would have been answered"
	case s.service.om == noOM && kit.Happens(baseline, at.Step, "service-start"):
		return "the background service waits, where it would have started"
	}
	return ""
}

// describeSkippedEvent returns what happens instead of an event that the version prevents, or "".
func (n narrator) describeSkippedEvent(at engine.Moment) string {
	event := at.Trace.Event(at.Step)
	s := stateAt(at, at.Step)
	r := &s.client.read
	if l := s.leader(); l >= 0 && string(event.Event) == "write:"+omNames[l] && n.leaderStatus(s, l) == om.LeaderNotReady {
		return omNames[l] + " refuses the write, because it is not ready yet"
	}
	if event.Absent != "" || (event.Action != "index" && event.Action != "serve") {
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
