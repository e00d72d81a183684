//go:build long

package integration

import (
	"html"
	"net/http"
	"strings"
	"testing"

	"interleave/engine/export"
	"interleave/web"
)

// An imported file or text redirects to the start of its run. If it is invalid, the page says why,
// keeps the text in the form, and shows no run.
func TestImport(t *testing.T) {
	h := serve(t, "http://viz.example.org/class/")
	saved := body(t, get(h, "/class/s/hdds-17458/export?e=a1.s1&w=patched"))
	older := strings.NewReplacer("revision: 3", "revision: 9", "2  s1", "2  q1").Replace(saved)
	for _, c := range []struct {
		scenario, text, file string
		status               int
		says                 string // on the page, or where it leads
	}{
		{"", "", saved, 303, "/class/s/hdds-17458?e=a1.s1&k=0&w=patched"},
		{"", saved, "", 303, "/class/s/hdds-17458?e=a1.s1&k=0&w=patched"},
		{"hdds-16810", "st2-1-3 f2-1", "", 303, "/class/s/hdds-16810?e=st2-1-3.f2-1&k=0"},
		{"", older, "", 303, "/class/s/hdds-17458?e=a1&w=patched&file=9.2.unknown"},
		{"", "http://elsewhere/s/hdds-17458?k=15&p=report ", "", 303, "/class/open?link=http%3A%2F%2Felsewhere%2Fs%2Fhdds-17458"},
		{"", "a1 <b>", "", 400, "This does not name its report: choose one."},
		{"hdds-17458", "a1 <b>", "", 400, `Line 1, event 2: hdds-17458 has no event "<b>".`},
		{"", "", "", 400, "It is empty"},
		{"", "", strings.Repeat("#", export.MaxRead+1), 413, "This file has more than 8 MiB"},
		{"", "", strings.Repeat("#", export.MaxRead+80<<10), 413, "This file has more than 8 MiB"},
	} {
		r := give(t, h, "/class/import", c.scenario, c.text, c.file)
		page := body(t, r)
		if r.StatusCode == http.StatusSeeOther {
			page = r.Header.Get("Location")
		}
		if r.StatusCode != c.status || !strings.Contains(html.UnescapeString(page), c.says) || has(page, "#view") {
			t.Errorf("%.40q, %.40q: %d, %.300s; want %d, %s", c.text, c.file, r.StatusCode, page, c.status, c.says)
		}
		if c.status == 400 && mustFind(t, page, "textarea[name=text]").exactText() != c.text {
			t.Errorf("the refused text %q is no longer in the form", c.text)
		}
	}
	page := body(t, get(h, "/class/s/hdds-17458?e=a1&w=patched&file=9.2.unknown"))
	wantText(t, "the page of a file from another revision", page, "made with revision 9 of the model. Its step 2 is unknown")
}

// A server that takes larger files of other tools must not mistake a saved page for one.
func TestSavedPageAboveTheLimitIsTooLarge(t *testing.T) {
	h := start(t, web.Config{Scenarios: listed()[:1], Uploads: web.UploadsOn})
	saved := body(t, get(h, "/s/hdds-17458/export?e=a1&format=html"))
	r := give(t, h, "/import", "", "", saved+strings.Repeat(" ", export.MaxRead))
	wantStatus(t, "the page", r.StatusCode, http.StatusRequestEntityTooLarge)
	wantText(t, "the refusal", body(t, r), "more than 8 MiB")
}
