package kafkakip101

import (
	"cmp"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

var brokers = kit.Replicas("b", 3)

type (
	record struct{ value, epoch int8 } // m2 has the value 2
	log    = cluster.List[record, [4]record]
	ack    struct{ value, offset int8 }

	broker struct {
		log       log
		watermark int8
		mustAsk   bool    // a follower has yet to learn from the leader where to truncate
		fetched   [3]int8 // of the leader: the offset of each follower's last fetch
	}
	// shared is what the controller and the producer know.
	shared struct {
		leader, epoch, written int8
		inSync                 cluster.Set[int8, [3]int8]
		acked                  cluster.Set[ack, [4]ack]
	}
	message struct {
		kind, offset, epoch int8 // a response to a fetch has the high watermark as its offset
		record              record
	}

	state = cluster.State[broker, message, shared]
	turn  = cluster.Turn[broker, message, shared]
)

// The kinds of message.
const (
	fetch = iota
	records
	outOfRange
	epochRequest
	epochResponse
)

const undefined = -1 // an epoch or an offset

type model struct {
	records              int8    // that the producer writes behind m1
	asks, comparesEpochs [3]bool // KIP-101 and KIP-279
}

func newModel(u engine.Setup) *model {
	m := &model{records: int8(kit.NumberOf(u, "records"))}
	for i, b := range brokers {
		m.asks[i], m.comparesEpochs[i] = !u.Is(b.Name, "watermark"), u.Is(b.Name, "kip-279")
	}
	return m
}

func machine(u engine.Setup) engine.Machine {
	m := newModel(u)
	return cluster.Spec[broker, message, shared]{
		Nodes: brokers, Size: kit.NumberOf(u, "brokers"), Connections: true, LinkCapacity: 1, Init: start,
		Steps: []cluster.Step[broker, message, shared]{
			{Name: "produce", Key: "p", Label: "{0} appends a record", Group: engine.GroupClient, Unless: m.cannotProduce, Do: produce, Says: sayProduce},
			{Name: "request", Key: "f", Label: "{0} sends a request to the leader", Fair: true, Unless: cannotRequest, Do: request, Says: sayRequest},
			{Name: "shrink", Key: "s", Label: "{0} drops crashed followers from the ISR", Group: engine.GroupEnvironment, Unless: cannotShrink, Do: shrink},
			{Name: "elect", Key: "e", Label: "{0} becomes the leader", Group: engine.GroupEnvironment, Sign: engine.Election, Fair: true, Unless: cannotElect, Do: m.elect},
		},
		Receive: m.receive, Restart: m.follow,
		Survives: func(b broker) broker { return broker{log: b.log, watermark: b.watermark} },
		Rules:    rules, Differs: differs, Names: names, Functions: functions,
		Show: showBroker, Outside: []cluster.Outside[broker, message, shared]{{Key: "producer", Show: showProducer}},
	}.Compile(u)
}

// start gives each broker the record m1, which is acknowledged. b1 leads.
func start(t turn) {
	t.Me.log.Add(record{value: 1})
	t.Me.watermark, t.Node(0).fetched[t.I] = 1, 1
	t.Shared.inSync.Add(t.I)
	t.Shared.acked.Add(ack{value: 1})
}

func (m *model) cannotProduce(t turn) string {
	return cmp.Or(kit.Only(t.I != t.Shared.leader, "it does not lead"), kit.Only(t.Shared.written == m.records, "the producer has no more records"))
}

func produce(t turn) {
	t.Shared.written++
	t.Me.log.Add(record{t.Shared.written + 1, t.Shared.epoch})
	t.Message("producer", t.Name(), "produce")
	commit(t)
}

// commit raises the leader's high watermark to what all replicas in sync have.
func commit(t turn) {
	b, end := t.Me, t.Me.log.Len()
	for _, i := range t.Shared.inSync.Members() {
		if i != t.I {
			end = min(end, b.fetched[i])
		}
	}
	for ; b.watermark < end; b.watermark++ {
		if r := b.log.At(b.watermark); r.epoch == t.Shared.epoch { // nobody waits here for an older one
			t.Shared.acked.Add(ack{r.value, b.watermark})
			t.Message(t.Name(), "producer", "ack")
			t.Say("acknowledges m{0}", r.value)
		}
	}
}

func cannotRequest(t turn) string {
	switch l, end := t.Shared.leader, t.Me.log.Len(); {
	case t.I == l:
		return "it leads"
	case t.IsDown(l):
		return "the leader is down"
	case t.IsTalkingTo(l):
		return "it waits for a response"
	case !t.Me.mustAsk && t.Shared.inSync.Has(t.I) && t.Node(l).fetched[t.I] == end && t.Node(l).log.Len() == end && t.Node(l).watermark == t.Me.watermark:
		return "another fetch would change nothing"
	}
	return ""
}

func request(t turn) {
	if t.Me.mustAsk {
		t.Send(t.Shared.leader, message{kind: epochRequest, epoch: t.Me.log.Last().epoch})
	} else {
		t.Send(t.Shared.leader, message{kind: fetch, offset: t.Me.log.Len()})
	}
}

func (m *model) receive(t turn, from int8, msg message) {
	switch b := t.Me; msg.kind {
	case fetch:
		t.Send(from, serve(t, from, msg.offset))
	case records:
		if msg.record.value != 0 {
			b.log.Add(msg.record)
		}
		b.watermark = min(msg.offset, b.log.Len())
	case outOfRange:
		truncate(t, msg.offset)
	case epochRequest:
		epoch, end := endOf(&b.log, msg.epoch)
		if !m.comparesEpochs[from] { // the response of KIP-101 has only the offset
			epoch = undefined
		}
		t.Send(from, message{kind: epochResponse, offset: end, epoch: epoch})
	case epochResponse:
		m.truncateToEpoch(t, msg.epoch, msg.offset)
	}
}

// serve answers a fetch. Its offset is all that tells the leader what the follower has.
func serve(t turn, follower, offset int8) message {
	b := t.Me
	if offset > b.log.Len() {
		return message{kind: outOfRange, offset: b.log.Len()}
	}
	response := message{kind: records, offset: b.watermark, record: b.log.At(offset)}
	if b.fetched[follower] = offset; offset >= b.watermark {
		t.Shared.inSync.Add(follower)
	}
	if commit(t); offset == b.log.Len() { // a fetch without records waits, and is then read again
		response.offset = b.watermark
	}
	return response
}

// follow is what a broker does when it learns who leads: after a restart, and after an election.
func (m *model) follow(t turn) {
	follows := t.I != t.Shared.leader
	if t.Me.mustAsk = follows && m.asks[t.I]; follows && !t.Me.mustAsk {
		truncate(t, t.Me.watermark)
	}
}

// endOf returns the last epoch of a log up to the given one, and the offset at which it ends.
func endOf(l *log, epoch int8) (known, end int8) {
	if epoch == undefined || epoch > l.Last().epoch {
		return undefined, undefined
	}
	for end < l.Len() && l.At(end).epoch <= epoch {
		end++
	}
	return l.At(end - 1).epoch, end
}

func (m *model) truncateToEpoch(t turn, epoch, end int8) {
	ownEpoch, ownEnd := endOf(&t.Me.log, epoch)
	t.Me.mustAsk = false
	switch {
	case end == undefined:
		end = t.Me.watermark
	case m.comparesEpochs[t.I] && ownEpoch != epoch:
		end, t.Me.mustAsk = ownEnd, true
	case m.comparesEpochs[t.I]:
		end = min(end, ownEnd)
	}
	truncate(t, end)
}

func truncate(t turn, end int8) {
	if b := t.Me; end < b.log.Len() {
		t.Say([]string{"truncates m{0}", "truncates from m{0} on"}[min(1, b.log.Len()-end-1)], b.log.At(end).value)
		t.Log(t.Name(), engine.Info, "Log", "Truncating log topic-0 to offset %d.", end)
		b.log.Truncate(end)
		b.watermark = min(b.watermark, end)
	}
}

func cannotShrink(t turn) string {
	for _, i := range t.Shared.inSync.Members() {
		if t.IsDown(i) {
			return kit.Only(t.I != t.Shared.leader, "it does not lead")
		}
	}
	return "all brokers of the ISR are running"
}

func shrink(t turn) {
	for i := range t.Size() {
		if t.IsDown(i) {
			t.Shared.inSync.Remove(i)
		}
	}
	commit(t)
}

func cannotElect(t turn) string {
	return cmp.Or(kit.Only(!t.IsDown(t.Shared.leader), "the leader is running"), kit.Only(!t.Shared.inSync.Has(t.I), "it is not in the ISR"))
}

func (m *model) elect(t turn) {
	t.Shared.leader, t.Shared.epoch = t.I, t.Shared.epoch+1
	shrink(t)
	for i := range t.Size() {
		if !t.IsDown(i) {
			m.follow(t.As(i))
		}
	}
}
