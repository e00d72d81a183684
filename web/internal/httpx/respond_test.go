package httpx_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/a-h/templ"

	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
	"interleave/web/internal/urls"
)

// TestRenderStopsWithItsRequest lets the visitor leave in the middle of a page.
func TestRenderStopsWithItsRequest(t *testing.T) {
	for path, want := range map[string]int{
		"/s/file-22e68c46f8cb09d1aeea": http.StatusServiceUnavailable,
		"/s/hdds-17458":                http.StatusOK,
	} {
		ctx, leave := context.WithCancel(t.Context())
		leaves := templ.ComponentFunc(func(context.Context, io.Writer) error {
			leave()
			return nil
		})
		w := httptest.NewRecorder()
		env := &httpx.Env{URLs: new(urls.URLs)}
		request := httptest.NewRequestWithContext(ctx, http.MethodGet, path, nil)
		env.Render(w, request, http.StatusOK, templ.Join(leaves, page.PrintOnly("the rest")))
		if w.Code != want || (w.Body.Len() > 0) != (want == http.StatusOK) {
			t.Errorf("%s answers %d with %q, want %d", path, w.Code, w.Body, want)
		}
	}
}
