package scenarios_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/enginetest"
)

// contextClaims has the numbers of the claims that no model can show. No test executes them,
// so a claim must not get that label unnoticed.
var contextClaims = map[string]string{
	"etcd-13766":    "14 15",
	"hdds-13086":    "09 10",
	"kafka-kip-101": "13 14",
	"hdds-16092":    "18 19",
	"hdds-17458":    "22 26 34 46 48 49",
	"hdds-17579":    "10 35 46 55 59 60 66 68 69 70 71",
	"hdds-16832":    "10 22 27 30 35 37 38",
	"hdds-16804":    "25 27 31 32 43 45 46 47 48",
	"hdds-16810":    "34 35 39 43 54 67 73 75 77 78",
}

// TestClaimsAreComplete checks that each finished report has claims, that their numbers have
// no gap, and that all but those of contextClaims are executed.
func TestClaimsAreComplete(t *testing.T) {
	for _, s := range listed() {
		if s.Draft {
			continue
		}
		var context []string
		prefix := claimPrefix(s)
		for i, c := range s.Claims {
			if want := fmt.Sprintf("%s%02d", prefix, i+1); c.ID != want {
				t.Errorf("claim %d of %s has the id %s, want %s", i+1, s.ID, c.ID, want)
			}
			if c.Context() {
				context = append(context, strings.TrimPrefix(c.ID, prefix))
			}
		}
		if len(context) == len(s.Claims) {
			t.Errorf("%s has no claim that is executed", s.ID)
		}
		got := strings.Join(context, " ")
		if want := contextClaims[s.ID]; got != want {
			t.Errorf("the claims %q of %s are context, but contextClaims in claims_test.go has %q", got, s.ID, want)
		}
	}
}

// claimPrefix returns how the IDs of a report's claims begin: with the last part of its own ID.
func claimPrefix(s *engine.Scenario) string { return s.ID[strings.LastIndex(s.ID, "-")+1:] + "-" }

// folder is where a scenario's code is, beside this package.
func folder(s *engine.Scenario) string { return strings.ReplaceAll(s.ID, "-", "") }

// Each claims.txt is formatted as claim.Format prints it. With -update, the test replaces each answer
// with the actual one and rewrites the file. Add -run TestClaimsText/ID to update only one scenario.
func TestClaimsText(t *testing.T) {
	for _, s := range listed() {
		t.Run(s.ID, func(t *testing.T) {
			file := filepath.Join(folder(s), "claims.txt")
			if enginetest.Update() {
				enginetest.Claims(t, s, file)
				return
			}
			if diff := cmp.Diff(strings.Split(claim.Format(s.Claims), "\n"), strings.Split(s.ClaimsText, "\n")); diff != "" {
				t.Errorf("%s is printed otherwise (- printed, + is): go test ./scenarios -run TestClaimsText/%s -update\n%s", file, s.ID, diff)
			}
		})
	}
}
