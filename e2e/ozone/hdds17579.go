package main

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/report/conformance"
	"interleave/scenarios/hdds17579"
)

func hdds17579Report() *report {
	const services, prefilled = "the driver starts no background service", "the driver cannot begin with writes in the log"
	const early = "with Ratis 3.2.1 the read must arrive before Ratis reaches the startup entry"
	r := &report{
		scenario: hdds17579.Scenario(), fixes: []string{"term-check", "term-check-laf-reject"},
		defaultLiveRuns: []string{"linearizable-laf", "report", "control", "patched"},
		skippedPresets: map[string]string{
			"admission-layout": "the driver creates no bucket twice", "admission-layout-no-backlog": "the driver creates no bucket twice",
			"lesson":                   "it is the run minimal, with om3 kept up to date",
			"service":                  services,
			"service-no-backlog":       services,
			"bound":                    prefilled,
			"surviving-run":            services,
			"surviving-run-no-backlog": services,
			"limit-election":           "a single OM elects itself as it starts, before the driver can send a read",
			"limit-terms":              "the driver has no partition, so an old leader learns of the new term",
		},
		standIns:         []standIn{{"limit", "limit-early", early}, {"linearizable-laf", "laf-early", early}},
		mustRead:         []string{"client/answer/w1", "client/write/1", "om2/status", "om2/applied", "om2/ratis-applied", "om2/queued"},
		automaticActions: []string{"replicate", "learn", "serve"},
		isAlsoAutomatic:  func(w *walker, e engine.EventInfo) bool { return e.Action == "elect" && w.setup.Is("oms", "1") },
		mayTry:           mayTryReadEvent, driverInputs: readDriverInputs, normalizeCells: normalizeReadCells,
		known: []knownDifference{{
			reason: "Ratis refuses to hand the lead over from a leader that is not ready. The model allows it, as an election would.",
			matches: func(d difference) bool {
				return d.action == "elect" && d.key == canHappenKey && d.run.name == "transfer-before-ready"
			},
		}, {
			reason: "on master, a follower refuses a local-lease read with OMLocalLeaseReadException (HDDS-17548). " +
				"The model says OMNotLeaderException, as the ticket's commit and release 2.2.0 do.",
			isOnlyOnMaster: true,
			matches: func(d difference) bool {
				return d.ozone == "OMLocalLeaseReadException" && d.model == "OMNotLeaderException"
			},
			isTemporary: func(difference) bool { return true },
		}, {
			reason: "with pull request 12421 and the lease on, a ready leader answers a read without a hint at once, even if reads go through Ratis. " +
				"In the model that read goes through Ratis.",
			isOnlyOnMaster: true,
			matches: func(d difference) bool {
				isAnsweredEarly := strings.HasPrefix(d.key, "client/answer/") && d.model == "-"
				return isAnsweredEarly && d.run.name == "no-hint-ready" && d.setup.Is("om1", "term-check-lease-fix")
			},
		}},
		real: "one or three OMs. Each had its Ratis server. The bug showed as in the ticket, on master without the fix and on 2.2.0. " +
			"On master without the fix, a leader-only read was stale too. That needs a newer Ratis than 2.2.0 has.",
		fixed: "on master, the real code of the merged fix, of pull request 12421 and of RATIS-2872. On 2.2.0, " + aboutHooks +
			"With the merged fix, the new leader was not ready until it had flushed the earlier writes. A read still missed a write under the local lease, " +
			"on a follower, and with the hint allow-follower on the new leader. Pull request 12421 closed the first case on a leader, and RATIS-2872 closed the other two in a ring of three. " +
			"Only the hooks ran with mixed versions, and with the follow-up that refuses the hint allow-follower, which closed the last case.",
		mocked: "SCM and Ratis's timers. Leadership transfers simulate elections; stopping without a Ratis snapshot simulates crashes.",
		notRun: "the other fixes, two follow-ups together, partitions and background services. " +
			"On 2.2.0, linearizable reads were compared with the model's choice for Ratis 3.2.1, in which a read on the new leader can wait until the driver fires its timeout.",
	}
	const release = "om*-queue=edge"
	revert := conformance.Change{Kind: conformance.Revert, ID: "HDDS-17579"}
	leaseFix := conformance.Change{Kind: conformance.PullRequest, ID: "12421"}
	inOrder := conformance.Change{Kind: conformance.RatisCommit, ID: "RATIS-2872"}
	return r.withSuites(
		&suite{planRuns: planReadRuns, code: onMaster, change: revert},
		&suite{planRuns: planPatchedReadRuns, code: onMaster, isPatched: true, realFix: "term-check"},
		&suite{planRuns: planPatchedReadRuns, code: onMaster, isPatched: true, realFix: "term-check-lease-fix", followUp: "lease-fix", change: leaseFix},
		&suite{planRuns: planPatchedReadRuns, code: onMaster, isPatched: true, realFix: "term-check-in-order", followUp: "in-order", change: inOrder},
		&suite{planRuns: planReadRuns, choices: release},
		&suite{planRuns: planPatchedReadRuns, choices: release, isPatched: true},
	)
}

// These are sequences of events that several runs share.
const (
	ackedWriteEvents    = "w1.c1.h1.a1."                      // a write is acknowledged
	newLeaderLagsEvents = ackedWriteEvents + "el2.c2.h2.cf2." // om2 leads, and has not applied it
	// An allow-follower read gets its index before Ratis reaches the startup entry.
	earlyReadEvents = ackedWriteEvents + "el2.c2.h2.rd2-f.ix2.cf2"
)

// readEventsInAllModes returns the events of one read in each consistency mode at an OM.
func readEventsInAllModes(om string) string {
	return strings.ReplaceAll("rdX-n.rdX-d.rdX-l.rdX-f.rdX-s.", "X", om)
}

// planReadRuns plans the presets of HDDS-17579, handwritten runs and random runs, without a fix.
func planReadRuns(s *suite, dice *rand.Rand) []run {
	const lin = "shipped-lin"
	readOM1, readOM2 := readEventsInAllModes("1"), readEventsInAllModes("2")
	routes := ackedWriteEvents + readOM1 + readOM2 + "el2." + readOM1 + readOM2 + "c2.h2.cf2." + readOM2 + "a2.rd2-d"
	all := append(s.planPresets(),
		s.planEvents("routes", "reads=any before=1", routes),
		s.planEvents("routes-lease", "reads=any before=1 lease=on", routes),
		s.planEvents("lease-before-ready", "lease=on reads=local-lease", ackedWriteEvents+"el2.rd2-s"),
		s.planEvents("locks", "stall=on", ackedWriteEvents+"st1-1.rd1-d.st1-2.rd1-d.rl1-1.rd1-d.rl1-2.rd1-d"),
		s.planEvents("transfer-before-ready", "terms=3", "el2.el1"),
		s.planEvents("read-then-drain", lin, newLeaderLagsEvents+"rd2-l.ix2.a2.s2.f2.to2"),
		s.planEvents("laf-early", lin, earlyReadEvents),
		s.planEvents("read-before-ready", lin, ackedWriteEvents+"el2.rd2-f.ix2.to2.c2.h2.cf2"),
		s.planEvents("skip", "shipped-skip", newLeaderLagsEvents+"rd2-f"),
		s.planEvents("single", "shipped-restart option=linearizable reads=allow-follower", "w1.c1.h1.a1.cx1.rs1.rd1-f.ix1"))
	return sortByServerSettings(s, slices.Concat(all, planRandomReadRuns(s, dice, "", lin)))
}

func planPatchedReadRuns(s *suite, dice *rand.Rand) []run {
	const lin = "term-check-lin"
	readOM2 := readEventsInAllModes("2")
	all := append(s.planPresets(),
		s.planPatchedPreset("report", ".s2.f2.rd2-d"),
		s.planPatchedPreset("minimal", ".a2.s2.f2.rd2-d"),
		s.planPatchedPreset("admission", ".a2.s2.f2.w2"),
		s.planEvents("routes", "patched reads=any before=1", newLeaderLagsEvents+readOM2+"a2."+readOM2+"s2.f2.rd2-d"),
		s.planEvents("routes-lease", "patched reads=any before=1 lease=on", newLeaderLagsEvents+readOM2+"a2.s2.f2.rd2-d"),
		s.planEvents("skip", "term-check-skip", newLeaderLagsEvents+"rd2-f.ix2"),
		s.planEvents("limit-early", lin, earlyReadEvents))
	if s.realFix == "" { // Only hooks can mix versions, or refuse allow-follower reads.
		all = append(all,
			s.planPresetVariant("patched-om1", "report", "om1=term-check", ""),
			s.planPresetVariant("patched-om2", "patched", "om1=shipped", ""),
			s.planEvents("laf-reject", "term-check-laf-reject-lin", newLeaderLagsEvents+"rd2-f.a2.rd2-f.s2.f2.rd2-f.ix2"))
	} else { // These go on until the write is applied, which is when a follow-up lets the read find it.
		const catchUp = ".c2.h2.cf2.a2.s2.f2"
		all = append(all,
			s.planPatchedPreset("linearizable", ".a2.s2.f2.rd2-l.ix2"),
			s.planPresetVariant("limit-applied", "limit", "", ".a2"),
			s.planPresetVariant("limit-follower-applied", "limit-follower", "", ".a3"),
			s.planPresetVariant("limit-lease-retried", "limit-lease", "", catchUp+".rd2-s"),
			s.planPresetVariant("limit-no-hint-retried", "limit-no-hint", "", catchUp+".rd2-n"),
			s.planEvents("no-hint-ready", lin+" lease=on reads=no-hint", ackedWriteEvents+"rd1-n"))
	}
	return sortByServerSettings(s, slices.Concat(all, planRandomReadRuns(s, dice, "om1=term-check|term-check|shipped om2=term-check", lin)))
}

// planRandomReadRuns plans random runs. Some choose their versions at random from versions. The others use
// the setup whose name is given in linearizable.
func planRandomReadRuns(s *suite, dice *rand.Rand, versions, linearizable string) []run {
	weights := map[string]float64{
		"write":   1,
		"commit":  1,
		"hand":    1,
		"conf":    1,
		"apply":   0.7,
		"swap":    0.7,
		"flush":   0.7,
		"elect":   0.3,
		"read":    0.5,
		"index":   1,
		"timeout": 0.2,
	}
	var all []run
	for i := range 12 {
		words := drawRandomSetup(dice, versions+" reads=any first=full terms=2|3 lease=on|off")
		if i >= 7 {
			words = linearizable + " reads=any after=1"
		}
		all = append(all, s.planRandomRun(fmt.Sprint("random-", i+1), words, 32, dice, weights))
	}
	return all
}

// sortByServerSettings sorts runs by the settings of their servers, because consecutive runs with
// equal settings reuse the running OMs.
func sortByServerSettings(s *suite, all []run) []run {
	servers := func(n run) string {
		u := s.mustParseSetup(n.setup)
		return u.Get("oms") + u.Get("permits") + u.Get("option")
	}
	slices.SortStableFunc(all, func(a, b run) int { return strings.Compare(servers(b), servers(a)) })
	return all
}

// mayTryReadEvent reports whether a random run of HDDS-17579 may try an event. It excludes
// elections that a leadership transfer cannot imitate, and events that only a bound of the model
// refuses.
func mayTryReadEvent(w *walker, c engine.CandidateEvent) bool {
	switch action := c.Event.Action; {
	case action == "elect":
		if c.Reason != "" || strings.Contains(c.Event.Code, "-") {
			return false
		}
		return slices.Contains(slices.Collect(maps.Values(w.modelCells())), "LEADER_AND_READY")
	case action == "timeout": // Only the timer of Ratis' queue is driven.
		return c.Reason == "" && readIndex.MatchString(w.modelCells()["client/read"])
	case c.Reason == "":
		return true
	case action == "hand": // Without a permit the updater would pass the gate, and wait behind it.
		return w.modelCells()[c.Event.Component+"/permits"] != "0"
	default:
		return slices.Contains([]string{"commit", "conf", "apply", "swap", "flush"}, action)
	}
}

// readDriverInputs returns the number of keys, and for each OM which of its threads have events.
func readDriverInputs(u engine.Setup) map[string]string {
	start := newWalker(nil, u).modelCells()
	keys := 0
	for start[fmt.Sprint("client/answer/w", keys+1)] != "" {
		keys++
	}
	inputs := map[string]string{"keys": strconv.Itoa(keys)}
	m := u.Machine()
	for _, om := range []string{"om1", "om2", "om3"} {
		inputs[om+"-pace"] = "free"
		for _, pace := range [][2]string{{"apply:", "short"}, {"flush:", "full"}} {
			if i, _ := m.Find(pace[0] + om); m.Events()[i].Absent == "" {
				inputs[om+"-pace"] = pace[1]
			}
		}
	}
	return inputs
}

var (
	readIndex   = regexp.MustCompile(`at (om\d), read index (\d+)$`)
	writeNumber = regexp.MustCompile(`w\d+`)
)

// normalizeReadCells converts the model's cells to the form that the driver reports. For example, it adds the
// length of the apply queue, and shortens a log entry such as "w1" to "w". For an OM that only votes, the
// role and the log are compared, but not what it has committed, applied or flushed.
func normalizeReadCells(c cells) {
	for key, value := range c {
		if value == "no answer" {
			c[key] = "OMNotLeaderException"
		} else if strings.Contains(key, "/log/") {
			c[key] = writeNumber.ReplaceAllString(value, "w")
		}
	}
	for _, om := range []string{"om1/", "om2/", "om3/"} {
		last := 0
		for len(c[fmt.Sprint(om, "log/", last+1)]) > 1 {
			last++
		}
		c[om+"last"] = strconv.Itoa(last)
		c[om+"read-index"] = unknownValue
		c[om+"queued"] = strconv.Itoa(len(strings.Fields(strings.TrimPrefix(c[om+"execution-queue"], "empty"))))
		if c[om+"permits"] == "-" {
			c[om+"permits"] = unknownValue
		}
		if c[om+"leader"] == "" {
			c[om+"leader"] = unknownValue
		}
		if c[om+"commit"] != "" {
			continue
		}
		for _, key := range strings.Fields("status commit ratis-applied start-index applied flushed queued permits buffer/current buffer/ready") {
			c[om+key] = unknownValue
		}
		for w := 1; c[fmt.Sprint("client/answer/w", w)] != ""; w++ {
			c[fmt.Sprint(om, "key/w", w)] = unknownValue
			c[fmt.Sprint(om, "key-cache/w", w)] = unknownValue
		}
	}
	if found := readIndex.FindStringSubmatch(c["client/read"]); found != nil {
		c[found[1]+"/read-index"] = found[2]
	}
}
