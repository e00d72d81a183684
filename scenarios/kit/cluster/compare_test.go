package cluster_test

import (
	"cmp"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// The protocol of byhand_test.go, on a cluster.
type (
	logNode struct {
		log        cluster.List[record, [maxLog]record]
		hw         int8
		mustAsk    bool
		fetchedEnd [maxBrokers]int8
	}
	logShared struct {
		leader, epoch, written int8
		inSync                 [maxBrokers]bool
		acked                  [maxLog]int8
	}
	logState = cluster.State[logNode, message, logShared]
	logTurn  = cluster.Turn[logNode, message, logShared]
)

func onCluster(u engine.Setup) engine.Machine {
	elections := int8(kit.NumberOf(u, "elections"))
	usesEpochs := u.Is("b1", "epochs")
	follow := func(t logTurn) {
		if t.I != t.Shared.leader && usesEpochs {
			t.Me.mustAsk = t.Me.log.Len() > 0
		} else if t.I != t.Shared.leader {
			t.Me.log.Truncate(t.Me.hw)
		}
	}
	return cluster.Spec[logNode, message, logShared]{
		Nodes: brokers, Size: kit.NumberOf(u, "brokers"), Connections: true, Receive: logReceive, Restart: follow,
		Init:     func(t logTurn) { t.Shared.inSync[t.I] = true },
		Survives: func(b logNode) logNode { return logNode{log: b.log, hw: b.hw} },
		Steps: []cluster.Step[logNode, message, logShared]{
			{Name: "produce", Key: "p", Do: logProduce, Unless: func(t logTurn) string {
				return kit.Only(t.I != t.Shared.leader || t.Shared.written == maxLog, "it has nothing to append")
			}},
			{Name: "request", Key: "f", Fair: true, Do: logRequest, Unless: func(t logTurn) string {
				return kit.Only(t.I == t.Shared.leader || t.IsDown(t.Shared.leader) || t.IsTalkingTo(t.Shared.leader), "it has nobody to ask")
			}},
			{Name: "elect", Key: "e", Unless: func(t logTurn) string {
				return kit.Only(!t.IsDown(t.Shared.leader) || !t.Shared.inSync[t.I] || t.Shared.epoch == elections, "it is no candidate")
			}, Do: func(t logTurn) {
				t.Shared.leader = t.I
				t.Shared.epoch++
				t.Me.mustAsk = false
				for i := range t.Size() {
					t.Shared.inSync[i] = t.Shared.inSync[i] && !t.IsDown(i)
					if !t.IsDown(i) {
						follow(t.As(i))
					}
				}
				logCommit(t)
			}},
		},
		Rules: []engine.Property[logState]{engine.Always("durable", "", logLost), engine.Always("agreement", "", logDiverged)},
		Show:  func(logTurn, *cluster.Card) {},
	}.Compile(u)
}

func logProduce(t logTurn) {
	t.Shared.written++
	t.Me.log.Add(record{t.Shared.written, t.Shared.epoch})
	logCommit(t)
}

func logCommit(t logTurn) {
	end := t.Me.log.Len()
	for i := range t.Size() {
		if t.Shared.inSync[i] && i != t.I {
			end = min(end, t.Me.fetchedEnd[i])
		}
	}
	for ; t.Me.hw < end; t.Me.hw++ {
		if r := t.Me.log.At(t.Me.hw); r.epoch == t.Shared.epoch {
			t.Shared.acked[t.Me.hw] = cmp.Or(t.Shared.acked[t.Me.hw], r.value)
		}
	}
}

func logRequest(t logTurn) {
	m := message{kind: fetch, offset: t.Me.log.Len()}
	if t.Me.mustAsk {
		m = message{kind: askEpoch, epoch: t.Me.log.Last().epoch}
	}
	t.Send(t.Shared.leader, m)
}

func logReceive(t logTurn, from int8, m message) {
	switch b := t.Me; {
	case m.kind == fetch && m.offset > b.log.Len():
		t.Send(from, message{kind: epochEnd, offset: b.log.Len()})
	case m.kind == fetch:
		b.fetchedEnd[from] = m.offset
		t.Shared.inSync[from] = t.Shared.inSync[from] || m.offset == b.log.Len()
		logCommit(t)
		t.Send(from, message{kind: records, hw: b.hw, record: b.log.At(m.offset)})
	case m.kind == records:
		if m.record.value != 0 {
			b.log.Add(m.record)
		}
		b.hw = min(m.hw, b.log.Len())
	case m.kind == askEpoch:
		var end int8
		for end < b.log.Len() && b.log.At(end).epoch <= m.epoch {
			end++
		}
		t.Send(from, message{kind: epochEnd, offset: end})
	default:
		b.log.Truncate(m.offset)
		b.hw = min(b.hw, b.log.Len())
		b.mustAsk = false
	}
}

func logLost(s *logState) engine.Reason {
	for offset, value := range s.Shared.acked {
		if value != 0 && s.Node(s.Shared.leader).log.At(int8(offset)).value != value {
			return engine.Because("a record is lost")
		}
	}
	return engine.Reason{}
}

func logDiverged(s *logState) engine.Reason {
	for i := range s.Size() {
		for j := range i {
			for offset := range min(s.Node(i).hw, s.Node(j).hw) {
				if s.Node(i).log.At(offset) != s.Node(j).log.At(offset) {
					return engine.Because("two logs differ")
				}
			}
		}
	}
	return engine.Reason{}
}

func logSetup(words string) engine.Setup {
	u, err := kit.Ready(engine.Scenario{
		ID: "log", Issue: "log", Title: "A replicated log", Area: "Replication", Build: onCluster,
		Switches: kit.Versions(brokers, engine.Option{Key: "shipped"}, engine.Option{Key: "epochs"}),
		Settings: []engine.Switch{kit.Number("brokers", "", 2, 3), kit.Number("elections", "", 1, 2), cluster.Crashes(2), cluster.Losses(0, 1)},
	}).Setup(words)
	if err != nil {
		panic(err)
	}
	return u
}

// TestSameSearchAsByHand compares the numbers of states and transitions, the verdicts, and the
// lengths of the counterexamples.
func TestSameSearchAsByHand(t *testing.T) {
	for _, words := range []string{"", "b*=epochs", "losses=1", "brokers=3", "brokers=3 b*=epochs losses=1"} {
		u := logSetup(words)
		got := explore.Search(t.Context(), onCluster(u), explore.Options{})
		want := explore.Search(t.Context(), byHand(u), explore.Options{})
		if !got.Complete || enginetest.Found(got) != enginetest.Found(want) {
			t.Errorf("%q: %s, but by hand %s", words, enginetest.Found(got), enginetest.Found(want))
		}
	}
}

// BenchmarkSearch searches the same 278,446 states in both models, on one thread.
func BenchmarkSearch(b *testing.B) {
	u := logSetup("brokers=3 losses=1 elections=2 b*=epochs")
	for name, m := range map[string]engine.Machine{"cluster": onCluster(u), "by-hand": byHand(u)} {
		b.Run(name, func(b *testing.B) {
			states := 0
			for b.Loop() {
				states += explore.Search(b.Context(), m, explore.Options{Threads: 1}).States
			}
			b.ReportMetric(float64(states)/b.Elapsed().Seconds(), "states/s")
		})
	}
}
