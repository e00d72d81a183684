package kafkakip101

import (
	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

type step = cluster.Step[broker, message, shared]

// steps returns what a broker does of its own accord. Package cluster adds the events that receive
// and lose a message, and those that crash and restart a broker. They call receive, keepOnCrash and
// makeFollower. The bug and the fix are in makeFollower.
func (m *model) steps() []step {
	return []step{
		{Name: "produce", Key: "p", Group: engine.GroupClient, Unless: m.blocksProduce, Do: produce},
		{Name: "request", Key: "f", Fair: true, Unless: blocksFollowerRequest, Do: sendFollowerRequest},
		{Name: "shrink", Key: "s", Group: engine.GroupEnvironment, Unless: blocksShrinkISR, Do: shrinkISR},
		{Name: "elect", Key: "e", Group: engine.GroupEnvironment, Sign: engine.Election, Fair: true, Unless: blocksElect, Do: m.elect},
	}
}

func (m *model) blocksProduce(t turn) string {
	switch {
	case t.I != t.Shared.leader:
		return "it does not lead"
	case t.Shared.produced == m.maxRecords:
		return "the producer has no more records"
	}
	return ""
}

// produce appends the producer's next record, with acks=all (Partition.appendRecordsToLeader).
func produce(t turn) {
	t.Shared.produced++
	t.Me.log.Add(record{value: t.Shared.produced + 1, epoch: t.Shared.epoch})
	noteProduced(t)
	maybeIncrementLeaderHW(t)
}

// maybeIncrementLeaderHW raises the leader's high watermark to what all brokers of the ISR have, and
// acknowledges the records that it passes. The followers learn of that only with a later response.
func maybeIncrementLeaderHW(t turn) {
	leader := t.Me
	end := t.Me.log.Len()
	for _, i := range t.Shared.isr.Members() {
		if i != t.I {
			end = min(end, leader.fetchOffsets[i])
		}
	}
	for ; leader.highWatermark < end; leader.highWatermark++ {
		// The producer of a record of an older epoch does not wait at this leader.
		if r := leader.log.At(leader.highWatermark); r.epoch == t.Shared.epoch {
			t.Shared.acked.Add(ack{value: r.value, offset: leader.highWatermark})
			noteAcknowledged(t, r)
		}
	}
}

// blocksFollowerRequest lets a follower have one request at a time. A fetch that would change
// nothing is left out, so that a run comes to rest.
func blocksFollowerRequest(t turn) string {
	switch leader := t.Shared.leader; {
	case t.I == leader:
		return "it leads"
	case t.IsDown(leader):
		return "the leader is down"
	case t.IsTalkingTo(leader):
		return "it waits for a response"
	case !t.Me.isTruncating && isCaughtUp(t):
		return "another fetch would change nothing"
	}
	return ""
}

// isCaughtUp reports whether a follower of the ISR has the leader's log end offset and high
// watermark, and the leader knows that offset.
func isCaughtUp(t turn) bool {
	leader := t.Node(t.Shared.leader)
	end := t.Me.log.Len()
	return t.Shared.isr.Has(t.I) && leader.fetchOffsets[t.I] == end && leader.log.Len() == end && leader.highWatermark == t.Me.highWatermark
}

// sendFollowerRequest sends the epoch request while the partition is truncating, and otherwise a
// fetch (AbstractFetcherThread.doWork).
func sendFollowerRequest(t turn) {
	if t.Me.isTruncating {
		t.Send(t.Shared.leader, message{kind: epochRequest, epoch: t.Me.log.Last().epoch})
	} else {
		t.Send(t.Shared.leader, message{kind: fetchRequest, offset: t.Me.log.Len()})
	}
}

// receive handles a request on the leader, or a response on a follower.
func (m *model) receive(t turn, from int8, msg message) {
	switch msg.kind {
	case fetchRequest:
		t.Send(from, fetchMessages(t, from, msg.offset))
	case fetchResponse:
		processPartitionData(t.Me, msg.record, msg.offset)
	case offsetOutOfRange:
		truncateTo(t, msg.offset)
	case epochRequest:
		epoch, end := endOffsetFor(&t.Me.log, msg.epoch)
		if !m.versions[from].comparesEpochs { // the response of KIP-101 has only the offset
			epoch = undefined
		}
		t.Send(from, message{kind: epochResponse, offset: end, epoch: epoch})
	case epochResponse:
		m.maybeTruncate(t, msg.epoch, msg.offset)
	}
}

// fetchMessages returns the leader's response to a fetch (ReplicaManager.fetchMessages). The leader knows what the
// follower has only from the offset of the fetch. The leader reads its log and high watermark first, and only then
// updates the ISR and the high watermark.
func fetchMessages(t turn, follower, offset int8) message {
	leader := t.Me
	if offset > leader.log.Len() {
		return message{kind: offsetOutOfRange, offset: leader.log.Len()}
	}
	response := message{kind: fetchResponse, offset: leader.highWatermark, record: leader.log.At(offset)}
	leader.fetchOffsets[follower] = offset
	if offset >= leader.highWatermark { // maybeExpandIsr
		t.Shared.isr.Add(follower)
	}
	maybeIncrementLeaderHW(t)
	if offset == leader.log.Len() { // a fetch without records waits, and is then read again
		response.offset = leader.highWatermark
	}
	return response
}

// processPartitionData appends a fetched record, if there is one, and takes over the leader's high
// watermark as far as the follower's log goes.
func processPartitionData(follower *broker, fetched record, leaderHighWatermark int8) {
	if fetched.value != 0 {
		follower.log.Add(fetched)
	}
	follower.highWatermark = min(leaderHighWatermark, follower.log.Len())
}

// endOffsetFor returns the highest epoch in the log that is not above the given epoch, and the offset at which that
// epoch ends (LeaderEpochFileCache.endOffsetFor). For records of the epochs 0, 0 and 2, epoch 1 gives epoch 0 and
// offset 2. Both results are undefined if the given epoch is above the epoch of the last record.
func endOffsetFor(l *log, epoch int8) (known, end int8) {
	if epoch == undefined || epoch > l.Last().epoch {
		return undefined, undefined
	}
	for end < l.Len() && l.At(end).epoch <= epoch {
		end++
	}
	return l.At(end - 1).epoch, end
}

// maybeTruncate truncates a follower's log by the leader's epoch response
// (ReplicaFetcherThread.maybeTruncate, and getOffsetTruncationState for KIP-279).
func (m *model) maybeTruncate(t turn, leaderEpoch, leaderEnd int8) {
	ownEpoch, ownEnd := endOffsetFor(&t.Me.log, leaderEpoch)
	t.Me.isTruncating = false
	switch {
	case leaderEnd == undefined: // with both KIPs, it falls back to the rule of 0.10
		truncateTo(t, t.Me.highWatermark)
	case !m.versions[t.I].comparesEpochs: // KIP-101
		truncateTo(t, leaderEnd)
	case ownEpoch == leaderEpoch: // KIP-279
		truncateTo(t, min(leaderEnd, ownEnd))
	default: // KIP-279, if it lacks the leader's epoch: it asks again about an older one
		t.Me.isTruncating = true
		truncateTo(t, ownEnd)
	}
	recordMaybeTruncate(t, leaderEnd)
}

// truncateTo removes the records from the offset end on, if there are any.
func truncateTo(t turn, end int8) {
	if b := t.Me; end < b.log.Len() {
		noteTruncation(t, end)
		b.log.Truncate(end)
		b.highWatermark = min(b.highWatermark, end)
	}
}

// blocksShrinkISR lets the leader shrink the ISR only if one of its brokers has crashed.
func blocksShrinkISR(t turn) string {
	for _, i := range t.Shared.isr.Members() {
		if t.IsDown(i) {
			return kit.Only(t.I != t.Shared.leader, "it does not lead")
		}
	}
	return "all brokers of the ISR are running"
}

// shrinkISR drops all crashed brokers from the ISR (Partition.maybeShrinkIsr).
func shrinkISR(t turn) {
	for i := range t.Size() {
		if t.IsDown(i) {
			t.Shared.isr.Remove(i)
		}
	}
	maybeIncrementLeaderHW(t)
}

// blocksElect lets any running broker of the ISR succeed a crashed leader, whatever its log has.
func blocksElect(t turn) string {
	switch {
	case !t.IsDown(t.Shared.leader):
		return "the leader is running"
	case !t.Shared.isr.Has(t.I):
		return "it is not in the ISR"
	}
	return ""
}

// elect makes a broker the leader of a new epoch (OfflinePartitionLeaderSelector). All running
// brokers learn of that at once.
func (m *model) elect(t turn) {
	t.Shared.leader = t.I
	t.Shared.epoch++
	shrinkISR(t)
	for i := range t.Size() {
		if !t.IsDown(i) {
			m.makeFollower(t.As(i))
		}
	}
}

// keepOnCrash returns what a broker has on disk.
func keepOnCrash(b broker) broker { return broker{log: b.log, highWatermark: b.highWatermark} }

// makeFollower is what a broker does when it learns who leads, after its restart and after an
// election (ReplicaManager.makeFollowers). The leader itself keeps its log.
func (m *model) makeFollower(t turn) {
	switch {
	case t.I == t.Shared.leader:
		t.Me.isTruncating = false
	case m.versions[t.I].asksLeader: // the fix: it keeps its log until maybeTruncate
		recordMakeFollower(t, "ask")
		t.Me.isTruncating = true
	default: // the bug: its high watermark may be below an acknowledged record
		recordMakeFollower(t, "truncate")
		truncateTo(t, t.Me.highWatermark)
	}
}
