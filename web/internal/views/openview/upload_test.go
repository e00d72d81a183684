package openview

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"interleave/web/internal/httpx"
	"interleave/web/internal/places"
)

// TestUploadRemovesTempFiles uploads a file that does not fit into memory. Nothing of it may stay on the disk.
func TestUploadRemovesTempFiles(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	t.Setenv("TMP", temp) // on Windows
	const size = 9 << 20
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	part, err := form.CreateFormFile("file", "large")
	if err != nil {
		t.Fatal(err)
	}
	_, _ = part.Write(make([]byte, size)) // into memory
	_ = form.Close()
	r := httptest.NewRequest(http.MethodPost, "/import", &b)
	r.Header.Set("Content-Type", form.FormDataContentType())
	h := &Handler{Env: &httpx.Env{Places: &places.Places{}, Uploads: httpx.UploadsOn}}
	u, done, err := h.receiveUpload(httptest.NewRecorder(), r)
	if err != nil {
		t.Fatal(err)
	}
	if files, err := u.readFiles(); err != nil || len(files) != 1 || len(files[0].Content) != size {
		t.Errorf("%d files arrive, %v, want one file of %d bytes", len(files), err, size)
	}
	done()
	if left, err := os.ReadDir(os.TempDir()); err != nil || len(left) > 0 {
		t.Errorf("the upload leaves %v, %v, want no file", left, err)
	}
}
