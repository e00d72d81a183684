//go:build long

package integration

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
)

// TestMatchTurns checks that several visitors get their answers at the same time, and that those who
// have left do not hold up the others.
func TestMatchTurns(t *testing.T) { testMatchTurns(t, firstCase) }

func testMatchTurns(t *testing.T, p portion) {
	h := reading()
	report := "hdds-17579"
	field := "text"
	line := "a.RaftServer$Division: om2@group-1: change Leader from null to om2 at term 2 for becomeLeader"
	const answer = "maybe"
	if p == firstCase { // Under the race detector even this small search needs several turns.
		report = "hdds-17458"
		field = "text-om1"
		line = "om.OMSnapshotCreateRequest: Created snapshot 's' (snapshotId='5f') under path 'sales/orders'"
	}
	gone, leave := context.WithCancel(t.Context())
	leave()
	var visitors sync.WaitGroup
	for _, ctx := range []context.Context{t.Context(), gone, t.Context(), gone} {
		form := map[string]string{"skew": "1", "setup": "shipped", field: "2026-03-01 12:00:01,000 INFO " + line + "\n"}
		r := logsGiven(t, "/s/"+report+"/match", form, nil)
		visitors.Go(func() {
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r.WithContext(ctx))
			if ctx != gone && (w.Code != http.StatusOK || !strings.Contains(w.Body.String(), `data-answer="`+answer+`"`)) {
				t.Errorf("matching answers %d, want 200 and the answer %q:\n%.1000s", w.Code, answer, w.Body)
			}
		})
	}
	visitors.Wait()
}
