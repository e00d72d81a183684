//go:build long

package integration

import (
	"slices"
	"testing"

	"interleave/engine/teach/notes"
)

// TestUpgradedNodeHasALabel takes a step at which d1 and d2 have been upgraded, and d3 and d4 have not.
func TestUpgradedNodeHasALabel(t *testing.T) {
	t.Parallel()
	const run = "k=17&p=over-claim"
	packed, err := notes.Draft{Notes: []notes.Note{{Title: "Halfway", At: run}}}.Pack()
	if err != nil {
		t.Fatal(err)
	}
	halfway := []string{"upgraded at step 16", "upgraded at step 17", "", ""}
	for _, c := range []struct {
		name, link string
		labels     []string
	}{
		{name: "Run", link: "/s/hdds-16810?" + run, labels: halfway},
		{name: "Compare", link: "/s/hdds-16810?k=17&w=patched&p=over-claim", labels: halfway},
		{name: "a walkthrough", link: "/s/hdds-16810/walk/shared-notes?text=" + packed, labels: halfway},
		{name: "another fix", link: "/s/hdds-17579?v=om2.term-check-laf-reject&p=lesson", labels: []string{"patch + refuse allow-follower reads"}},
	} {
		if got := find(read(t, c.link), ".ver").texts(); !slices.Equal(got, c.labels) {
			t.Errorf("%s has the labels %q, want %q", c.name, got, c.labels)
		}
	}
}
