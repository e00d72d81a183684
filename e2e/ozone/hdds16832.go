package main

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/report/conformance"
	"interleave/scenarios/hdds16832"
)

func hdds16832Report() *report {
	r := &report{
		scenario: hdds16832.Scenario(), startsServers: true,
		fixes: []string{"add-always", "null-check"}, defaultLiveRuns: []string{"report", "patched"},
		skippedPresets: map[string]string{
			"report-scale":    "at that scale every OM takes snapshots by itself",
			"rebootstrap":     "om1 lags without a partition; the run rebootstrap-cut has one",
			"limit-waiting":   "om3 lags without a partition; the run limit-waiting-timed has one",
			"limit-already":   "it needs Ratis 3.3.0",
			"limit-bootstrap": "the driver runs a bootstrap to its end, so nothing can overlap it",
		},
		standIns: []standIn{
			{"rebootstrap", "rebootstrap-cut", "om1 lags because of a partition"},
			{"limit-waiting", "limit-waiting" + timedSuffix, "om3 lags because of a partition"},
		},
		mustRead:         []string{"a/peers", "a/provider", "a/behind", "a/installing", "a/needs-checkpoint", "b/writes"},
		automaticActions: []string{"replicate", "commit", "learn", "conf", "apply", "install-failed"},
		isAlsoAutomatic: func(w *walker, e engine.EventInfo) bool { // OMs that are configured together start together, and elect om1.
			if !w.setup.Is("peers", "config") {
				return false
			}
			if e.Action == "start" && e.Component != "a" {
				return true
			}
			return e.Code == "el1" && w.modelCells()["a/term"] < "2"
		},
		normalizeCells: normalizeInstallCells,
		known: []knownDifference{{
			reason: "on 2.2.0, the leader's log begins exactly at the next entry of om1. Ratis 3.2.1 does not send that entry (RATIS-2487), and om1 stays behind. " +
				"In the model om1 catches up.",
			matches: func(d difference) bool {
				showsLag := d.key == "a/behind" || d.key == "a/writes"
				return d.setup.Is("ratis", "3-2-1") && d.setup.Is("purge", "min-commit") && d.action == "heal" && showsLag
			},
		}},
		real: "three OMs with their Ratis servers, their bootstraps and their checkpoint downloads. The bug showed as in the ticket, on master and on 2.2.0. " +
			"With Ratis 3.3.1 it also showed if the purge waits for all OMs. " +
			"After a leader change during an install, and with the old leader stopped, no write succeeded. In the model the new leader then purges its log, and writes resume. Ozone did not purge its log.",
		fixed: "on master, the real code of pull request 12383. On 2.2.0, " + aboutHooks +
			"With either, om1 caught up. With the hooks, it stayed behind with a null check, and if only om2 and om3 had the patch. " +
			"With the patch, too, no write succeeded after the leader had changed during an install.",
		mocked: "SCM, and partitions (exceptions in Ratis calls). Leadership is transferred, and log segments hold one entry. The timed runs have Ozone's default timeouts; other runs have none.",
		notRun: "the two fixes that are not in the ticket, and Ratis 3.3.0. Ratis notifies each new OM to install a checkpoint, and the driver skips that install.",
	}
	const ratis = "ratis=3-3-1"
	pullRequest := conformance.Change{Kind: conformance.PullRequest, ID: "12383"}
	return r.withSuites(
		&suite{planRuns: planInstallRuns, code: onMaster, choices: ratis},
		&suite{planRuns: planPatchedInstallRuns, code: onMaster, choices: ratis, isPatched: true, change: pullRequest, realFix: "add-always"},
		&suite{planRuns: planInstallRuns},
		&suite{planRuns: planPatchedInstallRuns, isPatched: true},
	)
}

// startRingEvents starts om1, and bootstraps the two other OMs.
const startRingEvents = "st1.bs2.bs3."

// fallBehindEvents returns the events in which an OM misses writes that the leader then purges.
func fallBehindEvents(leader, lagging string, writes int) string {
	return "ct" + lagging + strings.Repeat(".w"+leader, writes) + ".sn" + leader + ".hl" + lagging
}

// planLeaderChangeDuringInstall plans two runs in which the leader changes, the old leader crashes, and a
// client writes. The first run is the control: a checkpoint install ends before the leader changes. In the
// second run, the leader changes during the install.
func planLeaderChangeDuringInstall(s *suite, words string) []run {
	words += " cut=on crash=on"
	install := startRingEvents + fallBehindEvents("1", "3", 3) + ".n1-3.in3"
	return []run{
		s.planEvents("limit-waiting-control"+timedSuffix, words, install+".rl3.el2.cx1.w2"),
		s.planEvents("limit-waiting"+timedSuffix, words, install+".el2.cx1.w2"),
	}
}

// planPurgeToNextEntry plans a run in which the leader's log begins exactly at the next entry of om1.
// Ratis 3.3.1 notifies om1 (RATIS-2487), where the model with Ratis 3.2.1 sends the entry.
func planPurgeToNextEntry(s *suite) run {
	w := newWalker(s.report, s.mustParseSetup("purge=min-commit cut=on"))
	for code := range strings.SplitSeq(startRingEvents+"el2."+fallBehindEvents("2", "1", 5)+".n2-1.in1.rl1", ".") {
		w.planStepIfPossible(code)
	}
	return w.plannedRun("purge-to-next")
}

// planPurgeToCheckpoint plans a run in which om3 installs a checkpoint, and the leader later purges its log up to
// that checkpoint. Ratis 3.3.1 sends the next entry (RATIS-2500), where 3.3.0 would notify om3 forever.
func planPurgeToCheckpoint(s *suite) run {
	fallBehind := fallBehindEvents("1", "3", 3)
	return s.planEvents("purge-to-checkpoint", "purge=min-commit cut=on", startRingEvents+fallBehind+".n1-3.in3.rl3."+fallBehind)
}

// planInstallRuns plans the presets of HDDS-16832, their stand-ins and random runs, without a fix.
func planInstallRuns(s *suite, dice *rand.Rand) []run {
	all := append(s.planPresets(),
		s.planEvents("rebootstrap-cut", "cut=on decommission=on", startRingEvents+"dc2.bs2.el2."+fallBehindEvents("2", "1", 3)+".n2-1.in1.rl1"),
		s.planEvents("pending-write"+timedSuffix, "cut=on crash=on", startRingEvents+"el2."+fallBehindEvents("2", "1", 5)+".n2-1.in1.cx3.w2"))
	if s.code == onMaster {
		all = append(all, planPurgeToNextEntry(s))
	}
	all = append(all, planLeaderChangeDuringInstall(s, "")...)
	return append(all, planRandomInstallRuns(s, dice, 3, "")...)
}

func planPatchedInstallRuns(s *suite, dice *rand.Rand) []run {
	pendingWrite := startRingEvents + "el2." + fallBehindEvents("2", "1", 5) + ".n2-1.in1.cx3.w2.rl1"
	all := append(s.planPresets(), s.planEvents("pending-write"+fixedSuffix, "patched cut=on crash=on", pendingWrite))
	if s.realFix == "" {
		all = append(all, s.planPresetVariant("mixed", "patched", "b=shipped c=shipped", ""))
	} else {
		all = append(all, planPurgeToNextEntry(s), planPurgeToCheckpoint(s))
	}
	all = append(all, planLeaderChangeDuringInstall(s, "patched")...)
	return append(all, planRandomInstallRuns(s, dice, 3, "a=add-always|add-always|null-check b=add-always|shipped c=add-always|shipped")...)
}

// planRandomInstallRuns plans n runs in which a random OM falls behind a random leader. For each run it
// chooses the OMs' versions at random from versions, written as key=a|b.
func planRandomInstallRuns(s *suite, dice *rand.Rand, n int, versions string) []run {
	var all []run
	for i := range n {
		oms := dice.Perm(3)
		leader := strconv.Itoa(oms[0] + 1)
		lagging := strconv.Itoa(oms[1] + 1)
		w := newWalker(s.report, s.mustParseSetup("cut=on crash=on "+drawRandomSetup(dice, versions)))
		for code := range strings.SplitSeq(startRingEvents+"el"+leader+"."+fallBehindEvents(leader, lagging, 2+dice.IntN(3)), ".") {
			w.planStepIfPossible(code)
		}
		for range 12 {
			// Only the install is tried when the model refuses it. The driver performs a reload by sending a
			// notification, so Ozone cannot tell those two events apart.
			notify := "n" + leader + "-" + lagging
			install := "in" + lagging
			if code := pickRandom(dice, "w"+leader, notify, notify, install, install, "rl"+lagging); code == install {
				w.planStep(code)
			} else {
				w.planStepIfPossible(code)
			}
		}
		all = append(all, w.plannedRun(fmt.Sprint("random-", i+1)))
	}
	return all
}

// normalizeInstallCells derives from each OM's log indexes the values that the driver reports, such
// as whether the OM is behind the leader.
func normalizeInstallCells(c cells) {
	number := func(key string) int {
		n, _ := strconv.Atoi(c[key])
		return n
	}
	for _, key := range []string{"seconds-unanswered", "seconds-retried", "errors"} { // The model has no clock.
		c["client/"+key] = unknownValue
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
