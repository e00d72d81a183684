package hdds17579

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// timeline shows whether a leader reports ready and serves a read before it has applied its backlog.
func (m *model) timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names: map[string]string{
			"elect": "Elected", "step-down": "Steps down", "service-start": "Starts service", "service-submit": "Service submits",
			"pause": "Pauses flush", "unpause": "Resumes flush", "cut": "Partitioned", "heal": "Reconnects", "crash": "Crashes", "restart": "Restarts",
		},
		KeyEvent: m.keyEvent, MessageLabel: m.messageLabel,
		Window:   "an acknowledged write is unapplied",
		Nodes:    omArgs,
		InWindow: m.lacksAckedWrite,
		Values: []engine.MainValue{
			{Key: "executed", Label: "OM applied"}, {Key: "ratis-applied", Label: "Ratis applied"},
			{Key: "commit", Label: "Commit index"}, {Key: "status", Label: "Leader status"},
		},
	}
}

func (m *model) lacksAckedWrite(s *state, x int8) bool {
	return m.applying.Has(x) && s.oms[x].Executed < s.client.acked.last()
}

func (m *model) keyEvent(t engine.Transition[state]) engine.KeyEvent {
	x, was, is := t.At[0], t.Before, t.After
	name := omArgs[x].Name
	key := engine.KeyEvent{Node: name}
	switch {
	case t.Action == "read", (t.Action == "index" || t.Action == "serve" || t.Action == "timeout") && !is.client.read.isOpen():
		return m.readKeyEvent(is)
	case t.Action == "stall":
		key.Name = fmt.Sprint("Locks b", t.At[1]+1)
		key.Caption = fmt.Sprintf("A lock blocks writes to bucket b%d on %s", t.At[1]+1, name)
	case t.Action == "release":
		key.Name, key.Caption = fmt.Sprint("Unlocks b", t.At[1]+1), fmt.Sprintf("%s unlocks bucket b%d", name, t.At[1]+1)
	case t.Action == "elect":
		key.Caption = name + " becomes the leader" + m.describeBacklog(is, x)
	case t.Action == "write" && !was.hasAppliedEarlierTerms(x):
		key.Name, key.Caption = "Admits write", name+" takes a new write before applying the earlier ones"
	case is.client.acked != was.client.acked:
		write := m.writeAt(&is.ring[x], (is.client.acked &^ was.client.acked).last())
		key.Name, key.Caption = fmt.Sprint("Acks w", write), name+" acknowledges write "+writeName(write)
		key.Caption += kit.Only(m.setup.Is("stall", "on") && !m.writesNeedBucket, fmt.Sprint(", to bucket b", bucketOf(write)+1))
		key.Subject = "client/acked"
	case m.reportsReady(is, x) && !m.reportsReady(was, x) && !is.hasAppliedEarlierTerms(x):
		key.Name, key.Caption = "Reports ready", name+" reports ready, with "+listWrites(m.unappliedWrites(is, x))+" still queued"
		key.Subject = name + "/status"
	case m.reportsReady(is, x) && !m.reportsReady(was, x):
		key.Name, key.Caption = "Reports ready", name+kit.Only(t.Action == "flush", " has flushed, and now")+" reports ready"
		key.Subject = name + "/status"
	case t.Action == "conf" && is.leader() == x && is.oms[x].Handed == is.ring[x].StartIndex() && !m.reportsReady(is, x):
		key.Name, key.Subject = "Not ready yet", name+"/status"
		key.Caption = name + " does not report ready yet" + m.describeBacklog(is, x)
	case t.Action == "apply" && m.lacksAckedWrite(was, x) && !m.lacksAckedWrite(is, x):
		write := m.writeAt(&is.ring[x], is.oms[x].Executed)
		key.Name, key.Caption = fmt.Sprint("Applies w", write), fmt.Sprintf("%s applies w%d, the last acknowledged write that it lacked", name, write)
	}
	return key
}

// readKeyEvent names what has become of the client's read, on the OM that it was sent to.
func (m *model) readKeyEvent(s *state) engine.KeyEvent {
	r := &s.client.read
	key := engine.KeyEvent{Name: "Read: answered", Node: omArgs[r.om].Name, Subject: "client/read"}
	key.Caption = key.Node + " answers the client’s read"
	switch missed := m.answeredWrites(s, r, r.foundThrough, s.client.acked.last()); {
	case r.isOpen():
		key.Name, key.Caption = "Read waits", key.Node+" passes the client’s read to Ratis, where it waits"
	case r.rejection == notLeader:
		key.Name, key.Caption = "Read: refused", key.Node+" is not the leader, and refuses the client’s read"
	case r.phase == rejected:
		key.Name, key.Caption = "Read: refused", kit.Only(m.leaderStatus(s, r.om) != om.NotLeader && !m.reportsReady(s, r.om), key.Node+" is not ready, and refuses the client’s read")
	case missed.len() == 1:
		write, _ := missed.bounds()
		key.Name, key.NamesFailure = fmt.Sprintf("Read: w%d missing", write), true
		key.Caption = key.Node + " answers a read: " + listWrites(missed) + " does not exist"
	case missed.len() > 1:
		key.Name, key.NamesFailure = fmt.Sprintf("Read: %d writes missing", missed.len()), true
		key.Caption = key.Node + " answers a read: " + listWrites(missed) + " do not exist"
	case m.answeredWrites(s, r, 0, r.foundThrough).len() > 0 && r.foundThrough >= s.client.acked.last():
		key.Name, key.Caption = "Read: found", key.Node+" answers a read, and finds "+listWrites(m.answeredWrites(s, r, 0, r.foundThrough))
	}
	return key
}

// unappliedWrites returns the writes of earlier terms that leader x has not applied.
func (m *model) unappliedWrites(s *state, x int8) (writes writeSet) {
	o, n := s.omAndLog(x)
	for i := o.Executed + 1; i <= lastEarlierWrite(n); i++ {
		if write := m.writeAt(n, i); write > 0 {
			writes.add(write)
		}
	}
	return writes
}

// describeBacklog returns the end of a caption on what leader x has yet to apply, or "".
func (m *model) describeBacklog(s *state, x int8) string {
	writes, o := m.unappliedWrites(s, x), &s.oms[x]
	first, _ := writes.bounds()
	switch {
	case writes == 0:
		return ""
	case o.Handed >= lastEarlierWrite(&s.ring[x]) && o.lockedBuckets.has(bucketOf(int8(first))):
		return ", with " + listWrites(writes) + " queued behind the lock"
	}
	return ", with " + listWrites(writes) + " still to apply"
}

// listWrites returns "w1", "w1 and w2" or "3 writes".
func listWrites(writes writeSet) string {
	switch first, last := writes.bounds(); writes.len() {
	case 1:
		return fmt.Sprint("w", first)
	case 2:
		return fmt.Sprintf("w%d and w%d", first, last)
	}
	return fmt.Sprint(writes.len(), " writes")
}
