package hdds16804

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	lost := func(name, risk string) engine.RuleEnding {
		return engine.RuleEnding{Name: name, Label: "command lost", Risk: risk,
			Cause: n.whyLost, Broken: n.loses, Threat: n.willLose, Held: n.heldAtLoss, Effect: n.lossEffect, Patch: n.patch}
	}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			lost("no-expired-loss", "a command can be lost"), lost("no-lost-command", "a command can be lost"),
			lost("processed-in-the-end", "a command can be lost"), lost("repaired-in-the-end", "a repair can get stuck"),
			{Name: "one-at-a-time", Label: "runs twice", Risk: "two equal tasks can run at once", Threat: kit.Text("two equal tasks will run at once"),
				Cause:  kit.TextIf(n.hasWiderKey, "In this version two commands for the same work can count as different tasks, so neither is dropped as a duplicate."),
				Effect: kit.Text("Two threads work on one container at the same time."),
				Patch:  kit.TextIf(n.hasWiderKey, "The patch leaves task equality as it is shipped, so a duplicate of a running task does not start beside it.")},
			{Name: "no-stale-start", Label: "old task starts", Risk: "a task of an old term can start", Threat: kit.Text("a task of an old term will start"),
				Broken: kit.Text("a task of an old term starts"),
				Cause:  kit.TextIf(n.lacksTermCheck, "This version does not compare a task's term with the leader's when the task gets a thread."),
				Patch:  kit.TextIf(n.lacksTermCheck, "The patch keeps that check.")},
		},
		IsRestored: n.isRestored, Spent: n.spent, Well: n.well, Healed: n.healed, Acts: n.acts, Instead: n.instead,
	}
}

// hasWiderKey reports whether the datanode that does the harm tells more tasks apart than as shipped.
func (n narrator) hasWiderKey(at engine.Moment) bool {
	v := n.rulesOf(at.Trace, at.Harm).Version
	return v.TermInKey || v.PeersInKey
}

func (n narrator) lacksTermCheck(at engine.Moment) bool {
	return !n.rulesOf(at.Trace, at.Harm).Version.ChecksTerm
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, max(step, 0)) }

// lostEntry returns the command that the harm is about, or nil if none is lost.
func lostEntry(at engine.Moment) *entry {
	s := stateAt(at, at.Harm)
	for i := range s.sent {
		e := &s.sent[i]
		if !s.current(e) {
			continue
		}
		isDropped, isExpired := e.marks == 0 && s.nodes[e.node-1].Idle(), e.has(lostInTime) && !e.has(served)
		if map[string]bool{
			"no-lost-command": isDropped, "no-expired-loss": isExpired,
			"processed-in-the-end": isDropped && e.work == datanode.Reconcile,
			"repaired-in-the-end":  (isDropped || isExpired) && e.work.FromManager() && !s.sent.done(e),
		}[at.Rule] {
			return e
		}
	}
	return nil
}

// equalTask returns the task as whose duplicate the lost command was dropped, if it was.
func (n narrator) equalTask(at engine.Moment) (task datanode.Command, ok bool) {
	e := lostEntry(at)
	for step := at.Harm; e != nil && step > 0; step-- {
		if rules := n.rulesOf(at.Trace, step); kit.Happens(at.Trace, step, "dispatch") && rules.Number == e.node {
			c, fate, task := n.dispatched(at.Trace, step, rules)
			if c.Container == e.container && c.Kind.Work() == e.work && c.Term == e.term && isDuplicate(fate) {
				return task, true
			}
		}
	}
	return task, false
}

func isDuplicate(fate datanode.Fate) bool { return fate == datanode.Merged || fate == datanode.TooSoon }

// isMadeGood reports whether a command of the same or a later term has run in place of a lost one.
func isMadeGood(s *state, lost *entry) bool {
	for i := range s.sent {
		if e := &s.sent[i]; e.same(lost) && e.term >= lost.term && e.has(served) {
			return true
		}
	}
	return false
}

// verb returns what a datanode does for a command.
func verb(work datanode.Kind) string {
	switch work {
	case datanode.Reconcile:
		return "reconcile"
	case datanode.EC:
		return "reconstruct"
	}
	return "replicate"
}

func participle(work datanode.Kind) string {
	if work == datanode.EC {
		return "reconstructed"
	}
	return verb(work) + "d"
}

// isRestored is never true for two tasks at once or an old task: the model does not know what they did.
func (n narrator) isRestored(at engine.Moment) bool {
	harmed, s := stateAt(at, at.Harm), stateAt(at, at.Step)
	if lostEntry(at) == nil {
		return false
	}
	for i := range harmed.sent {
		if e := &harmed.sent[i]; harmed.current(e) && !e.has(served) && e.marks != expired && !isMadeGood(s, e) {
			return false
		}
	}
	return s.nodes[lostEntry(at).node-1].Idle() && n.lostCommand(s).Well() && n.expiredLoss(s).Well()
}

func (n narrator) healed(at engine.Moment) string {
	e := lostEntry(at)
	return fmt.Sprintf("d%d lost a command for c%d. SCM has sent another one, and c%[2]d is %s now.", e.node, e.container, participle(e.work))
}

func (n narrator) loses(at engine.Moment) string {
	e, end := lostEntry(at), stateAt(at, at.Trace.Len())
	if e == nil {
		return ""
	}
	times := 0
	for i := range end.sent {
		if end.sent[i].same(e) {
			times += int(end.sent[i].sent)
		}
	}
	switch {
	case e.has(lostInTime):
		return fmt.Sprintf("d%d loses a command for c%d with an expired task", e.node, e.container)
	case end.sent.done(e) || times != 2 || e.work != datanode.Reconcile:
		return fmt.Sprintf("d%d loses the command to %s c%d", e.node, verb(e.work), e.container)
	}
	return fmt.Sprintf("c%d is requested twice, and never reconciled", e.container)
}

// willLose names the command only if SCM has sent it already. Otherwise it may be another one.
func (n narrator) willLose(at engine.Moment) string {
	switch e := lostEntry(at); {
	case e == nil:
		return ""
	case stateAt(at, at.Step).sent.find(e.node, e.container, e.work, e.term) != nil:
		return fmt.Sprintf("d%d will lose the command for c%d", e.node, e.container)
	}
	return "a command will be lost"
}

func (n narrator) whyLost(at engine.Moment) string {
	task, ok := n.equalTask(at)
	if !ok {
		return ""
	}
	e := lostEntry(at)
	drops := nodeArgs[e.node-1].Name + " drops a command if an equal task is queued, and it drops a queued task "
	switch v := n.rules[e.node-1].Version; {
	case task.Term == e.term && e.has(lostInTime), task.Term < e.term && !v.ChecksTerm:
		return drops + "whose deadline has passed. Equality ignores the deadline, so both go."
	case task.Term < e.term && !v.KeepsEqual:
		return drops + "of an old term. Equality ignores the term, so both go."
	}
	return ""
}

func (n narrator) heldAtLoss(at engine.Moment) string {
	task, ok := n.equalTask(at)
	if !ok {
		return ""
	}
	e := lostEntry(at)
	switch d := &stateAt(at, at.Step).nodes[e.node-1]; {
	case hasTask(d, datanode.Dropping, &task):
		return fmt.Sprintf("while d%d was dropping the old task for c%d", e.node, e.container)
	case !hasTask(d, datanode.Waiting, &task):
		return ""
	case n.rules[e.node-1].VolumeThreads == 0 && len(d.In(datanode.Running)) == int(n.rules[e.node-1].Threads):
		return fmt.Sprintf("while the old task for c%d still waited for a thread", e.container)
	}
	return fmt.Sprintf("while the old task for c%d was still queued", e.container)
}

func hasTask(d *datanode.Datanode, place datanode.Place, task *datanode.Command) bool {
	for _, c := range d.In(place) {
		if isTaskFor(&c, task.Container, task.Kind.Work()) && c.Term == task.Term {
			return true
		}
	}
	return false
}

func (n narrator) lossEffect(at engine.Moment) string {
	switch e := lostEntry(at); {
	case e == nil:
		return ""
	case e.work.FromManager():
		return "The repair is delayed until SCM's pending operation times out, after 12 minutes by default."
	}
	return "The reconcile command is lost, and SCM does not repeat it by itself."
}

func (n narrator) patch(at engine.Moment) string {
	switch task, ok := n.equalTask(at); {
	case !ok:
		return ""
	case task.Term == lostEntry(at).term:
		return "The patch queues a duplicate only if its term is newer. It does not cover one of the same term."
	}
	return kit.Only(!n.rules[lostEntry(at).node-1].Version.KeepsEqual, "The datanode remembers the duplicate, and queues it when it drops the old task.")
}

// dispatched returns the command that a step takes from a command queue, and what becomes of it.
func (n narrator) dispatched(t engine.Trace, step int, rules *datanode.Rules) (c datanode.Command, fate datanode.Fate, task datanode.Command) {
	return engine.StateAt[state](t, step-1).nodes[rules.Number-1].Next(rules)
}

// rulesOf returns the rules of the datanode on which a step happens.
func (n narrator) rulesOf(t engine.Trace, step int) *datanode.Rules {
	if t.Event(step).Component == nodeArgs[1].Name {
		return &n.rules[1]
	}
	return &n.rules[0]
}

func (n narrator) acts(at engine.Moment, shipped engine.Trace) string {
	action := at.Trace.Event(at.Step).Action
	if !at.Trace.Steps[at.Step].Happened() || !shipped.Steps[at.Step].Happened() || at.Trace.Steps[at.Step].State == shipped.Steps[at.Step].State {
		return ""
	}
	rules := n.rulesOf(at.Trace, at.Step)
	if action != "dispatch" {
		here, there := &stateAt(at, at.Step).nodes[rules.Number-1], &engine.StateAt[state](shipped, at.Step).nodes[rules.Number-1]
		return kit.Only(action == "pick" && !rules.Version.ChecksTerm && len(here.In(datanode.Running)) > len(there.In(datanode.Running)),
			rules.Name()+" starts a task, where it would have dropped it")
	}
	asShipped := *rules
	asShipped.Version = versions["shipped"]
	c, fate, task := n.dispatched(at.Trace, at.Step, rules)
	switch _, shippedFate, _ := n.dispatched(shipped, at.Step, &asShipped); {
	case fate == datanode.Queued && isDuplicate(shippedFate):
		return fmt.Sprintf("%s queues a second task for c%d, where it would have dropped the command", rules.Name(), c.Container)
	case rules.Version.KeepsEqual && isDuplicate(fate) && isDuplicate(shippedFate) && c.Term > task.Term:
		return fmt.Sprintf("%s keeps the command for c%d, where it would have dropped it", rules.Name(), c.Container)
	}
	return ""
}

func (n narrator) well(at engine.Moment) string {
	switch at.Rule {
	case "one-at-a-time":
		return "no two equal tasks run at once"
	case "no-stale-start":
		return "no task starts whose term is known to be old"
	}
	noLoss := kit.Only(!n.time, "no command of the current leader is lost") // or else one may have expired
	if at.Acts < 0 || at.Trace.Event(at.Acts).Action != "dispatch" {
		return noLoss
	}
	rules := n.rulesOf(at.Trace, at.Acts)
	c, _, _ := n.dispatched(at.Trace, at.Acts, rules)
	kept := entry{node: rules.Number, container: c.Container, work: c.Kind.Work(), term: c.Term}
	if !isMadeGood(stateAt(at, at.Step), &kept) {
		return noLoss
	}
	return fmt.Sprintf("%s keeps the command, and %ss c%d", rules.Name(), verb(kept.work), c.Container)
}

func (n narrator) instead(at engine.Moment) string {
	event := at.Trace.Event(at.Step)
	if event.Absent != "" {
		return ""
	}
	return map[string]string{
		"pick":    kit.Only(len(stateAt(at, at.Step).nodes[n.rulesOf(at.Trace, at.Step).Number-1].In(datanode.Waiting)) == 0, event.Component+" has no task left to start"),
		"finish":  event.Component + " never started this task, or has finished it",
		"cleanup": event.Component + " has no such task to drop",
	}[event.Action]
}
