//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"
)

// A listedVersion is a row of the versions in the tab Code.
type listedVersion struct {
	title           string
	hasTick         bool
	showsFailingRun bool
}

func listedVersions(page string) (all []listedVersion) {
	for _, row := range versionRows(page) {
		all = append(all, parseVersionRow(row))
	}
	return all
}

func versionRows(page string) []selection { return find(page, ".alts > li").each() }

func parseVersionRow(row selection) listedVersion {
	return listedVersion{
		title:           row.find(".alt > :first-child").text(),
		hasTick:         row.has("b:matches(^✓$)"),
		showsFailingRun: row.has("a:matches(Show that run)"),
	}
}

func TestCodeBeginsWithUnpatchedAndThePatch(t *testing.T) {
	t.Parallel()
	links := []string{"/s/hdds-17458?v=oms.3&e=a1", "/s/hdds-17458?v=om1.wait-one.om2.wait-one&k=15&p=report"}
	for _, s := range listed() {
		links = append(links, "/s/"+s.ID)
	}
	for _, link := range links {
		var names []string
		for _, v := range listedVersions(read(t, link)) {
			name, _, _ := strings.Cut(v.title, ":")
			names = append(names, name)
		}
		if want := []string{"Unpatched", "The patch"}; !slices.Equal(names[:2], want) {
			t.Errorf("%s lists the versions %q, want them to begin with %q", link, names, want)
		}
	}
}

// Each of these versions passes the run. Another fix keeps its tick only if Check has no failure for it.
func TestCodeWithholdsTheTickOfAFixThatFailsCheck(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, link string
		want       listedVersion
	}{
		{
			name: "the patch", link: "17458?k=15&p=report",
			want: listedVersion{title: "The patch: wait for the flush", hasTick: true},
		},
		{
			name: "a patch with a gap", link: "16810?p=report",
			want: listedVersion{title: "The patch: cap at the peer's BCSID", hasTick: true},
		},
		{
			name: "a fix that passes Check", link: "17458?k=15&p=report",
			want: listedVersion{title: "Trust the marker, IDs from RocksDB", hasTick: true},
		},
		{
			name: "a fix that passes Check in other settings", link: "17579?k=23&p=report",
			want: listedVersion{title: "Patch + all three follow-ups", hasTick: true},
		},
		{
			name: "a fix that fails on Check, where the patch fails", link: "17579?p=follower-read",
			want: listedVersion{title: "Reads wait in order", showsFailingRun: true},
		},
		{
			name: "a fix that fails in another order", link: "17458?k=15&p=report",
			want: listedVersion{title: "Wait for only one flush", showsFailingRun: true},
		},
		{
			name: "that fix with a node more than Check has", link: "17458?v=oms.3&k=15&p=report",
			want: listedVersion{title: "Wait for only one flush", showsFailingRun: true},
		},
		{
			name: "a fix that fails in other settings", link: "16810?p=report",
			want: listedVersion{title: "Patch + HDDS-16011", showsFailingRun: true},
		},
	} {
		if got := listedVersions(readSettled(t, "/s/hdds-"+c.link)); !slices.Contains(got, c.want) {
			t.Errorf("%s: %s lists %+v, want %+v among them", c.name, c.link, got, c.want)
		}
	}
}
