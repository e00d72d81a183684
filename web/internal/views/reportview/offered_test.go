package reportview

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/urls"
)

// Where an impact adjusts its preset, the list of runs offers the same run at the same step.
func TestListOffersTheRunOfAnImpact(t *testing.T) {
	for _, test := range []struct{ report, preset, impact string }{
		{report: "hdds-16804", preset: "resent", impact: "again after its timeout"},
		{report: "hdds-17579", preset: "linearizable", impact: "leader-only"},
	} {
		s := engine.Find(reports(), test.report)
		p := urls.New("", []*engine.Scenario{s}, func(f *engine.Panic) { t.Error(f) })
		var want address.Address
		for _, part := range newSeverity(s).parts {
			if part.words == test.impact {
				want = part.run
			}
		}
		got := ""
		for _, group := range p.Runs(s) {
			for _, item := range group.Items {
				if item.Label == test.preset {
					got = item.Href
				}
			}
		}
		if got != p.Href(want) {
			t.Errorf("%s offers %s for %s, want %s", test.report, got, test.preset, p.Href(want))
		}
	}
}

// The link "Watch" follows a sentence that names a property, so it must play that property's counterexample.
func TestCheckPlaysTheCounterexampleThatItNames(t *testing.T) {
	for _, s := range reports() {
		v := unpatchedCaseOf(t, s)
		_, because := v.headlineAndReason()
		played, ok := v.counterexample()
		if !ok {
			t.Errorf("%s has no counterexample", s.ID)
			continue
		}
		if !strings.Contains(because, played.Title) {
			t.Errorf("%s says %q, but plays a counterexample of %q", s.ID, because, played.Title)
		}
	}
}
