package kafkakip101

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

const premise = "With acks=all, a leader acknowledges a record once all in-sync replicas (ISR) have it, and raises its high watermark (commit index). Any of them can lead the next epoch (term). " +
	"No acknowledged record may be lost."

// synopsis returns the words for the story of a failure, or of a run that has avoided it.
func (n narrator) synopsis(at engine.Moment) (words engine.Synopsis) {
	switch s := stateAt(at, at.Step); {
	case at.Harm < 0:
		return engine.Synopsis{Outcome: kit.Only(logsAreEqual(s).Well() && leaderHasAllAcked(at), "keeps all acked records"),
			Patch: kit.Only(at.Acts > 0, "the follower kept its log, where it would have truncated it to its own high watermark without asking the leader.")}
	case at.Rule == "durable":
		_, lost := findMissingRecord(s)
		words = engine.Synopsis{Outcome: fmt.Sprint("leader lacks ", lost), Failure: lossText("%s leads without the acknowledged %v")(at),
			Impact: fmt.Sprintf("The producer was told that %v is safe, and does not send it again.", lost)}
	case at.Rule == "in-sync":
		words = engine.Synopsis{Outcome: "record at risk", Failure: lossText("%s is in the ISR without the acknowledged %v")(at),
			Impact: "Any broker of the ISR can be elected, whatever its log lacks."}
	default:
		words = engine.Synopsis{Outcome: "logs diverge", Failure: "The logs differ: " + firstDifference(s).Say(names),
			Impact: "What a consumer reads depends on which broker leads."}
	}
	words.Why = map[causeKind]string{
		byWatermark:   "A follower assumes that no record beyond its own high watermark is acknowledged. But it learns that mark late, and stays in the ISR when it truncates.",
		byFallback:    "The leader had no record of the follower’s epoch or a later one, so it could not say where that ends. The follower fell back to its own, old high watermark.",
		byLostRecord:  "The leader lacks an acknowledged record, and another has taken its offset. A follower has kept the first one, and fetches compare only offsets.",
		byUnasked:     "A follower assumes that the new leader has the same records below its high watermark. Fetches compare only offsets, so nobody notices the difference.",
		byUnseenEpoch: "The follower assumes that the answer is about the epoch that it asked for. But the leader never saw that epoch, and gave the end of an older one.",
	}[n.failureCause(at)]
	words.Patch = "ask the leader where the follower’s last epoch ends, and truncate there."
	if n.failureCause(at) == byFallback {
		words.Patch = "ask the leader where the follower’s last epoch ends, but use the high watermark as before if it cannot say."
	}
	return words
}

// describeElection names the new leader, and the followers that truncate their logs for it.
func describeElection(t engine.Transition[state]) string {
	caption := fmt.Sprintf("%s becomes the leader, for epoch %d", brokers[t.At[0]].Name, t.After.Shared.epoch)
	for i := range t.After.Size() {
		if was, is := t.Before.Node(i), t.After.Node(i); is.log.Len() < was.log.Len() {
			caption += ", and " + brokers[i].Name + " " + describeTruncation(was, is)
		}
	}
	return caption
}

// describeTruncation names the records that a broker has removed from its log.
func describeTruncation(was, is *broker) string {
	end := is.log.Len()
	return fmt.Sprint("truncates m", was.log.At(end).value) + kit.Only(was.log.Len() > end+1, " and what follows")
}

// describeCrash says whether a broker led, or had yet to learn of an acknowledgement.
func describeCrash(s *state, i int8) string {
	if i == s.Shared.leader {
		return "The leader " + brokers[i].Name + " crashes"
	}
	for _, a := range s.Shared.acked.Members() {
		if hasRecord(s, i, a) && a.offset >= s.Node(i).highWatermark {
			return fmt.Sprintf("%s crashes, unaware that %v is acknowledged", brokers[i].Name, a)
		}
	}
	return brokers[i].Name + " crashes"
}
