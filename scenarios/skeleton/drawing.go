package skeleton

import (
	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit/cluster"
)

// Append these to the reason of a violated property. They name the cells that the page marks as the failure.
const (
	highlightDisk = " @ n{0}/disk/0"
	highlightOK   = " @ client/ok"
)

// showReplica declares what the page shows of a node. Each call adds a box to the diagram, and cells such as
// "n1/must-answer" or "n1/disk/0". Make the same calls in every state. Holds lets the page tell whether a
// replica only lags, or has diverged.
func showReplica(t turn, c *cluster.Card) {
	c.Role([]string{"PRIMARY", "BACKUP"}[t.I], t.I == primary)
	c.Slots("buffer", "Buffer", t.Me.buffer, scene.Memory).Term("Buffer").Span(3).Flows()
	c.Slots("disk", "Disk", t.Me.disk, scene.Disk).Span(3).Holds(scene.Data{Kind: scene.Entries})
	c.Value("must-answer", "Must acknowledge", t.Me.mustAnswer).Term("Acknowledgement").Minor()
}

func showClient(s *state, c *cluster.Card) {
	c.Value("ok", "Has its OK", s.Shared.hasOK)
	c.Blame("durable", "ok")
}

// compareReplicas returns how the replicas differ. If it returns the zero Reason, the page says that they agree.
func compareReplicas(s *state) engine.Reason {
	for i := range s.Size() {
		if s.Node(i).has(theWrite) && !s.Node(1-i).has(theWrite) {
			return engine.Because("only n{0} has the write", int(i)+1)
		}
	}
	return engine.Reason{}
}

// timeline names the key events, and marks the time in which a crash does damage. All of it is
// optional. KeyEvent can also name an event from the states around it.
var timeline = engine.Timeline[state]{
	Names:    map[string]string{"write": "Accepts write", "flush": "Flushes", "acknowledge": "Acknowledges", "crash": "Crashes"},
	Window:   "the write is only in the buffer",
	Nodes:    replicas,
	InWindow: func(s *state, i int8) bool { return s.Node(i).buffer.Len() > 0 },
	Values:   []engine.MainValue{{Key: "buffer/0", Label: "Buffer"}, {Key: "disk/0", Label: "Disk"}},
}
