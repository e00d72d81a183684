package httpx

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// parseWritten parses the form that write has written.
func parseWritten(t *testing.T, inMemory int64, write func(*multipart.Writer)) (*http.Request, *Upload, error) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	write(form)
	_ = form.Close() // into memory
	r := httptest.NewRequest(http.MethodPost, "/", &body)
	r.Header.Set("Content-Type", form.FormDataContentType())
	upload, err := ParseUpload(httptest.NewRecorder(), r, 1<<30, inMemory)
	t.Cleanup(upload.Close)
	return r, upload, err
}

// Each file and field arrives whole and in order, whichever of the files fit into memory.
func TestUploadKeepsEachPart(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for round := range 100 {
		want := map[string][]string{}
		r, upload, err := parseWritten(t, random.Int64N(200), func(form *multipart.Writer) {
			for i := range random.IntN(8) {
				content := strings.Repeat(fmt.Sprint(i), random.IntN(100))
				if random.IntN(4) == 0 {
					_ = form.WriteField("text", content)
					want["text"] = append(want["text"], content)
					continue
				}
				field := fmt.Sprint("file", random.IntN(2))
				file, _ := form.CreateFormFile(field, "logs/om.log")
				_, _ = io.WriteString(file, content)
				want[field] = append(want[field], "om.log logs/om.log "+content)
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		got := map[string][]string(r.Form)
		for field, files := range upload.Files {
			for _, f := range files {
				content, err := io.ReadAll(f.Open())
				if err != nil {
					t.Fatal(err)
				}
				got[field] = append(got[field], f.Name+" "+f.Path+" "+string(content))
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("form %d differs (-sent +received):\n%s", round, diff)
		}
	}
}

func TestUploadLimits(t *testing.T) {
	for _, c := range []struct {
		name          string
		files, fields int
		fileName      string
		text          string
		want          error
	}{
		{name: "as many parts as allowed", files: maxFormFiles, fields: maxFormFields, fileName: "a"},
		{name: "too many files", files: maxFormFiles + 1, fileName: "a", want: errTooManyParts},
		{name: "too many fields", fields: maxFormFields + 1, want: errTooManyParts},
		{name: "as much text as allowed", fields: 1, text: strings.Repeat("x", MaxPastedText)},
		{name: "too much text in several fields", fields: 3, text: strings.Repeat("x", MaxPastedText/2), want: errTooMuchText},
		{name: "long names of files", files: 12, fileName: strings.Repeat("x", 1<<20), want: errTooMuchText},
	} {
		_, _, err := parseWritten(t, SmallUpload, func(form *multipart.Writer) {
			for range c.files {
				_, _ = form.CreateFormFile("file", c.fileName)
			}
			for range c.fields {
				_ = form.WriteField("text", c.text)
			}
		})
		if !errors.Is(err, c.want) {
			t.Errorf("%s: the error is %v, want %v", c.name, err, c.want)
		}
	}
}
