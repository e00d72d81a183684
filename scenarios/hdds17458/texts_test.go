package hdds17458_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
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

// The Report advises a second DeleteBucket. After the report's run, the leader finds no bucket, and the
// OM that kept the bucket deletes it.
func TestSecondDeleteBucketRepairs(t *testing.T) {
	s := hdds17458.Scenario()
	const query = "p=report&v=entry5.retry&e=a1.a2.s1.f1.s2.f2"
	at, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, query)
	if err != nil {
		t.Fatal(err)
	}
	run := engine.Replay(at.Setup.Machine(), at.Schedule)
	for key, want := range map[string]string{
		"om2/answer/4":              "CONTAINS_SNAPSHOT",
		"om1/answer/5":              "BUCKET_NOT_FOUND",
		"om1/bucket/b":              "absent",
		"om2/bucket/b":              "absent",
		"om1/volume/used-namespace": "0",
		"om2/volume/used-namespace": "0",
	} {
		if cell, _ := run.View(run.Len()).Cell(key); cell.Value != want {
			t.Errorf("after %s, %s = %s, want %s", query, key, cell.Value, want)
		}
	}
}

// The two rejected fixes are easily confused: one trusts the marker over RocksDB, one skips it.
func TestChaptersNameTheirRejectedFix(t *testing.T) {
	w, err := walkthrough.Read(hdds17458.Scenario())
	if err != nil {
		t.Fatal(err)
	}
	chapters := map[string]walkthrough.NarratedState{}
	for _, c := range w.Chapters {
		chapters[c.Name] = c.First()
	}
	for _, tt := range []struct{ chapter, version, says string }{
		{"simple-fix", "cache-over-db", "trust the delete marker"},
		{"half-fix", "skip-marker", "skip the delete marker"},
	} {
		narrated := chapters[tt.chapter]
		if version := narrated.Address.Setup.Get("om2"); version != tt.version || !strings.Contains(narrated.Text, tt.says) {
			t.Errorf("%s shows %s and says %q, want %s and %q", tt.chapter, version, narrated.Text, tt.version, tt.says)
		}
	}
}
