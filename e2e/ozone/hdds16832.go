package main

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/scenarios/hdds16832"
)

func hdds16832Report() *report {
	r := &report{
		scenario: hdds16832.Scenario(), startsServers: true,
		fixes: []string{"add-always", "null-check"}, live: []string{"report", "patched"},
		undriven: map[string]string{
			"report-scale":  "at that scale every OM takes snapshots by itself",
			"rebootstrap":   "om1 lags without a partition; the run rebootstrap-cut has one",
			"limit-waiting": "om3 lags without a partition; the run limit-waiting-cut has one",
			"limit-already": "it needs Ratis master",
		},
		standIns: []standIn{
			{"rebootstrap", "rebootstrap-cut", "om1 lags because of a partition"},
			{"limit-waiting", "limit-waiting-cut", "om3 lags because of a partition"},
		},
		mustRead: []string{"a/peers", "a/provider", "a/behind", "a/installing", "a/needs-checkpoint", "b/writes"},
		free:     []string{"replicate", "commit", "learn", "conf", "apply", "install-failed"},
		isAlsoFree: func(w *walker, e engine.EventInfo) bool { // OMs that are configured together start together, and elect om1.
			return w.setup.Is("peers", "config") && (e.Action == "start" && e.Component != "a" || e.Code == "el1" && w.cells()["a/term"] < "2")
		},
		respell: respellInstall,
		known: []knownDifference{{
			reason: "if the leader's log begins exactly at the next entry of om1, Ratis 3.2.1 cannot send that entry (RATIS-2487), and om1 stays behind. " +
				"In the model om1 catches up.",
			matches: func(d difference) bool {
				return d.setup.Is("purge", "min-commit") && d.action == "heal" && (d.key == "a/behind" || d.key == "a/writes")
			},
		}},
		real: "three OMs with Ratis 3.2.1, their bootstraps and their checkpoint downloads. The bug showed as in the report. " +
			"So did the write that hangs if the leader changes during an install.",
		hooks: "With the patch om1 caught up. It stayed behind with a null check, and if only om2 and om3 had the patch. " +
			"With the patch, too, a write hung after the leader had changed during an install.",
		mocked: "SCM. A partition is an exception in Ratis' calls, and each log segment has one entry.",
		notRun: "the two fixes that are not in the report, and Ratis master.",
	}
	return r.with(&suite{runs: installRuns}, &suite{runs: patchedInstallRuns, isPatched: true})
}

// ring has the events in which om1 starts, and the two others are bootstrapped.
const ring = "st1.bs2.bs3."

// behind returns the events in which an OM misses writes that the leader then purges.
func behind(leader, lagging string, writes int) string {
	return "ct" + lagging + strings.Repeat(".w"+leader, writes) + ".sn" + leader + ".hl" + lagging
}

// waitingCut plans a write after the leader has changed during an install, and another OM has crashed.
func waitingCut(s *suite, words string) run {
	return s.given("limit-waiting-cut", words+" cut=on crash=on", ring+behind("1", "3", 3)+".n1-3.in3.el2.cx1.w2")
}

func installRuns(s *suite, dice *rand.Rand) []run {
	all := append(s.presets(),
		s.given("rebootstrap-cut", "cut=on decommission=on", ring+"dc2.bs2.el2."+behind("2", "1", 3)+".n2-1.in1.rl1"),
		waitingCut(s, ""))
	return append(all, randomInstalls(s, dice, 3, "")...)
}

func patchedInstallRuns(s *suite, dice *rand.Rand) []run {
	all := append(s.presets(), waitingCut(s, "patched"),
		s.given("pending-write"+fixedSuffix, "patched cut=on crash=on", ring+"el2."+behind("2", "1", 5)+".n2-1.in1.cx3.w2.rl1"),
		s.varied("mixed", "patched", "b=shipped c=shipped", ""))
	return append(all, randomInstalls(s, dice, 3, "a=add-always|add-always|null-check b=add-always|shipped c=add-always|shipped")...)
}

// randomInstalls plans n runs in which some OM falls behind some leader, and draws the versions for each.
func randomInstalls(s *suite, dice *rand.Rand, n int, versions string) []run {
	var all []run
	for i := range n {
		oms := dice.Perm(3)
		leader, lagging := strconv.Itoa(oms[0]+1), strconv.Itoa(oms[1]+1)
		w := newWalker(s.report, s.setup("cut=on crash=on "+draw(dice, versions)))
		for code := range strings.SplitSeq(ring+"el"+leader+"."+behind(leader, lagging, 2+dice.IntN(3)), ".") {
			w.addIfPossible(code)
		}
		for range 12 {
			// A reload is a notification to Ozone, so those two are not tried out of turn.
			notify, install := "n"+leader+"-"+lagging, "in"+lagging
			if code := pick(dice, "w"+leader, notify, notify, install, install, "rl"+lagging); code == install {
				w.add(code)
			} else {
				w.addIfPossible(code)
			}
		}
		all = append(all, w.run(fmt.Sprint("random-", i+1)))
	}
	return all
}

// respellInstall reduces the indexes of each OM to what they say about its place beside the leader.
func respellInstall(c cells) {
	number := func(key string) int {
		n, _ := strconv.Atoi(c[key])
		return n
	}
	leader := "a/"
	for _, om := range []string{"b/", "c/"} {
		if c[om+"role"] == "LEADER" && (c[leader+"role"] != "LEADER" || number(om+"term") > number(leader+"term")) {
			leader = om
		}
	}
	for _, om := range []string{"a/", "b/", "c/"} {
		writes := 0
		for i := 1; i <= number(om+"applied"); i++ {
			if c[fmt.Sprint("log/", i)] == "write" {
				writes++
			}
		}
		c[om+"writes"] = strconv.Itoa(writes)
		c[om+"installing"] = fmt.Sprint(c[om+"install"] == "in-progress" || c[om+"install"] == "SNAPSHOT_UNAVAILABLE") // Ratis keeps its mark
		c[om+"behind"] = fmt.Sprint(number(om+"last") < number(leader+"last"))
		c[om+"needs-checkpoint"] = fmt.Sprint(number(om+"last") < number(leader+"purged"))
		c[om+"has-purged"] = fmt.Sprint(number(om+"purged") > 0)
	}
}
