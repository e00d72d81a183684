//go:build long

package scenarios_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
)

// TestTitlesNameTheirExceptions has states that a property excuses, although they look like what it forbids.
func TestTitlesNameTheirExceptions(t *testing.T) {
	for _, c := range []struct{ id, setup, events, property, exception string }{
		{
			id:        "hdds-16810",
			setup:     "patched",
			events:    "st1-2-3.f1-2.f1-3.sc1.st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.f2-3.sc2.st3-2-1.f3-2.rp3-2-0.rp3-2-1.wt3.f3-1.sc3",
			property:  "data-converges",
			exception: "that a peer can supply",
		},
		{
			id:        "hdds-16810",
			setup:     "patched",
			events:    "st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.f2-3.sc2.st3-2-1.f3-2.rp3-2-0.rp3-2-1",
			property:  "closable",
			exception: "once a healthy one is complete",
		},
		{id: "hdds-16810", setup: "cap-missing", events: "", property: "bcsid-held", exception: "later damage"},
		{
			id:        "hdds-16804",
			setup:     "requeue-replication-time",
			events:    "s1-1-p2.dp1.tk0.tk0.tk0.s1-1-p2.dp1.p1.cl1-1-p2-1",
			property:  "no-lost-command",
			exception: "deadline",
		},
		{
			id:        "hdds-16804",
			setup:     "containers=1 sends=1",
			events:    "s1-1-r.dp1.fo2.hb1.p1.cl1-1-r-1",
			property:  "processed-in-the-end",
			exception: "the current leader",
		},
		{id: "hdds-17458", setup: "crash=on", events: "a1.a1.a1.a1.cx2", property: "progress", exception: "unless its OM is down"},
		{
			id:        "hdds-17579",
			setup:     "patched stall=on",
			events:    "st2-2.w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2",
			property:  "becomes-ready",
			exception: "held up",
		},
		{
			id:        "hdds-17579",
			setup:     "patched stall=on",
			events:    "st2-2.w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.rd2-d",
			property:  "read-answered",
			exception: "held up",
		},
		{id: "hdds-16832", setup: "shipped", events: "st1.bs2.r1-2", property: "catch-up", exception: "behind the purged log"},
	} {
		s := engine.Find(listed(), c.id)
		setup, err := s.Setup(c.setup)
		if err != nil {
			t.Fatal(err)
		}
		schedule, _ := s.Schedule(c.events)
		run := engine.Replay(setup.Machine(), schedule)
		last := run.Steps[run.Len()]
		v := last.Properties[slices.IndexFunc(last.Properties, func(v engine.PropertyStatus) bool { return v.Property == c.property })]
		if !last.Happened() || v.Reason != "" || !strings.Contains(v.Title, c.exception) {
			t.Errorf("%s after %q: %q must be met, and say %q. %s%s", c.id, c.events, v.Title, c.exception, last.Reason, v.Reason)
		}
	}
}

// TestSeverityKeepsConditions holds what "How bad is it?" must say to agree with its sources.
func TestSeverityKeepsConditions(t *testing.T) {
	for id, facts := range map[string][]string{
		"hdds-17458": {"the client's retry"},
		"hdds-16810": {"no replica has that chunk intact", "If a healthy replica has the chunk"},
		"hdds-16832": {"100 to 200 ERROR lines"},
		"etcd-13766": {"700,000", "right after the crash", "13654"},
	} {
		for _, fact := range facts {
			if !strings.Contains(engine.Find(listed(), id).Severity, fact) {
				t.Errorf("%s does not say %q", id, fact)
			}
		}
	}
}

// TestNoEventLogs keeps the verb "to log" out of headlines, which would explain it as the Raft log.
func TestNoEventLogs(t *testing.T) {
	verb := regexp.MustCompile(`^\S+ (logs|logged)\b`)
	for _, s := range listed() {
		for _, p := range s.Presets {
			setup, schedule, _ := s.Preset(p.Name)
			run := engine.Replay(setup.Machine(), schedule)
			for n := 1; n <= run.Len(); n++ {
				if sentence := run.Words(n).Sentence; verb.MatchString(sentence) {
					t.Fatalf("%s, preset %s: a step reads %q, want another verb than \"log\"", s.ID, p.Name, sentence)
				}
			}
		}
	}
}
