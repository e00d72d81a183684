package hdds17458

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// A narrator describes how the runs of a setup end. Its methods fill an [engine.Ending].
type narrator struct{ *model }

func newEnding(setup engine.Setup) engine.Ending {
	n := narrator{newModel(setup)}
	patch := kit.TextIf(n.isCausedByRefusal, "An OM that finds only delete markers waits until all that it has applied is flushed, and then reads RocksDB. So the response depends only on the log."+
		kit.Only(setup.Is("leader-change", "on"), " A new leader that has not finished DeleteBucket still shows the bucket, but only until it has."))
	return engine.Ending{
		Rules: []engine.RuleEnding{
			{
				Name:   "no-termination",
				Label:  "OM terminates",
				Risk:   "an OM can terminate",
				Cause:  n.terminationCause,
				Broken: n.terminationText,
				Threat: n.terminationWarningText,
				Held:   n.terminationTimingText,
				Effect: kit.Text("The flush cannot find the bucket, and the OM's process ends."),
				Patch:  n.terminationPatch,
			},
			{
				Name:   "no-false-delete",
				Label:  "snapshot orphaned",
				Risk:   "a snapshot can lose its bucket",
				Broken: kit.Text("an OM deletes a bucket that has a snapshot"),
				Threat: kit.Text("an OM will delete a bucket that has a snapshot"),
			},
			{
				Name:     "agreement",
				IsAnswer: true,
				Label:    "OMs diverge",
				Risk:     "the OMs can diverge",
				Cause:    n.divergenceCause,
				Broken:   n.divergenceText,
				Threat:   kit.Text("two OMs will respond differently to one entry"),
				Held:     n.refusalTimingText,
				Effect:   n.divergenceEffect,
				Patch:    patch,
			},
			{
				Name:   "state-agreement",
				Label:  "data differs",
				Risk:   "the OMs can diverge",
				Cause:  n.divergenceCause,
				Broken: kit.TextIf(n.noOMTerminated, "the OMs have flushed the same entries, but different data"),
				Threat: kit.TextIf(n.noOMTerminated, "the OMs will flush different data"),
				Held:   n.refusalTimingText,
				Effect: n.divergenceEffect,
				Patch:  patch,
			},
			n.progressEnding(),
			{
				Name:    "log-function",
				IsCause: true,
				Cause:   n.divergenceCause,
				Broken:  n.wrongRefusalText,
				Held:    n.refusalTimingText,
				Patch:   patch,
				Effect:  kit.TextIf(n.isCausedByRefusal, "That can cause a failure if another OM deletes the bucket."),
			},
		},
		Synopsis:       n.summarize,
		IsRestored:     n.isRestored,
		Well:           n.goodEndingText,
		Acts:           n.describeChangeFromUnpatched,
		Instead:        n.describeBlockedEvent,
		Limit:          n.knownLimitPreset,
		Halted:         n.describeHalt,
		IsOtherProblem: n.waitsForLeadersFlush,
		Healed:         kit.TextIf(n.omsAgreeAgain, "The OMs answered differently, and have the same data again."),
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, max(step, 0)) }

func isTerminated(o *om.OM) bool { return o.Process == om.Terminated }

func (n narrator) omsAgreeAgain(at engine.Moment) bool {
	return at.Rule == "agreement" && n.isRestored(at)
}

func (n narrator) noOMTerminated(at engine.Moment) bool {
	return n.noOMHasTerminated(stateAt(at, at.Harm)).Well()
}

func (n narrator) terminationText(at engine.Moment) string {
	return n.firstOMWhere(stateAt(at, at.Step), isTerminated) + " terminates when it flushes CreateSnapshot"
}

// terminationWarningText returns "om2 will terminate when it flushes CreateSnapshot". It says "an
// OM" unless that OM has deleted the bucket by step at.Step, since until then it could be another
// one.
func (n narrator) terminationWarningText(at engine.Moment) string {
	name := "an OM"
	if k := n.terminatedOM(at); n.hasDeletedBucket(&stateAt(at, at.Step).oms[k]) {
		name = omArgs[k].Name
	}
	return name + " will terminate when it flushes CreateSnapshot"
}

// terminatedOM returns the index of the first OM that has terminated by step at.Harm. If none has, it returns
// the index of the last OM.
func (n narrator) terminatedOM(at engine.Moment) int {
	failed := stateAt(at, at.Harm)
	k := 0
	for k < n.omCount-1 && !isTerminated(&failed.oms[k]) {
		k++
	}
	return k
}

// deletedBucketBeforeFlush reports whether the terminated OM had deleted the bucket, so that its
// flush of CreateSnapshot did not find the bucket in the cache.
func (n narrator) deletedBucketBeforeFlush(at engine.Moment) bool {
	k := n.terminatedOM(at)
	o := &stateAt(at, at.Harm-1).oms[k]
	return !n.rules[k].Version.IDsFromDB && n.hasDeletedBucket(o) && !o.HasBucket(om.BucketB)
}

func (n narrator) terminationCause(at engine.Moment) string {
	k := n.terminatedOM(at)
	if n.deletedBucketBeforeFlush(at) {
		return omArgs[k].Name + " deletes the bucket before it has flushed CreateSnapshot, and that flush looks the bucket up in the cache."
	}
	return kit.Only(n.rules[k].Version.IDsFromDB && n.log.At(1).Op == om.CreateBucket && stateAt(at, at.Harm-1).oms[k].Flushed == 0,
		"In the version of "+omArgs[k].Name+" the flush of CreateSnapshot looks its bucket up in RocksDB, but the bucket is created in the same batch.")
}

func (n narrator) terminationPatch(at engine.Moment) string {
	if n.deletedBucketBeforeFlush(at) {
		return "An OM that finds only delete markers waits until CreateSnapshot is flushed, and only then deletes the bucket."
	}
	return kit.Only(n.terminationCause(at) != "", "With the patch that flush still looks in the cache, which has the new bucket.")
}

// terminationTimingText returns "when om2 had deleted the bucket, but not flushed CreateSnapshot" if
// that is why the OM terminates, and is true at step at.Step. Otherwise it returns "".
func (n narrator) terminationTimingText(at engine.Moment) string {
	k := n.terminatedOM(at)
	o := &stateAt(at, at.Step).oms[k]
	isTooEarly := n.deletedBucketBeforeFlush(at) && o.Process == om.Up && n.hasDeletedBucket(o)
	return kit.Only(isTooEarly, "when "+omArgs[k].Name+" had deleted the bucket, but not flushed CreateSnapshot")
}

// findDivergedOMs returns the names of an OM that refused a DeleteBucket and still has the bucket,
// and of one that executed it and no longer has the bucket. Both are "" if there is no such pair.
func (n narrator) findDivergedOMs(s *state) (keeper, deleter string) {
	for _, i := range n.deletes {
		keeper = n.firstOMWhere(s, func(o *om.OM) bool { return o.Answers[i] == om.ContainsSnapshot && o.HasBucket(om.BucketB) })
		deleter = n.firstOMWhere(s, func(o *om.OM) bool { return o.Answers[i] == om.OK && !o.HasBucket(om.BucketB) })
		if keeper != "" && deleter != "" {
			return keeper, deleter
		}
	}
	return "", ""
}

// divergenceText names the OM that keeps the bucket only if it does so to the end, since the clause
// describes both the failing step and the whole run.
func (n narrator) divergenceText(at engine.Moment) string {
	end := at
	end.Step = at.Trace.Len()
	last := stateAt(at, end.Step)
	keeper, deleter := n.findDivergedOMs(stateAt(at, at.Step))
	keeperAtEnd, _ := n.findDivergedOMs(last)
	staysDiverged := keeper != "" && keeperAtEnd != "" && !n.isRestored(end)
	if staysDiverged && last.oms[kit.IndexOf(omArgs, keeper)].HasBucket(om.BucketB) {
		return keeper + " keeps a bucket that " + deleter + " has deleted"
	}
	return "the OMs give different responses to one entry"
}

// findWrongRefusal returns the index of the first OM that has refused a DeleteBucket that the log
// allows, and the number of that entry. k is -1 if there is none.
func (n narrator) findWrongRefusal(s *state) (k, entry int) {
	for _, i := range n.deletes {
		for k := range n.omCount {
			if n.expected[i] == om.OK && s.oms[k].Answers[i] == om.ContainsSnapshot {
				return k, i
			}
		}
	}
	return -1, 0
}

// isCausedByRefusal reports whether a wrong refusal explains why the property at.Rule is violated: by step
// at.Harm, an OM has refused a DeleteBucket that the log allows. For state-agreement, no OM may have
// terminated, since that violates the property too.
func (n narrator) isCausedByRefusal(at engine.Moment) bool {
	k, _ := n.findWrongRefusal(stateAt(at, at.Harm))
	return k >= 0 && (at.Rule != "state-agreement" || n.noOMTerminated(at))
}

func (n narrator) wrongRefusalText(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch k, i := n.findWrongRefusal(s); {
	case k < 0:
		return ""
	case n.firstOMWhere(s, func(o *om.OM) bool { return o.Answers[i] != om.ContainsSnapshot }) == "":
		return "every OM has wrongly refused DeleteBucket"
	default:
		return omArgs[k].Name + " has wrongly refused DeleteBucket"
	}
}

func (n narrator) divergenceCause(at engine.Moment) string {
	if !n.isCausedByRefusal(at) {
		return ""
	}
	k, _ := n.findWrongRefusal(stateAt(at, at.Harm))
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

// refusalTimingText returns a clause on how step at.Step made the wrong refusal of a DeleteBucket
// inevitable, such as "when om2 applied DeleteBucket before it had flushed the purge". It returns
// "" if no such refusal is the cause, or if it has not happened by that step.
func (n narrator) refusalTimingText(at engine.Moment) string {
	k, entry := n.findWrongRefusal(stateAt(at, at.Harm))
	if !n.isCausedByRefusal(at) || at.Step == 0 {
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
	keeper, _ := n.findDivergedOMs(s)
	change := kit.FirstStep(at.Trace, func(earlier *state) bool { return earlier.leader != s.leader })
	switch keeperAtEnd, _ := n.findDivergedOMs(stateAt(at, at.Trace.Len())); {
	case keeper == "":
		return ""
	case keeperAtEnd == "" && keeper != omArgs[s.leader].Name: // later events have overtaken what follows
		return ""
	case keeper == omArgs[s.leader].Name:
		return kit.Only(change < 0 || change > at.Step, "The client is told that the bucket stays, but a follower has deleted it.")
	}
	isDeletedOnLeader := n.hasDeletedBucket(&s.oms[s.leader])
	return kit.Only(isDeletedOnLeader, keeper+" keeps the bucket. Whenever it leads, clients see the deleted bucket again.")
}

// describeStall returns why a DeleteBucket is never answered at step at.Harm: a clause on what is
// wrong, such as "DeleteBucket never enters the log", and a sentence each on its cause and its
// effect. Each is "" if there is nothing to say.
func (n narrator) describeStall(at engine.Moment) (violation, cause, effect string) {
	s := stateAt(at, at.Harm)
	const paused = "DeleteBucket waits for a flush inside the apply thread. So it is stuck while a test hook pauses the flush thread."
	if k := slices.IndexFunc(s.oms[:n.omCount], func(o om.OM) bool { return waitsForPausedFlush(&o) }); k >= 0 {
		if slices.ContainsFunc(s.oms[k+1:n.omCount], func(o om.OM) bool { return waitsForPausedFlush(&o) }) {
			return "several OMs wait forever for their paused flush threads", paused, "An OM applies no later entry until its flush thread resumes."
		}
		later := omArgs[k].Name + " applies no later entry until its flush thread resumes."
		return omArgs[k].Name + " waits forever for its paused flush thread", paused, later
	}
	if !n.isPurgeWithheld(s) {
		return "", "", ""
	}
	cause = "The purge enters the log only after the leader has flushed DeleteSnapshot. So it is stuck while a test hook pauses the flush thread of " + omArgs[s.leader].Name + "."
	if !s.oms[s.leader].Paused {
		return "DeleteBucket never enters the log", "", ""
	}
	return "DeleteBucket never enters the log", cause, "No OM gets that DeleteBucket until a leader has flushed DeleteSnapshot."
}

// progressEnding returns the texts for the property that every DeleteBucket returns.
func (n narrator) progressEnding() engine.RuleEnding {
	return engine.RuleEnding{
		Name:   "progress",
		Label:  "no answer",
		Risk:   "a DeleteBucket can get stuck",
		Threat: kit.Text("an OM will never answer DeleteBucket"),
		Broken: func(at engine.Moment) string { violation, _, _ := n.describeStall(at); return violation },
		Cause:  func(at engine.Moment) string { _, cause, _ := n.describeStall(at); return cause },
		Effect: func(at engine.Moment) string { _, _, effect := n.describeStall(at); return effect },
		Patch: func(at engine.Moment) string {
			if n.knownLimitPreset(at) != "" {
				return "The patch adds that wait, so that the response depends only on the log."
			}
			return kit.Only(n.waitsForLeadersFlush(at), "This can happen in every version. The patch adds a wait of its own, which a paused flush thread can block too.")
		},
	}
}

func (n narrator) goodEndingText(at engine.Moment) string {
	s := stateAt(at, at.Step)
	var waited []string
	for k := range n.omCount {
		endsWait := func(step int) bool {
			return kit.Happens(at.Trace, step, "resume") && at.Trace.Event(step).Component == omArgs[k].Name
		}
		if kit.Onset(at.Step, endsWait) >= 0 {
			waited = append(waited, omArgs[k].Name)
		}
	}
	switch isEverywhere := n.firstOMWhere(s, func(o *om.OM) bool { return !n.hasDeletedBucket(o) }) == ""; {
	case !isEverywhere:
		return kit.Only(kit.Keeps(at.Trace, "log-function"), "no OM answers wrongly")
	case len(waited) == 1:
		return waited[0] + " waits for its flush, then deletes the bucket"
	case len(waited) == n.omCount:
		return "every OM waits for its flush, then deletes the bucket"
	}
	return "every OM deletes the bucket"
}

// hasDeletedBucket reports whether an OM has answered OK to a DeleteBucket.
func (n narrator) hasDeletedBucket(o *om.OM) bool {
	for _, i := range n.deletes {
		if o.Answers[i] == om.OK {
			return true
		}
	}
	return false
}

func (n narrator) describeChangeFromUnpatched(at engine.Moment, unpatched engine.Trace) string {
	s := stateAt(at, at.Step)
	other := engine.StateAt[state](unpatched, at.Step)
	for k := range n.omCount {
		for _, i := range n.deletes {
			here := &s.oms[k]
			if other.oms[k].Answers[i] != om.ContainsSnapshot {
				continue
			}
			switch {
			case here.Waiting && int(here.Applied)+1 == i:
				return omArgs[k].Name + " waits, where it would have refused"
			case here.Answers[i] == om.OK:
				return omArgs[k].Name + " deletes the bucket, where it would have refused"
			}
		}
	}
	return ""
}

func (n narrator) describeBlockedEvent(at engine.Moment) string {
	event := at.Trace.Event(at.Step)
	s := stateAt(at, at.Step)
	for k := range n.omCount {
		o := &s.oms[k]
		if omArgs[k].Name != event.Component || event.Absent != "" || o.Process != om.Up {
			continue
		}
		if o.Waiting && event.Group != engine.GroupEnvironment {
			return fmt.Sprintf("%s still waits inside entry %d: DeleteBucket", event.Component, o.Applied+1)
		}
	}
	return ""
}
