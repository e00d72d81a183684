package cli

import (
	"bytes"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/clitest"
	"interleave/cmd/viz/cli/internal/stepcmd"
)

// doWithoutRedirects sends r and returns the status and the Location header.
func doWithoutRedirects(t *testing.T, r *http.Request) (status int, location string) {
	t.Helper()
	client := http.Client{
		Transport: &http.Transport{DisableKeepAlives: true}, Timeout: testTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	resp, err := client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	resp.Body.Close()
	return resp.StatusCode, resp.Header.Get("Location")
}

// TestShortLinkAndServer checks that command and server make the same short link, and that
// commands can only read the store while a server has it.
func TestShortLinkAndServer(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	const state = "/s/hdds-17458?k=15&p=report"
	short := strings.TrimSuffix(mustRun(t, exitOK, "link", state, "--data", dir), "\n")
	var told stepcmd.ShortLinkJSON
	out := mustRun(t, exitOK, "link", state, "--data", dir, "--title", "a b", "--base", "https://example.org/class/", "--json")
	decodeJSONLine(t, out, &told)
	if want := `^/l/[a-z0-9]{7}$`; !regexp.MustCompile(want).MatchString(short) {
		t.Fatalf("the short link is %q, want a match of %s", short, want)
	}
	if want := "https://example.org/class/l/" + told.Code; told.Link != want {
		t.Fatalf("with --base the short link is %q, want %q", told.Link, want)
	}
	if "/l/"+told.Code == short {
		t.Fatalf("the short link is %s with and without a title, want two codes", short)
	}

	r := startServer(t, "serve", "--addr", "127.0.0.1:0", "--data", dir)
	base := strings.TrimSuffix(r.address, "/")
	get, _ := http.NewRequest(http.MethodGet, base+short, nil)
	if status, at := doWithoutRedirects(t, get); status != http.StatusFound || at != told.Address {
		t.Errorf("%s answers %d, %q; want %s", short, status, at, told.Address)
	}
	post, _ := http.NewRequest(http.MethodPost, base+"/l", strings.NewReader(url.Values{"link": {base + told.Address}}.Encode()))
	post.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	post.Header.Set("Origin", base)
	if status, at := doWithoutRedirects(t, post); status != http.StatusSeeOther || at != short+"/made" {
		t.Errorf("for the same state the form answers %d to %q, want 303 to the command's link %s/made", status, at, short)
	}
	wantUsageErrors(t, map[string]string{"link hdds-17458 --data " + dir: "the data folder " + dir + " is in use by another process: if that is the server, make the short link in its Share menu"})
	wantLines(t, mustRun(t, exitOK, "store", "check", "--data", dir), "short links  2")
	mustRun(t, exitOK, "store", "backup", filepath.Join(t.TempDir(), "b"), "--data", dir)
	r.stop(t)
	mustRun(t, exitOK, "link", "hdds-17458", "--data", dir)
}

func TestShortLinkErrors(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	wantUsageErrors(t, map[string]string{
		"link":                             "link needs one link, in quotes",
		"link /s/hdds-17458 /s/hdds-17458": "link needs one link, in quotes",
		"link /s/nope":                     `there is no report "nope"`,
		"link /s/hdds-17458?e=a1.q9":       `has no event "q9"`,
		"link /s/hdds-17458 --expires x":   `--expires takes a time like 30s or 24h, not "x"`,
		"link /s/hdds-17458 --expires=-1h --data " + dir:                            "the link would have expired already",
		"link /s/hdds-17458 --data " + file:                                         "the folder cannot be made",
		"link /s/hdds-17458 --note " + strings.Repeat("x", 1001) + " --data " + dir: "the note has 1001 characters: the limit is 1000",
	})
}

// TestShortLinkStale checks that a stale link gets a warning and a short link to its current
// state.
func TestShortLinkStale(t *testing.T) {
	dir := t.TempDir()
	fresh := mustRun(t, exitOK, "link", "hdds-17458", "--data", dir)
	r := runViz("link", "/s/hdds-17458?d=0000", "--data", dir)
	wantExit(t, "link with a stale digest", r, exitOK)
	if r.stdout != fresh {
		t.Errorf("link with a stale digest prints %q, want %q", r.stdout, fresh)
	}
	if !isLine(r.stderr) {
		t.Errorf("link with a stale digest: stderr is %q, want one line", r.stderr)
	}
	wantParts(t, "link with a stale digest: stderr", r.stderr, "another state (0000)")
}

// TestServeWithoutStore checks that a server whose default store is locked logs that once and
// serves the pages.
func TestServeWithoutStore(t *testing.T) {
	clitest.UseEmptyHome(t)
	dir, err := app.DataDir("")
	if err != nil {
		t.Fatal(err)
	}
	first := startServer(t, "serve", "--addr", "127.0.0.1:0", "--data", dir)
	var log bytes.Buffer
	second := startServerWithLog(t, &log, "serve", "--addr", "127.0.0.1:0", "--data", "")
	for path, want := range map[string]int{"help": 200, "s/hdds-17458": 200, "l/0000000": 503} {
		if status := getStatus(t, second.address+path); status != want {
			t.Errorf("/%s answers %d, want %d", path, status, want)
		}
	}
	second.stop(t)
	text := log.String()
	if !isLine(text) {
		t.Errorf("the log is %q, want one line", text)
	}
	wantParts(t, "the log", text, `short links are off" err="the data folder `+dir+` is in use by another process"`)
	first.stop(t)
}

// A server that cannot make its default folder logs which folder that is, and how to name another.
func TestServeNamesUnusableDefaultFolder(t *testing.T) {
	clitest.UseEmptyHome(t)
	dir, err := app.DataDir("")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o700); err != nil {
		t.Fatal(err)
	}
	// A file in its place also stops root, whom a read-only folder would not.
	if err := os.WriteFile(dir, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	var log bytes.Buffer
	startServerWithLog(t, &log, "serve", "--addr", "127.0.0.1:0", "--data", "").stop(t)
	asLogged := strings.Trim(strconv.Quote(dir), `"`)
	wantParts(t, "the log", log.String(), asLogged, "--data")
}

// TestServeRejectsUnusableDataDir checks that the server exits before it prints its address.
func TestServeRejectsUnusableDataDir(t *testing.T) {
	taken := t.TempDir()
	first := startServer(t, "serve", "--addr", "127.0.0.1:0", "--data", taken)
	defer first.stop(t)
	isFile := writeTempFile(t, "")
	unmade := "the folder cannot be made: " + syscall.ENOTDIR.Error()
	for dir, why := range map[string]string{taken: "is in use by another process", isFile: unmade, filepath.Join(isFile, "below"): unmade} {
		r := runViz("serve", "--addr", "127.0.0.1:0", "--data", dir)
		wantRefusal(t, "serve --data "+dir, r, "--data "+dir+" cannot be used: ", why, "name another folder")
	}
}
