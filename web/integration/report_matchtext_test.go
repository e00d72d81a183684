//go:build long

package integration

import (
	"net/http"
	"strings"
	"testing"
)

const snapshotLine = "2026-03-01 12:00:01,000 INFO om.OMSnapshotCreateRequest: Created snapshot 's' (snapshotId='5f') under path 'sales/orders'\n"

func TestLogsUseTextOrSaySo(t *testing.T) {
	const notice = "was left out, because"
	type fields = map[string]string
	for _, c := range []struct {
		name         string
		texts, files fields
		status       int
		says         string
		isLeftOut    bool
	}{
		{
			name:  "text beside a log",
			texts: fields{"text": snapshotLine}, files: fields{"file om1.log": snapshotLine},
			status: http.StatusOK, says: "from om1.log", isLeftOut: true,
		},
		{
			name:  "text beside the log of a component",
			texts: fields{"text-om2": snapshotLine}, files: fields{"file-om2 a.log": snapshotLine},
			status: http.StatusOK, says: "The pasted text of om2 " + notice, isLeftOut: true,
		},
		{
			name:  "text beside a file that is no log",
			texts: fields{"text": "om1 | " + snapshotLine}, files: fields{"file notes.txt": "hello"},
			status: http.StatusOK, says: "the text",
		},
		{
			name:  "a refusal spells the name of a file as it is",
			texts: fields{}, files: fields{"file-om1 notes.txt": "hello"},
			status: http.StatusBadRequest, says: `role="alert">notes.txt`,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.texts["skew"] = "1"
			r := giveLogs(t, reading(), "/s/hdds-17458/match", c.texts, c.files)
			wantStatus(t, "the form", r.StatusCode, c.status)
			page := body(t, r)
			wantText(t, "the page", page, c.says)
			if got := strings.Contains(page, notice); got != c.isLeftOut {
				t.Errorf("the page says that text was left out: %t, want %t", got, c.isLeftOut)
			}
		})
	}
}
