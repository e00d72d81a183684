//go:build long

package scenarios_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
)

// boundGuard is a reason with which a guard refuses an event because a bound is reached.
type boundGuard struct {
	reason, bound string
	// isAskedFirst: the guard may have a second reason, so the bound need not be the only one.
	isAskedFirst bool
}

var boundGuards = map[string][]boundGuard{
	"hdds-17579": {
		{"terms", "elections", false}, {"to the first leader", "writes", true}, {"to later leaders", "writes", true},
		{"crash", "crashes", false}, {"service has started already", "service runs", true},
	},
	"hdds-16832": {
		{"terms", "elections", true}, {"is full", "log entries", true}, {"is full", "elections", true},
		{"writes", "log entries", false}, {"is down already", "crashes", true},
	},
	"hdds-16804":    {{"has sent all", "commands", true}},
	"hdds-16810":    {{"reconcile commands", "commands", false}, {"calls fail", "failed calls", true}},
	"hdds-16092":    {{"stops only once", "shutdowns", true}},
	"hdds-13086":    {{"no more commands", "commands", false}},
	"etcd-13766":    {{"no more crashes", "crashes", false}},
	"kafka-kip-101": {{"no more crashes", "crashes", false}, {"no more lost", "lost messages", false}, {"no more records", "records", false}},
}

var (
	soundsLikeBound = regexp.MustCompile(`this run|allows no more|has no more|is down already|service has started already`)
	betweenBounds   = regexp.MustCompile(`, | and `)
)

// TestSpentFollowsTheGuards compares what a model declares as spent with the reasons of its guards,
// in the states of random runs.
func TestSpentFollowsTheGuards(t *testing.T) {
	const runs = 150
	for _, s := range listed() {
		random := rand.New(rand.NewPCG(91, 1))
		named := map[string]bool{}
		for n := 0; n < runs && !s.Draft; n++ {
			run := enginetest.RandomRun(s, random)
			trace := engine.Replay(run.Setup.Machine(), run.Schedule)
			var spent []string
			if declared := s.Ending(run.Setup).Spent; declared != nil {
				spent = betweenBounds.Split(declared(trace.Steps[trace.Len()].State), -1)
			}
			if fault := spentFault(boundGuards[s.ID], refusals(trace), spent); fault != "" {
				t.Fatalf("%s, %s, after %s: %s", s.ID, run.Setup.Label(), s.Codes(run.Schedule), fault)
			}
			for _, bound := range spent {
				named[bound] = true
			}
		}
		for _, g := range boundGuards[s.ID] {
			if !named[g.bound] {
				t.Errorf("%s: no run spends the %s", s.ID, g.bound)
			}
		}
	}
}

// refusals returns why the events of a setup cannot happen at the end of a run, as far as that sounds
// like a bound.
func refusals(trace engine.Trace) (reasons []string) {
	for n, e := range trace.Machine.Events() {
		_, _, reason := trace.Machine.Step(trace.Steps[trace.Len()].State, n)
		if e.Absent == "" && soundsLikeBound.MatchString(reason) && !strings.Contains(reason, "can be decommissioned") {
			reasons = append(reasons, reason)
		}
	}
	return reasons
}

// spentFault returns how the bounds that a state has reached contradict its refusals, or "".
func spentFault(guards []boundGuard, reasons, spent []string) string {
	refuses := map[string]bool{}
	for _, reason := range reasons {
		isKnown := false
		for _, g := range guards {
			if !strings.Contains(reason, g.reason) {
				continue
			}
			isKnown = true
			refuses[g.bound] = true
			if !g.isAskedFirst && !slices.Contains(spent, g.bound) {
				return "“" + reason + "”, but the " + g.bound + " are not spent"
			}
		}
		if !isKnown {
			return "“" + reason + "” belongs to no bound"
		}
	}
	for _, bound := range spent {
		// A setup may lack the event for one more election, which then has no guard to ask.
		hasGuard := bound != "elections" && slices.ContainsFunc(guards, func(g boundGuard) bool { return g.bound == bound })
		if hasGuard && !refuses[bound] {
			return "the " + bound + " are spent, but no guard says so"
		}
	}
	return ""
}

// TestHalted has the states at which runs come to rest when they are left alone.
func TestHalted(t *testing.T) {
	const ring = "hdds-16832?v=peers.config.cut.on.crash.on&e=st1.st2.st3"
	reports := listed()
	for link, want := range map[string]string{
		ring:                         "",
		ring + ".el1.cx2":            "",
		ring + ".el1.cx1":            "no OM leads",
		ring + ".el1.ct1":            "om1 has no majority",
		ring + ".el1.cx2.cx3":        "om1 has no majority",
		ring + ".el1.cx1.cx2.cx3":    "no OM is running",
		"hdds-16832?p=limit-waiting": "rejects entries",
		"hdds-16832":                 "",
		"hdds-17579?p=report":        "",
		"hdds-17579?v=crash.on&e=el2.cx2.rs2.rd2-d.rd1-d.rd2-d": "no OM leads",
		"hdds-17579?v=cut.on&e=ct1":                             "om1 has no majority",
		"hdds-17579?v=oms.1.crash.on&e=cx1":                     "no OM is running",
		patched17579 + ".pause.on&e=p2.w1.r1-2.c1.h1.a1.el2":    "flushing is paused",
		"hdds-17579?v=pause.on&e=p2.w1.r1-2.c1.h1.a1.el2":       "",
		"hdds-17458?v=crash.on&e=cx1":                           "",
		"hdds-17458?v=crash.on&e=cx1.cx2":                       "no OM is running",
		"hdds-17458?v=crash.on.guard.on&e=cx1":                  "om1 is down",
	} {
		f := extendedRunOf(t, reports, link)
		got := f.Setup.Scenario().Ending(f.Setup).Halted(f.Trace.Steps[f.Trace.Len()].State)
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: %q, want %q", link, got, want)
		}
	}
}
