package hdds17458

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	patch := kit.TextIf(n.hasRefuser, "An OM that finds a delete marker waits for its flush, and then reads RocksDB. So the response depends only on the log.")
	return engine.Ending{
		Rules: []engine.RuleEnding{
			{Name: "no-termination", Label: "OM terminates", Risk: "an OM can terminate",
				Cause: n.whyTerminates, Broken: n.terminates, Threat: n.willTerminate, Held: n.heldBeforeTermination,
				Effect: kit.Text("The flush cannot find the bucket, and the OM's process ends."),
				Patch:  kit.TextIf(n.deletesTooEarly, "An OM that finds a delete marker waits until CreateSnapshot is flushed, and only then deletes the bucket.")},
			{Name: "no-false-delete", Label: "snapshot orphaned", Risk: "a snapshot can lose its bucket",
				Broken: kit.Text("an OM deletes a bucket that has a snapshot"), Threat: kit.Text("an OM will delete a bucket that has a snapshot")},
			{Name: "agreement", Label: "OMs diverge", Risk: "the OMs can diverge", Cause: n.whyDiverges, Broken: n.diverges,
				Threat: kit.Text("two OMs will respond differently to one entry"), Held: n.heldBeforeRefusal, Effect: n.divergenceEffect, Patch: patch},
			{Name: "state-agreement", Label: "data differs", Risk: "the OMs can diverge", Cause: n.whyDiverges,
				Broken: kit.TextIf(n.noneTerminates, "the OMs have flushed the same entries, but different data"),
				Threat: kit.TextIf(n.noneTerminates, "the OMs will flush different data"), Held: n.heldBeforeRefusal, Effect: n.divergenceEffect, Patch: patch},
			n.progress(),
			{Name: "log-function", IsCause: true, Cause: n.whyDiverges, Broken: n.answersWrongly, Held: n.heldBeforeRefusal, Patch: patch,
				Effect: kit.TextIf(n.hasRefuser, "While every OM refuses, the client only has to try again. The replicas diverge if another OM deletes the bucket.")},
		},
		IsRestored: n.isRestored, Well: n.well, Acts: n.acts, Instead: n.instead, Limit: n.limit,
		Healed: kit.TextIf(n.agreesAgain, "The OMs answered differently, and have the same data again."),
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, max(step, 0)) }

// name returns the name of the first OM that passes a test, or "".
func (n narrator) name(s *state, passes func(*om.OM) bool) string {
	for k := range n.n {
		if passes(&s.oms[k]) {
			return omArgs[k].Name
		}
	}
	return ""
}

func isTerminated(o *om.OM) bool { return o.Process == om.Terminated }

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	return n.difference(s).Well() && n.termination(s).Well() && n.falseDelete(s).Well() && !n.hasRecreated(s)
}

func (n narrator) agreesAgain(at engine.Moment) bool {
	return at.Rule == "agreement" && n.isRestored(at)
}

func (n narrator) noneTerminates(at engine.Moment) bool {
	return n.termination(stateAt(at, at.Harm)).Well()
}

// hasRecreated reports whether only some OMs have created the bucket anew. All then have a bucket b,
// but not the same one. The model's rows do not show that.
func (n narrator) hasRecreated(s *state) bool {
	for i := 1; i <= len(n.log); i++ {
		answered := func(a om.Answer) func(*om.OM) bool { return func(o *om.OM) bool { return o.Answers[i] == a } }
		refused := func(o *om.OM) bool { return o.Answers[i] != om.OK && o.Answers[i] != om.NoAnswer }
		if n.log.At(int8(i)).Op == om.CreateBucket && n.name(s, answered(om.OK)) != "" && n.name(s, refused) != "" {
			return true
		}
	}
	return false
}

func (n narrator) terminates(at engine.Moment) string {
	return n.name(stateAt(at, at.Step), isTerminated) + " terminates when it flushes CreateSnapshot"
}

// willTerminate names the OM only if it has deleted the bucket already. Otherwise it may be another one.
func (n narrator) willTerminate(at engine.Moment) string {
	name := "an OM"
	if k := n.terminated(at); n.hasDeleted(&stateAt(at, at.Step).oms[k]) {
		name = omArgs[k].Name
	}
	return name + " will terminate when it flushes CreateSnapshot"
}

// terminated returns the first OM that the harm terminates.
func (n narrator) terminated(at engine.Moment) int {
	harmed := stateAt(at, at.Harm)
	k := 0
	for k < n.n-1 && !isTerminated(&harmed.oms[k]) {
		k++
	}
	return k
}

// deletesTooEarly reports whether the OM that terminates misses the bucket in its cache, having deleted it.
func (n narrator) deletesTooEarly(at engine.Moment) bool {
	k := n.terminated(at)
	o := &stateAt(at, at.Harm-1).oms[k]
	return !n.rules[k].Version.IDsFromDB && n.hasDeleted(o) && !o.HasBucket(om.BucketB)
}

func (n narrator) whyTerminates(at engine.Moment) string {
	k := n.terminated(at)
	if n.deletesTooEarly(at) {
		return omArgs[k].Name + " deletes the bucket before it has flushed CreateSnapshot, and that flush looks the bucket up in the cache."
	}
	return kit.Only(n.rules[k].Version.IDsFromDB && n.log.At(1).Op == om.CreateBucket && stateAt(at, at.Harm-1).oms[k].Flushed == 0,
		"The flush of CreateSnapshot looks its bucket up in RocksDB, but the bucket is created in the same batch.")
}

func (n narrator) heldBeforeTermination(at engine.Moment) string {
	k := n.terminated(at)
	o := &stateAt(at, at.Step).oms[k]
	return kit.Only(n.deletesTooEarly(at) && o.Process == om.Up && n.hasDeleted(o), "when "+omArgs[k].Name+" had deleted the bucket, but not flushed CreateSnapshot")
}

// split returns an OM that has refused a DeleteBucket and still has the bucket, and one that has
// carried it out and no longer has it.
func (n narrator) split(s *state) (keeper, deleter string) {
	for _, i := range n.deletes {
		keeper = n.name(s, func(o *om.OM) bool { return o.Answers[i] == om.ContainsSnapshot && o.HasBucket(om.BucketB) })
		deleter = n.name(s, func(o *om.OM) bool { return o.Answers[i] == om.OK && !o.HasBucket(om.BucketB) })
		if keeper != "" && deleter != "" {
			return keeper, deleter
		}
	}
	return "", ""
}

func (n narrator) diverges(at engine.Moment) string {
	if keeper, deleter := n.split(stateAt(at, at.Step)); keeper != "" {
		return keeper + " keeps a bucket that " + deleter + " has deleted"
	}
	return "the OMs give different responses to one entry"
}

// refuser returns the first OM that refuses a DeleteBucket which the log lets pass, or -1.
func (n narrator) refuser(s *state) (k, entry int) {
	for _, i := range n.deletes {
		for k := range n.n {
			if n.due[i] == om.OK && s.oms[k].Answers[i] == om.ContainsSnapshot {
				return k, i
			}
		}
	}
	return -1, 0
}

// hasRefuser reports whether the broken rule goes back to an OM that has wrongly refused.
func (n narrator) hasRefuser(at engine.Moment) bool {
	k, _ := n.refuser(stateAt(at, at.Harm))
	return k >= 0 && (at.Rule != "state-agreement" || n.noneTerminates(at))
}

func (n narrator) answersWrongly(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch k, i := n.refuser(s); {
	case k < 0:
		return ""
	case n.name(s, func(o *om.OM) bool { return o.Answers[i] != om.ContainsSnapshot }) == "":
		return "every OM refuses, although the last snapshot is purged"
	default:
		return omArgs[k].Name + " refuses, although the last snapshot is purged"
	}
}

func (n narrator) whyDiverges(at engine.Moment) string {
	if !n.hasRefuser(at) {
		return ""
	}
	k, _ := n.refuser(stateAt(at, at.Harm))
	switch v := n.rules[k].Version; {
	case v.CountsMarkers:
		return "DeleteBucket takes a purged snapshot for a live one until this OM has flushed and evicted the purge. Each OM flushes when it likes."
	case v.AwaitFlushes == 1:
		return omArgs[k].Name + " waits for one flush only. If that began before the purge, RocksDB still has the snapshot."
	case v.AwaitFlushes == 0 && v.ReadsRawRows:
		return omArgs[k].Name + " skips the delete marker, but still finds the snapshot in RocksDB until it has flushed the purge."
	}
	return ""
}

func (n narrator) heldBeforeRefusal(at engine.Moment) string {
	k, entry := n.refuser(stateAt(at, at.Harm))
	if !n.hasRefuser(at) || at.Step == 0 {
		return ""
	}
	before, after := &stateAt(at, at.Step-1).oms[k], &stateAt(at, at.Step).oms[k]
	switch name := omArgs[k].Name; {
	case after.Answers[entry] != om.ContainsSnapshot:
		return ""
	case before.Answers[entry] != om.NoAnswer:
		return "when " + at.Trace.Words(at.Step).Sentence + ", after " + name + " had refused"
	case !kit.Happens(at.Trace, at.Step, "apply", "resume"):
		return ""
	case before.Flushed >= n.gate.purge:
		return "when " + name + " applied DeleteBucket before it had evicted the delete marker"
	default:
		return "when " + name + " applied DeleteBucket before it had flushed the purge"
	}
}

func (n narrator) divergenceEffect(at engine.Moment) string {
	s := stateAt(at, at.Step)
	keeper, _ := n.split(s)
	change := kit.FirstStep(at.Trace, func(earlier *state) bool { return earlier.leader != s.leader })
	switch {
	case keeper == "":
		return ""
	case keeper == omArgs[s.leader].Name:
		return kit.Only(change < 0 || change > at.Step, "The client is told that the bucket stays, but a follower has deleted it. A retry can make the OMs agree.")
	}
	return kit.Only(n.hasDeleted(&s.oms[s.leader]), "If "+keeper+" becomes the leader, clients see the deleted bucket again.")
}

func waitsInVain(o *om.OM) bool { return o.Waiting && o.Paused }

// stall says why an OM never answers a DeleteBucket, and what follows from that.
func (n narrator) stall(at engine.Moment) (broken, cause, effect string) {
	s := stateAt(at, at.Harm)
	const paused = "DeleteBucket waits for a flush inside the apply thread, and a test hook has paused the flush thread."
	if k := slices.IndexFunc(s.oms[:n.n], func(o om.OM) bool { return waitsInVain(&o) }); k >= 0 {
		if slices.ContainsFunc(s.oms[k+1:n.n], func(o om.OM) bool { return waitsInVain(&o) }) {
			return "several OMs wait for ever for their paused flush threads", paused, "They apply no later entry until their flush threads resume."
		}
		return omArgs[k].Name + " waits for ever for its paused flush thread", paused, omArgs[k].Name + " applies no later entry until its flush thread resumes."
	}
	if int(s.last) == len(n.log) {
		return "", "", ""
	}
	cause = "The purge enters the log only after the leader has flushed DeleteSnapshot, and " + omArgs[s.leader].Name
	switch leader := &s.oms[s.leader]; {
	case leader.Process != om.Up:
		cause += " is down."
	case leader.Paused:
		cause += " has paused its flush thread."
	default:
		cause = ""
	}
	return "DeleteBucket never enters the log", cause, ""
}

// progress describes the rule that every DeleteBucket returns.
func (n narrator) progress() engine.RuleEnding {
	return engine.RuleEnding{Name: "progress", Label: "no answer", Risk: "a DeleteBucket can get stuck", Threat: kit.Text("an OM will never answer DeleteBucket"),
		Broken: func(at engine.Moment) string { broken, _, _ := n.stall(at); return broken },
		Cause:  func(at engine.Moment) string { _, cause, _ := n.stall(at); return cause },
		Effect: func(at engine.Moment) string { _, _, effect := n.stall(at); return effect },
	}
}

func (n narrator) limit(at engine.Moment) string {
	return kit.Only(n.name(stateAt(at, at.Harm), waitsInVain) != "", "limit-paused")
}

func (n narrator) well(at engine.Moment) string {
	s := stateAt(at, at.Step)
	var waited []string
	for k := range n.n {
		if kit.FirstStep(at.Trace, func(s *state) bool { return s.oms[k].Waiting }) >= 0 {
			waited = append(waited, omArgs[k].Name)
		}
	}
	switch isEverywhere := n.name(s, func(o *om.OM) bool { return !n.hasDeleted(o) }) == ""; {
	case !isEverywhere:
		return kit.Only(kit.Keeps(at.Trace, "log-function"), "no OM gives a response that the log does not imply")
	case len(waited) == 1:
		return waited[0] + " waits for its flush, then deletes it too"
	case len(waited) == n.n:
		return "every OM waits for its flush, then deletes the bucket"
	}
	return "every OM deletes the bucket"
}

// hasDeleted reports whether an OM has carried out a DeleteBucket.
func (n narrator) hasDeleted(o *om.OM) bool {
	for _, i := range n.deletes {
		if o.Answers[i] == om.OK {
			return true
		}
	}
	return false
}

func (n narrator) acts(at engine.Moment, shipped engine.Trace) string {
	s, other := stateAt(at, at.Step), engine.StateAt[state](shipped, at.Step)
	for k := range n.n {
		for _, i := range n.deletes {
			switch here := &s.oms[k]; {
			case other.oms[k].Answers[i] != om.ContainsSnapshot:
			case here.Waiting && int(here.Applied)+1 == i:
				return omArgs[k].Name + " waits, where it would have refused"
			case here.Answers[i] == om.OK:
				return omArgs[k].Name + " deletes the bucket, where it would have refused"
			}
		}
	}
	return ""
}

func (n narrator) instead(at engine.Moment) string {
	event, s := at.Trace.Event(at.Step), stateAt(at, at.Step)
	for k := range n.n {
		switch o := &s.oms[k]; {
		case omArgs[k].Name != event.Component || event.Absent != "" || o.Process != om.Up:
		case o.Waiting && event.Group != engine.GroupEnvironment:
			return fmt.Sprintf("%s still waits inside entry %d: DeleteBucket", event.Component, o.Applied+1)
		case event.Action == "resume" || event.Action == "idle":
			return event.Component + " has no wait to end"
		}
	}
	return ""
}
