package authorcmd

import (
	"fmt"
	"strings"
	"testing"
)

// TestDraftNamesItsSystem checks that only an issue of Ozone gets Ozone's tracker and glossary.
func TestDraftNamesItsSystem(t *testing.T) {
	for name, want := range map[string]string{
		"HDDS-7": "systems.Ozone()", "ratis-7": "systems.Ozone()",
		"etcd-14370": `engine.System{Name: "etcd"}`, "two-phase-commit": `engine.System{Name: "two-phase-commit"}`,
	} {
		d, _ := parseDraftName(name)
		for _, d.isOneFile = range []bool{false, true} {
			files, err := draftFiles("example.com/mine", d, emptyScenarioList)
			if err != nil {
				t.Errorf("draftFiles for %s: %v", name, err)
				continue
			}
			all := fmt.Sprint(files)
			isOzone := strings.Contains(want, "Ozone")
			if !strings.Contains(all, want) {
				t.Errorf("%s: want %s in\n%s", name, want, all)
			}
			for _, word := range []string{"Ozone", "engine/systems"} {
				if got := strings.Contains(all, word); got != isOzone {
					t.Errorf("%s: the draft mentions %s: %t, want %t:\n%s", name, word, got, isOzone, all)
				}
			}
			if strings.Contains(all, "https:") {
				t.Errorf("%s: want no link in\n%s", name, all)
			}
		}
	}
}

func TestParseDraftName(t *testing.T) {
	for name, want := range map[string]draftNames{
		"13086":            {folder: "hdds13086", id: "hdds-13086", issue: "HDDS-13086"},
		"hdds13086":        {folder: "hdds13086", id: "hdds-13086", issue: "HDDS-13086"},
		"HDDS-13086":       {folder: "hdds13086", id: "hdds-13086", issue: "HDDS-13086"},
		"ratis-7":          {folder: "ratis7", id: "ratis-7", issue: "RATIS-7"},
		"etcd-14370":       {folder: "etcd14370", id: "etcd-14370", issue: "etcd-14370"},
		"Two-Phase-Commit": {folder: "twophasecommit", id: "two-phase-commit", issue: "Two-Phase-Commit"},
	} {
		if got, err := parseDraftName(name); err != nil || got != want {
			t.Errorf("%s is %+v, %v; want %+v", name, got, err, want)
		}
	}
	for _, name := range []string{"", "-a", "a-", "a--b", "2pc", "a_b", "../a", "func", "a b", strings.Repeat("a", 41)} {
		if got, err := parseDraftName(name); err == nil {
			t.Errorf("parseDraftName(%q) = %+v, want an error", name, got)
		}
	}
}
