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
		key.Caption = fmt.Sprintf("Bucket b%d is locked on %s, so %[2]s cannot apply writes to it", t.At[1]+1, name)
	case t.Action == "write" && !was.hasAppliedEarlierTerms(x):
		key.Name = "Admits write"
	case is.client.acked != was.client.acked:
		write := m.writeAt(&is.ring[x], (is.client.acked &^ was.client.acked).last())
		key.Name, key.Caption = fmt.Sprint("Acks w", write), fmt.Sprintf("%s applies entry %d, and acknowledges write w%d", name, is.oms[x].Executed, write)
		key.Subject = "client/acked"
	case m.reportsReady(is, x) && !m.reportsReady(was, x) && m.lacksAckedWrite(is, x):
		key.Name, key.Caption = "Reports ready", name+" reports ready, but has not applied all acknowledged writes"
		key.Subject = name + "/status"
	case m.reportsReady(is, x) && !m.reportsReady(was, x):
		key.Name, key.Caption = "Reports ready", name+kit.Only(t.Action == "flush", " has flushed, and now")+" reports ready"
		key.Subject = name + "/status"
	case t.Action == "conf" && is.leader() == x && is.oms[x].Handed == is.ring[x].StartIndex() && !m.reportsReady(is, x):
		key.Name, key.Subject = "Not ready yet", name+"/status"
	case t.Action == "apply" && m.lacksAckedWrite(was, x) && !m.lacksAckedWrite(is, x):
		write := m.writeAt(&is.ring[x], is.oms[x].Executed)
		key.Name, key.Caption = fmt.Sprint("Applies w", write), fmt.Sprintf("%s applies w%d, the last write that it lacked", name, write)
	}
	return key
}

// readKeyEvent names what has become of the client's read, on the OM that it was sent to.
func (m *model) readKeyEvent(s *state) engine.KeyEvent {
	r := &s.client.read
	key := engine.KeyEvent{Name: "Read: answered", Node: omArgs[r.om].Name, Subject: "client/read"}
	switch missed := m.answeredWrites(s, r, r.foundThrough, s.client.acked.last()); {
	case r.isOpen():
		key.Name = "Read waits"
	case r.phase == rejected:
		key.Name, key.Caption = "Read: refused", kit.Only(m.leaderStatus(s, r.om) != om.NotLeader && !m.reportsReady(s, r.om), key.Node+" is not ready, and refuses the client’s read")
	case missed.len() == 1:
		write, _ := missed.bounds()
		key.Name, key.NamesFailure = fmt.Sprintf("Read: w%d missing", write), true
	case missed.len() > 1:
		key.Name, key.NamesFailure = fmt.Sprintf("Read: %d writes missing", missed.len()), true
	case m.answeredWrites(s, r, 0, r.foundThrough).len() > 0 && r.foundThrough >= s.client.acked.last():
		key.Name = "Read: found"
	}
	return key
}
