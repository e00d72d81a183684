// Package clustertest has a small model for tests, whose nodes are of different kinds. It has the clients c1 and c2,
// the replicas r1 to r3, and the outside components app and meta. Each of the five nodes has a patch switch.
//
// c1 writes an entry to r1, and tells app that it is stored. c2 reads r1, and closes the log in meta. If the read
// comes first, the log is closed without an acknowledged entry. With the patch on c2, its read makes r1 refuse the
// write. r2 and r3 never get the entry.
//
// The package lies in testdata because the tests of every top folder use it, and it is no part of the API.
package clustertest

import (
	"cmp"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// ID is the ID of the scenario.
const ID = "closed-log"

// FailingRun has the events of the preset "report". Step 3 has an arrow from c2 to meta, and step 6 from c1 to app.
const FailingRun = "v2.d3-2.d2-3.a1.d3-1.d1-3"

// FailingMix is the combination of versions that [Options.FailsInOneMix] breaks. Check's table has no row for it.
const FailingMix = "c2=patched r1=patched"

// Options choose a variant of the model.
type Options struct {
	// FailureCell is the cell that the violated invariant marks, such as "app/acked" or "r1/entries/0".
	// The default is "meta/log".
	FailureCell string
	// FailsInOneMix makes the patch of c2 useless in [FailingMix], and only there.
	FailsInOneMix bool
}

// Scenario returns the report, ready for use.
func Scenario(o Options) *engine.Scenario { return kit.Ready(Declaration(o)) }

// Declaration returns the data of the report, for a test that changes some of it before it calls [kit.Ready].
func Declaration(o Options) engine.Scenario {
	return engine.Scenario{
		ID:       ID,
		Issue:    "LOGS-1",
		Draft:    true,
		System:   engine.System{Name: "Logs", Title: "Logs", About: "a replicated log store"},
		Title:    "A log is closed without an acknowledged entry",
		Premise:  "A closed log must have every acknowledged entry.",
		Impact:   "The application is told that its entry is stored, but no reader sees it.",
		Mechanic: "A replica can say that it has no entry, and then accept that entry.",
		Switches: kit.Versions(nodes,
			engine.Option{Key: "shipped", Title: "unpatched", Note: "a read does not fence"},
			engine.Option{Key: "patched", Title: "patched", Note: "a read also fences the replica"}),
		Setups: []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "c*=patched r*=patched"}},
		Presets: []engine.Preset{
			{Name: "report", Title: "The read overtakes the write", Events: FailingRun, Headline: "durable"},
		},
		Build:  o.build,
		Ending: ending,
	}
}

const (
	writer       = 0
	closer       = 1
	firstReplica = 2
)

var nodes = []engine.Arg{
	{Name: "c1", Short: "1", N: 0},
	{Name: "c2", Short: "2", N: 1},
	{Name: "r1", Short: "3", N: 2},
	{Name: "r2", Short: "4", N: 3},
	{Name: "r3", Short: "5", N: 4},
}

type (
	message  int8
	logState int8
	entry    int8

	node struct {
		hasSent  bool                          // of a client
		isFenced bool                          // of a replica
		entries  cluster.List[entry, [1]entry] // of a replica
	}
	shared struct {
		log     logState
		isAcked bool
	}

	state = cluster.State[node, message, shared]
	turn  = cluster.Turn[node, message, shared]
	step  = cluster.Step[node, message, shared]
)

const (
	write message = iota
	written
	read
	fencingRead
	found
	noEntry
)

const (
	open logState = iota
	closedEmpty
	closedWithEntry
)

func (m message) String() string {
	return [...]string{"write e0", "write OK", "read", "read + fence", "e0 found", "no entry"}[m]
}

func (l logState) String() string { return [...]string{"open", "closed, empty", "closed at e0"}[l] }

func (entry) String() string { return "e0" }

func (o Options) build(setup engine.Setup) engine.Machine {
	return cluster.Spec[node, message, shared]{
		Nodes: nodes,
		Steps: []step{{
			Name: "write", Key: "a", Label: "{0} writes e0", Brief: "write e0", On: nodes[writer : writer+1],
			Unless: refuseSecondRequest,
			Do:     func(t turn) { request(t, write) },
		}, {
			Name: "read", Key: "v", Label: "{0} reads the log", Brief: "read", On: nodes[closer : closer+1], Fair: true,
			Unless: refuseSecondRequest,
			Do:     func(t turn) { request(t, o.readRequest(setup)) },
		}},
		Receive:        receive,
		ComparesPlaces: true,
		Rules: []engine.Property[state]{
			engine.Always("durable", "A closed log has every acknowledged entry", o.durable),
			engine.Eventually("closes", "The log is closed", closes),
		},
		Show: show,
		Outside: []cluster.Outside[node, message, shared]{
			{Key: "app", Show: func(s *state, c *cluster.Card) { c.Value("acked", "e0 acknowledged", s.Shared.isAcked) }},
			{Key: "meta", Show: func(s *state, c *cluster.Card) { c.Value("log", "Log", s.Shared.log) }},
		},
		Timeline: engine.Timeline[state]{Names: map[string]string{"write": "Writes e0", "read": "Reads"}},
	}.Compile(setup)
}

// readRequest returns the message with which c2 reads.
func (o Options) readRequest(setup engine.Setup) message {
	if !setup.Is("c2", "patched") {
		return read
	}
	othersAreUnpatched := setup.Is("c1", "shipped") && setup.Is("r2", "shipped") && setup.Is("r3", "shipped")
	if o.FailsInOneMix && setup.Is("r1", "patched") && othersAreUnpatched {
		return read
	}
	return fencingRead
}

func refuseSecondRequest(t turn) string { return kit.Only(t.Me.hasSent, "it has sent its request") }

func request(t turn, m message) {
	t.Me.hasSent = true
	t.Send(firstReplica, m)
}

func receive(t turn, from int8, m message) {
	switch m {
	case write:
		if t.Me.isFenced {
			t.Say("refuses it")
			return
		}
		t.Me.entries.Add(0)
		t.Send(from, written)
	case written:
		t.Shared.isAcked = true
		t.Message("c1", "app", "e0 is stored")
	case read, fencingRead:
		t.Me.isFenced = m == fencingRead
		if t.Me.entries.Len() > 0 {
			t.Send(from, found)
			return
		}
		t.Send(from, noEntry)
	case found:
		t.Shared.log = closedWithEntry
		t.Message("c2", "meta", "close")
	case noEntry:
		t.Shared.log = closedEmpty
		t.Message("c2", "meta", "close")
	}
}

func show(t turn, c *cluster.Card) {
	if t.I < firstReplica {
		c.Role([...]string{"WRITER", "CLOSER"}[t.I], false)
		c.Value("sent", "Request sent", t.Me.hasSent).Minor()
		return
	}
	data := scene.Data{Kind: scene.Entries, Position: int(t.Me.entries.Len())}
	c.Slots("entries", "Entries", t.Me.entries, scene.Disk).Holds(data)
	c.Value("fenced", "Fenced", t.Me.isFenced)
}

func ending(engine.Setup) engine.Ending {
	return engine.Ending{
		Rules:      []engine.RuleEnding{{Name: "durable", Label: "acknowledged entry lost", Risk: "e0 can be lost"}},
		Well:       kit.Text("no acknowledged entry is lost"),
		IsRestored: func(engine.Moment) bool { return false }, // a closed log never changes
	}
}

func (o Options) durable(s *state) engine.Reason {
	if s.Shared.isAcked && s.Shared.log == closedEmpty {
		return engine.Because("e0 is acknowledged, but the log is closed as empty @ " + cmp.Or(o.FailureCell, "meta/log"))
	}
	return engine.Reason{}
}

func closes(s *state) engine.Reason {
	if s.Shared.log == open {
		return engine.Because("the log is not closed @ meta/log")
	}
	return engine.Reason{}
}
