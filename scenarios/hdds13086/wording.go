package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// actionWords is what readers see of an action. See [engine.Action] for the fields.
type actionWords struct {
	label, brief string
	says         func(*state, engine.At) engine.Words
}

// withWords gives each action its label, its command and its sentence.
func (m *model) withWords(actions []action) []action {
	words := map[string]actionWords{
		"request":  {label: "SCM tells {0} to reconcile c1", says: saysRequest},
		"move":     {label: "SCM moves the replica of c1 from d3 to {0}", brief: "move replica"},
		"dispatch": {label: "{0} dispatches its next command", says: m.saysDispatch},
		"pick":     {label: "{0} takes a task from its queue", says: m.saysPick},
		"finish":   {label: "d1 finishes reconciling c1 with d2 and {0}", says: saysFinish},
		"give-up":  {label: "d1 asks {0} first, finds no replica there, and gives up"},
	}
	for i := range actions {
		a := &actions[i]
		w := words[actions[i].Name]
		a.Label = w.label
		a.Brief = w.brief
		a.Says = w.says
	}
	return actions
}

func saysRequest(s *state, _ engine.At) engine.Words {
	return engine.Words{Sentence: "SCM tells d1 to reconcile c1 with " + peerWords(s.nextKind()), Brief: "request"}
}

func (m *model) saysDispatch(s *state, _ engine.At) engine.Words {
	c, fate, _ := s.d1.Next(&m.rules)
	if fate == datanode.Queued {
		return engine.Words{Sentence: "d1 queues a task to reconcile c1 with " + peerWords(c.Kind), Brief: "dispatch"}
	}
	return engine.Words{Sentence: "d1 drops the command with " + peerWords(c.Kind) + " as a duplicate", Brief: "dispatch"}
}

func (m *model) saysPick(s *state, _ engine.At) engine.Words {
	c, _ := s.d1.Picked(&m.rules, datanode.Global, 0)
	return engine.Words{Sentence: "d1 starts to reconcile c1 with " + peerWords(c.Kind), Brief: "take task"}
}

func saysFinish(s *state, at engine.At) engine.Words {
	kind := kindOf(at)
	words := engine.Words{Sentence: "d1 finishes reconciling c1 with " + peerWords(kind), Brief: "finish with " + lastPeer(kind)}
	if s.hasMoved && kind == datanode.Reconcile {
		words.Sentence = "d1 finishes reconciling c1 with d2, and finds no replica on d3"
	}
	return words
}

// peerNames has the name of each index of a [peerSet].
var peerNames = []string{"d2", "d3", "d4"}

// peerWords returns the peers of a kind of command, for a sentence.
func peerWords(kind datanode.Kind) string { return "d2 and " + lastPeer(kind) }

// lastPeer returns the peer that tells the two kinds of task apart.
func lastPeer(kind datanode.Kind) string {
	if kind == datanode.ReconcileD4 {
		return "d4"
	}
	return "d3"
}

func logRequest(r *engine.Recorder) {
	r.Message("scm", "d1", "reconcile c1")
	r.Log("scm", engine.Info, "ReconcileContainerEventHandler", "Reconcile container event triggered for container #1 with targets … and peers …")
}

func logMove(r *engine.Recorder) { r.Message("d3", "d4", "replica of c1") }

// logAnswers records the answer of each peer of a task that still has a replica.
func logAnswers(s *state, kind datanode.Kind, r *engine.Recorder) {
	r.Message("d2", "d1", "Merkle tree")
	if kind == datanode.ReconcileD4 || !s.hasMoved {
		r.Message(lastPeer(kind), "d1", "Merkle tree")
	}
}

func logFailedTask(r *engine.Recorder) {
	r.Log("d1", engine.Warn, "ReplicationSupervisor", "Failed FAILED reconcileContainerCommand: containerId=1, peerNodes=[d2, d3], queued at …")
}
