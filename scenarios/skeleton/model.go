package skeleton

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// replicas are the arguments of events: n1 is 0, and n2 is 1.
var replicas = kit.Replicas("n", 2)

// state is the whole system. It may have integers, booleans, and arrays and structs of them.
type state struct {
	replicas [2]replica
	crashes  int8
}

type replica struct {
	isDown           bool
	inBuffer, onDisk bool // where the write is
	acknowledged     bool
}

func (r replica) hasWrite() bool { return r.inBuffer || r.onDisk }

// model has what a setup has chosen. It does not change in a run.
type model struct {
	flushesFirst [2]bool
	maxCrashes   int
}

func machine(u engine.Setup) engine.Machine {
	m := &model{maxCrashes: kit.NumberOf(u, "crashes")}
	for i, r := range replicas {
		m.flushesFirst[i] = u.Is(r.Name, "flush-first")
	}
	return engine.Compile(engine.Model[state]{
		Actions: m.actions(),
		Properties: []engine.Property[state]{
			engine.Always("durable", "A replica keeps the write that it has acknowledged", lostWrite),
			engine.Eventually("acknowledged", "Each replica acknowledges the write in the end", missingAcknowledgement),
		},
		View:    view,
		Scene:   draw,
		Differs: differs,
	})
}

// actions returns the kinds of events. Unless says why one cannot happen now, and Do changes the
// state. A fair event cannot be put off for ever.
func (m *model) actions() []engine.Action[state] {
	each := engine.Each(replicas)
	// Every setup declares the same events, and switches some off with Absent.
	withoutCrashes := kit.AbsentIf(kit.Only(m.maxCrashes == 0, "this setup has no crashes"))
	return []engine.Action[state]{
		{Name: "write", Key: "w", Label: "{0} receives the write", Each: each, Group: engine.GroupClient, Fair: true,
			Unless: cannotWrite, Do: write},
		{Name: "flush", Key: "f", Label: "{0} flushes its buffer", Each: each, Group: engine.GroupFlush, Fair: true,
			Unless: cannotFlush, Do: flush},
		{Name: "acknowledge", Key: "a", Label: "{0} acknowledges the write", Each: each, Group: engine.GroupClient, Fair: true,
			Unless: m.cannotAcknowledge, Do: acknowledge},
		{Name: "crash", Key: "x", Label: "{0} crashes", Each: each, Group: engine.GroupEnvironment, Sign: engine.Fault,
			Unless: m.cannotCrash, Do: crash, Absent: withoutCrashes},
		{Name: "restart", Key: "r", Label: "{0} restarts", Each: each, Group: engine.GroupEnvironment, Fair: true,
			Unless: cannotRestart, Do: restart, Absent: withoutCrashes},
	}
}

func cannotWrite(s *state, at engine.At) engine.Reason {
	switch r := s.replicas[at[0]]; {
	case r.isDown:
		return engine.Because("it is down")
	case r.acknowledged:
		return engine.Because("the client does not repeat an acknowledged write")
	case r.hasWrite():
		return engine.Because("it has the write already")
	}
	return engine.Reason{}
}

func write(s *state, at engine.At, r *engine.Recorder) {
	s.replicas[at[0]].inBuffer = true
	r.Message("client", replicas[at[0]].Name, "write")
}

func cannotFlush(s *state, at engine.At) engine.Reason {
	return kit.Require(s.replicas[at[0]].inBuffer, "its buffer is empty")
}

func flush(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.replicas[at[0]]
	r.inBuffer, r.onDisk = false, true
}

func (m *model) cannotAcknowledge(s *state, at engine.At) engine.Reason {
	switch r := s.replicas[at[0]]; {
	case r.isDown:
		return engine.Because("it is down")
	case r.acknowledged || !r.hasWrite():
		return engine.Because("it has nothing to acknowledge")
	case m.flushesFirst[at[0]] && !r.onDisk: // the patch
		return engine.Because("it waits for the flush")
	}
	return engine.Reason{}
}

func acknowledge(s *state, at engine.At, r *engine.Recorder) {
	s.replicas[at[0]].acknowledged = true
	r.Message(replicas[at[0]].Name, "client", "OK")
}

func (m *model) cannotCrash(s *state, at engine.At) engine.Reason {
	switch {
	case s.replicas[at[0]].isDown:
		return engine.Because("it is down")
	case int(s.crashes) == m.maxCrashes:
		return engine.Because("this setup has only {0|crash|crashes}", m.maxCrashes)
	}
	return engine.Reason{}
}

func crash(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.replicas[at[0]]
	r.isDown, r.inBuffer = true, false
	s.crashes++
}

func cannotRestart(s *state, at engine.At) engine.Reason {
	return kit.Require(s.replicas[at[0]].isDown, "it is running")
}

func restart(s *state, at engine.At, _ *engine.Recorder) { s.replicas[at[0]].isDown = false }

// lostWrite is a rule. Its reason becomes the headline, and names cells of the view behind "@".
func lostWrite(s *state) engine.Reason {
	for i, r := range s.replicas {
		if r.acknowledged && !r.hasWrite() {
			return engine.Because("n{0} has acknowledged the write, and lost it @ n{0}/disk", i+1)
		}
	}
	return engine.Reason{}
}

// missingAcknowledgement is a rule about the end. The text behind "~" is for a run that is over.
func missingAcknowledgement(s *state) engine.Reason {
	for i, r := range s.replicas {
		if !r.acknowledged {
			return engine.Because("n{0} has not acknowledged the write ~ n{0} never acknowledges the write @ n{0}/acknowledged", i+1)
		}
	}
	return engine.Reason{}
}
