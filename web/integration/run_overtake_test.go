//go:build long

package integration

import (
	"slices"
	"strconv"
	"strings"
	"testing"
)

// dropsAt returns the queries to which the strips of a page lead at a moment that the event cannot take by itself.
func dropsAt(page string, moment int) (queries []string) {
	for _, link := range find(page, "a[data-blocked]").each() {
		from, to, _ := strings.Cut(link.attr("data-blocked"), " ")
		first, _ := strconv.Atoi(from)
		last, _ := strconv.Atoi(to)
		if _, query, _ := strings.Cut(link.attr("href"), "?"); first <= moment && moment <= last {
			queries = append(queries, query)
		}
	}
	return queries
}

func TestBlockedMomentsLeadOn(t *testing.T) {
	for name, c := range map[string]struct {
		strips string
		moment int
		want   []string
	}{
		"the eviction overtakes DeleteBucket": {
			strips: "17458?k=26&p=report&i=26",
			moment: 15,
			want:   []string{"k=15&p=report&i=26", "k=15&p=report&i=26.patched"},
		},
		"the flush overtakes DeleteBucket": {
			strips: "17458?k=22&p=report&i=22",
			moment: 15,
			want:   []string{"k=15&p=report&i=22", "k=15&p=report&i=22.patched"},
		},
		"the key event counts, not a routine": {
			strips: "17458?k=26&p=report&i=26",
			moment: 8,
			want:   []string{"k=10&p=report&i=26", "k=10&p=report&i=26.patched"},
		},
		"the eviction needs the flush":         {strips: "17458?k=26&p=report&i=26", moment: 20, want: []string{"k=26&p=report&i=22"}},
		"a possible moment has the same order": {strips: "17458?k=15&p=report&i=15", moment: 23},
	} {
		page := read(t, "/s/hdds-"+c.strips)
		if got := dropsAt(page, c.moment); !slices.Equal(got, c.want) || !strings.Contains(page, "data-moment") {
			t.Errorf("%s: moment %d of %s leads to %q, want %q", name, c.moment, c.strips, got, c.want)
		}
	}
}

func TestImpossibleMoveSaysWhy(t *testing.T) {
	for link, says := range map[string]string{
		"17458?k=26&p=report&i=22": "needs step 22 first: om2 flushes the purge",
		"17458?k=26&p=report&i=15": "needs step 19 first",
		"17458?k=15&p=report&i=14": "needs step 14 first: om2 purges",
		"17458?k=26&p=report&i=25": "needs step 25 first: om2 evicts entry 2",
		"17458?k=22&p=report&i=26": "Step 26 needs this event first",
	} {
		page := read(t, "/s/hdds-"+link)
		if notice := find(page, "section.notices").text(); !strings.Contains(notice, says) {
			t.Errorf("%s says %q, want %q", link, notice, says)
		}
		unmoved := read(t, "/s/hdds-"+strings.Split(link, "&i=")[0])
		got := attributeOf(page, "view", "data-digest")
		if want := attributeOf(unmoved, "view", "data-digest"); got != want {
			t.Errorf("%s has the digest %s, want %s, as without the move", link, got, want)
		}
	}
}
