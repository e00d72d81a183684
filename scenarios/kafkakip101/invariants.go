package kafkakip101

import "interleave/engine"

// properties returns the model's properties. The main invariant is durable, and in-sync is about its cause.
func properties() []engine.Property[state] {
	return []engine.Property[state]{
		engine.Always("durable", "The leader has every acknowledged record", leaderHasAckedRecords),
		engine.Always("in-sync", "Each broker of the ISR has every acknowledged record", isrHasAckedRecords),
		engine.Always("agreement", "The logs agree below their high watermarks", committedLogsAgree),
		engine.AlwaysEventually("converges", "All logs become equal in the end", logsAreEqual),
	}
}

// leaderHasAckedRecords holds if the leader has each acknowledged record at its offset. A leader
// that has crashed counts until another is elected.
func leaderHasAckedRecords(s *state) engine.Reason {
	if a, lacks := firstMissingAck(s, s.Shared.leader); lacks {
		const text = "the leader b{0} lacks m{1}, which was acknowledged" + highlightRecord
		return engine.Because(text, int(s.Shared.leader)+1, int(a.value), int(a.offset))
	}
	return engine.Reason{}
}

// isrHasAckedRecords asks the same of each broker of the ISR, since any of them can be elected.
func isrHasAckedRecords(s *state) engine.Reason {
	for _, i := range s.Shared.isr.Members() {
		if a, lacks := firstMissingAck(s, i); lacks {
			return engine.Because("b{0} is in the ISR, but lacks the acknowledged m{1}"+highlightRecord, int(i)+1, int(a.value), int(a.offset))
		}
	}
	return engine.Reason{}
}

// firstMissingAck returns the first acknowledged record that broker i lacks, and whether there is one.
func firstMissingAck(s *state, i int8) (missing ack, lacks bool) {
	for _, a := range s.Shared.acked.Members() {
		if !hasRecord(s, i, a) {
			return a, true
		}
	}
	return ack{}, false
}

func hasRecord(s *state, i int8, a ack) bool { return s.Node(i).log.At(a.offset).value == a.value }

// committedLogsAgree holds if every two brokers, running or not, have the same records below the
// lower of their high watermarks. Above that they may differ.
func committedLogsAgree(s *state) engine.Reason {
	return logsAgreeBelow(s, func(a, b *broker) int8 { return min(a.highWatermark, b.highWatermark) })
}

// logsAreEqual holds if all brokers, running or not, have the same log.
func logsAreEqual(s *state) engine.Reason {
	return logsAgreeBelow(s, func(a, b *broker) int8 { return max(a.log.Len(), b.log.Len()) })
}

// firstDifference is like logsAreEqual, but prefers to report two different records at one offset. Only if there are
// none does it report a log that merely lags.
func firstDifference(s *state) engine.Reason {
	if conflict := logsAgreeBelow(s, func(a, b *broker) int8 { return min(a.log.Len(), b.log.Len()) }); !conflict.Well() {
		return conflict
	}
	return logsAreEqual(s)
}

// logsAgreeBelow holds if every two brokers have the same records below the offset that end returns
// for them.
func logsAgreeBelow(s *state, end func(a, b *broker) int8) engine.Reason {
	for j := range s.Size() {
		for i := range j {
			for offset := range end(s.Node(i), s.Node(j)) {
				if x, y := s.Node(i).log.At(offset), s.Node(j).log.At(offset); x != y {
					return engine.Because("at offset {0} b{1} has {2:record}, and b{3} has {4:record}"+highlightBothRecords,
						int(offset), int(i)+1, int(x.value), int(j)+1, int(y.value))
				}
			}
		}
	}
	return engine.Reason{}
}
