//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/recorded"
)

// The script of a form gets JSON in place of a redirect or a page, with the status that a refusal has without it.
func TestScriptOfAFormGetsJSON(t *testing.T) {
	type answer struct {
		Status   int
		Link     string
		Unfold   string
		HasError bool
	}
	g := newGarden(t)
	const logsPage = "/s/hdds-17458/match"
	skew := map[string]string{"skew": "1"}
	for _, c := range []struct {
		name    string
		request *http.Request
		want    answer
	}{
		{
			name:    "a trace",
			request: filledForm{files: []recorded.File{g.out}}.request(t, "/import"),
			want:    answer{Status: http.StatusOK, Link: "/s/" + recorded.Prefix + recorded.Hash([]recorded.File{g.out})},
		},
		{
			name:    "a specification alone",
			request: filledForm{files: []recorded.File{g.tla}}.request(t, "/import"),
			want:    answer{Status: http.StatusBadRequest, HasError: true},
		},
		{
			name:    "events without their report",
			request: filledForm{text: "a1 a2"}.request(t, "/import"),
			want:    answer{Status: http.StatusBadRequest, HasError: true, Unfold: "report-of-events"},
		},
		{
			name:    "a log, whose result is a page",
			request: logsGiven(t, logsPage, skew, map[string]string{"file om1.log": snapshotLine}),
			want:    answer{Status: http.StatusOK},
		},
		{
			name:    "too large a log",
			request: logsGiven(t, logsPage, skew, map[string]string{"file om1.log": strings.Repeat(snapshotLine, 65<<20/len(snapshotLine))}),
			want:    answer{Status: http.StatusRequestEntityTooLarge, HasError: true},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.request.Header.Set("X-Keeps-Form", "1")
			w := httptest.NewRecorder()
			taking(t, nil).ServeHTTP(w, c.request)
			sent := jsonOf[map[string]string](t, w.Result())
			got := answer{Status: w.Code, Link: sent["link"], Unfold: sent["unfold"], HasError: sent["error"] != ""}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("the answer differs (-want +got):\n%s", diff)
			}
		})
	}
}
