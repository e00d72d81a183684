package kafkakip101

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// narrator describes how the runs of a setup end. Its methods fill an [engine.Ending].
type narrator struct{ *model }

func newEnding(setup engine.Setup) engine.Ending {
	n := narrator{newModel(setup)}
	return engine.Ending{
		Synopsis: n.synopsis,
		Rules: []engine.RuleEnding{
			{Name: "durable", Label: "record lost", Risk: "a record can be lost", Cause: n.causeText, Patch: n.patchText, Held: timingText,
				Broken: lossText("%s leads without the acknowledged %v"), Threat: lossWarningText,
				Effect: lossText("%s leads without %v. The producer has its acknowledgement, and does not send it again.")},
			{Name: "agreement", Label: "logs diverge", Risk: "the logs can diverge", Cause: n.causeText, Patch: n.patchText,
				Threat: kit.Text("two brokers will have different records below their high watermarks"),
				Effect: kit.Text("Two different records at one offset now count as committed. What a consumer reads there depends on which broker leads.")},
			{Name: "converges", Label: "logs stay apart", Risk: "the logs can stay apart", Cause: n.causeText, Patch: n.patchText,
				Threat: kit.Text("the logs will differ for good")},
			{Name: "in-sync", IsCause: true, Cause: n.causeText, Patch: n.patchText, Held: timingText,
				Effect: kit.TextIf(leaderHasAllAcked, "That can cause a failure if it is elected before it has fetched the record.")},
		},
		Well:    goodEndingText,
		Acts:    n.describeChangeFromUnpatched,
		Instead: describeBlockedEvent,
		Spent:   n.reachedBounds(setup),
		Halted:  describeHalt,
		Healed: kit.TextIf(func(at engine.Moment) bool { return at.Rule == "durable" && leaderHasAllAcked(at) },
			"A leader lacked an acknowledged record. A broker that still had it has taken over."),
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, step) }

func leaderHasAllAcked(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	i, _ := findMissingRecord(s)
	return i != s.Shared.leader
}

// findMissingRecord returns a broker of the ISR that lacks an acknowledged record, and that record. It
// prefers the leader, and returns -1 if there is none.
func findMissingRecord(s *state) (int8, ack) {
	for _, i := range append([]int8{s.Shared.leader}, s.Shared.isr.Members()...) {
		if a, lacks := firstMissingAck(s, i); lacks {
			return i, a
		}
	}
	return -1, ack{}
}

// lossText returns a function that fills the broker and the record of the failure into format.
func lossText(format string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		i, a := findMissingRecord(stateAt(at, at.Harm))
		return fmt.Sprintf(format, brokers[i].Name, a)
	}
}

// isExposed reports whether the broker that lacks an acknowledged record at the failure is already in the ISR
// without that record at step at.Step.
func isExposed(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	i, a := findMissingRecord(stateAt(at, at.Harm))
	return s.Shared.isr.Has(i) && s.Shared.acked.Has(a) && !hasRecord(s, i, a)
}

func lossWarningText(at engine.Moment) string {
	if !isExposed(at) {
		return "a broker will lead without an acknowledged record"
	}
	return lossText("%s will lead without the acknowledged %v")(at)
}

// timingText returns a clause on the broker that is in the ISR without its record, or "" before that.
func timingText(at engine.Moment) string {
	return kit.Only(isExposed(at), lossText("while %s was in the ISR without %v")(at))
}

// causeKind says how a log has come to lack a record, or to have a wrong one.
type causeKind int8

const (
	unknownCause  causeKind = iota
	byWatermark             // a follower truncates to its high watermark, without asking
	byFallback              // it does so because the leader has no answer
	byLostRecord            // a leader lacked an acknowledged record that another broker has kept
	byUnasked               // a follower keeps a record without asking
	byUnseenEpoch           // it asks about an epoch that the leader has not seen
)

// lossCause returns why a broker of the ISR lacks an acknowledged record at a step.
func (n narrator) lossCause(at engine.Moment, step int) causeKind {
	i, a := findMissingRecord(stateAt(at, step))
	lost := kit.Onset(step, func(step int) bool { return !hasRecord(stateAt(at, step), i, a) })
	if lost <= 0 {
		return unknownCause // it has never had the record
	}
	before, after := stateAt(at, lost-1), stateAt(at, lost)
	switch b := before.Node(i); {
	case after.Node(i).log.Len() != b.highWatermark:
		return unknownCause
	case !n.versions[i].asksLeader && kit.Happens(at.Trace, lost, "restart", "elect"):
		return byWatermark
	case b.isTruncating && hasRecord(before, before.Shared.leader, a):
		return byFallback
	}
	return unknownCause
}

// divergenceCause returns why a follower has another record than the leader at some offset.
func (n narrator) divergenceCause(s *state) causeKind {
	leader := s.Node(s.Shared.leader)
	for i := range s.Size() {
		for offset := range min(s.Node(i).log.Len(), leader.log.Len()) {
			kept := s.Node(i).log.At(offset)
			if kept == leader.log.At(offset) {
				continue
			}
			switch {
			case s.Shared.acked.Has(ack{kept.value, offset}):
				return byLostRecord
			case !n.versions[i].asksLeader:
				return byUnasked
			case !n.versions[i].comparesEpochs && !s.Node(i).isTruncating && !hasEpoch(&leader.log, kept.epoch):
				return byUnseenEpoch
			default:
				return unknownCause
			}
		}
	}
	return unknownCause
}

func hasEpoch(l *log, epoch int8) bool {
	known, _ := endOffsetFor(l, epoch)
	return known == epoch
}

func (n narrator) failureCause(at engine.Moment) causeKind {
	if at.Rule == "durable" || at.Rule == "in-sync" {
		return n.lossCause(at, at.Harm)
	}
	return n.divergenceCause(stateAt(at, at.Harm))
}

func (n narrator) causeText(at engine.Moment) string {
	return map[causeKind]string{
		byWatermark:   "A follower learns the high watermark late. When it restarts or gets a new leader, it truncates its log to that old value, and stays in the ISR.",
		byFallback:    "The leader has no record of the follower's epoch or a later one, so it cannot say where that epoch ends. The follower then truncates to its high watermark, which is behind.",
		byLostRecord:  "A broker leads without an acknowledged record, and another record has taken its offset. A follower has kept the first one.",
		byUnasked:     "The new leader has lost a record or never got it, and a follower still has it. Fetches name only an offset, so nobody notices that the logs differ.",
		byUnseenEpoch: "The follower asks about an epoch that the leader has not seen. It takes the end of an older epoch for the answer, and keeps a record that the leader does not have.",
	}[n.failureCause(at)]
}

func (n narrator) patchText(at engine.Moment) string {
	cause := n.failureCause(at)
	if cause == byLostRecord {
		cause = n.lossCause(at, at.Harm)
	}
	return map[causeKind]string{
		byWatermark:   "With KIP-101 a follower keeps its log until it has asked the leader where its last epoch ends.",
		byFallback:    "Kafka 0.11 to 2.0.0 does not cover that. Since 2.0.1 a leader records its epoch when it is elected, so it can answer.",
		byUnasked:     "With KIP-101 a follower asks the leader where its last epoch ends. That answer says what it keeps.",
		byUnseenEpoch: "The response of KIP-101 does not name its epoch. KIP-279 adds that, so a follower that has it truncates to where that epoch ends in both logs. A follower with neither KIP truncates to its high watermark, which can avoid this case too.",
	}[cause]
}

func goodEndingText(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch acked := s.Shared.acked.Members(); {
	case !logsAreEqual(s).Well():
		return ""
	case at.Rule == "durable" && at.Acts > 0 && len(acked) == 2:
		return fmt.Sprintf("%s leads with %v, and all logs agree", brokers[s.Shared.leader].Name, acked[1])
	}
	return "all logs agree, and have every acknowledged record"
}

func (n narrator) describeChangeFromUnpatched(at engine.Moment, unpatched engine.Trace) string {
	s := stateAt(at, at.Step)
	before := engine.StateAt[state](unpatched, max(0, at.Step-1))
	other := engine.StateAt[state](unpatched, at.Step)
	for i := range s.Size() {
		end := other.Node(i).log.Len()
		if kept := s.Node(i).log.At(end); kept.value != 0 && kept == before.Node(i).log.At(end) {
			return fmt.Sprintf("%s does not truncate m%d before it has asked the leader", brokers[i].Name, kept.value) +
				kit.Only(n.versions[i].comparesEpochs, ", just as with KIP-101 alone")
		}
	}
	return ""
}

// describeBlockedEvent explains an election that a follower's extra round trip has made impossible.
func describeBlockedEvent(at engine.Moment) string {
	event := at.Trace.Event(at.Step)
	s := stateAt(at, at.Step)
	for i := range s.Size() {
		if event.Action == "elect" && event.Component == brokers[i].Name && !s.IsDown(i) && !s.Shared.isr.Has(i) {
			return event.Component + " is not in the ISR, so it cannot be elected"
		}
	}
	return ""
}
