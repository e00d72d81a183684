package kafkakip101

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			{Name: "durable", Label: "record lost", Cause: n.whyLost, Patch: n.patchOfLoss, Held: held,
				Broken: aboutLoss("%s leads without the acknowledged %v"), Threat: aboutLoss("%s will lead without the acknowledged %v"),
				Effect: aboutLoss("%s leads without %v. The producer has its acknowledgement, and does not send it again.")},
			{Name: "agreement", Label: "logs diverge", Cause: n.whyDiverged, Patch: n.patchOfDivergence,
				Effect: kit.Text("What a consumer reads at that offset depends on which broker leads.")},
			{Name: "converges", Label: "logs stay apart", Cause: n.whyDiverged, Patch: n.patchOfDivergence, Threat: kit.Text("the logs will differ for good")},
			{Name: "in-sync", IsCause: true, Cause: n.whyLost, Patch: n.patchOfLoss, Held: held,
				Effect: kit.Text("Its next fetch puts that right, unless it is elected first.")},
		},
		Well: well, Acts: acts, Instead: instead,
		Healed: kit.Text("A leader lacked an acknowledged record. A broker that still had it has taken over."),
	}
}

// missing returns a broker of the ISR that lacks an acknowledged record, and that record. It prefers
// the leader, and returns -1 if there is none.
func missing(s *state) (int8, ack) {
	for _, i := range append([]int8{s.Shared.leader}, s.Shared.inSync.Members()...) {
		for _, a := range s.Shared.acked.Members() {
			if s.Node(i).log.At(a.offset).value != a.value {
				return i, a
			}
		}
	}
	return -1, ack{}
}

func aboutLoss(format string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		i, a := missing(engine.StateAt[state](at.Trace, at.Harm))
		return fmt.Sprintf(format, brokers[i].Name, a)
	}
}

func held(at engine.Moment) string {
	i, a := missing(engine.StateAt[state](at.Trace, at.Step))
	if i < 0 {
		return ""
	}
	return fmt.Sprintf("while %s was in the ISR without %v", brokers[i].Name, a)
}

// firstMissing returns the first broker of the ISR that lacked an acknowledged record, or -1.
func firstMissing(at engine.Moment) (broker int8) {
	broker = -1
	for step := 0; step <= at.Harm && broker < 0; step++ {
		broker, _ = missing(engine.StateAt[state](at.Trace, step))
	}
	return broker
}

func (n narrator) fellBack(at engine.Moment) bool {
	i := firstMissing(at)
	return i >= 0 && n.asks[i]
}

func (n narrator) whyLost(at engine.Moment) string {
	if n.fellBack(at) {
		return "A leader that has written nothing cannot say where an epoch ends that it has not seen. The follower then truncates to its high watermark, which is behind."
	}
	return "A follower learns the high watermark one response late. When it restarts or gets a new leader, it truncates its log to that old value, and stays in the ISR."
}

func (n narrator) patchOfLoss(at engine.Moment) string {
	if n.fellBack(at) {
		return "Neither KIP covers that. Since 2.0.1 a leader records its epoch when it is elected, so it can answer."
	}
	return "With KIP-101 a follower keeps its log until the leader has told it where its last epoch ends."
}

func (n narrator) anyTruncatesAlone(at engine.Moment) bool {
	for i := range engine.StateAt[state](at.Trace, 0).Size() {
		if !n.asks[i] {
			return true
		}
	}
	return false
}

func (n narrator) whyDiverged(at engine.Moment) string {
	switch {
	case firstMissing(at) >= 0:
		return "A broker has truncated an acknowledged record, and led without it. Another broker has kept that record."
	case n.anyTruncatesAlone(at):
		return "A follower has kept a record that the leader does not have. Its fetches name only an offset, so nobody notices."
	}
	return "The follower asks about an epoch that the leader has not seen. It takes the end of an older epoch for the answer, and keeps a record that the leader does not have."
}

func (n narrator) patchOfDivergence(at engine.Moment) string {
	if firstMissing(at) >= 0 {
		return n.patchOfLoss(at)
	}
	return "KIP-101 alone does not cover that. With KIP-279 the response names its epoch, and the follower truncates to where that ends in both logs."
}

func well(at engine.Moment) string {
	if at.Rule == "durable" && at.Acts > 0 {
		s := engine.StateAt[state](at.Trace, at.Step)
		if all := s.Shared.acked.Members(); len(all) == 2 {
			return fmt.Sprintf("%s leads with %v, and all logs agree", brokers[s.Shared.leader].Name, all[1])
		}
	}
	return "all logs agree, and have every acknowledged record"
}

func acts(at engine.Moment, shipped engine.Trace) string {
	s, before, other := engine.StateAt[state](at.Trace, at.Step), engine.StateAt[state](shipped, max(0, at.Step-1)), engine.StateAt[state](shipped, at.Step)
	for i := range s.Size() {
		end := other.Node(i).log.Len()
		if kept := s.Node(i).log.At(end); kept.value != 0 && kept == before.Node(i).log.At(end) {
			return fmt.Sprintf("%s keeps m%d, where it would have truncated it", brokers[i].Name, kept.value)
		}
	}
	return ""
}

// instead explains an election that a follower's extra round trip has made impossible.
func instead(at engine.Moment) string {
	event, s := at.Trace.Event(at.Step), engine.StateAt[state](at.Trace, at.Step)
	for i := range s.Size() {
		if event.Action == "elect" && event.Component == brokers[i].Name && !s.IsDown(i) && !s.Shared.inSync.Has(i) {
			return event.Component + " is not in the ISR, so it cannot be elected"
		}
	}
	return ""
}
