package faults_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/scenarios"
	"interleave/web/internal/faults"
)

var reports = enginetest.ReuseMachines(scenarios.All())

func replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return engine.Replay(setup.Machine(), schedule)
}

func counterparts(_, to engine.Setup, run engine.Trace) []faults.Counterpart {
	return faults.Extend(nil, run, to.Machine())
}

func find(at address.Address) []faults.Injection {
	machines := faults.Machines{Of: engine.Setup.Machine, Counterparts: counterparts}
	return faults.Find(at.Setup, replay(at.Setup, at.Schedule[:at.Step]), faults.Settings(at.Scenario), machines)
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
		{"etcd-13766?v=crashes.1&e=x2", "x2", ""},             // it is down
		{"hdds-17458?e=cx1.a1", "cx2", ""},                    // the skipped crash would happen
		{"hdds-16810?v=damage.on&e=dm1-10-x", "dm1-20-x", ""}, // a third block would make it another container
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
