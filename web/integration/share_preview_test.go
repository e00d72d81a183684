//go:build long

package integration

import (
	"bytes"
	"image/png"
	"net/http"
	"strings"
	"testing"
)

// On a public server, a page has a link preview with a sentence and a picture of its state.
// Challenges, and pages of a server on loopback, have no preview.
func TestPreview(t *testing.T) {
	public := serve(t, "https://viz.example.org/class/")
	for _, c := range []struct{ target, title, says, picture string }{
		{
			target:  "/class/s/hdds-17458?k=15&p=report",
			title:   "HDDS-17458: A deleted bucket comes back",
			says:    "✕ The replicas have diverged: om1 deleted the bucket, om2 refused.",
			picture: "/s/hdds-17458/picture.png?k=15&p=report",
		},
		{
			target:  "/class/s/hdds-17458/walk/is-back",
			title:   "HDDS-17458: A deleted bucket comes back",
			says:    "Apache Ozone is a storage system",
			picture: "/s/hdds-17458/picture.png",
		},
	} {
		page := body(t, get(public, c.target))
		tags := map[string]string{
			"title":       c.title,
			"description": c.says,
			"image":       "https://viz.example.org/class" + c.picture,
		}
		for name, content := range tags {
			if !strings.Contains(page, `<meta property="og:`+name+`" content="`+content) {
				t.Errorf("%s has no %s %q", c.target, name, content)
			}
		}
	}
	targets := []string{
		"/s/hdds-17458?k=15&p=report&v=om2.wait",
		"/s/hdds-16804?p=report",
		"/s/hdds-17458?w=patched&p=report",
		"/s/hdds-16832",
	}
	for _, target := range targets {
		r := get(public, "/class"+strings.Replace(target, "?", "/picture.png?", 1))
		if !strings.Contains(target, "?") {
			r = get(public, "/class"+target+"/picture.png")
		}
		var b bytes.Buffer
		if _, err := b.ReadFrom(r.Body); err != nil {
			t.Fatal(err)
		}
		wantStatus(t, "the picture of "+target, r.StatusCode, http.StatusOK)
		c, err := png.DecodeConfig(&b)
		if err != nil {
			t.Errorf("decoding the picture of %s: %v", target, err)
			continue
		}
		if c.Width != 2400 || c.Height < 1260 {
			t.Errorf("the picture of %s is %d by %d, want 2400 by at least 1260", target, c.Width, c.Height)
		}
	}
	for _, page := range []string{read(t, "/s/hdds-17458?k=15&p=report"), body(t, get(public, "/class/s/hdds-17458/challenge/two-answers"))} {
		if strings.Contains(page, `"og:`) {
			t.Error("a page that should not has a preview")
		}
	}
}

func TestPictureOfACutLinkSaysSo(t *testing.T) {
	picture := func(query string) string { return body(t, get(reading(), "/s/hdds-17458/picture.png?"+query)) }
	for stale, plain := range map[string]string{"m=3.60&d=34e9&e=a1.a1.a1": "e=a1.a1.a1", "m=2.13&d=0000&k=15&p=report": "k=15&p=report"} {
		if picture(stale) == picture(plain) {
			t.Errorf("%s has the picture of %s, want a different picture", stale, plain)
		}
	}
}
