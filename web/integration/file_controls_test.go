//go:build long

package integration

import (
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"interleave/web"
)

// A page shows the control characters of a file as escapes. Its forms still send the real names and values.
func TestPagesEscapeControlsOfFile(t *testing.T) {
	const controls, escaped = "\x1b\u202e", `\u001b\u202e`
	h := start(t, web.Config{Scenarios: listed()[:1], Uploads: web.UploadsOn})
	log := strings.ReplaceAll(`{"node": "a@", "event": "put@", "key@": "one@"}
{"node": "b@", "event": "get@", "key@": "two@"}
`, "@", escaped)
	file := give(t, h, "/import", "", "", log).Header.Get("Location")
	raw := func(r *http.Response) string {
		page, _ := io.ReadAll(r.Body) // from memory
		return string(page)
	}
	for _, at := range []string{"?k=1", "/about", "/check", "/embed"} {
		if page := raw(get(h, file+at)); strings.ContainsAny(page, controls) {
			t.Errorf("%s has a control character of the file", at)
		}
	}
	page := raw(get(h, file+"?k=1"))
	wantText(t, "the headline", mustFind(t, page, "h1").text(), "put"+escaped)
	condition := "a" + controls + "/key" + controls + "=one" + controls
	for attribute, selector := range map[string]string{"value": "input[name=also]", "data-ask": "[data-ask]"} {
		if got := find(page, selector).attrs(attribute); !slices.Contains(got, condition) {
			t.Errorf("%s has the conditions %q, want %q among them", selector, got, condition)
		}
	}
}
