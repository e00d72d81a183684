//go:build long

package growth

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"
)

// streamedITF opens a log whose ITF export has about 8 MB. It returns the site and the link of that export.
func streamedITF(t *testing.T) (http.Handler, string) {
	site := newSite(t)
	run, err := site.Open(input{file: join(600, "\n", func(i int) string { return fleetLine(i, 0) })}.files())
	must(t, err)
	return site, run + "/export?format=itf"
}

// watchedResponse calls a function before each write.
type watchedResponse struct {
	http.ResponseWriter
	onWrite func(size int)
}

func (w watchedResponse) Write(p []byte) (int, error) {
	w.onWrite(len(p))
	return w.ResponseWriter.Write(p)
}

func (w watchedResponse) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func TestServerStreamsITF(t *testing.T) {
	site, link := streamedITF(t)
	recorder := httptest.NewRecorder()
	largest := 0
	w := watchedResponse{recorder, func(size int) { largest = max(largest, size) }}
	site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, link, nil))

	size := recorder.Body.Len()
	if largest > size/100 {
		t.Errorf("%d of %d bytes are written at once, want at most a hundredth", largest, size)
	}
	var trace struct{ States []struct{} }
	must(t, json.Unmarshal(recorder.Body.Bytes(), &trace))
	if len(trace.States) != 601 {
		t.Errorf("the export has %d states, want 601", len(trace.States))
	}
	response := recorder.Result()
	if response.ContentLength != int64(size) {
		t.Errorf("Content-Length is %d, want %d", response.ContentLength, size)
	}
	if got := response.Header.Get("Content-Disposition"); !strings.HasSuffix(got, `.itf.json"`) {
		t.Errorf("Content-Disposition is %q, want the name of an ITF file", got)
	}
}

// The queue has two slots for one visitor. If a reader held one, the third export would never begin.
func TestStalledReadersDelayNoExport(t *testing.T) {
	site, link := streamedITF(t)
	ctx, leave := context.WithCancel(t.Context())
	var running sync.WaitGroup
	for i := range 3 {
		stalled := make(chan struct{}, 1)
		w := watchedResponse{httptest.NewRecorder(), func(int) {
			if ctx.Err() == nil {
				stalled <- struct{}{}
			}
			<-ctx.Done()
		}}
		running.Go(func() { site.ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodGet, link, nil)) })
		select {
		case <-stalled:
		case <-time.After(time.Minute):
			t.Errorf("the export of reader %d has not begun", i+1)
		}
	}
	leave()
	running.Wait()
}

// A compressed response has no Content-Length, so only a broken connection tells the client that it is incomplete.
func TestCutStreamIsAnError(t *testing.T) {
	site, link := streamedITF(t)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx, cut := context.WithCancel(r.Context())
		defer cut()
		site.ServeHTTP(watchedResponse{w, func(int) { cut() }}, r.WithContext(ctx))
	}))
	defer server.Close()
	for _, encoding := range []string{"gzip", "identity"} {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+link, nil)
		must(t, err)
		request.Header.Set("Accept-Encoding", encoding)
		response, err := server.Client().Do(request)
		if err != nil {
			continue // the connection broke before the header
		}
		size, err := io.Copy(io.Discard, response.Body)
		must(t, response.Body.Close())
		if err == nil {
			t.Errorf("%s: the response has status %d and ends after %d bytes, want an error", encoding, response.StatusCode, size)
		}
	}
}

func TestServerStreamsShiVizOfLog(t *testing.T) {
	site, link := streamedITF(t)
	recorder := httptest.NewRecorder()
	writes := 0
	w := watchedResponse{recorder, func(int) { writes++ }}
	site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, strings.Replace(link, "=itf", "=shiviz", 1), nil))
	if writes < 600 {
		t.Errorf("600 events arrive in %d writes, want one for each", writes)
	}
	if length := recorder.Result().ContentLength; length != int64(recorder.Body.Len()) {
		t.Errorf("Content-Length is %d, want %d", length, recorder.Body.Len())
	}
}
