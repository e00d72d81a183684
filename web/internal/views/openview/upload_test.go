package openview

import (
	"bytes"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/web/internal/httpx"
	"interleave/web/internal/urls"
)

// TestUploadRemovesTempFiles uploads a file that does not fit into memory. Nothing of it may stay on the disk.
func TestUploadRemovesTempFiles(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	t.Setenv("TMP", temp) // on Windows
	const size = 9 << 20
	h := &Handler{Env: &httpx.Env{URLs: &urls.URLs{}, Uploads: httpx.UploadsOn}}
	u, done, err := h.receiveUpload(httptest.NewRecorder(), uploadOfSize(t, size))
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

// An upload that the server cannot put into a temporary file is the server's fault. Only its log names the folder.
func TestUploadWithoutTempFolder(t *testing.T) {
	missing := filepath.Join(t.TempDir(), "missing")
	t.Setenv("TMPDIR", missing)
	t.Setenv("TMP", missing) // on Windows
	var log strings.Builder
	h := &Handler{Env: &httpx.Env{URLs: &urls.URLs{}, Uploads: httpx.UploadsOn}}
	h.Log = slog.New(slog.NewTextHandler(&log, nil))
	_, done, err := h.receiveUpload(httptest.NewRecorder(), uploadOfSize(t, httpx.SmallUpload+1))
	defer done()
	if err == nil {
		t.Fatal("the upload succeeds, want an error")
	}
	if status := httpx.FileError(err).Status(); status != http.StatusInternalServerError {
		t.Errorf("the upload answers %d, want 500: %v", status, err)
	}
	if strings.Contains(err.Error(), "missing") {
		t.Errorf("the visitor reads %q, want no folder of the server", err)
	}
	if !strings.Contains(log.String(), "missing") {
		t.Errorf("the log is %q, want it to name the folder", log.String())
	}
}

// uploadOfSize returns a request with one file of size bytes.
func uploadOfSize(t *testing.T, size int) *http.Request {
	t.Helper()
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
	return r
}
