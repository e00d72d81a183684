//go:build long

package cli

import (
	"cmp"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
)

// route says how a request reaches a test's server.
type route struct {
	host         string // the Host header; empty: the server's address
	forwardedFor string // the header X-Forwarded-For; empty: none
}

// The routes of a forwarded port, which may or may not change the Host header.
var (
	keepingHost   = route{host: "viz-8080.example.dev", forwardedFor: "192.0.2.7"}
	rewritingHost = route{forwardedFor: "192.0.2.7"}
)

// request returns the status and the body of a server's answer to a GET.
func (s *testServer) request(t *testing.T, by route, path string) (status int, body string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+s.host+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Close = true
	r.Host = cmp.Or(by.host, s.host)
	if by.forwardedFor != "" {
		r.Header.Set("X-Forwarded-For", by.forwardedFor)
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	return answer.StatusCode, string(text)
}

// pathOf returns the path of a link that a command has printed.
func pathOf(t *testing.T, link string) string {
	t.Helper()
	u, err := url.Parse(strings.TrimSpace(link))
	if err != nil {
		t.Fatal(err)
	}
	return u.Path
}

func TestLoopbackServerAnswersOnlyItsOwnNames(t *testing.T) {
	for _, c := range []struct {
		flags string
		host  string
		want  int
	}{
		{host: "localhost:9000", want: http.StatusOK},
		{host: "Viz.Localhost.", want: http.StatusOK},
		{host: "[::1]:9000", want: http.StatusOK},
		{host: "other.example", want: http.StatusForbidden},
		{host: "localhost.other.example", want: http.StatusForbidden},
		{host: "0.0.0.0:8080", want: http.StatusForbidden},
		{flags: "--files off", host: "other.example", want: http.StatusForbidden},
		{flags: "--base https://viz.example:8443/", host: "Viz.example", want: http.StatusOK},
		{flags: "--base https://viz.example:8443/", host: "localhost", want: http.StatusOK},
		{flags: "--base https://viz.example:8443/", host: "other.example", want: http.StatusForbidden},
		{flags: "--files on", host: "other.example", want: http.StatusOK},
		{flags: "--trusted-proxy 127.0.0.1", host: "other.example", want: http.StatusOK},
	} {
		s := startServer(t, strings.Fields("serve --addr 127.0.0.1:0 "+c.flags)...)
		for _, path := range []string{"/help", "/healthz"} {
			if status, _ := s.request(t, route{host: c.host}, path); status != c.want {
				t.Errorf("serve %s: %s at %s answers %d, want %d", c.flags, path, c.host, status, c.want)
			}
		}
		s.stop(t)
	}
}

func TestStoredFileNeedsFilesOnBehindProxy(t *testing.T) {
	data := t.TempDir()
	opener := startServer(t, "open", "--no-browser", "--addr", "127.0.0.1:0", "--data", data, tracesDir+"commit-shipped.out")
	file := pathOf(t, opener.address)
	opener.cancel()
	for _, c := range []struct {
		flags string
		by    route
		want  int
	}{
		{want: http.StatusOK},
		{by: rewritingHost, want: http.StatusForbidden},
		{flags: "--files off", by: rewritingHost, want: http.StatusForbidden},
		{flags: "--base https://viz.example/", by: rewritingHost, want: http.StatusForbidden},
		{flags: "--base https://viz.example/", by: route{host: "viz.example"}, want: http.StatusForbidden},
		{flags: "--trusted-proxy 127.0.0.1", by: keepingHost, want: http.StatusForbidden},
		{flags: "--base https://viz.example/ --files on", by: rewritingHost, want: http.StatusOK},
	} {
		s := startServer(t, append(strings.Fields("serve --addr 127.0.0.1:0 "+c.flags), "--data", data)...)
		if status, _ := s.request(t, c.by, file); status != c.want {
			t.Errorf("serve %s: a stored file by %+v answers %d, want %d", c.flags, c.by, status, c.want)
		}
		s.stop(t)
	}
}

var advisedFlag = regexp.MustCompile(`add “(--files on)”`)

// The flag that a refusal names shows the file behind a forwarded port, with either command.
func TestRefusalsNameFlagThatWorks(t *testing.T) {
	const trace = tracesDir + "commit-shipped.out"
	for _, by := range []route{keepingHost, rewritingHost} {
		data := t.TempDir()
		private := startServer(t, "open", "--no-browser", "--addr", "127.0.0.1:0", "--data", data, trace)
		file := pathOf(t, private.address)
		status, refusal := private.request(t, by, file)
		private.cancel()
		if status != http.StatusForbidden {
			t.Fatalf("by %+v, a private file answers %d, want 403", by, status)
		}
		advice := advisedFlag.FindStringSubmatch(refusal)
		if advice == nil {
			t.Fatalf("by %+v, the refusal names no flag to add: %s", by, refusal)
		}
		for _, command := range [][]string{{"serve"}, {"open", "--no-browser", trace}} {
			args := append(command, "--addr", "127.0.0.1:0", "--data", data)
			s := startServer(t, append(args, strings.Fields(advice[1])...)...)
			if status, _ := s.request(t, by, file); status != http.StatusOK {
				t.Errorf("after %s with %s, the file by %+v answers %d, want 200", command[0], advice[1], by, status)
			}
			s.cancel()
		}
	}
}

// A private server would take the file, and then refuse its forwarded link.
func TestOpenWithFilesOnPassesOverPrivateServer(t *testing.T) {
	private := startServer(t, "serve", "--addr", "127.0.0.1:0")
	defer private.stop(t)
	s := startServer(t, "open", "--no-browser", "--files", "on", "--addr", private.host, tracesDir+"commit-shipped.out")
	defer s.cancel()
	if status, _ := s.request(t, keepingHost, pathOf(t, s.address)); status != http.StatusOK {
		t.Errorf("the forwarded link answers %d, want 200", status)
	}
}

// viz open would otherwise let everybody behind the proxy upload, and read each stored file.
func TestOpenNeedsFilesOnBehindProxy(t *testing.T) {
	for flags, want := range map[string]int{
		"--base https://viz.example/lab/":            http.StatusForbidden,
		"--base https://viz.example/lab/ --files on": http.StatusOK,
	} {
		args := []string{"open", "--no-browser", "--addr", "127.0.0.1:0", tracesDir + "commit-shipped.out"}
		s := startServer(t, append(args, strings.Fields(flags)...)...)
		file := pathOf(t, s.address)
		if status, _ := s.request(t, route{}, file); status != http.StatusOK {
			t.Errorf("with %s, the file answers %d on this machine, want 200", flags, status)
		}
		if status, _ := s.request(t, route{host: "viz.example", forwardedFor: "192.0.2.7"}, file); status != want {
			t.Errorf("with %s, the file answers %d behind the proxy, want %d", flags, status, want)
		}
		s.cancel()
		<-s.done
		if got := strings.Contains(s.stderr.String(), "https://viz.example/lab/s/"); got != (want == http.StatusOK) {
			t.Errorf("with %s, standard error is %q, want the public link only if it works", flags, s.stderr.String())
		}
	}
}
