package faults_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/scenarios"
	"interleave/web/internal/faults"
)

var reports = enginetest.ReuseMachines(scenarios.All())

func find(at address.Address) []faults.Injection {
	return faults.Find(at.Setup, engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]), faults.Settings(at.Scenario), engine.Setup.Machine)
}

func TestSmallestSufficientSetting(t *testing.T) {
	for _, c := range []struct{ link, fault, want string }{
		{"hdds-17458?e=a1.a2", "cx2", "crash=on"},
		{"hdds-17458?e=a1.a2", "p2", "pause=on"},
		{"hdds-17458?e=a1.a2", "cx3", ""}, // it needs a third OM, too
		{"hdds-17579?k=23&p=report", "ct1", "cut=on"},
		{"hdds-17579?k=23&p=report", "cx2", "crash=on"},
		{"hdds-16832?k=52&p=report", "cx3", "crash=on"},
		{"hdds-16832?", "cx1", ""}, // it has not started
		{"etcd-13766?", "x3", ""},  // a third member would make it another run
		{"etcd-13766?v=crashes.0", "x1", "crashes=1"},
		{"etcd-13766?v=crashes.1&e=x2", "x1", "crashes=2"},
		{"etcd-13766?v=crashes.1&e=x2", "x2", ""}, // it is down
		{"hdds-17458?e=cx1.a1", "cx2", ""},        // the skipped crash would happen
	} {
		id, query, _ := strings.Cut(c.link, "?")
		at, err := address.Parse(reports, "/s/"+id, query)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, f := range find(at) {
			if f.Event.Code == c.fault && f.Reason == "" {
				got = f.Change.Key + "=" + f.Change.Choice
			}
		}
		if got != c.want {
			t.Errorf("%s: %s needs %q, want %q", c.link, c.fault, got, c.want)
		}
	}
}

func TestInjectionKeepsTheRun(t *testing.T) {
	random, offered := rand.New(rand.NewPCG(8, 6)), 0
	for _, s := range reports {
		for range 12 {
			at := enginetest.RandomRun(s, random)
			before := engine.Replay(at.Setup.Machine(), at.Schedule)
			for _, f := range find(at) {
				if f.Reason != "" {
					continue
				}
				offered++
				after := engine.Replay(f.Setup.Machine(), at.Then(f.Event.Event).Schedule)
				isKept := slices.EqualFunc(before.Steps, after.Steps[:after.Len()], func(a, b engine.Step) bool {
					return a.Happened() == b.Happened() && a.HasDefect() == b.HasDefect()
				})
				if !isKept || !after.Steps[after.Len()].Happened() {
					t.Errorf("%s: %v changes the run, or does not allow %s", at, f.Change, f.Event.Code)
				}
			}
		}
	}
	if offered == 0 {
		t.Error("no fault was offered")
	}
}
