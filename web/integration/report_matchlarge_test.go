//go:build long

package integration

import (
	"net/http"
	"strings"
	"testing"

	"interleave/web"
)

func TestLargeLogsNeedUploads(t *testing.T) {
	const idle = "2026-03-01 12:00:02,000 [Timer-0] INFO om.KeyManagerImpl: Nothing to do.\n"
	large := snapshotLine + strings.Repeat(idle, 2<<20/len(idle))
	for _, c := range []struct {
		name    string
		uploads web.Uploads
		log     string
		status  int
		says    string
	}{
		{name: "2 MiB with uploads", uploads: web.UploadsOn, log: large, status: http.StatusOK, says: "om1: 1 known line"},
		{name: "2 MiB without uploads", uploads: web.UploadsOff, log: large, status: http.StatusRequestEntityTooLarge, says: "more than 1 MiB"},
		{
			name: "too many known lines", uploads: web.UploadsOn, log: strings.Repeat(snapshotLine, 25_001),
			status: http.StatusBadRequest, says: "om1.log is not read: with it, the logs have more than 25000 lines that the model knows",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			site := start(t, web.Config{Scenarios: listed(), Uploads: c.uploads})
			r := giveLogs(t, site, "/s/hdds-17458/match", map[string]string{"skew": "1", "setup": "shipped"}, map[string]string{"file om1.log": c.log})
			wantStatus(t, "the form", r.StatusCode, c.status)
			wantText(t, "the page", body(t, r), c.says)
		})
	}
}

// The form states the limit of pasted text, and so does the refusal of more.
func TestLimitOfPastedLogs(t *testing.T) {
	site := start(t, web.Config{Scenarios: listed(), Uploads: web.UploadsOn})
	const path = "/s/hdds-17458/match"
	const limit = "10 MiB"
	wantText(t, "the form", body(t, get(site, path)), limit)
	idle := "2026-03-01 12:00:02,000 INFO om.KeyManagerImpl: " + strings.Repeat("x", 1000) + "\r\n"
	paste := func(size int) *http.Response {
		text := snapshotLine + strings.Repeat(idle, size/len(idle))
		return giveLogs(t, site, path, map[string]string{"skew": "1", "setup": "shipped", "text-om1": text}, nil)
	}
	wantStatus(t, "10 MiB of text", paste(10<<20).StatusCode, http.StatusOK)
	refused := paste(12 << 20)
	wantStatus(t, "12 MiB of text", refused.StatusCode, http.StatusRequestEntityTooLarge)
	wantText(t, "the refusal", find(body(t, refused), "[role=alert]").text(), limit)
}
