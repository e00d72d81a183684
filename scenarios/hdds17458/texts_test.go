package hdds17458_test

import (
	"strings"
	"testing"

	"interleave/engine/walk"
	"interleave/scenarios/hdds17458"
)

// A snapshot that is only deleted makes both OMs refuse, so the trigger must name the purge.
func TestTriggerNamesThePurge(t *testing.T) {
	run := replay(t, "control-deleted")
	for _, key := range []string{"om1/answer/3", "om2/answer/3"} {
		if cell, _ := run.View(run.Len()).Cell(key); cell.Value != "CONTAINS_SNAPSHOT" {
			t.Errorf("without a purge %s is %s", key, cell.Value)
		}
	}
	if first := hdds17458.Scenario().Trigger[0]; !strings.Contains(first, "purged") {
		t.Errorf("the trigger begins with %q, want it to contain \"purged\"", first)
	}
}

// The two rejected fixes are easily confused: one trusts the marker over RocksDB, one skips it.
func TestChaptersNameTheirRejectedFix(t *testing.T) {
	w, err := walk.Read(hdds17458.Scenario())
	if err != nil {
		t.Fatal(err)
	}
	chapters := map[string]walk.Part{}
	for _, c := range w.Chapters {
		chapters[c.Name] = c.First()
	}
	for _, tt := range []struct{ chapter, version, says string }{
		{"simple-fix", "cache-over-db", "trust the delete marker"},
		{"half-fix", "skip-marker", "skip the delete marker"},
	} {
		part := chapters[tt.chapter]
		if version := part.At.Setup.Get("om2"); version != tt.version || !strings.Contains(part.Text, tt.says) {
			t.Errorf("%s shows %s and says %q, want %s and %q", tt.chapter, version, part.Text, tt.version, tt.says)
		}
	}
}
