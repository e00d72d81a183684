package skeleton

import "interleave/scenarios/kit"

// steps returns the events that a node starts by itself. Unless returns why a step cannot happen now, or "" if
// it can. A fair step cannot be put off forever. Give each step a label in wording.go.
func (m model) steps() []step {
	return []step{
		{Name: "write", Key: "w", On: replicas[:1], Fair: true, Unless: blocksWrite, Do: accept},
		{Name: "flush", Key: "f", Fair: true, Unless: blocksFlush, Do: flush},
		{Name: "acknowledge", Key: "a", Fair: true, Unless: m.blocksAcknowledge, Do: acknowledge},
	}
}

// blocksWrite returns why the client cannot write now. The client tries again only when no answer to its last
// attempt can arrive any more.
func blocksWrite(t turn) string {
	switch {
	case t.Shared.hasOK:
		return "the client has its OK"
	case t.IsTalkingTo(backup) || t.Me.mustAnswer || t.Node(backup).mustAnswer:
		return "the client still waits for the answer"
	}
	return ""
}

func accept(t turn) {
	noteWrite(t)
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

func blocksFlush(t turn) string { return kit.Only(t.Me.buffer.Len() == 0, "its buffer is empty") }

func flush(t turn) { t.Me.disk.Add(t.Me.buffer.Take(0)) }

func (m model) blocksAcknowledge(t turn) string {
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
	noteOK(t)
}

func keepOnCrash(r replica) replica { return replica{disk: r.disk} }
