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
	return &report{
		scenario: hdds16810.Scenario(), release: "d*=release", runs: reconcileRuns,
		undriven: map[string]string{"closed": scm, "over-claim": scm, "over-claim-adopt": "no release has the patch"},
		free:     []string{"raise"}, // The release has no such step, so it is left out of presets.
		mayTry: func(_ *walker, c engine.Choice) bool {
			return c.Reason == "" || slices.Contains([]string{"fetch", "repair", "write-tree"}, c.Event.Action)
		},
		known: reconcileDifferences(),
		real: "three replicas on disk, with their reconciliation and their scanner. They were compared with the model's version for releases 2.1 and 2.2. " +
			"A datanode raised its BCSID too far, and served a block that lacks a chunk.",
		mocked: "the network, and the thread of the scanner.",
		notRun: "the bug of this report itself, which no release has, the patch, and what SCM does.",
	}
}

func reconcileRuns(r *report, dice *rand.Rand) []run {
	const faults = "d1-start=4 damage=on"
	all := append(r.presets(""),
		r.given("cut-file", faults, "dm1-00-m.st2-1-3.f2-1.rp2-1-0"),
		r.given("write-beyond-end", faults+" d2-start=3", "dm2-1-d.st2-1-3.f2-1.rp2-1-1.wt2.f2-3.sc2"),
		r.given("scan-after-failure", faults+" grain=round failures=1", "dm1-01-x.fr1-2-i"),
		r.given("chunk-listed-late", "grain=chunk", "st2-1-3.f2-1.rc2-1-00.pb2-1-0"),
		r.given("old-tree-written", faults+" scanner=on", "st1-2-3.dm1-01-x.sc1.f1-2"),
		r.given("peer-scans", faults, "dm1-0-d.st2-1-3.f2-1.rp2-1-0"))
	const starts = "0|0|1|2|3|4|b1-only"
	for i := range 60 {
		words := draw(dice, "layout=standard|standard|standard|suite d1-start=corrupt-b0c1|corrupt-b0c0|corrupt-b1c0|corrupt-b1c1|missing-b0c1|gone-b0|4|4|4|2|b1-only "+
			"d2-start="+starts+" d3-start="+starts+" commands=1|2|3 failures=0|1|2|2 grain=fine|fine|fine|chunk|round scanner=off|off|on damage=off|on")
		steps := 36
		if strings.Contains(words, "grain=round") {
			steps = 10
		}
		all = append(all, r.random(fmt.Sprint("random-", i+1), words, steps, dice, map[string]float64{
			"start": 2, "fetch": 4, "repair": 4, "read-chunk": 4, "put-block": 4, "write-tree": 3, "round": 3, "scan": 1, "fail-rpc": 1, "damage": 0.5,
		}))
	}
	return all
}

func reconcileDifferences() []knownDifference {
	return []knownDifference{{
		reason: "Ozone lists a pulled chunk only when it stores the metadata of its block. If each chunk is a step, the model lists it at once.",
		passes: func(d difference) bool { return !strings.Contains(d.key, "/tree/") }, // A scan in between leaves another tree.
		matches: func(d difference) bool {
			cell := chunkCell.FindStringSubmatch(d.key)
			return cell != nil && isUnstored(d.run, cell[1], cell[2])
		},
	}, {
		reason: "a round with nothing to pull writes the Merkle tree from the start of its task over that of a later scan. In the model it writes nothing.",
		matches: func(d difference) bool {
			code := d.run.steps[len(d.run.steps)-1].codes[0]
			return d.action == "fetch" && strings.HasPrefix(d.key, "d"+code[1:2]+"/tree/") && isScanned(d.run, code[1:2])
		},
	}, {
		reason: "a peer that cannot read a chunk which it is asked for schedules a scan of its own. In the model it does not.",
		matches: func(d difference) bool {
			code := d.run.steps[len(d.run.steps)-1].codes[0]
			return d.setup.Is("damage", "on") && d.ozone == "due" && len(code) > 4 && d.key == "d"+code[4:5]+"/scan"
		},
	}}
}

// chunkCell matches the cells that depend on the metadata of a block, with the numbers of the datanode and the block.
var chunkCell = regexp.MustCompile(`^(?:client/read/)?d(\d)/(?:block/|chunk/|tree/)?b(\d)`)

// isUnstored reports whether a datanode has pulled a chunk of a block, and not stored its metadata yet.
func isUnstored(r run, node, block string) bool {
	last := lastEvent(r, `^(rc|pb)`+node)
	return strings.HasPrefix(last, "rc") && last[len("rc1-2-"):][:1] == block
}

// isScanned reports whether a datanode has scanned its replica since its task began.
func isScanned(r run, node string) bool { return lastEvent(r, `^(sc|st)`+node) == "sc"+node }

// lastEvent returns the code of the last event of a run that happened and matches a pattern, or "".
func lastEvent(r run, pattern string) string {
	wanted := regexp.MustCompile(pattern)
	for _, s := range slices.Backward(r.steps) {
		if !s.isRefused && wanted.MatchString(s.codes[0]) {
			return s.codes[0]
		}
	}
	return ""
}
