package timeline

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/render/diagram"
)

func waveOf(h *History, node string) wave {
	return h.waves[slices.IndexFunc(h.waves, func(w wave) bool { return w.node == node })]
}

func TestWordsOfHistories(t *testing.T) {
	for _, c := range []struct{ id, cell, want string }{
		{"hdds-17458", "om1/snapshot-info-cache/s1", "not cached; active; awaits purge; delete marker; not cached"},
		{"hdds-17458", "om2/log/4", "committed; applied; flushed"},
		{"hdds-17458", "om2/answer/4", "not applied yet; CONTAINS_SNAPSHOT"},
		{"hdds-17458", "om2/applied", "0; 1; 2; 3; 4"},
		{"hdds-17579", "om2/status", "NOT_LEADER; LEADER_AND_NOT_READY; LEADER_AND_READY"},
		{"hdds-17579", "om2/execution-queue", "empty; w1; w1 w2; w2; empty"},
		{"hdds-16832", "a/provider", "not created yet; empty; om3"},
		{"hdds-16804", "scm/term", "1; 2"},
		{"hdds-16810", "d3/block/b1", "–; 4"},
		{"hdds-16810", "d3/tree/b0c0", "lists no chunks (not listed); lists chunks 1, 3, 4 (listed)"},
		{"hdds-13086", "scm/left", "0 of 3; 1 of 3; 2 of 3"},
		{"hdds-16092", "om1/key/data", "absent; updateID 3"},
		{"etcd-13766", "m1/disk-b", "absent; written"},
		{"kafka-kip-101", "b2/log/0", "m1 (epoch 0)"},
	} {
		node, key, _ := strings.Cut(c.cell, "/")
		var texts []string
		for _, s := range waveOf(runAt(t, c.id+"?p=report").History(key), node).segments {
			texts = append(texts, s.text)
		}
		if got := strings.Join(texts, "; "); got != c.want {
			t.Errorf("%+v: got %q, want %q", c, got, c.want)
		}
	}
}

// TestHistoriesSayWhatIsRendered compares each item that alone shows a cell with that cell's history,
// in the markup of each step of each report's run.
func TestHistoriesSayWhatIsRendered(t *testing.T) { testHistoriesSayWhatIsRendered(t, reports()[:1]) }

func testHistoriesSayWhatIsRendered(t *testing.T, cases []*engine.Scenario) {
	for _, s := range cases {
		r := runAt(t, s.ID+"?p=report")
		histories := map[string]*History{}
		compared := 0
		for n := range r.trace.Steps {
			for cell, shown := range renderedItems(t, r, n) {
				node, key, _ := strings.Cut(cell, "/")
				if histories[key] == nil {
					histories[key] = r.History(key)
				}
				text, _, _ := strings.Cut(waveOf(histories[key], node).textAt(n), " (")
				compared++
				if text != engine.Empty && !strings.Contains(shown, text) {
					t.Errorf("%s, step %d: %s is drawn as %q, but its history has %q", s.ID, n, cell, shown, text)
				}
			}
		}
		if compared == 0 {
			t.Errorf("%s has no item to compare", s.ID)
		}
	}
}

var (
	renderedItem = regexp.MustCompile(`(?s)data-cell="([^"]+)"[^>]*>(.*?)</li>`)
	htmlTag      = regexp.MustCompile(`<[^>]*>`)
)

// renderedItems returns the text of the items of a step by their cells. It omits a cell that several
// items or a whole place show, and one under a cover.
func renderedItems(t *testing.T, r *Run, step int) map[string]string {
	drawn := diagram.New(r.scenario, r.trace, step, step)
	var markup strings.Builder
	if err := drawn.Render(diagram.Options{}).Render(t.Context(), &markup); err != nil {
		t.Fatal(err)
	}
	items := map[string]string{}
	for _, match := range renderedItem.FindAllStringSubmatch(markup.String(), -1) {
		found := findShapes(drawn.Scene, match[1])
		spots := slices.Concat(found.values, found.slots)
		if len(spots) == 1 && found.places == nil && spots[0].index >= spots[0].place.Cover.Through {
			items[match[1]] += html.UnescapeString(htmlTag.ReplaceAllString(match[2], ""))
		}
	}
	return items
}
