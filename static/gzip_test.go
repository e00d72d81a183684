package static_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"testing"

	"interleave/static"
)

func TestSheetIsCompressedOnlyOnRequest(t *testing.T) {
	assets := static.Load()
	name := path.Base(assets.Path("stage.css"))
	for accepted, want := range map[string]string{"": "", "gzip;q=0": "", "br, gzip": "gzip"} {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)
		r.URL.Path = name
		r.Header.Set("Accept-Encoding", accepted)
		w := httptest.NewRecorder()
		assets.ServeHTTP(w, r)
		if got := w.Header().Get("Content-Encoding"); got != want {
			t.Fatalf("a request that accepts %q gets the encoding %q, want %q", accepted, got, want)
		}
		var body io.Reader = w.Body
		if want == "gzip" {
			unpacked, err := gzip.NewReader(w.Body)
			if err != nil {
				t.Fatal(err)
			}
			body = unpacked
		}
		content, err := io.ReadAll(body)
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(content, assets.All()["/static/"+name]) {
			t.Errorf("a request that accepts %q gets %d bytes that are not the sheet", accepted, len(content))
		}
	}
}
