//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
	"interleave/web"
)

// The runs first differ in a minor place. Both tables have it at every step, and have no other minor place.
func TestPairShowsWhereRunsFirstDiffer(t *testing.T) {
	site := start(t, web.Config{Scenarios: []*engine.Scenario{kit.Ready(clustertest.Tombstone())}})
	want := []string{"key", "tombstone"}
	for _, step := range []string{"k=0", "k=3", "k=4", "a=1"} {
		page := body(t, get(site, "/s/tombstone?"+step+"&w=patched&p=report"))
		tables := find(page, ".stage").each()
		if len(tables) != 2 {
			t.Fatalf("%s has %d diagrams, want 2", step, len(tables))
		}
		for i, table := range tables {
			got := table.find("[data-place]").attrs("data-place")
			slices.Sort(got)
			if diff := cmp.Diff(want, slices.Compact(got)); diff != "" {
				t.Errorf("%s, the columns of run %d (-want +got):\n%s", step, i+1, diff)
			}
		}
	}
}

// Where the runs first differ, the page either outlines a cell or names a value.
func TestFirstDifferenceIsOutlinedOrNamed(t *testing.T) {
	for _, c := range []struct {
		name, link string
		isNamed    bool
	}{
		{name: "in the row", link: "hdds-17458?k=15&w=patched&p=report"},
		{name: "in a place without room", link: "hdds-16810?k=2&w=patched&p=control", isNamed: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			page := read(t, "/s/"+c.link)
			remark := find(page, ".aside:matches(^The runs first differ here)").text()
			if remark == "" {
				t.Fatal("the page does not say that the runs first differ here")
			}
			if isNamed := strings.Contains(remark, " vs. "); isNamed != c.isNamed {
				t.Errorf("%q names two values: %t, want %t", remark, isNamed, c.isNamed)
			}
			if isOutlined := strings.Contains(page, "has-difference"); isOutlined == c.isNamed {
				t.Errorf("a cell is outlined: %t, want %t", isOutlined, !c.isNamed)
			}
		})
	}
}
