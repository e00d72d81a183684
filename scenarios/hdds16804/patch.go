package hdds16804

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

const addToQueue = "addToQueue"

const runTask = "TaskRunner.run"

// diffs holds the source diffs of the patch, and of the fix that the report rejects.
var diffs = map[string][]engine.Hunk{
	"requeue": {{Function: addToQueue, Lines: []string{
		"queue   |   if no equal task is in flight: queue it",
		"drop    | - else: drop it as a duplicate",
		"keep    | + else: keep it as the last duplicate",
	}}, {Function: runTask, Lines: []string{
		"stale   |   if expired or of an old term: drop the task",
		"requeue | +   if its duplicate has a newer term: queue it",
	}}},
	"term-in-key": {{Function: addToQueue, Lines: []string{
		"work  | - equal = same work on the same container",
		"term  | + equal = same work, container and term",
		"queue |   if no equal task is in flight: queue it",
		"drop  |   else: drop it as a duplicate",
	}}},
}

func newCall(function string, rules *datanode.Rules, c datanode.Command, r *engine.Recorder) *engine.Call {
	call := r.Call(rules.Name(), function)
	call.Argument = fmt.Sprintf("c%d, term %d", c.Container, c.Term)
	call.Subject = fmt.Sprint(rules.Number, c.Container, c.Kind.Work())
	return call
}

// recordAddToQueue records what the supervisor is about to do with the next command.
func recordAddToQueue(d *datanode.Datanode, rules *datanode.Rules, r *engine.Recorder) {
	c, fate, task := d.Next(rules)
	if fate == datanode.Outdated { // it never reaches the supervisor
		return
	}
	call := newCall(addToQueue, rules, c, r)
	if rules.Version.TermInKey {
		call.Ran("term", "term %d", c.Term)
	}
	if fate == datanode.Queued {
		call.Ran("queue", "queued")
		return
	}
	call.Ran("queue", "in flight: term %d", task.Term)
	line := "drop"
	result := "dropped"
	if rules.Version.KeepsEqual {
		line = "keep"
		result = "kept"
	}
	call.Ran(line, "%s", result)
	if fate != datanode.Covered && task.Term < c.Term {
		call.Decisive = line
	}
}

// recordRun records what a thread has decided about a task.
func recordRun(d *datanode.Datanode, rules *datanode.Rules, task datanode.Command, verdict datanode.StartDecision, r *engine.Recorder) *engine.Call {
	call := newCall(runTask, rules, task, r)
	switch verdict {
	case datanode.Starts:
		call.Ran("stale", "no: it runs")
	case datanode.TooLate:
		call.Ran("stale", "expired: dropped")
	case datanode.TermOver:
		call.Ran("stale", "%d < %d: dropped", task.Term, d.Term)
	}
	return call
}

// recordDrop records the whole run of a dropped task. It removes the task from d, which is a copy.
func recordDrop(d datanode.Datanode, rules *datanode.Rules, at engine.At, r *engine.Recorder) {
	container, kind, term := taskOf(at)
	inFlight := d.InFlight()
	task := d.Cleanup(rules, container, kind, term, nil)
	verdict := datanode.TermOver
	if task.Has(datanode.Expired) {
		verdict = datanode.TooLate
	}
	if call := recordRun(&d, rules, task, verdict, r); rules.Version.KeepsEqual && call.Tested("requeue", d.InFlight() == inFlight) {
		call.Ran("requeue", "yes: queued")
		call.Decisive = "requeue"
	}
}

// findRace returns the race behind a failure: a new command arrives before an old task is removed, and is dropped
// as its duplicate.
func findRace(at engine.Moment) engine.Race {
	step, call := kit.LastDecisiveCall(at, addToQueue)
	if call == nil {
		return engine.Race{}
	}
	node := call.Component
	x := kit.IndexOf(nodeArgs, call.Component)
	c := engine.StateAt[state](at.Trace, step-1).nodes[x].In(datanode.Commands)[0]
	isOldTask := func(task datanode.Command) bool {
		return task.Container == c.Container && task.Kind.Work() == c.Kind.Work() && task.Term < c.Term
	}
	return engine.Race{
		Step: step, Label: "Remove the old task first", Question: "What if " + node + " removes the old task first?",
		Text:  fmt.Sprintf("%s handles the new leader’s command for c%d before the old task is gone.", node, c.Container),
		First: kit.EventsOf(node, "cleanup", "pick", "pick-volume", "finish"), Rival: "cleanup:" + node,
		Until: func(s engine.State) bool {
			d := s.(state).nodes[x]
			return !slices.ContainsFunc(slices.Concat(d.In(datanode.Waiting), d.In(datanode.Dropping)), isOldTask)
		},
		Then: kit.EventsOf(node, "pick", "pick-volume", "finish"),
		Answer: func(end engine.Moment) string {
			isNewTask := func(task datanode.Command) bool {
				return isTaskFor(&task, c.Container, c.Kind.Work()) && task.Term == c.Term
			}
			queued := kit.LastStep(end.Trace, end.Step, func(n int, e engine.EventInfo) bool {
				return e.Action == "dispatch" && slices.ContainsFunc(engine.StateAt[state](end.Trace, n).nodes[x].In(datanode.Waiting), isNewTask)
			})
			isServed := engine.StateAt[state](end.Trace, end.Step).requests.isServed(numberOf(x), &c)
			return kit.Only(queued >= step && isServed, "the new command is no duplicate, and it runs")
		},
	}
}
