//go:build long

package growth

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"interleave/cmd/viz/cli"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios"
	"interleave/store"
	"interleave/web"
)

var reports = sync.OnceValue(scenarios.Verified)

// A result is what an export has given. It keeps no content, which would count as the export's memory.
type result struct {
	size    int
	refusal string // the error, or ""
}

func (r *result) Write(p []byte) (int, error) {
	r.size += len(p)
	return len(p), nil
}

// A way prepares an input, and returns the function that exports it.
type way func(t testing.TB, in input) (export func(format string) result)

func throughTerminal(t testing.TB, in input) func(string) result {
	var arguments []string
	if in.notes != nil {
		first := address.Chapter{Scenario: engine.Find(reports(), reportID), Name: address.NoteName(1), Text: packNotes(t, in)}
		arguments = append(arguments, first.String())
	} else if in.query != "" {
		arguments = append(arguments, "/s/"+reportID+"?"+in.query)
	}
	for _, f := range in.files() {
		path := filepath.Join(t.TempDir(), f.Name)
		must(t, os.WriteFile(path, f.Content, 0o600))
		arguments = append(arguments, path)
	}
	return func(format string) (r result) {
		var stderr strings.Builder
		command := append([]string{"export", "--format", format}, arguments...)
		if cli.Main(t.Context(), reports, command, strings.NewReader(""), &r, &stderr) != 0 {
			r.refusal = stderr.String()
		}
		return r
	}
}

func throughServer(t testing.TB, in input) func(string) result {
	site := newSite(t)
	run := "/s/" + reportID
	if in.file != "" {
		var err error
		run, err = site.Open(in.files())
		must(t, err)
	}
	return func(format string) result {
		link := run + "/export?format=" + format + "&" + in.query
		switch {
		case format == "png":
			link = run + "/picture.png?" + in.query
		case in.notes != nil:
			link = run + "/draft/export?" + url.Values{"format": {format}, "at": {in.query}, "text": {packNotes(t, in)}}.Encode()
		}
		w := &countingResponse{ResponseRecorder: httptest.NewRecorder()}
		site.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, link, nil))
		return w.result
	}
}

// countingResponse keeps the body only of a refusal.
type countingResponse struct {
	*httptest.ResponseRecorder
	result result
}

func (r *countingResponse) Write(p []byte) (int, error) {
	if r.Code != http.StatusOK {
		r.result.refusal = http.StatusText(r.Code) + ": " + string(p)
	}
	return r.result.Write(p)
}

func newSite(t testing.TB) *web.Site {
	log := slog.New(slog.DiscardHandler)
	db, err := store.Open(t.TempDir(), log)
	must(t, err)
	site := web.New(web.Config{Scenarios: reports(), Store: db, Log: log, Uploads: web.UploadsOn, TrustVerdicts: true, Patience: 100})
	t.Cleanup(func() {
		must(t, site.Shutdown(context.Background()))
		must(t, db.Close())
	})
	return site
}

func packNotes(t testing.TB, in input) string {
	packed, err := in.notes.Pack()
	must(t, err)
	return packed
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
