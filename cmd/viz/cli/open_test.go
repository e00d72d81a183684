package cli

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

const traces = "../../../engine/recorded/testdata/"

// TestOpenHands: a running server takes the file, and the command ends.
func TestOpenHands(t *testing.T) {
	s := start(t, "serve", "--addr", "127.0.0.1:0")
	r := viz("open", "--no-browser", "--addr", s.host, traces+"commit-shipped.out")
	link := strings.TrimSpace(r.stdout)
	if r.code != 0 || !strings.HasPrefix(link, "http://"+s.host+"/s/file-") {
		t.Fatalf("%d %s%s", r.code, r.stdout, r.stderr)
	}
	answer, err := http.Get(link)
	if err != nil || answer.StatusCode != http.StatusOK {
		t.Errorf("the link answers %v, %v", answer, err)
	}
	s.end()
}

// TestOpenServes: where nobody listens, or another program does, the command serves the
// pages itself, and sends the other program nothing.
func TestOpenServes(t *testing.T) {
	posted := false
	other := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { posted = posted || r.Method != http.MethodGet }))
	defer other.Close()
	for _, addr := range []string{"127.0.0.1:0", strings.TrimPrefix(other.URL, "http://")} {
		s := start(t, "open", "--no-browser", "--addr", addr, traces+"commit-shipped.out")
		answer, err := http.Get(s.address)
		if err != nil || answer.StatusCode != http.StatusOK || !strings.Contains(s.address, "/s/file-") || s.host == addr {
			t.Errorf("%s: %s answers %v, %v", addr, s.address, answer, err)
		}
		s.end()
	}
	if posted {
		t.Error("the file went to another program")
	}
}

// TestTraceInTerminal: step and export take a trace in place of a scenario.
func TestTraceInTerminal(t *testing.T) {
	for _, c := range []struct {
		args string
		code int
		says string
	}{
		{"step " + traces + "commit-shipped.out", 1, "Invariant Agreement is violated in step 7"},
		{"step " + traces + "token.out", 1, "Steps 5 to 10 repeat for ever"},
		{"step " + traces + "counter-fine.out", 2, "TLC found no error in this run"},
		{"open --addr 127.0.0.1:0 " + traces + "nothing.out", 2, "there is no file " + traces + "nothing.out"},
		{"open", 2, "viz open --help shows how to get one"},
		{"check " + traces + "commit-shipped.dot", 0, "38 states and 52 events between them."},
		{"check " + traces + "commit-shipped.dot", 0, "Nothing more can happen in 8 states. The nearest is after 1 step:\n  1  s1  Stop\n"},
		{"step " + traces + "token.dot", 0, `Start with holder = "b"`},
		{"export --format html " + traces + "commit-shipped.out", 0, "TimeOut(n2)"},
	} {
		r := viz(strings.Fields(c.args)...)
		if r.code != c.code || !strings.Contains(r.stdout+r.stderr, c.says) {
			t.Errorf("%s: %d, want %d and %q\n%.600s%s", c.args, r.code, c.code, c.says, r.stdout, r.stderr)
		}
	}
}

// TestOpenLog: a wrong field is refused with those that are near to it.
func TestOpenLog(t *testing.T) {
	path := filepath.Join(t.TempDir(), "run.ndjson")
	if err := os.WriteFile(path, []byte(strings.Repeat(`{"event":{"nid":"1","name":"vote"},"term":1}`+"\n", 3)), 0o600); err != nil {
		t.Fatal(err)
	}
	if r := viz("open", "--no-browser", "--addr", "127.0.0.1:0", path, "--process", "event.nod"); r.code != 2 || !strings.Contains(r.stderr, "did you mean event.nid") {
		t.Errorf("%d %s", r.code, r.stderr)
	}
}

// TestOpenLarge: a graph over the limit of kept files gets a server of its own, though another one
// takes files.
func TestOpenLarge(t *testing.T) {
	content, err := os.ReadFile(traces + "token.dot")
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
	other := start(t, "serve", "--addr", "127.0.0.1:0")
	s := start(t, "open", "--no-browser", "--addr", other.host, path)
	page, err := http.Get(s.address)
	if err != nil || page.StatusCode != http.StatusOK || s.host == other.host {
		t.Errorf("%s answers %v, %v", s.address, page, err)
	}
	s.end()
	other.end()
}
