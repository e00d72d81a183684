package stepview_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/replays"
	"interleave/web/internal/stepview"
)

// runAt replays the run of an address such as "/s/hdds-17458?p=report".
func runAt(t *testing.T, target string) (*stepview.Run, address.Address) {
	t.Helper()
	all := scenarios.All()
	path, query, _ := strings.Cut(target, "?")
	a, err := address.Parse(all, path, query)
	if err != nil {
		t.Fatalf("%s: %v", target, err)
	}
	failed := func(f *engine.Failure) { t.Error(f) }
	return stepview.NewRun(places.New("", []*engine.Scenario{a.Scenario}, failed), replays.New(), a, failed), a
}

// TestSetupSaysWhatItChanges: a page of a setup says what comes of its schedule as
// shipped and what comes of it here; that of the setup which shipped says nothing of
// the kind.
func TestSetupSaysWhatItChanges(t *testing.T) {
	for _, c := range []struct{ scenario, query, want string }{
		{"hdds-17458", "p=report&k=3&v=om1.wait.om2.wait", "As shipped, the same run breaks a rule at step 15."},
		{"hdds-17458", "p=report&k=3", "This run breaks a rule at step 15."},
		{"hdds-17458", "p=patched&k=3", "As shipped, the same run breaks a rule at step 15."},
		{"hdds-17458", "e=a1.a2&v=om1.wait", "This run breaks no rule."},
		{"hdds-17458", "k=3&p=report&v=guard.on", "This run breaks a rule at step 15."},
		{"hdds-17458", "v=om1.wait", ""},
	} {
		u, _ := runAt(t, "/s/"+c.scenario+"?"+c.query)
		if got := u.Page("", page.ShortForm{}).Verdict.More; got != c.want {
			t.Errorf("%s?%s: %q, want %q", c.scenario, c.query, got, c.want)
		}
	}
}
