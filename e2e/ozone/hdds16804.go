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
	r := &report{
		scenario: hdds16804.Scenario(), mayTry: mayTryCommandEvent, normalizeCells: normalizeCommandCells,
		fixes: []string{"requeue", "term-in-key"}, defaultLiveRuns: []string{"report", "patched", "report-ec-fixed", "report-replication-fixed"},
		skippedPresets: map[string]string{"lesson": "it is the report's run with one thread in place of ten"},
		mustRead:       []string{"d1/commands", "d1/term", "d1/running", "d1/dropping"},
		real:           "the datanode's command queue, its three handlers and their tasks, and ReplicationSupervisor. The bug showed for all three kinds of task.",
		fixed:          aboutHooks + "The patch kept the command for all three kinds, and its known limitation showed. With the term in task equality, two reconciliations ran at once.",
		mocked:         "SCM, the clock, the thread pool and the work of a task. One thread ran at a time, so races inside the patch are untested.",
		notRun:         "older code, and a pool for each volume. No two tasks had the same creation time.",
	}
	return r.withSuites(
		&suite{planRuns: planCommandRuns, code: onBoth},
		&suite{planRuns: planPatchedCommandRuns, code: onBoth, isPatched: true},
	)
}

// planCommandRuns plans the presets of HDDS-16804 and random runs, without a fix.
func planCommandRuns(s *suite, dice *rand.Rand) []run {
	all := s.planPresets()
	for i := range 50 {
		words := drawRandomSetup(dice, "datanodes=1|1|1|2 containers=1|2|2|3 threads=1|1|2|3 terms=2|3 sends=5|22|22 kinds=reconcile|ec|replication|targets|peers|mixed "+
			"net=direct|queue dn-term=set|set|none time=off|on stale-leader=off|off|on")
		all = append(all, s.planRandomRun(fmt.Sprint("random-", i+1), words, 45, dice, map[string]float64{
			"send":      5,
			"send-old":  1,
			"failover":  1,
			"heartbeat": 1,
			"dispatch":  6,
			"pick":      2,
			"finish":    2,
			"cleanup":   2,
			"deliver":   6,
			"init-term": 2,
			"tick":      3,
		}))
	}
	return all
}

// planPatchedCommandRuns plans the runs of HDDS-16804 with a fix. Tasks wait longer than in
// planCommandRuns, so that more of them get a duplicate.
func planPatchedCommandRuns(s *suite, dice *rand.Rand) []run {
	all := append(s.planPresets(),
		s.planPatchedPreset("report", ".p1.f1-11-r-2"),
		s.planPatchedPreset("report-ec", ".p1.f1-11-e-2"),
		s.planPatchedPreset("report-replication", ".p1.f1-11-p2-2"),
		s.planPatchedPreset("drop-window", ".p1.f1-1-r-2"),
		s.planEvents("mixed", "datanodes=2 containers=1 sends=22 d1=requeue", "s1-1-r.s2-1-r.dp1.dp2.fo2.s1-1-r.s2-1-r.dp1.dp2.p1.p2.cl1-1-r-1.cl2-1-r-1.p1.p2"))
	for i := range 50 {
		words := drawRandomSetup(dice, "d1=requeue|requeue|requeue|requeue|term-in-key datanodes=1|1|1|2 containers=1|2|2|3 threads=1|1|2|3 terms=2|3|3 sends=22 "+
			"kinds=reconcile|ec|replication|targets|peers|mixed net=direct|direct|queue dn-term=set|set|none time=off|on stale-leader=off|off|on")
		if strings.Contains(words, "datanodes=2") {
			words += " " + drawRandomSetup(dice, "d2=requeue|shipped")
		}
		all = append(all, s.planRandomRun(fmt.Sprint("random-", i+1), words, 50, dice, map[string]float64{
			"send":      5,
			"send-old":  1,
			"failover":  0.8,
			"heartbeat": 1,
			"dispatch":  8,
			"pick":      1,
			"finish":    1.5,
			"cleanup":   2,
			"deliver":   8,
			"init-term": 2,
			"tick":      2,
		}))
	}
	return all
}

// mayTryCommandEvent reports whether a random run of HDDS-16804 may try an event. An event that the model
// refuses may be tried only if it is an event of a datanode.
func mayTryCommandEvent(w *walker, c engine.CandidateEvent) bool {
	if c.Event.Action == "dispatch" && w.modelCells()[c.Event.Component+"/term"] == "-" {
		return false // Ozone learns its first term and dispatches its first command in one call.
	}
	return c.Reason == "" || slices.Contains([]string{"heartbeat", "init-term", "dispatch", "pick", "finish", "cleanup"}, c.Event.Action)
}

// normalizeCommandCells sorts the task names in the cells "running" and "dropping", which list the tasks that
// have a thread.
func normalizeCommandCells(c cells) {
	for _, key := range []string{"d1/running", "d1/dropping", "d2/running", "d2/dropping"} {
		c[key] = strings.Join(slices.Sorted(strings.SplitSeq(c[key], " / ")), " / ")
	}
}
