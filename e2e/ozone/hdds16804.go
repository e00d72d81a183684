package main

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/scenarios/hdds16804"
)

func hdds16804Report() *report {
	return &report{
		scenario: hdds16804.Scenario(), runs: commandRuns, mayTry: mayTryCommand, respell: respellCommand,
		real:   "the datanode's command queue, its three handlers and their tasks, and ReplicationSupervisor. The bug showed for all three kinds of task.",
		mocked: "SCM, the clock, the thread pool and the work of a task. No two tasks were made in the same millisecond, where Ozone keeps no order.",
		notRun: "the patch, older code, and the pools of volumes, which this release lacks.",
	}
}

func commandRuns(r *report, dice *rand.Rand) []run {
	all := r.presets("")
	for i := range 50 {
		words := draw(dice, "datanodes=1|1|1|2 containers=1|2|2|3 threads=1|1|2|3 terms=2|3 sends=5|22|22 kinds=reconcile|ec|replication|targets|peers|mixed "+
			"net=direct|queue dn-term=set|set|none time=off|on stale-leader=off|off|on")
		all = append(all, r.random(fmt.Sprint("random-", i+1), words, 45, dice, map[string]float64{
			"send": 5, "send-old": 1, "failover": 1, "heartbeat": 1, "dispatch": 6, "pick": 2, "finish": 2, "cleanup": 2, "deliver": 6, "init-term": 2, "tick": 3,
		}))
	}
	return all
}

// mayTryCommand tries only those refusals which are a datanode's.
func mayTryCommand(w *walker, c engine.Choice) bool {
	if c.Event.Action == "dispatch" && w.cells()[c.Event.Component+"/term"] == "-" {
		return false // In Ozone one call takes the first term and the first command.
	}
	return c.Reason == "" || slices.Contains([]string{"heartbeat", "init-term", "dispatch", "pick", "finish", "cleanup"}, c.Event.Action)
}

// respellCommand sorts the tasks that have a thread.
func respellCommand(c cells) {
	for _, key := range []string{"d1/running", "d1/dropping", "d2/running", "d2/dropping"} {
		c[key] = strings.Join(slices.Sorted(strings.SplitSeq(c[key], " / ")), " / ")
	}
}
