package integration

import (
	"bytes"
	"cmp"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"
)

func post(h http.Handler, target string, form url.Values, headers ...string) *http.Response {
	r := httptest.NewRequest(http.MethodPost, target, strings.NewReader(form.Encode()))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w.Result()
}

// give sends the form of the import page.
func give(t *testing.T, h http.Handler, target, scenario, text, file string) *http.Response {
	t.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	_ = form.WriteField("scenario", scenario) // into memory
	_ = form.WriteField("text", text)
	part, err := form.CreateFormFile("file", "run.txt")
	if err != nil {
		t.Fatal(err)
	}
	_, _ = part.Write([]byte(file))
	_ = form.Close()
	r := httptest.NewRequest(http.MethodPost, target, &b)
	r.Header.Set("Content-Type", form.FormDataContentType())
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w.Result()
}

// giveLogs sends the form of the match page.
func giveLogs(t *testing.T, h http.Handler, target string, texts, files map[string]string) *http.Response {
	t.Helper()
	w := httptest.NewRecorder()
	h.ServeHTTP(w, logsGiven(t, target, texts, files))
	return w.Result()
}

// logsGiven returns the form of the match page. A key of files is a field, and perhaps a space and the file's path.
func logsGiven(t *testing.T, target string, texts, files map[string]string) *http.Request {
	t.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	for name, text := range texts {
		_ = form.WriteField(name, text) // into memory
	}
	for name, text := range files {
		field, path, _ := strings.Cut(name, " ")
		part, err := form.CreateFormFile(field, cmp.Or(path, "om.log"))
		if err != nil {
			t.Fatal(err)
		}
		_, _ = part.Write([]byte(text))
	}
	_ = form.Close()
	r := httptest.NewRequest(http.MethodPost, target, &b)
	r.Header.Set("Content-Type", form.FormDataContentType())
	return r
}

func trace(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile("../../engine/recorded/testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}
