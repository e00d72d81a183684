package page_test

import (
	"html"
	"strings"
	"testing"

	"interleave/web/internal/page"
)

func TestEmbedCode(t *testing.T) {
	const report = "https://example.org/viz/s/hdds-17458"
	for _, c := range []struct {
		share page.Share
		want  string
	}{
		{page.Share{Link: report}, report + "/embed"},
		{page.Share{Link: report + "/?k=1&p=report"}, report + "/embed?k=1&amp;p=report"},
		{page.Share{Link: report + "/walk/patch", State: report + "?e=a1"}, report + "/embed?e=a1"},
		{page.Share{Link: report + "/challenge/lesson"}, ""},
		{page.Share{Link: report, Reach: page.Reach{OfFile: true, IsStatic: true}}, ""},
	} {
		var menu strings.Builder
		if err := page.ShareMenu(c.share).Render(t.Context(), &menu); err != nil {
			t.Fatal(err)
		}
		_, rest, _ := strings.Cut(html.UnescapeString(menu.String()), `<iframe src="`)
		if got, _, _ := strings.Cut(rest, `"`); got != c.want {
			t.Errorf("%s embeds %q, want %q", c.share.Link, got, c.want)
		}
	}
}
