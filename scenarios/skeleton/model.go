package skeleton

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// replicas are the nodes. The client writes to n1, which is 0, and n1 copies the write to n2.
var replicas = kit.Replicas("n", 2)

const primary, backup = 0, 1

// The types of the state have only integers, booleans, arrays, cluster.List and cluster.Set. All
// that changes in a run must be in them.
type (
	write   int8
	writes  = cluster.List[write, [1]write] // it has room for one
	replica struct {
		buffer, disk writes
		mustAnswer   bool
	}
	message struct {
		isAck bool
		write write
	}
	client struct{ hasOK bool }

	state = cluster.State[replica, message, client]
	turn  = cluster.Turn[replica, message, client]
)

const theWrite write = 1

func (w write) String() string { return fmt.Sprintf("write %d", w) }

// String names a message on the pages. The part in parentheses is its second line.
func (m message) String() string {
	if m.isAck {
		return fmt.Sprintf("ack (%v)", m.write)
	}
	return fmt.Sprintf("copy (%v)", m.write)
}

func (r *replica) has(w write) bool { return r.buffer.Has(w) || r.disk.Has(w) }

// model has what a setup has chosen. It must not change in a run.
type model struct{ flushesFirst [2]bool }

// machine returns the rules of a setup. Package cluster adds the events that receive and lose
// messages, and those that crash and restart nodes.
func machine(u engine.Setup) engine.Machine {
	var m model
	for i, r := range replicas {
		m.flushesFirst[i] = u.Is(r.Name, "flush-first")
	}
	return cluster.Spec[replica, message, client]{
		Nodes: replicas,
		// Unless says why a step cannot happen now. A fair step cannot be put off for ever.
		Steps: []cluster.Step[replica, message, client]{
			{Name: "write", Key: "w", Label: "{0} receives the write", On: replicas[:1], Fair: true, Unless: cannotWrite, Do: accept},
			{Name: "flush", Key: "f", Label: "{0} flushes its buffer", Fair: true, Unless: cannotFlush, Do: flush},
			{Name: "acknowledge", Key: "a", Label: "{0} acknowledges the write", Fair: true, Unless: m.cannotAcknowledge, Do: acknowledge},
		},
		Receive:  receive,
		Survives: func(r replica) replica { return replica{disk: r.disk} },
		Rules: []engine.Property[state]{
			engine.Always("durable", "Both replicas keep an acknowledged write", lostWrite),
			engine.Eventually("acknowledged", "The client gets its OK in the end", missingOK),
		},
		Show:    showReplica,
		Outside: []cluster.Outside[replica, message, client]{{Key: "client", Show: showClient}},
		Differs: differs,
	}.Compile(u)
}

// cannotWrite lets the client repeat its write once an attempt has come to nothing.
func cannotWrite(t turn) string {
	switch {
	case t.Shared.hasOK:
		return "the client has its OK"
	case t.IsTalkingTo(backup) || t.Me.mustAnswer || t.Node(backup).mustAnswer:
		return "the client still waits for the answer"
	}
	return ""
}

func accept(t turn) {
	t.Message("client", t.Name(), "write")
	store(t.Me, theWrite)
	t.Send(backup, message{write: theWrite})
}

func store(r *replica, w write) {
	if !r.has(w) {
		r.buffer.Add(w)
	}
}

func receive(t turn, _ int8, m message) {
	if !m.isAck {
		store(t.Me, m.write)
	}
	t.Me.mustAnswer = t.Me.has(m.write)
}

func cannotFlush(t turn) string { return kit.Only(t.Me.buffer.Len() == 0, "its buffer is empty") }

func flush(t turn) { t.Me.disk.Add(t.Me.buffer.Take(0)) }

func (m model) cannotAcknowledge(t turn) string {
	switch {
	case !t.Me.mustAnswer:
		return "it has nothing to acknowledge"
	case m.flushesFirst[t.I] && t.Me.buffer.Len() > 0: // the patch
		return "it waits for the flush"
	}
	return ""
}

func acknowledge(t turn) {
	t.Me.mustAnswer = false
	if t.I == backup {
		t.Send(primary, message{isAck: true, write: theWrite})
		return
	}
	t.Shared.hasOK = true
	t.Message(t.Name(), "client", "OK")
}

// lostWrite is a rule. Its reason becomes the headline, and the cells behind "@" are marked as harm.
func lostWrite(s *state) engine.Reason {
	for i := range s.Size() {
		if s.Shared.hasOK && !s.Node(i).has(theWrite) {
			return engine.Because("n{0} has acknowledged the write, and lost it @ n{0}/disk/0", int(i)+1)
		}
	}
	return engine.Reason{}
}

// missingOK is a rule about the end. The text behind "~" is for a run that is over.
func missingOK(s *state) engine.Reason {
	return kit.Require(s.Shared.hasOK, "the client has no OK yet ~ the client never gets its OK @ client/ok")
}
