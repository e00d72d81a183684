//go:build long

package integration

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"html"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/recorded"
	"interleave/web"
)

// A filledForm holds what a reader has put into the form of "Open a file".
type filledForm struct {
	files []recorded.File // named by their paths
	text  string
}

func (f filledForm) request(t *testing.T, target string) *http.Request {
	t.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	for _, file := range f.files {
		part, err := form.CreateFormFile("file", file.Name)
		if err != nil {
			t.Fatal(err)
		}
		_, _ = part.Write(file.Content) // into memory
	}
	_ = form.WriteField("text", f.text)
	_ = form.Close()
	r := httptest.NewRequest(http.MethodPost, target, &b)
	r.Header.Set("Content-Type", form.FormDataContentType())
	return r
}

func (f filledForm) send(t *testing.T, h http.Handler, target string) *http.Response {
	t.Helper()
	w := httptest.NewRecorder()
	h.ServeHTTP(w, f.request(t, target))
	return w.Result()
}

func named(path, content string) recorded.File {
	return recorded.File{Name: path, Content: []byte(content)}
}

// garden holds the files that TLC leaves in the folder of a model.
type garden struct{ out, tla, cfg, bin, states recorded.File }

func newGarden(t *testing.T) garden {
	var packed bytes.Buffer
	zipper := gzip.NewWriter(&packed)
	_, _ = zipper.Write([]byte("\x00\x07\xff\x01")) // into memory
	_ = zipper.Close()
	return garden{
		out:    named("garden/Garden.out", trace(t, "garden/Garden.out")),
		tla:    named("garden/Garden.tla", trace(t, "garden/Garden.tla")),
		cfg:    named("garden/Garden.cfg", trace(t, "garden/Garden.cfg")),
		bin:    named("garden/Garden_TTrace_1770000000.bin", packed.String()),
		states: named("garden/states/27-01-04/Garden-0.st", "\x00\x01\x02"),
	}
}

func jsonOf[T any](t *testing.T, r *http.Response) (answer T) {
	t.Helper()
	if err := json.NewDecoder(r.Body).Decode(&answer); err != nil {
		t.Fatalf("the answer with status %d is no JSON: %v", r.StatusCode, err)
	}
	return answer
}

// Each form opens under the ID of the files that it uses, and its page names the rest. The worker of a static site can
// open the same form again under that ID.
func TestFormUsesAllOrSaysWhatItLeftOut(t *testing.T) {
	type files = []recorded.File
	g := newGarden(t)
	output := string(g.out.Content)
	const textNotice = "The pasted text was left out"
	for _, c := range []struct {
		name    string
		form    filledForm
		used    files
		notices []string // a part of each
	}{
		{name: "nothing is left out", form: filledForm{files: files{g.out, g.tla}, text: " \r\n"}, used: files{g.out, g.tla}},
		{
			name:    "the folder of a model",
			form:    filledForm{files: files{g.cfg, g.out, g.states, g.tla, g.bin}},
			used:    files{g.out, g.tla},
			notices: []string{`"states/", "Garden.cfg", "Garden_TTrace_1770000000.bin"`},
		},
		{
			name:    "files of no known kind",
			form:    filledForm{files: files{named("README.md", "# Garden"), g.out, named("desktop.ini", "[.ShellClassInfo]")}},
			used:    files{g.out},
			notices: []string{`"README.md", "desktop.ini"`},
		},
		{
			name:    "states without a specification",
			form:    filledForm{files: files{g.out, g.states}},
			used:    files{g.out},
			notices: []string{`"Garden-0.st"`},
		},
		{
			name:    "text beside two configurations",
			form:    filledForm{files: files{g.cfg, named("b.cfg", "INIT I")}, text: output},
			used:    files{g.out},
			notices: []string{`"Garden.cfg", "b.cfg"`},
		},
		{
			name:    "text beside an output without a trace",
			form:    filledForm{files: files{named("Garden.out", "Killed"), g.tla}, text: output},
			used:    files{g.out, g.tla},
			notices: []string{`"Garden.out"`},
		},
		{
			name:    "a configuration that looks like a log",
			form:    filledForm{files: files{g.out, named("MC (2).CFG", "CONSTANT Beds =\n{\"a\",\n\"b\"}\n{\"c\"}\n")}},
			used:    files{g.out},
			notices: []string{`"MC (2).CFG"`},
		},
		{
			name:    "a trace with the name of a configuration",
			form:    filledForm{files: files{named("run.cfg", output), g.tla, g.cfg}},
			used:    files{g.out, g.tla},
			notices: []string{`"Garden.cfg" was`},
		},
		{
			name: "a folder states that opens as it is",
			form: filledForm{files: files{g.tla, named("garden/states/run.out", output)}},
			used: files{g.out, g.tla},
		},
		{
			name:    "an empty file, and the mark of a folder that the script has not sent",
			form:    filledForm{files: files{g.out, named("a,b.out", ""), named("garden/states/", "")}},
			used:    files{g.out},
			notices: []string{`"a,b.out", "states/"`},
		},
		{name: "text beside a specification", form: filledForm{files: files{g.tla}, text: output}, used: files{g.out, g.tla}},
		{
			name:    "text beside a configuration",
			form:    filledForm{files: files{g.cfg}, text: output},
			used:    files{g.out},
			notices: []string{`"Garden.cfg"`},
		},
		{
			name:    "text beside a folder without a trace",
			form:    filledForm{files: files{g.cfg, g.tla, g.states}, text: output},
			used:    files{g.out, g.tla},
			notices: []string{`"states/", "Garden.cfg"`},
		},
		{
			name:    "text beside a trace",
			form:    filledForm{files: files{g.out}, text: string(g.tla.Content)},
			used:    files{g.out},
			notices: []string{textNotice},
		},
		{
			name:    "text beside a folder with a trace",
			form:    filledForm{files: files{g.out, g.cfg}, text: "a remark"},
			used:    files{g.out},
			notices: []string{`"Garden.cfg"`, textNotice},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, kept, _ := keeping(t, "")
			h := taking(t, kept)
			hash := recorded.Hash(c.used)
			id := recorded.Prefix + hash
			link := c.form.send(t, h, "/import").Header.Get("Location")
			if path, _, _ := strings.Cut(link, "?"); path != "/s/"+id {
				t.Fatalf("the form leads to %q, want /s/%s", link, id)
			}
			page := html.UnescapeString(body(t, get(h, link)))
			wantText(t, "the page", page, c.notices...)
			if saysSo, want := strings.Contains(page, "left out, because"), c.notices != nil; saysSo != want {
				t.Errorf("the page says that something was left out: %t, want %t", saysSo, want)
			}
			stored, err := kept.Files(t.Context(), hash)
			if err != nil {
				t.Fatal(err)
			}
			if len(stored) != len(c.used) {
				t.Errorf("the store has %d files, want %d", len(stored), len(c.used))
			}
			restarted := start(t, web.Config{Scenarios: listed()[:1], Uploads: web.UploadsOn, InBrowser: true})
			wantStatus(t, "the form from a browser's storage", c.form.send(t, restarted, "/files?stored="+id).StatusCode, http.StatusCreated)
		})
	}
}

func TestProgramsLearnOfLeftOutFiles(t *testing.T) {
	g := newGarden(t)
	link := "http://example.com/s/" + recorded.Prefix + recorded.Hash([]recorded.File{g.out})
	for _, c := range []struct {
		name string
		form filledForm
		want map[string]any
	}{
		{
			name: "a file and text open as they always have",
			form: filledForm{files: []recorded.File{g.out, named("empty", "")}, text: string(g.tla.Content)},
			want: map[string]any{"link": link},
		},
		{
			name: "a configuration is named",
			form: filledForm{files: []recorded.File{g.out, g.cfg}},
			want: map[string]any{"link": link, "skipped": []any{"Garden.cfg"}},
		},
	} {
		got := jsonOf[map[string]any](t, c.form.send(t, taking(t, nil), "/files"))
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: the answer of /files differs (-want +got):\n%s", c.name, diff)
		}
	}
}

// The text beside a saved run, a link or saved notes is left out too.
func TestTextBesideASavedFileIsLeftOut(t *testing.T) {
	h := taking(t, nil)
	run := "/s/" + listed()[0].ID + "?k=1&p=report"
	for name, content := range map[string]string{
		"a saved run": body(t, get(h, "/s/"+listed()[0].ID+"/export?p=report")),
		"a link":      "http://elsewhere" + run,
	} {
		r := filledForm{files: []recorded.File{named("saved.txt", content)}, text: "a remark"}.send(t, h, "/import")
		for r.Header.Get("Location") != "" {
			r = get(h, r.Header.Get("Location"))
		}
		wantText(t, "the page of "+name, body(t, r), "The pasted text was left out")
	}
}

func TestRefusalKeepsTheText(t *testing.T) {
	type files = []recorded.File
	g := newGarden(t)
	mail := named("kitchen-mail.out", trace(t, "misread/kitchen-mail.out"))
	for _, c := range []struct {
		name    string
		form    filledForm
		says    string // the beginning of the refusal
		leftOut string // a later part of it
	}{
		{name: "a configuration alone", form: filledForm{files: files{g.cfg}}, says: "This does not name its report"},
		{
			name:    "two configurations",
			form:    filledForm{files: files{g.cfg, named("b.cfg", "INIT I")}},
			says:    "b.cfg: this is no trace",
			leftOut: `"Garden.cfg" was left out`,
		},
		{
			name:    "a folder without a trace",
			form:    filledForm{files: files{g.cfg, g.tla}},
			says:    "Garden.tla: this is a specification without a run",
			leftOut: `"Garden.cfg" was left out`,
		},
		{
			name:    "an output of no known kind",
			form:    filledForm{files: files{g.cfg, named("Garden.out", "Killed"), g.tla, named("notes.txt", "hello")}},
			says:    "Garden.out: this is no trace",
			leftOut: `"Garden.cfg", "notes.txt" were left out`,
		},
		{
			name:    "a damaged trace beside a whole one",
			form:    filledForm{files: files{g.cfg, g.out, named("cut.json", `{"vars": ["x"], "states": [{"x": `)}},
			says:    "cut.json: this trace in ITF cannot be read",
			leftOut: `"Garden.cfg" was left out`,
		},
		{name: "two runs", form: filledForm{files: files{mail, g.out}, text: "a remark"}, says: "kitchen-mail.out and Garden.out have different runs"},
		{name: "text that is no trace", form: filledForm{files: files{g.tla}, text: "a <remark>"}, says: "Pasted text: this is no trace"},
		{name: "a specification as text", form: filledForm{text: string(g.tla.Content)}, says: "This is a specification without a run"},
		{name: "a long text", form: filledForm{files: files{g.tla}, text: strings.Repeat("word ", 100_000)}, says: "Pasted text: this is no trace"},
		{name: "a list of events in a file", form: filledForm{files: files{named("run.txt", "a1 a2")}, text: "a remark"}, says: "This does not name"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := c.form.send(t, taking(t, nil), "/import")
			wantStatus(t, "the form", r.StatusCode, http.StatusBadRequest)
			page := body(t, r)
			refusal := find(page, "[role=alert]").exactText()
			if !strings.HasPrefix(refusal, c.says) {
				t.Errorf("the refusal is %q, want it to begin with %q", refusal, c.says)
			}
			wantText(t, "the refusal", refusal, c.leftOut)
			if got := mustFind(t, page, "textarea[name=text]").exactText(); got != c.form.text {
				t.Errorf("the text field has %.60q, want %.60q", got, c.form.text)
			}
		})
	}
}

func TestRefusalSaysThatTextIsTooLongToKeep(t *testing.T) {
	page := body(t, filledForm{text: strings.Repeat("word\n", 250_000)}.send(t, taking(t, nil), "/import"))
	wantText(t, "the page", page, "too long to be shown again")
}
