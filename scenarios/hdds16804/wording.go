package hdds16804

import (
	"fmt"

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
		"send":        {label: "SCM sends {0} a command for {1}: {2}", brief: "{2} {1}", says: m.saysSend("SCM", 0)},
		"failover":    {label: "SCM elects a new leader for {0}", says: saysFailover},
		"deliver":     {label: "{0} receives a command", says: saysDeliver},
		"heartbeat":   {label: "{0} learns the new term from a heartbeat", says: saysHeartbeat},
		"init-term":   {label: "{0} takes its first term from its commands", brief: "learn term"},
		"dispatch":    {label: "{0} dispatches its next command", says: m.saysDispatch},
		"pick":        {label: "{0} takes a task from its queue", says: m.saysPick(datanode.Global)},
		"pick-volume": {label: "{0} takes a replication task from its queue", says: m.saysPick(datanode.Volume)},
		"cleanup":     {label: "{0} removes its dropped task for {1}: {2}, {3}", says: m.saysCleanup},
		"finish":      {label: "{0} finishes its task for {1}: {2}, {3}", says: saysFinish},
		"tick":        {label: "time passes on the {0}", says: m.saysTick},
		"send-old":    {label: "SCM's old leader sends {0} a command for {1}: {2}", says: m.saysSend("SCM's old leader", 1)},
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

// reasonNames returns the lists from which findings take words for their numbers.
func reasonNames() engine.Names {
	return engine.Names{"kind": datanode.Said(), "work": datanode.Kindred()}
}

// saysSend returns a function that describes the sending of a command. termsAgo is 0 for the current leader, and 1
// for the previous leader.
func (m *model) saysSend(leader string, termsAgo int8) func(*state, engine.At) engine.Words {
	return func(s *state, at engine.At) engine.Words {
		c := commandOf(at, s.term-termsAgo)
		name := nodeArgs[at[0]].Name
		words := engine.Words{Sentence: fmt.Sprintf("%s tells %s to %s", leader, name, c.Said()), Brief: c.Task()}
		if termsAgo > 0 {
			words.Brief = fmt.Sprintf("send old c%d", c.Container)
		}
		if known := s.nodes[at[0]].Term; !m.delaysDelivery && known > 0 && known < c.Term {
			words.Sentence += fmt.Sprintf(", which raises %s's term", name)
		}
		return words
	}
}

func saysFailover(_ *state, at engine.At) engine.Words {
	return engine.Words{Sentence: fmt.Sprintf("SCM elects a new leader for term %d", at[0]), Brief: fmt.Sprintf("elect term %d", at[0])}
}

func saysDeliver(s *state, at engine.At) engine.Words {
	c := s.nodes[at[0]].In(datanode.OnTheWay)[0]
	return engine.Words{
		Sentence: fmt.Sprintf("d%d receives the command to %s", numberOf(at[0]), c.Said()),
		Brief:    fmt.Sprintf("receive c%d", c.Container),
	}
}

func saysHeartbeat(s *state, at engine.At) engine.Words {
	return engine.Words{
		Sentence: fmt.Sprintf("d%d learns of term %d from a heartbeat", numberOf(at[0]), s.term),
		Brief:    fmt.Sprintf("learn term %d", s.term),
	}
}

// saysDispatch says what becomes of the command, and why.
func (m *model) saysDispatch(s *state, at engine.At) engine.Words {
	d, rules := m.datanodeOf(s, at)
	c, fate, _ := d.Next(rules)
	w := engine.Words{Brief: fmt.Sprintf("queue c%d", c.Container)}
	switch fate {
	case datanode.Outdated:
		w.Sentence = fmt.Sprintf("%s drops the command to %s for its old term", rules.Name(), c.Said())
		w.Brief = fmt.Sprintf("drop c%d", c.Container)
	case datanode.Queued:
		w.Sentence = fmt.Sprintf("%s queues a task to %s", rules.Name(), c.Said())
	default:
		verb := "drop"
		if rules.Version.KeepsEqual {
			verb = "keep"
		}
		const format = "%s %ss the command for c%d (term %d) as a duplicate of a %s task"
		w.Sentence = fmt.Sprintf(format, rules.Name(), verb, c.Container, c.Term, equalTaskStates[fate])
		w.Brief = verb + " duplicate"
	}
	return w
}

// equalTaskStates say where the task is that makes a command a duplicate.
var equalTaskStates = map[datanode.Fate]string{datanode.Merged: "queued", datanode.TooSoon: "dropped", datanode.Covered: "running"}

// saysPick says whether a thread of a pool starts its task, or why it drops it.
func (m *model) saysPick(pool datanode.Pool) func(*state, engine.At) engine.Words {
	return func(s *state, at engine.At) engine.Words {
		d, rules := m.datanodeOf(s, at)
		c, verdict := d.Picked(rules, pool, s.now)
		return engine.Words{Sentence: fmt.Sprintf(pickSentences[verdict], rules.Name(), c.Said()), Brief: fmt.Sprintf("take c%d", c.Container)}
	}
}

var pickSentences = [...]string{
	datanode.Starts:   "%s starts to %s",
	datanode.TooLate:  "%s drops the task to %s: its deadline has passed",
	datanode.TermOver: "%s drops the task to %s for its old term",
}

// saysCleanup names the dropped task, and the kept command that takes its place.
func (m *model) saysCleanup(s *state, at engine.At) engine.Words {
	words := taskWords(at, "d%d removes the dropped task to %s", "remove")
	words.Brief = "clean up" // "Remove c1" would read as if the container were removed.
	d, rules := m.datanodeOf(s, at)
	try := *d
	task := try.Cleanup(rules, at[1], datanode.Kind(at[2]), at[3], nil)
	if try.InFlight() == d.InFlight() {
		words.Sentence = fmt.Sprintf("%s removes the dropped task and queues the kept command for c%d", rules.Name(), task.Container)
	}
	return words
}

func saysFinish(_ *state, at engine.At) engine.Words {
	return taskWords(at, "d%d finishes the task to %s", "finish")
}

// taskWords returns the texts of an event. It fills the datanode and the task into sentence. The button text is
// verb, followed by the container.
func taskWords(at engine.At, sentence, verb string) engine.Words {
	container, kind, term := taskOf(at)
	c := datanode.Command{Container: container, Kind: kind, Term: term}
	return engine.Words{Sentence: fmt.Sprintf(sentence, numberOf(at[0]), c.Said()), Brief: fmt.Sprintf("%s c%d", verb, container)}
}

func (m *model) saysTick(s *state, _ engine.At) engine.Words {
	due := m.nextDueMinute(s)
	return engine.Words{
		Sentence: fmt.Sprintf("the clock goes from minute %d to minute %d", s.now, due),
		Brief:    fmt.Sprintf("go to %d min", due),
	}
}

// logSent records a command, with SCM's log line and count. r is nil during a search.
func logSent(i int8, c datanode.Command, r *engine.Recorder) {
	if r == nil {
		return
	}
	node := nodeArgs[i].Name
	r.Count(fmt.Sprintf("scm/accepted/c%d", c.Container), 1)
	r.Message("scm", node, c.Said())
	if !c.Kind.FromManager() {
		const format = "Reconcile container event triggered for container #%d with targets … and peers …"
		r.Log("scm", engine.Info, "ReconcileContainerEventHandler", format, c.Container)
		return
	}
	r.Log("scm", engine.Info, "ReplicationManager", "Sending command [%s] for container … to %s with datanode deadline … and scm deadline …", c.Text(), node)
}

func logHeartbeat(i, term int8, r *engine.Recorder) {
	if r != nil {
		r.Message("scm", nodeArgs[i].Name, fmt.Sprintf("heartbeat response, term %d", term))
	}
}
