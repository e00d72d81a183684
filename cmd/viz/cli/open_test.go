//go:build long

package cli

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/engine/recorded"
	"interleave/engine/teach/notes"
)

// TestOpenUploadsToRunningServer checks that a running server takes the file, and the command
// ends.
func TestOpenUploadsToRunningServer(t *testing.T) {
	s := startServer(t, "serve", "--addr", "127.0.0.1:0")
	r := runViz("open", "--no-browser", "--addr", s.host, tracesDir+"commit-shipped.out")
	link := strings.TrimSpace(r.stdout)
	if r.code != 0 {
		t.Fatalf("open: exit code %d, want 0; stderr is %q", r.code, r.stderr)
	}
	if want := "http://" + s.host + "/s/file-"; !strings.HasPrefix(link, want) {
		t.Fatalf("open prints %q, want the prefix %q", link, want)
	}
	resp, err := http.Get(link)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Errorf("GET %s answers %v, %v; want status 200", link, resp, err)
	}
	s.cancel()
}

// TestOpenServes checks that where nobody listens, or another program does, the command serves the
// pages itself, and sends the other program nothing.
func TestOpenServes(t *testing.T) {
	posted := false
	other := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		posted = posted || r.Method != http.MethodGet
	}))
	defer other.Close()
	for _, addr := range []string{"127.0.0.1:0", strings.TrimPrefix(other.URL, "http://")} {
		s := startServer(t, "open", "--no-browser", "--addr", addr, tracesDir+"commit-shipped.out")
		resp, err := http.Get(s.address)
		if err != nil {
			t.Errorf("open --addr %s: %v", addr, err)
		} else if resp.StatusCode != http.StatusOK {
			t.Errorf("open --addr %s: %s answers %d, want 200", addr, s.address, resp.StatusCode)
		}
		wantParts(t, "the link of open --addr "+addr, s.address, "/s/file-")
		if s.host == addr {
			t.Errorf("open --addr %s names that same address, want a free port", addr)
		}
		s.cancel()
	}
	if posted {
		t.Error("the file went to another program")
	}
}

// A server that viz open starts with --base and --files on names the public link on standard error, and only there.
func TestOpenNamesThePublicLink(t *testing.T) {
	s := startServer(t, "open", "--no-browser", "--addr", "127.0.0.1:0", "--files", "on", "--base", "https://example.org/lab/",
		tracesDir+"commit-shipped.out")
	s.cancel()
	<-s.done
	path, ok := strings.CutPrefix(s.line+s.rest, "Interleave is at http://"+s.host)
	if !ok {
		t.Fatalf("standard output is %q, want the server's own address", s.line+s.rest)
	}
	if !strings.HasPrefix(path, "/lab/s/file-") {
		t.Errorf("standard output has the path %q, want a file under /lab/", path)
	}
	if want := "https://example.org" + path; !strings.Contains(s.stderr.String(), want) {
		t.Errorf("standard error is %q, want %q in it", s.stderr.String(), want)
	}
}

// The proxy behind --base leads to the port of --addr, so its links do not reach a server on another port.
func TestOpenOnAnotherPortNamesNoPublicLink(t *testing.T) {
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	taken := strings.TrimPrefix(other.URL, "http://")
	s := startServer(t, "open", "--no-browser", "--addr", taken, "--files", "on", "--base", "https://example.org/lab/",
		tracesDir+"commit-shipped.out")
	s.cancel()
	<-s.done
	if got := s.stderr.String(); strings.Contains(got, "https://example.org/lab/s/") {
		t.Errorf("with the port of --addr taken, standard error is %q, want no public link", got)
	}
}

// TestOpenSuggestsLogField checks that an unknown field is rejected with similar names.
func TestOpenSuggestsLogField(t *testing.T) {
	path := filepath.Join(t.TempDir(), "run.ndjson")
	if err := os.WriteFile(path, []byte(strings.Repeat(`{"event":{"nid":"1","name":"vote"},"term":1}`+"\n", 3)), 0o600); err != nil {
		t.Fatal(err)
	}
	r := runViz("open", "--no-browser", "--addr", "127.0.0.1:0", path, "--process", "event.nod")
	wantExit(t, "open --process event.nod", r, exitUsage)
	wantParts(t, "open --process event.nod: stderr", r.stderr, "did you mean event.nid")
}

// TestOpenLargeGraph checks that a graph over the limit of kept files gets a server of its own,
// though another one takes files.
func TestOpenLargeGraph(t *testing.T) {
	content, err := os.ReadFile(tracesDir + "token.dot")
	path := filepath.Join(t.TempDir(), "large.dot")
	if err == nil {
		err = os.WriteFile(path, content, 0o600)
	}
	if err == nil {
		err = os.Truncate(path, recorded.MaxText+1) // what follows the states is not read
	}
	if err != nil {
		t.Fatal(err)
	}
	other := startServer(t, "serve", "--addr", "127.0.0.1:0")
	s := startServer(t, "open", "--no-browser", "--addr", other.host, path)
	page, err := http.Get(s.address)
	if err != nil || page.StatusCode != http.StatusOK || s.host == other.host {
		t.Errorf("%s answers %v, %v; want status 200 from another server than %s", s.address, page, err, other.host)
	}
	s.cancel()
	other.cancel()
}

// TestStepPrintsOnlyTheNewEntry checks a function that gains a key.
func TestStepPrintsOnlyTheNewEntry(t *testing.T) {
	r := runViz("step", "../../../engine/recorded/testdata/misread/new-key.out")
	if want := "1  Fill\n     + shared/cache[k3] blue\n"; !strings.Contains(r.stdout, want) {
		t.Errorf("step new-key.out: want %q in\n%s%s", want, r.stdout, r.stderr)
	}
}

func TestSetTakesTheNameOfAVariable(t *testing.T) {
	r := runViz("step", "../../../engine/recorded/testdata/misread/step-name.out", "--set", "names=step_name", "--set", "lanes=up")
	if want := "1  elect\n"; !strings.Contains(r.stdout, want) {
		t.Errorf("step --set names=step_name: want %q in\n%s%s", want, r.stdout, r.stderr)
	}
}

func TestQuestionsTakeTheKeysOfEachGuess(t *testing.T) {
	for _, question := range []string{"primary/up=FALSE", "up differs", "k1/acked=TRUE", "acked differs"} {
		if r := runViz("check", "../../../engine/recorded/testdata/misread/primary-backup.out", "--ask", question); r.code != 0 {
			t.Errorf("check --ask %q: exit code %d, want 0:\n%s%s", question, r.code, r.stdout, r.stderr)
		}
	}
}

func TestTerminalOffersOtherProcesses(t *testing.T) {
	const path, offer = "../../../engine/recorded/testdata/misread/unusual-fields.out", "--set lanes=none"
	for _, command := range []string{"step", "check"} {
		if r := runViz(command, path); !strings.Contains(r.stdout, offer) {
			t.Errorf("%s offers nothing: %s%s", command, r.stdout, r.stderr)
		}
		if r := runViz(command, path, "--set", "lanes=none"); strings.Contains(r.stdout, "a guess") {
			t.Errorf("%s calls the reader's choice a guess: %s", command, r.stdout)
		}
	}
}

func TestOpenSavedFiles(t *testing.T) {
	pageOfTrace := runViz("export", "--format", "html", "../../../engine/recorded/testdata/commit-shipped.out").stdout
	addr := startServer(t, "serve", "--addr", "127.0.0.1:0").host
	t.Chdir(t.TempDir())
	text, err := notes.Draft{Notes: []notes.Note{{Title: "Look here", Text: "Twice.", At: "e=a1"}}}.Pack()
	if err != nil {
		t.Fatal(err)
	}
	save := func(format, link, from, to string) {
		saved := mustRun(t, 0, "export", "--format", format, "/s/hdds-17458"+link)
		if err := os.WriteFile("saved", []byte(strings.Replace(saved, from, to, 1)), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ format, link, edit, opens string }{
		{"html", "?e=a1", "", "e=a1"},
		{"html", "/walk/shared-notes?text=" + text, "", text},
		{"jira", "/walk/shared-notes?text=" + text, "", text},
		{"markdown", "/walk/shared-notes?text=" + text, "Twice", text},
	} {
		save(c.format, c.link, c.edit, "")
		r := runViz("open", "--no-browser", "--addr", addr, "saved")
		what := fmt.Sprintf("opening the %s export of %.40s", c.format, c.link)
		wantExit(t, what, r, exitOK)
		if want := "http://" + addr + "/s/hdds-17458"; !strings.HasPrefix(r.stdout, want) {
			t.Errorf("%s prints %q, want the prefix %q", what, r.stdout, want)
		}
		wantParts(t, what, r.stdout, c.opens)
		if isEdited := c.edit != ""; (r.stderr != "") != isEdited {
			t.Errorf("%s: stderr is %q, want a warning: %t", what, r.stderr, isEdited)
		}
	}
	if err := os.WriteFile("saved", []byte(pageOfTrace), 0o644); err != nil {
		t.Fatal(err)
	}
	if r := runViz("open", "--no-browser", "--addr", addr, "saved"); !strings.HasPrefix(r.stdout, "http://"+addr+"/s/file-") {
		t.Errorf("opening the page of a trace prints %q and says %q, want a link to http://%s/s/file-…", r.stdout, r.stderr, addr)
	}
	save("markdown", "?e=a1", "", "")
	wantUsageErrors(t, map[string]string{"open --addr 127.0.0.1:0 saved": "Open a file"})
}
