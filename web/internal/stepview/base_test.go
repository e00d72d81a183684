package stepview_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios"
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
		t.Fatalf("parsing the address %s: %v", target, err)
	}
	failed := func(f *engine.Failure) { t.Error(f) }
	return stepview.NewRun(places.New("", []*engine.Scenario{a.Scenario}, failed), replays.New(), a, failed), a
}
