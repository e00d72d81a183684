package reportview

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"
)

var tags = regexp.MustCompile(`<[^>]*>`)

func markupOf(t *testing.T, c templ.Component) string {
	t.Helper()
	var page strings.Builder
	if err := c.Render(t.Context(), &page); err != nil {
		t.Fatal(err)
	}
	return page.String()
}

// contentOf returns the markup in the first element that has an ID, or "" if there is none. That element must not
// contain another of its name.
func contentOf(page, id string) string {
	start := regexp.MustCompile(`<(\w+)[^>]* id="` + id + `"[^>]*>`).FindStringSubmatch(page)
	if start == nil {
		return ""
	}
	_, content, _ := strings.Cut(page, start[0])
	content, _, _ = strings.Cut(content, "</"+start[1]+">")
	return content
}

func plainWords(markup string) string {
	return strings.Join(strings.Fields(html.UnescapeString(tags.ReplaceAllString(markup, " "))), " ")
}

// wordsOf renders a component, and returns the text of the element that [contentOf] finds.
func wordsOf(t *testing.T, c templ.Component, id string) string {
	t.Helper()
	return plainWords(contentOf(markupOf(t, c), id))
}

// rowNamed returns a row of the patch's table.
func rowNamed(t *testing.T, v checkView, name string) tableRow {
	t.Helper()
	for _, row := range rowsOf(v) {
		if row.name == name {
			return row
		}
	}
	t.Fatalf("the table of %s has no row %q", v.Setup.Scenario().ID, name)
	return tableRow{}
}
