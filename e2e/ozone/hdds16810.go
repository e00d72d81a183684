package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/scenarios/hdds16810"
)

func hdds16810Report() *report {
	const scm = "the driver has no SCM and no d4"
	r := &report{
		scenario: hdds16810.Scenario(), fixes: []string{"cap", "cap-never"}, defaultLiveRuns: []string{"report", "patched", "patched-complete"},
		skippedPresets: map[string]string{
			"closed": scm, "over-claim": scm, "over-claim-adopt": "no hook has the rule of HDDS-16011",
			"converges": "it ran only in the model", "patched-b-answered": "it ran only in the model",
		},
		isAlsoAutomatic: func(w *walker, e engine.EventInfo) bool { // The release has no such step, so it is left out of presets.
			return e.Action == "raise" && w.setup.Is("d1", "release")
		},
		mayTry: func(_ *walker, c engine.CandidateEvent) bool {
			return c.Reason == "" || slices.Contains([]string{"fetch", "repair", "raise", "write-tree"}, c.Event.Action)
		},
		mustRead: []string{"d3/container/bcsid", "d3/block/b1", "d3/chunk/b1c1", "d3/tree/b1c1", "client/read/d3/b1"},
		known:    knownReconcileDifferences(),
		real: "three replicas on disk, with their reconciliation and their scanner. On master the bug showed as in the ticket. " +
			"Release 2.2.0 lacks HDDS-15542, and was compared with the model's version for it. There a datanode also raised its BCSID too far, and a block that lacks a chunk passed the BCSID checks.",
		fixed: aboutHooks + "They ran on master. The cap prevented the bug, and its known limitations showed. " +
			"Even with the cap, a replica claims BCSID 4 without a chunk if the Merkle tree of its peer omits that chunk or its block.",
		mocked: "the network and the scanner's thread. There is no SCM and no client.",
		notRun: "the rule of HDDS-16011, a fourth datanode, and what SCM does.",
	}
	return r.withSuites(
		&suite{planRuns: planReconcileRuns, code: onMaster},
		&suite{planRuns: planPatchedReconcileRuns, code: onMaster, isPatched: true},
		&suite{planRuns: planReconcileRuns, choices: "d*=release"},
	)
}

// planReconcileRuns plans the presets of HDDS-16810, handwritten runs and random runs, without a
// fix.
func planReconcileRuns(s *suite, dice *rand.Rand) []run {
	const faults = "d1-start=4 damage=on"
	all := append(s.planPresets(),
		s.planEvents("cut-file", faults, "dm1-00-m.st2-1-3.f2-1.rp2-1-0"),
		s.planEvents("write-beyond-end", faults+" d2-start=3", "dm2-1-d.st2-1-3.f2-1.rp2-1-1.wt2.f2-3.sc2"),
		s.planEvents("scan-after-failure", faults+" grain=round failures=1", "dm1-01-x.fr1-2-i"),
		s.planEvents("chunk-listed-late", "grain=chunk", "st2-1-3.f2-1.rc2-1-00.pb2-1-0"),
		s.planEvents("old-tree-written", faults+" scanner=on", "st1-2-3.dm1-01-x.sc1.f1-2"),
		s.planEvents("peer-scans", faults, "dm1-0-d.st2-1-3.f2-1.rp2-1-0"))
	return append(all, planRandomReconcileRuns(s, dice, 40, "scanner=off|off|on damage=off|on")...)
}

func planPatchedReconcileRuns(s *suite, dice *rand.Rand) []run {
	const others = "shipped|cap|cap|cap|cap|cap-never"
	all := append(s.planPresets(), s.planPatchedPreset("b-min", ""),
		s.planEvents("chunk-listed-to-peer", "patched d1-start=4 d2-start=2 d3-start=3 grain=chunk",
			"st2-3-1.f2-3.st3-1-2.f3-1.rc3-1-11.rc2-3-10.pb2-3-1"))
	settings := "scanner=off|off|off|on damage=off|off|on d1=" + others + " d2=" + others + " d3=cap|cap|cap|cap-never"
	return append(all, planRandomReconcileRuns(s, dice, 60, settings)...)
}

// planRandomReconcileRuns plans n random runs. more lists further settings to choose at random for each run,
// written as key=a|b.
func planRandomReconcileRuns(s *suite, dice *rand.Rand, n int, more string) []run {
	const starts = "0|0|1|2|3|4|b1-only"
	weights := map[string]float64{
		"start":      2,
		"fetch":      4,
		"repair":     4,
		"read-chunk": 4,
		"put-block":  4,
		"write-tree": 3,
		"round":      3,
		"scan":       1,
		"fail-rpc":   1,
		"damage":     0.5,
	}
	if s.code == onMaster {
		weights["raise"] = 3
	}
	var all []run
	for i := range n {
		words := drawRandomSetup(dice, "layout=standard|standard|standard|suite d1-start=corrupt-b0c1|corrupt-b0c0|corrupt-b1c0|corrupt-b1c1|missing-b0c1|gone-b0|4|4|4|2|b1-only "+
			"d2-start="+starts+" d3-start="+starts+" commands=1|2|3 failures=0|1|2|2 grain=fine|fine|fine|chunk|round "+more)
		steps := 36
		if strings.Contains(words, "grain=round") {
			steps = 10
		}
		all = append(all, s.planRandomRun(fmt.Sprint("random-", i+1), words, steps, dice, weights))
	}
	return all
}

func knownReconcileDifferences() []knownDifference {
	return []knownDifference{{
		reason: "Ozone lists a pulled chunk only when it stores the metadata of its block. If each chunk is a step, the model lists it at once, also to a peer that asks in between.",
		// The difference lasts if a scan in between has built another tree, or if a peer has used the early answer.
		isTemporary: func(d difference) bool {
			return !strings.Contains(d.key, "/tree/") && !repairBeganBeforePeerStored(d)
		},
		matches: func(d difference) bool {
			cell := chunkCell.FindStringSubmatch(d.key)
			return cell != nil && hasChunkWithoutMetadata(d.run, cell[1], cell[2]) || repairBeganBeforePeerStored(d)
		},
	}, {
		reason: "a round with nothing to pull writes the Merkle tree from the start of its task over that of a later scan. In the model it writes nothing.",
		matches: func(d difference) bool {
			code := d.run.steps[len(d.run.steps)-1].codes[0]
			return d.action == "fetch" && strings.HasPrefix(d.key, "d"+code[1:2]+"/tree/") && hasScannedSinceTaskBegan(d.run, code[1:2])
		},
	}, {
		reason: "a peer that cannot read a chunk which it is asked for schedules a scan of its own. In the model it does not.",
		matches: func(d difference) bool {
			code := d.run.steps[len(d.run.steps)-1].codes[0]
			return d.setup.Is("damage", "on") && d.ozone == "due" && len(code) > 4 && d.key == "d"+code[4:5]+"/scan"
		},
	}}
}

// chunkCell matches the keys of the cells that depend on the metadata of a block. It captures the numbers of
// the datanode and the block.
var chunkCell = regexp.MustCompile(`^(?:client/read/)?d(\d)/(?:block/|chunk/|tree/)?b(\d)`)

// hasChunkWithoutMetadata reports whether a datanode has pulled a chunk of a block, and not stored
// its metadata yet.
func hasChunkWithoutMetadata(r run, node, block string) bool {
	last := lastMatchingEvent(r, `^(rc|pb)`+node)
	return strings.HasPrefix(last, "rc") && last[len("rc1-2-"):][:1] == block
}

// repairBeganBeforePeerStored reports whether a difference meets two conditions. It is in the BCSID of a
// block that a datanode has just stored, and the repair of that block began before the peer had stored its
// own metadata of the block.
func repairBeganBeforePeerStored(d difference) bool {
	began := len(d.run.steps) - 1
	if d.action != "put-block" {
		return false
	}
	args := strings.Split(strings.TrimPrefix(d.run.steps[began].codes[0], "pb"), "-")
	node := args[0]
	peer := args[1]
	block := args[2]
	for i, s := range slices.Backward(d.run.steps[:began]) {
		if s.isRefused || strings.TrimLeft(s.codes[0], "abcdefghijklmnopqrstuvwxyz")[:1] != node {
			continue
		}
		if !strings.HasPrefix(s.codes[0], "rc"+strings.Join(args, "-")) {
			break
		}
		began = i
	}
	return d.key == "d"+node+"/block/b"+block && hasChunkWithoutMetadata(run{steps: d.run.steps[:began]}, peer, block)
}

// hasScannedSinceTaskBegan reports whether a datanode has scanned its replica since its task began.
func hasScannedSinceTaskBegan(r run, node string) bool {
	return lastMatchingEvent(r, `^(sc|st)`+node) == "sc"+node
}

// lastMatchingEvent returns the code of the last event of a run that happened and matches a
// pattern, or "".
func lastMatchingEvent(r run, pattern string) string {
	wanted := regexp.MustCompile(pattern)
	for _, s := range slices.Backward(r.steps) {
		if !s.isRefused && wanted.MatchString(s.codes[0]) {
			return s.codes[0]
		}
	}
	return ""
}
