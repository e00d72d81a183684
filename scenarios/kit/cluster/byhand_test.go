package cluster_test

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// This file has a replicated log whose lists, network and crashes are written by hand. It is the
// reference for the same protocol in compare_test.go.

const (
	maxBrokers = 3
	maxLog     = 2
)

var brokers = kit.Replicas("b", maxBrokers)

// A record is a value, 1 for m1, with the leader epoch in which it was written.
type record struct{ value, epoch int8 }

// log is a list of at most maxLog records. Unused slots must stay zero, or equal states differ.
type log struct {
	records [maxLog]record
	end     int8
}

func (l *log) add(r record) { l.records[l.end] = r; l.end++ }

func (l *log) truncate(end int8) {
	for l.end > end {
		l.end--
		l.records[l.end] = record{}
	}
}

type kind int8

const (
	none kind = iota
	fetch
	records
	askEpoch
	epochEnd
)

type message struct {
	kind              kind
	epoch, offset, hw int8
	record            record
}

func (m message) String() string {
	switch m.kind {
	case fetch:
		return fmt.Sprintf("fetch from %d", m.offset)
	case records:
		if m.record.value == 0 {
			return fmt.Sprintf("HW %d", m.hw)
		}
		return fmt.Sprintf("m%d, HW %d", m.record.value, m.hw)
	case askEpoch:
		return fmt.Sprintf("end of epoch %d?", m.epoch)
	case epochEnd:
		return fmt.Sprintf("ends at %d", m.offset)
	}
	return "none"
}

type broker struct {
	log        log
	hw         int8
	isDown     bool
	mustAsk    bool             // KIP-101: it has not yet asked the leader where to truncate
	fetchedEnd [maxBrokers]int8 // of a leader: where each follower has last fetched
}

type state struct {
	brokers          [maxBrokers]broker
	net              [maxBrokers][maxBrokers]message // one message on each link
	leader, epoch    int8
	inSync           [maxBrokers]bool
	acked            [maxLog]int8 // the value that the producer knows at each offset
	written, crashes int8
	losses           int8
}

type model struct {
	n, maxCrashes, maxElections, maxLosses int
	usesEpochs                             [maxBrokers]bool
}

func byHand(u engine.Setup) engine.Machine {
	m := &model{n: kit.NumberOf(u, "brokers"), maxCrashes: kit.NumberOf(u, "crashes"),
		maxElections: kit.NumberOf(u, "elections"), maxLosses: kit.NumberOf(u, "losses")}
	var init state
	for i := range m.n {
		m.usesEpochs[i] = u.Is(brokers[i].Name, "epochs")
		init.inSync[i] = true
	}
	return engine.Compile(engine.Model[state]{
		Init:    init,
		Actions: m.actions(),
		Properties: []engine.Property[state]{
			engine.Always("durable", "The leader has every acknowledged record", lostRecord),
			engine.Always("agreement", "The logs agree below their high watermarks", m.diverged),
		},
		View: func(*state, engine.Tallies) engine.View { return engine.View{} },
	})
}

func (m *model) actions() []engine.Action[state] {
	missing := func(at engine.At) string {
		return kit.Only(int(at[0]) >= m.n || int(at[1]) >= m.n, "this setup has fewer brokers")
	}
	return append(kit.OnReplicas(brokers, m.n, []engine.Action[state]{
		{Name: "produce", Key: "p", Label: "{0} appends a record", Group: engine.GroupClient, Unless: cannotProduce, Do: produce},
		{Name: "request", Key: "f", Label: "{0} sends its next request", Group: engine.GroupLog, Fair: true, Unless: cannotRequest, Do: request},
		{
			Name: "elect", Key: "e", Label: "{0} becomes the leader",
			Group: engine.GroupEnvironment, Sign: engine.Election,
			Unless: m.cannotElect, Do: m.elect,
		},
		{Name: "crash", Key: "x", Label: "{0} crashes", Group: engine.GroupEnvironment, Sign: engine.Fault, Unless: m.cannotCrash, Do: crash},
		{Name: "restart", Key: "r", Label: "{0} restarts", Group: engine.GroupEnvironment, Fair: true, Unless: cannotRestart, Do: m.restart},
	}),
		engine.Action[state]{Name: "receive", Key: "d", Label: "{0} receives the message of {1}", Each: engine.Pairs(brokers),
			Group: engine.GroupLog, Fair: true, Absent: missing, Unless: noMessage, Do: m.receive,
			Says: func(s *state, at engine.At) engine.Words {
				text := s.net[at[1]][at[0]].String()
				return engine.Words{Sentence: fmt.Sprintf("b%d receives “%s” from b%d", at[0]+1, text, at[1]+1), Brief: "receive " + text}
			}},
		engine.Action[state]{Name: "lose", Key: "l", Label: "the message of {1} to {0} is lost", Each: engine.Pairs(brokers),
			Group: engine.GroupEnvironment, Sign: engine.Fault, Absent: missing, Unless: m.cannotLose, Do: lose})
}

// The network.

func transit(r *engine.Recorder, from, to int8, msg message, phase engine.Phase) {
	if r != nil {
		r.Transit(engine.Transit{Phase: phase, Label: msg.String(), ID: fmt.Sprint(from, to, msg),
			Message: engine.Message{From: brokers[from].Name, To: brokers[to].Name, Text: msg.String()}})
	}
}

func (s *state) send(r *engine.Recorder, from, to int8, msg message) {
	s.net[from][to] = msg
	transit(r, from, to, msg, engine.Sent)
}

func (s *state) take(r *engine.Recorder, from, to int8, phase engine.Phase) message {
	msg := s.net[from][to]
	if msg.kind != none {
		s.net[from][to] = message{}
		transit(r, from, to, msg, phase)
	}
	return msg
}

func (s *state) disconnect(r *engine.Recorder, b int8) {
	for other := range int8(maxBrokers) {
		s.take(r, b, other, engine.Discarded)
		s.take(r, other, b, engine.Discarded)
	}
}

func noMessage(s *state, at engine.At) engine.Reason {
	return kit.Require(s.net[at[1]][at[0]].kind != none, "no message is on its way")
}

func (m *model) cannotLose(s *state, at engine.At) engine.Reason {
	if int(s.losses) == m.maxLosses {
		return engine.Because("this setup has only {0|loss|losses}", m.maxLosses)
	}
	return noMessage(s, at)
}

func lose(s *state, at engine.At, r *engine.Recorder) {
	s.take(r, at[1], at[0], engine.Discarded)
	s.losses++
}

// Crashes.

func (m *model) cannotCrash(s *state, at engine.At) engine.Reason {
	switch {
	case s.brokers[at[0]].isDown:
		return engine.Because("it is down")
	case int(s.crashes) == m.maxCrashes:
		return engine.Because("this setup has only {0|crash|crashes}", m.maxCrashes)
	}
	return engine.Reason{}
}

func crash(s *state, at engine.At, r *engine.Recorder) {
	b := &s.brokers[at[0]]
	*b = broker{log: b.log, hw: b.hw, isDown: true}
	s.disconnect(r, at[0])
	s.crashes++
}

func cannotRestart(s *state, at engine.At) engine.Reason {
	return kit.Require(s.brokers[at[0]].isDown, "it is running")
}

func (m *model) restart(s *state, at engine.At, r *engine.Recorder) {
	s.brokers[at[0]].isDown = false
	if at[0] != s.leader {
		m.follow(s, at[0], r)
	}
}

// The protocol.

func (m *model) follow(s *state, i int8, r *engine.Recorder) {
	b := &s.brokers[i]
	if m.usesEpochs[i] { // the patch
		b.mustAsk = b.log.end > 0
		return
	}
	if b.log.end > b.hw {
		r.Log(brokers[i].Name, engine.Info, "Log", "Truncating log to offset %d", b.hw)
	}
	b.log.truncate(b.hw)
}

func cannotProduce(s *state, at engine.At) engine.Reason {
	switch b := s.brokers[at[0]]; {
	case b.isDown:
		return engine.Because("it is down")
	case s.leader != at[0]:
		return engine.Because("it does not lead")
	case s.written == maxLog:
		return engine.Because("the producer has no more records")
	}
	return engine.Reason{}
}

func produce(s *state, at engine.At, r *engine.Recorder) {
	s.written++
	s.brokers[at[0]].log.add(record{s.written, s.epoch})
	r.Message("producer", brokers[at[0]].Name, "produce")
	s.commit(r)
}

// commit raises the leader's high watermark to what all replicas in sync have.
func (s *state) commit(r *engine.Recorder) {
	l := &s.brokers[s.leader]
	end := l.log.end
	for i, inSync := range s.inSync {
		if inSync && int8(i) != s.leader {
			end = min(end, l.fetchedEnd[i])
		}
	}
	for ; l.hw < end; l.hw++ {
		if rec := l.log.records[l.hw]; rec.epoch == s.epoch && s.acked[l.hw] == 0 {
			s.acked[l.hw] = rec.value
			r.Message(brokers[s.leader].Name, "producer", "ack")
		}
	}
}

func cannotRequest(s *state, at engine.At) engine.Reason {
	switch i := at[0]; {
	case s.brokers[i].isDown:
		return engine.Because("it is down")
	case s.leader == i:
		return engine.Because("it leads")
	case s.brokers[s.leader].isDown:
		return engine.Because("the leader is down")
	case s.net[i][s.leader].kind != none || s.net[s.leader][i].kind != none:
		return engine.Because("it waits for an answer")
	}
	return engine.Reason{}
}

func request(s *state, at engine.At, r *engine.Recorder) {
	b := s.brokers[at[0]]
	msg := message{kind: fetch, offset: b.log.end}
	if b.mustAsk {
		msg = message{kind: askEpoch, epoch: b.log.records[b.log.end-1].epoch}
	}
	s.send(r, at[0], s.leader, msg)
}

func (m *model) receive(s *state, at engine.At, r *engine.Recorder) {
	to, from := at[0], at[1]
	b := &s.brokers[to]
	switch msg := s.take(r, from, to, engine.Received); msg.kind {
	case fetch:
		if msg.offset > b.log.end { // out of range
			s.send(r, to, from, message{kind: epochEnd, offset: b.log.end})
			return
		}
		b.fetchedEnd[from] = msg.offset
		s.inSync[from] = s.inSync[from] || msg.offset == b.log.end
		s.commit(r)
		answer := message{kind: records, hw: b.hw}
		if msg.offset < b.log.end {
			answer.record = b.log.records[msg.offset]
		}
		s.send(r, to, from, answer)
	case records:
		if msg.record.value != 0 {
			b.log.add(msg.record)
		}
		b.hw = min(msg.hw, b.log.end)
	case askEpoch:
		var end int8
		for end < b.log.end && b.log.records[end].epoch <= msg.epoch {
			end++
		}
		s.send(r, to, from, message{kind: epochEnd, offset: end})
	case epochEnd:
		b.log.truncate(msg.offset)
		b.hw = min(b.hw, b.log.end)
		b.mustAsk = false
	}
}

func (m *model) cannotElect(s *state, at engine.At) engine.Reason {
	switch {
	case !s.brokers[s.leader].isDown:
		return engine.Because("the leader is running")
	case s.brokers[at[0]].isDown:
		return engine.Because("it is down")
	case !s.inSync[at[0]]:
		return engine.Because("it is not in sync")
	case int(s.epoch) == m.maxElections:
		return engine.Because("this setup has only {0|election|elections}", m.maxElections)
	}
	return engine.Reason{}
}

func (m *model) elect(s *state, at engine.At, r *engine.Recorder) {
	s.leader = at[0]
	s.brokers[at[0]].mustAsk = false
	s.epoch++
	for i := range int8(m.n) {
		if s.brokers[i].isDown {
			s.inSync[i] = false
		} else if i != s.leader {
			m.follow(s, i, r)
		}
	}
	s.commit(r)
}

// The properties.

func lostRecord(s *state) engine.Reason {
	for offset, value := range s.acked {
		if value != 0 && s.brokers[s.leader].log.records[offset].value != value {
			return engine.Because("the leader b{0} lacks m{1}, which was acknowledged @ b{0}/log", int(s.leader)+1, int(value))
		}
	}
	return engine.Reason{}
}

func (m *model) diverged(s *state) engine.Reason {
	for i := range m.n {
		for j := range i {
			a, b := s.brokers[j], s.brokers[i]
			for offset := range int(min(a.hw, b.hw)) {
				if a.log.records[offset] != b.log.records[offset] {
					return engine.Because("b{0} and b{1} have different records at offset {2} @ b{0}/log b{1}/log", j+1, i+1, offset)
				}
			}
		}
	}
	return engine.Reason{}
}
