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
	"interleave/scenarios/hdds17579"
)

func hdds17579Report() *report {
	const services, prefilled = "the driver starts no background service", "the driver cannot begin with writes in the log"
	const early = "with Ratis 3.2.1 the read must arrive before Ratis reaches the startup entry"
	r := &report{
		scenario: hdds17579.Scenario(), fixes: []string{"term-check", "term-check-laf-reject"},
		live: []string{"linearizable-laf", "report", "control", "patched"},
		undriven: map[string]string{
			"admission-layout": "the driver creates no bucket twice", "admission-layout-no-backlog": "the driver creates no bucket twice",
			"service": services, "service-no-backlog": services, "bound": prefilled,
			"surviving-run": services, "surviving-run-no-backlog": services, "limit-terms": "the driver has no partition, so an old leader learns of the new term",
		},
		standIns:   []standIn{{"limit", "limit-early", early}, {"linearizable-laf", "laf-early", early}},
		mustRead:   []string{"client/answer/w1", "client/write/1", "om2/status", "om2/applied", "om2/ratis-applied", "om2/queued"},
		free:       []string{"replicate", "learn", "serve"},
		isAlsoFree: func(w *walker, e engine.EventInfo) bool { return e.Action == "elect" && w.setup.Is("oms", "1") },
		mayTry:     mayTryRead, inputs: readInputs, respell: respellRead,
		known: []knownDifference{{
			reason: "Ratis refuses to hand the lead over from a leader that is not ready. The model allows it, as an election would.",
			matches: func(d difference) bool {
				return d.action == "elect" && d.key == happens && d.run.name == "transfer-before-ready"
			},
		}},
		real: "one or three OMs with Ratis 3.2.1, and the client's calls. The bug showed as in the report.",
		hooks: "With the patch the new leader was not ready until it had flushed the earlier writes. A read still missed a write under the local lease, " +
			"on a follower, and with the hint allow-follower on the new leader. The follow-up that refuses this hint closed the last case.",
		mocked: "SCM. A new leader gets the lead by a transfer, and a crash is a stop without a snapshot.",
		notRun: "the other fixes, partitions, background services, and the report's newer Ratis 3.3.1. " +
			"Linearizable reads were compared with the model's choice for Ratis 3.2.1, in which a read on the new leader can time out instead.",
	}
	const release = "om*-queue=edge"
	return r.with(&suite{runs: readRuns, release: release}, &suite{runs: patchedReadRuns, release: release, isPatched: true})
}

// Parts of runs.
const (
	ack    = "w1.c1.h1.a1."         // a write is acknowledged
	window = ack + "el2.c2.h2.cf2." // om2 leads, and has not applied it
	// An allow-follower read gets its index before Ratis reaches the startup entry.
	earlyRead = ack + "el2.c2.h2.rd2-f.ix2.cf2"
)

// modes returns a read of each kind at an OM.
func modes(om string) string { return strings.ReplaceAll("rdX-n.rdX-d.rdX-l.rdX-f.rdX-s.", "X", om) }

func readRuns(s *suite, dice *rand.Rand) []run {
	const lin = "shipped-lin"
	routes := ack + modes("1") + modes("2") + "el2." + modes("1") + modes("2") + "c2.h2.cf2." + modes("2") + "a2.rd2-d"
	all := append(s.presets(),
		s.given("routes", "reads=any before=1", routes),
		s.given("routes-lease", "reads=any before=1 lease=on", routes),
		s.given("lease-before-ready", "lease=on reads=local-lease", ack+"el2.rd2-s"),
		s.given("locks", "stall=on", ack+"st1-1.rd1-d.st1-2.rd1-d.rl1-1.rd1-d.rl1-2.rd1-d"),
		s.given("transfer-before-ready", "terms=3", "el2.el1"),
		s.given("read-then-drain", lin, window+"rd2-l.ix2.a2.s2.f2.to2"),
		s.given("laf-early", lin, earlyRead),
		s.given("read-before-ready", lin, ack+"el2.rd2-f.ix2.to2.c2.h2.cf2"),
		s.given("skip", "shipped-skip", window+"rd2-f"),
		s.given("single", "shipped-restart option=linearizable reads=allow-follower", "w1.c1.h1.a1.cx1.rs1.rd1-f.ix1"))
	return byServers(s, slices.Concat(all, randomReads(s, dice, "", lin)))
}

func patchedReadRuns(s *suite, dice *rand.Rand) []run {
	const lin = "term-check-lin"
	all := append(s.presets(),
		s.fixed("report", ".s2.f2.rd2-d"), s.fixed("minimal", ".a2.s2.f2.rd2-d"), s.fixed("admission", ".a2.s2.f2.w2"),
		s.varied("patched-om1", "report", "om1=term-check", ""), s.varied("patched-om2", "patched", "om1=shipped", ""),
		s.given("routes", "patched reads=any before=1", window+modes("2")+"a2."+modes("2")+"s2.f2.rd2-d"),
		s.given("routes-lease", "patched reads=any before=1 lease=on", window+modes("2")+"a2.s2.f2.rd2-d"),
		s.given("skip", "term-check-skip", window+"rd2-f.ix2"),
		s.given("limit-early", lin, earlyRead),
		s.given("laf-reject", "term-check-laf-reject-lin", window+"rd2-f.a2.rd2-f.s2.f2.rd2-f.ix2"))
	return byServers(s, slices.Concat(all, randomReads(s, dice, "om1=term-check|term-check|shipped om2=term-check", lin)))
}

// randomReads plans runs with drawn versions, and some in a setup with linearizable reads.
func randomReads(s *suite, dice *rand.Rand, versions, linearizable string) []run {
	weights := map[string]float64{"write": 1, "commit": 1, "hand": 1, "conf": 1, "apply": 0.7, "swap": 0.7, "flush": 0.7, "elect": 0.3, "read": 0.5, "index": 1, "timeout": 0.2}
	var all []run
	for i := range 12 {
		words := draw(dice, versions+" reads=any first=full terms=2|3 lease=on|off")
		if i >= 7 {
			words = linearizable + " reads=any after=1"
		}
		all = append(all, s.random(fmt.Sprint("random-", i+1), words, 32, dice, weights))
	}
	return all
}

// byServers sorts runs by the settings of their servers, because runs with the same share a ring.
func byServers(s *suite, all []run) []run {
	servers := func(n run) string {
		u := s.setup(n.setup)
		return u.Get("oms") + u.Get("permits") + u.Get("option")
	}
	slices.SortStableFunc(all, func(a, b run) int { return strings.Compare(servers(b), servers(a)) })
	return all
}

// mayTryRead leaves out the elections that a transfer cannot stand for, and those refusals which are only bounds of the model.
func mayTryRead(w *walker, c engine.Choice) bool {
	switch action := c.Event.Action; {
	case action == "elect":
		return c.Reason == "" && !strings.Contains(c.Event.Code, "-") && slices.Contains(slices.Collect(maps.Values(w.cells())), "LEADER_AND_READY")
	case action == "timeout": // Only the timer of Ratis' queue is driven.
		return c.Reason == "" && readIndex.MatchString(w.cells()["client/read"])
	case c.Reason == "":
		return true
	case action == "hand": // Without a permit the updater would pass the gate, and wait behind it.
		return w.cells()[c.Event.Component+"/permits"] != "0"
	default:
		return slices.Contains([]string{"commit", "conf", "apply", "swap", "flush"}, action)
	}
}

// readInputs returns the number of keys, and for each OM which of its threads have events.
func readInputs(u engine.Setup) map[string]string {
	start := newWalker(nil, u).cells()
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

// respellRead reduces the apply queue to its length and a write to its kind. Of an OM that only votes, it keeps the role and the log.
func respellRead(c cells) {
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
		c[om+"last"], c[om+"read-index"] = strconv.Itoa(last), unknown
		c[om+"queued"] = strconv.Itoa(len(strings.Fields(strings.TrimPrefix(c[om+"execution-queue"], "empty"))))
		if c[om+"permits"] == "-" {
			c[om+"permits"] = unknown
		}
		if c[om+"leader"] == "" {
			c[om+"leader"] = unknown
		}
		if c[om+"commit"] != "" {
			continue
		}
		for _, key := range strings.Fields("status commit ratis-applied start-index applied flushed queued permits buffer/current buffer/ready") {
			c[om+key] = unknown
		}
		for w := 1; c[fmt.Sprint("client/answer/w", w)] != ""; w++ {
			c[fmt.Sprint(om, "key/w", w)], c[fmt.Sprint(om, "key-cache/w", w)] = unknown, unknown
		}
	}
	if found := readIndex.FindStringSubmatch(c["client/read"]); found != nil {
		c[found[1]+"/read-index"] = found[2]
	}
}
