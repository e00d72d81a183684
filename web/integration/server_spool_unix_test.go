//go:build unix

package integration

import (
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"interleave/web"
)

// A server can be killed at any time, so no upload may have a name on the disk, even while it arrives. Windows shows
// the name until the process ends.
func TestUploadHasNoNameOnDisk(t *testing.T) {
	site := start(t, web.Config{Scenarios: listed(), Uploads: web.UploadsOn})
	const size = 33 << 20 // net/http puts more than 32 MiB on the disk, for any handler that calls FormValue
	for _, route := range []string{"POST /s/hdds-17458/match", "POST /import", "POST /files", "GET /import", "GET /s/hdds-17458/match"} {
		t.Run(route, func(t *testing.T) {
			temp := t.TempDir()
			t.Setenv("TMPDIR", temp)
			wantNoFile := func(when string) {
				if files, err := os.ReadDir(temp); err != nil || len(files) > 0 {
					t.Errorf("%s, the temporary folder has %v, %v, want no file", when, files, err)
				}
			}
			var head strings.Builder
			form := multipart.NewWriter(&head)
			_, _ = form.CreateFormFile("file", "om1.log") // into memory
			cutOff := readerFunc(func([]byte) (int, error) {
				wantNoFile("during the upload")
				return 0, io.ErrUnexpectedEOF
			})
			method, path, _ := strings.Cut(route, " ")
			r := httptest.NewRequest(method, path, io.MultiReader(strings.NewReader(head.String()+strings.Repeat("x", size)), cutOff))
			r.Header.Set("Content-Type", form.FormDataContentType())
			w := httptest.NewRecorder()
			site.ServeHTTP(w, r)
			wantStatus(t, route, w.Code, map[string]int{"GET": http.StatusOK, "POST": http.StatusBadRequest}[method])
			wantNoFile("after the upload")
		})
	}
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(b []byte) (int, error) { return f(b) }
