package reportview

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"

	"github.com/google/go-cmp/cmp"
)

func TestThreeRowsWithTheSameResultsBecomeOne(t *testing.T) {
	for _, c := range []struct {
		name, id, choices string
		want              []string
	}{
		{name: "two alike rows stay apart", id: "hdds-17458", want: []string{"none", "only om1", "only om2", "both"}},
		{
			name: "four rows fail alike, and four pass", id: "hdds-16832",
			want: []string{"om1 is unpatched", "om1 is patched"},
		},
		{
			name: "the page's own setup keeps its row", id: "hdds-16832", choices: "b=add-always",
			want: []string{"none · only om3 · only om2 and om3", "om1 is patched", "only om2"},
		},
	} {
		var got []string
		for _, row := range checkViewOf(t, engine.Find(reports(), c.id), c.choices).frameTables().sets.rows {
			got = append(got, row.name)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (- want, + got):\n%s", c.name, diff)
		}
	}
}

// Merging must neither lose a set of nodes nor give it the results of another.
func TestEachSetOfNodesStandsOnceWithItsOwnResults(t *testing.T) {
	for _, s := range reports() {
		v := checkOf(t, s.ID)
		shown := v.frameTables().sets.rows
		for _, row := range rowsOf(v) {
			holders := slices.DeleteFunc(slices.Clone(shown), func(merged tableRow) bool {
				return !standsFor(merged, row)
			})
			if len(holders) != 1 {
				t.Errorf("%s: %q stands in %d rows, want 1", s.ID, row.name, len(holders))
				continue
			}
			if got, want := wordsOfResults(holders[0]), wordsOfResults(row); !slices.Equal(got, want) {
				t.Errorf("%s: %q has the results %q, want %q", s.ID, row.name, got, want)
			}
		}
	}
}

// standsFor reports whether the name of a merged row covers the set of nodes of another row.
func standsFor(merged, row tableRow) bool {
	if node, state, isAboutNode := strings.Cut(merged.name, " is "); isAboutNode {
		return row.IsPatched[slices.Index(row.nodes, node)] == (state == "patched")
	}
	return slices.Contains(strings.Split(merged.name, " · "), row.name)
}

func wordsOfResults(row tableRow) []string {
	all := []string{row.ticket.Mark + row.ticket.Says}
	for _, r := range row.searched {
		all = append(all, r.Mark+r.Says)
	}
	return all
}
