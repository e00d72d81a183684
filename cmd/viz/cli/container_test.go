package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"mime/multipart"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The image has only the folders that the Containerfile copies, and arguments after its name follow its ENTRYPOINT.
func TestContainerTakesLargeUpload(t *testing.T) {
	containerfile, err := os.ReadFile("../../../Containerfile")
	if err != nil {
		t.Fatal(err)
	}
	root := t.TempDir()
	var entrypoint []string
	for line := range strings.Lines(string(containerfile)) {
		if folder, ok := strings.CutPrefix(line, "COPY --chown=65532:65532 dist/data "); ok {
			err = os.Mkdir(filepath.Join(root, strings.TrimSpace(folder)), 0o700)
		}
		if list, ok := strings.CutPrefix(line, "ENTRYPOINT "); ok {
			err = json.Unmarshal([]byte(list), &entrypoint)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	addr := slices.Index(entrypoint, ":8080")
	data := slices.Index(entrypoint, "/data")
	if addr < 0 || data < 0 {
		t.Fatalf("the ENTRYPOINT is %q, want it to keep the address and the data folder", entrypoint)
	}
	entrypoint[addr] = "127.0.0.1:0"
	entrypoint[data] = filepath.Join(root, "data")
	t.Setenv("TMPDIR", filepath.Join(root, "tmp"))
	t.Setenv("TMP", filepath.Join(root, "tmp")) // on Windows
	s := startServer(t, append(entrypoint[1:], "--files", "on")...)
	defer s.cancel()

	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, _ := form.CreateFormFile("file", "run.ndjson") // into memory
	for i := range 150 {
		fmt.Fprintf(file, `{"node": "n1", "event": "put", "value": "%d%s"}`+"\n", i, strings.Repeat("x", 10_000))
	}
	_ = form.Close()
	answer, err := http.Post("http://"+s.host+"/files", form.FormDataContentType(), &body)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusCreated {
		t.Errorf("an upload of 1.5 MB answers %d, want 201", answer.StatusCode)
	}
}
