//go:build long

package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/compare"
)

// setupOf returns the setup that flags choose. A search that stops at once is the quickest way to print it.
func setupOf(t *testing.T, args string) map[string]string {
	t.Helper()
	r := runViz(strings.Fields("check --json --max-states 1 " + args)...)
	var c checkOutput
	if err := json.Unmarshal([]byte(r.stdout), &c); err != nil || r.stderr != "" {
		t.Fatalf("viz check %s: %v, and standard error is %q; want JSON and no warning", args, err, r.stderr)
	}
	return c.Setup
}

// A node that a setting adds is patched if all others are, unless a flag chooses its version.
func TestVersionOfAddedNode(t *testing.T) {
	for args, want := range map[string]string{
		"hdds-17458 --setup patched --set oms=3":             "wait",
		"hdds-17458 --setup patched,oms=3":                   "wait",
		"hdds-17458 --setup om*=wait --set oms=3":            "wait",
		"hdds-17458 --set *=patched,oms=3":                   "wait",
		"/s/hdds-17458?p=patched --set oms=3":                "wait",
		"hdds-17458 --setup patched --set oms=3,om3=wait":    "wait",
		"hdds-17458 --setup patched --set oms=3,om3=shipped": "shipped",
		"hdds-17458 --setup patched,oms=3,om3=shipped":       "shipped",
		"hdds-17458 --setup patched --set oms=3,om*=shipped": "shipped",
		"hdds-17458 --setup om2=wait --set oms=3":            "shipped",
		"/s/hdds-17458?p=patched --setup oms=3":              "shipped",
		"hdds-17458 --set oms=3":                             "shipped",
	} {
		if got := setupOf(t, args)["om3"]; got != want {
			t.Errorf("%s: om3 has the version %q, want %q", args, got, want)
		}
	}
}

// These presets show gaps of a patch, which the default settings would hide.
func TestSetupKeepsOtherSettings(t *testing.T) {
	for _, link := range []string{"/s/hdds-17579?p=limit-no-hint", "/s/hdds-16810?p=missing"} {
		if diff := cmp.Diff(setupOf(t, link+" --set *=patched"), setupOf(t, link+" --setup patched")); diff != "" {
			t.Errorf("%s: --setup patched changes more than the versions (-want +got):\n%s", link, diff)
		}
		if s := runStepJSON(t, exitViolated, link, "--setup", "patched"); s.Status != "violated" {
			t.Errorf("%s --setup patched has the status %q, want \"violated\"", link, s.Status)
		}
	}
}

func TestStarPatchesEveryNode(t *testing.T) {
	for _, s := range testScenarios() {
		patched, _ := compare.WithRole(s.Default(), engine.SetupPatched)
		want := map[string]string{}
		for _, a := range patched.All() {
			want[a.Key] = a.Choice
		}
		if diff := cmp.Diff(want, setupOf(t, s.ID+" --set *=patched")); diff != "" {
			t.Errorf("%s --set *=patched gives another setup (-want +got):\n%s", s.ID, diff)
		}
	}
}
