package reportview

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"github.com/PuerkitoBio/goquery"
	"github.com/google/go-cmp/cmp"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"

	"interleave/engine/verdict/patch"
	"interleave/scenarios/testdata/clustertest"
)

// commentedViews returns Check of each report, and of a draft whose words are full of markup.
func commentedViews(t *testing.T) []checkView {
	const text = "leaves: x; kind limit; search patched-twice; row a | b *c* [d] `e` <f> {g}; if h || i"
	views := []checkView{searchedView(t, clustertest.Purge(text))}
	for _, s := range reports() {
		views = append(views, checkOf(t, s.ID))
	}
	return views
}

// firstCells returns how each line of the first view begins: with the heading of a group, or the name of a failure.
func firstCells(v checkView) (all []string) {
	for _, row := range v.gridView.rows {
		if row.Group.Effect == patch.Absent {
			continue
		}
		if row.heading != "" {
			all = append(all, row.heading)
		}
		all = append(all, row.name)
	}
	return all
}

func TestMarkdownHasTheTableOfTheFirstView(t *testing.T) {
	for _, v := range commentedViews(t) {
		var rendered bytes.Buffer
		if err := goldmark.New(goldmark.WithExtensions(extension.GFM)).Convert([]byte(v.Share.Markdown), &rendered); err != nil {
			t.Fatal(err)
		}
		page, err := goquery.NewDocumentFromReader(&rendered)
		if err != nil {
			t.Fatal(err)
		}
		want := firstCells(v)
		var got []string
		for i, cell := range page.Find("tbody td:first-child").EachIter() {
			text := cell.Text()
			if i < len(want) && strings.HasPrefix(text, want[i]) { // its condition follows
				text = want[i]
			}
			got = append(got, text)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("the rows of %s (- on the page, + in Markdown):\n%s", v.Setup.Scenario().ID, diff)
		}
		for _, sign := range page.Find("tbody tr:not(:has(strong)) > td:nth-child(3)").EachIter() {
			if text := sign.Text(); !strings.HasPrefix(text, "✓") && !strings.HasPrefix(text, "✕") {
				t.Errorf("%s has %q in the column of the patch, want a sign", v.Setup.Scenario().ID, text)
			}
		}
	}
}

// escapedInJira matches a character that has no meaning in Jira's markup.
var escapedInJira = regexp.MustCompile(`\\.`)

// Jira takes two bars in a row for the start of a heading, so an empty cell needs a space.
func TestEachRowForJiraHasAllItsCells(t *testing.T) {
	for _, v := range commentedViews(t) {
		_, table, _ := strings.Cut(escapedInJira.ReplaceAllString(v.Share.Jira, "x"), "\n||")
		table, _, _ = strings.Cut(table, "\n\n")
		head, rows, _ := strings.Cut(table, "\n")
		if got, want := len(strings.Split(rows, "\n")), len(firstCells(v)); got != want {
			t.Errorf("the table of %s has %d rows, want %d", v.Setup.Scenario().ID, got, want)
		}
		for row := range strings.Lines(rows) {
			if strings.Contains(row, "||") || strings.Count(row, "|") != strings.Count(head, "||")+1 {
				t.Errorf("%q does not fit under %q", row, head)
			}
		}
	}
}
