//go:build long

package integration

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

const codePanel = "code-panel"

// askAsScript requests target as the page's script does, with one part closed or with none.
func askAsScript(t *testing.T, h http.Handler, target, closed string) string {
	t.Helper()
	r := httptest.NewRequest(http.MethodGet, target, nil)
	r.Header.Set("X-Fragment", "1")
	r.Header.Set("X-Closed", closed)
	r.Header.Set("Prefer", "return=minimal")
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	wantStatus(t, target, w.Code, http.StatusOK)
	answer, err := io.ReadAll(w.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(answer)
}

// TestCodeSearchesOnlyWhileOpen takes a reader's run in which a third version needs a search of its own.
func TestCodeSearchesOnlyWhileOpen(t *testing.T) {
	const query = "?v=sends.3&e=s1-2-r.dp1.p1.s1-1-r.dp1.fo2.hb1"
	const step, ending = "/s/hdds-16804" + query, "/s/hdds-16804/ending" + query
	h := serve(t, "")
	isPending := func(page string) bool { return strings.Contains(page, " data-pending") }
	versions := func(page string) []string {
		return find(page, "#other-versions li").texts()
	}

	askAsScript(t, h, ending, codePanel)
	if isPending(askAsScript(t, h, step, codePanel)) {
		t.Fatal("with Code closed, the step is pending after its searches")
	}

	opened := askAsScript(t, h, step, "")
	searching := 0
	for _, row := range versions(opened) {
		if !strings.Contains(row, "Looking ahead") {
			continue
		}
		searching++
		if strings.Contains(row, "✓") {
			t.Errorf("a version has a tick before its result: %s", row)
		}
	}
	if !isPending(opened) || searching == 0 {
		t.Fatalf("Code opens with %d searches (pending: %t), want those that the closed tab has left out", searching, isPending(opened))
	}

	askAsScript(t, h, ending, "")
	settled := askAsScript(t, h, step, "")
	if isPending(settled) {
		t.Error("with Code open, the step is pending after its searches")
	}
	wantNoText(t, "the versions", strings.Join(versions(settled), ""), "Looking ahead")
}
