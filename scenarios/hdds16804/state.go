package hdds16804

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// The largest choices of the settings.
const (
	maxNodes      = 2
	maxContainers = 11
	maxTerms      = 3
)

// state is the whole system: the SCM leader, the clock and the datanodes.
type state struct {
	term          int8  // of the SCM leader
	commandsLeft  int8  // that may still be sent in this run
	now           int16 // whole minutes since the start; that minute has just passed
	leaderReadyAt int16 // the minute of the last election
	nodes         [maxNodes]datanode.Datanode
	requests      requestList
}

// requestList has what SCM has asked for and what became of it, sorted by datanode, container, work
// and term. The invariants read it. Of the actions, only the ReplicationManager does.
type requestList [datanode.Most]request

// A request stands for all commands of one term for one work on one container of one datanode.
type request struct {
	node         int8 // 1 is d1; 0 in an unused element
	container    int8
	work         datanode.Kind
	term         int8
	sendCount    int8
	outcomes     outcome // noted when they happen, because the datanode forgets a task that has ended
	pendingUntil int16   // the minute in which the leader's pending operation expires, or 0
}

// outcome is a set of things that have happened to the commands of a request. A command that was
// dropped for an old task, or for its own old term, leaves none.
type outcome int8

const (
	// served means that one of the commands ran, or was the duplicate of a task that ran.
	served outcome = 1 << iota
	// expired means that one of them got a thread only after its own deadline.
	expired
	// duplicateOfExpired means that one with time left was the duplicate of a task of its own term,
	// which then expired.
	duplicateOfExpired
)

func (r *request) has(o outcome) bool { return r.outcomes&o != 0 }

func (r *request) isUsed() bool { return r.node > 0 }

func (r *request) matches(node, container int8, work datanode.Kind, term int8) bool {
	return r.node == node && r.container == container && r.work == work && r.term == term
}

// isSameWork reports whether two requests differ at most in their term.
func (r *request) isSameWork(o *request) bool {
	return r.node == o.node && r.container == o.container && r.work == o.work
}

func (r *request) sortsBefore(o *request) bool {
	switch {
	case r.node != o.node:
		return r.node < o.node
	case r.container != o.container:
		return r.container < o.container
	case r.work != o.work:
		return r.work < o.work
	}
	return r.term < o.term
}

// find returns the request with these values, or nil.
func (l *requestList) find(node, container int8, work datanode.Kind, term int8) *request {
	for i := range l {
		if l[i].matches(node, container, work, term) {
			return &l[i]
		}
	}
	return nil
}

// add notes that SCM has sent a command to the datanode with a number.
func (l *requestList) add(node int8, c *datanode.Command, pendingUntil int16) {
	e := l.find(node, c.Container, c.Kind.Work(), c.Term)
	if e == nil {
		added := request{node: node, container: c.Container, work: c.Kind.Work(), term: c.Term}
		i := 0
		for l[i].isUsed() && l[i].sortsBefore(&added) {
			i++
		}
		copy(l[i+1:], l[i:])
		l[i] = added
		e = &l[i]
	}
	e.sendCount++
	e.pendingUntil = pendingUntil
}

// noteOutcome adds an outcome to the request of a command.
func (l *requestList) noteOutcome(node int8, c *datanode.Command, o outcome) {
	if e := l.find(node, c.Container, c.Kind.Work(), c.Term); e != nil {
		e.outcomes |= o
	}
}

// noteStart notes that a task runs. That serves its request, and those of newer terms whose commands
// were its duplicates. Only a version without the term check starts such an old task.
func (l *requestList) noteStart(node int8, d *datanode.Datanode, task *datanode.Command) {
	l.noteOutcome(node, task, served)
	for i := range l {
		e := &l[i]
		isNewer := e.node == node && e.container == task.Container && e.work == task.Kind.Work() && e.term > task.Term
		if isNewer && int(e.sendCount) > d.Ahead(e.container, e.work, e.term) { // one has reached the supervisor
			e.outcomes |= served
		}
	}
}

// isWorkDone reports whether a request of any term for the same work was served.
func (l *requestList) isWorkDone(of *request) bool {
	for i := range l {
		if l[i].isSameWork(of) && l[i].has(served) {
			return true
		}
	}
	return false
}

// timesRequested returns how many commands of all terms SCM has sent for the work of a request.
func (l *requestList) timesRequested(of *request) int {
	times := 0
	for i := range l {
		if l[i].isSameWork(of) {
			times += int(l[i].sendCount)
		}
	}
	return times
}

// clearPendingOps ends all pending operations. A leader has them only in memory.
func (l *requestList) clearPendingOps() {
	for i := range l {
		l[i].pendingUntil = 0
	}
}

// hasCurrentTerm reports whether a request has the term that its datanode takes for the leader's.
func (s *state) hasCurrentTerm(e *request) bool {
	return e.isUsed() && e.term == s.nodes[e.node-1].Term
}

// numberOf returns the number of the datanode with an index, 1 for d1.
func numberOf(i int8) int8 { return i + 1 }

// model holds the parts of a setup that the rules read. It does not change in a run.
type model struct {
	setup          engine.Setup // too slow for guards and effects, which read the fields below
	nodeCount      int
	containerCount int
	termCount      int
	commandCount   int // that SCM may send in a run
	kinds          []datanode.Kind
	rules          [maxNodes]datanode.Rules // the version and the threads of each datanode
	timePasses     bool
	delaysDelivery bool // a command waits in a heartbeat response before it arrives
}

// kindsByChoice has the kinds of command that each choice of the setting kinds allows.
var kindsByChoice = map[string][]datanode.Kind{
	"reconcile":   {datanode.Reconcile},
	"ec":          {datanode.EC},
	"replication": {datanode.ReplicationD2},
	"targets":     {datanode.ReplicationD2, datanode.ReplicationD3},
	"peers":       {datanode.Reconcile, datanode.ReconcileD4},
	"mixed":       {datanode.Reconcile, datanode.EC, datanode.ReplicationD2},
}

// versions has the mechanisms of each version. The patch is KeepsEqual.
var versions = map[string]datanode.Version{
	"shipped":       {ChecksTerm: true},
	"requeue":       {ChecksTerm: true, KeepsEqual: true},
	"term-in-key":   {ChecksTerm: true, TermInKey: true},
	"peers-in-key":  {ChecksTerm: true, PeersInKey: true},
	"no-term-check": {},
}

func newModel(u engine.Setup) *model {
	m := &model{
		setup:          u,
		nodeCount:      kit.NumberOf(u, "datanodes"),
		containerCount: kit.NumberOf(u, "containers"),
		termCount:      kit.NumberOf(u, "terms"),
		commandCount:   kit.NumberOf(u, "sends"),
		kinds:          kindsByChoice[u.Get("kinds")],
		timePasses:     u.Is("time", "on"),
		delaysDelivery: u.Is("net", "queue"),
	}
	for i := range int8(maxNodes) {
		m.rules[i] = datanode.Rules{Number: numberOf(i), Threads: int8(kit.NumberOf(u, "threads")), Version: versions[u.Get(nodeArgs[i].Name)]}
		if u.Is("pools", "per-volume") {
			m.rules[i].VolumeThreads = 2 // hdds.datanode.replication.per.volume.streams.limit
		}
	}
	return m
}

func (m *model) initialState() state {
	// The first leader has been one for so long that its ReplicationManager runs.
	s := state{term: 1, commandsLeft: int8(m.commandCount), leaderReadyAt: -managerStartDelay}
	for i := range m.nodeCount {
		s.nodes[i] = datanode.New(1)
		if m.setup.Is("dn-term", "none") {
			s.nodes[i] = datanode.New(0)
		}
	}
	return s
}

func (m *model) allowsKind(k datanode.Kind) bool { return slices.Contains(m.kinds, k) }

// distinctWorkKinds returns the different works that the commands of the setup ask for.
func (m *model) distinctWorkKinds() []datanode.Kind {
	var works []datanode.Kind
	for _, k := range m.kinds {
		if k == k.Work() {
			works = append(works, k)
		}
	}
	return works
}

// hasReplicationManager reports whether the ReplicationManager sends some of the commands, and time
// passes for it.
func (m *model) hasReplicationManager() bool {
	return m.timePasses && slices.ContainsFunc(m.kinds, datanode.Kind.FromManager)
}
