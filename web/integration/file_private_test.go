//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/go-chi/chi/v5"

	"interleave/engine/recorded"
	"interleave/web"
	"interleave/web/internal/inside"
)

// A proxy that adds no header looks local. Opened files are then private only because nobody can find their links.
func TestLinkOfFileCannotBeFound(t *testing.T) {
	_, kept, _ := keeping(t, "")
	h := start(t, web.Config{Scenarios: listed()[:1], Store: kept, Uploads: web.UploadsLocalOnly})
	const base, secret = "http://localhost", "payroll"
	open := func(salary string) (id string) {
		log := `{"node": "a", "event": "` + secret + `", "salary": ` + salary + "}\n"
		link := give(t, h, base+"/import", "", "", log).Header.Get("Location")
		return strings.TrimPrefix(link, "/s/"+recorded.Prefix)
	}
	id := open("1")
	if len(id) < 20 {
		t.Fatalf("the ID is %q, want at least 80 bits", id)
	}
	if next := open("2"); next[:8] == id[:8] || next[12:] == id[12:] {
		t.Errorf("two similar files have the IDs %s and %s, want unrelated ones", id, next)
	}
	reveals := func(target, accept string) bool {
		r := httptest.NewRequest(http.MethodGet, base+target, nil)
		r.Header.Set("Accept", accept)
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		answer := w.Header().Get("Location") + w.Body.String()
		return strings.Contains(answer, id) || strings.Contains(answer, secret)
	}
	file := recorded.Prefix + id
	if !reveals("/s/"+file, "text/html") {
		t.Fatal("the file's own page has neither its ID nor its content")
	}

	// Each route is asked for a report, for the ID with a wrong last digit, and for its beginnings.
	last := map[bool]string{true: "1", false: "0"}[strings.HasSuffix(id, "0")]
	guesses := []string{listed()[0].ID, file[:len(file)-1] + last, file[:len(file)-1], recorded.Prefix, "file"}
	err := chi.Walk(inside.Of(h).Env.Router.(chi.Routes), func(method, route string, _ http.Handler, _ ...func(http.Handler) http.Handler) error {
		if method != http.MethodGet {
			return nil
		}
		for _, guess := range guesses {
			path := strings.NewReplacer("{id}", guess, "{code}", guess, "{challenge}", "x", "*", "").Replace(route)
			if route == "/open" {
				path += "?link=" + guess
			}
			for _, accept := range []string{"text/html", "application/json"} {
				if reveals(path, accept) {
					t.Errorf("%s reveals the file, as %s", path, accept)
				}
			}
			if path == route {
				break // it takes no guess
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	var metrics strings.Builder
	h.WriteMetrics(&metrics)
	wantNoText(t, "the metrics page", metrics.String(), id)
}
