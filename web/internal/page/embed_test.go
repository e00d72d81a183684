package page

import (
	"strings"
	"testing"
)

func TestEmbedCode(t *testing.T) {
	const report = "https://example.org/viz/s/hdds-17458"
	for _, c := range []struct {
		share Share
		want  string
	}{
		{Share{Link: report}, report + "/embed"},
		{Share{Link: report + "/?k=1&p=report"}, report + "/embed?k=1&amp;p=report"},
		{Share{Link: report + "/walk/patch", State: report + "?e=a1"}, report + "/embed?e=a1"},
		{Share{Link: report + "/challenge/lesson"}, ""},
		{Share{Link: report, Reach: Reach{OfFile: true, IsStatic: true}}, ""},
	} {
		_, rest, _ := strings.Cut(c.share.embedCode(t.Context()), `src="`)
		if got, _, _ := strings.Cut(rest, `"`); got != c.want {
			t.Errorf("%s embeds %q, want %q", c.share.Link, got, c.want)
		}
	}
}
