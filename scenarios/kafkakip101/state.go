package kafkakip101

import (
	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

var brokers = kit.Replicas("b", 3)

// The state has the brokers, the messages between them, and the shared part. A turn is the state as
// one broker sees it: t.Me is that broker, and t.I its number.
type (
	state = cluster.State[broker, message, shared]
	turn  = cluster.Turn[broker, message, shared]
)

// A broker has one replica of the only partition.
type broker struct {
	log           log
	highWatermark int8    // the records below this offset are committed, as far as it knows
	isTruncating  bool    // as a follower, it has yet to learn from the leader where to truncate
	fetchOffsets  [3]int8 // as the leader, the offset of each follower's last fetch
}

// A log has the records of a broker, from offset 0. Its length is the log end offset.
type log = cluster.List[record, [4]record]

// A record has the epoch of the leader that appended it. The zero record is none.
type record struct {
	value int8 // 2 for m2
	epoch int8
}

// shared holds what the controller and the producer know. All brokers see it at once.
type shared struct {
	leader, epoch int8
	produced      int8 // how many records the producer has sent after m1
	isr           cluster.Set[int8, [3]int8]
	acked         cluster.Set[ack, [4]ack]
}

// An ack is the promise to the producer that a record is committed at an offset.
type ack struct{ value, offset int8 }

// A message is a request of a follower, or the leader's response.
type message struct {
	kind          messageKind
	offset, epoch int8
	record        record
}

type messageKind int8

const (
	fetchRequest     messageKind = iota // offset is the follower's log end offset
	fetchResponse                       // offset is the leader's high watermark; record may be none
	offsetOutOfRange                    // offset is the leader's log end offset
	epochRequest                        // epoch is that of the follower's last record
	epochResponse                       // offset is where the epoch ends; only KIP-279 gets epoch
)

const undefined = -1 // as an epoch or an offset

// model holds the parts of a setup that do not change in a run.
type model struct {
	maxRecords int8 // how many the producer sends after m1
	versions   [3]version
}

// A version says how a new follower finds where to truncate. The zero version is Kafka 0.10.
type version struct {
	asksLeader     bool // KIP-101
	comparesEpochs bool // KIP-279
}

func newModel(setup engine.Setup) *model {
	m := &model{maxRecords: int8(kit.NumberOf(setup, "records"))}
	for i, b := range brokers {
		m.versions[i] = version{asksLeader: !setup.Is(b.Name, "watermark"), comparesEpochs: setup.Is(b.Name, "kip-279")}
	}
	return m
}

// initBroker puts a broker into the ISR with the record m1, which is acknowledged. b1 leads.
func initBroker(t turn) {
	t.Me.log.Add(record{value: 1})
	t.Me.highWatermark = 1
	t.Node(0).fetchOffsets[t.I] = 1
	t.Shared.isr.Add(t.I)
	t.Shared.acked.Add(ack{value: 1, offset: 0})
}
