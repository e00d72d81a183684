package cli

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
)

// testServer is a `viz serve` on a free port.
type testServer struct {
	address string // as printed
	host    string // host:port
	line    string
	cancel  context.CancelFunc
	done    chan struct{}
	rest    string       // stdout after the first line
	others  string       // what stop expects there
	stderr  bytes.Buffer // to be read when it has ended
	code    int
}

// startServer runs a command line until it has printed its first line.
func startServer(t *testing.T, args ...string) *testServer {
	return startServerWithLog(t, nil, args...)
}

// startServerWithLog is like startServer, but logs to log unless that is nil.
func startServerWithLog(t *testing.T, log io.Writer, args ...string) *testServer {
	t.Helper()
	if !slices.Contains(args, "--data") { // the user's own store is no place for tests
		args = append(args, "--data", t.TempDir())
	}
	r := &testServer{done: make(chan struct{})}
	if i := slices.Index(args, "--base"); i >= 0 && args[0] == "serve" {
		r.others = "Others reach it at " + strings.TrimSuffix(args[i+1], "/") + "/\n"
	}
	if log == nil {
		log = &r.stderr
	}
	ctx, end := context.WithTimeout(context.Background(), testTimeout)
	r.cancel = end
	read, write := io.Pipe()
	go func() {
		defer close(r.done)
		r.code = Main(ctx, testScenarios, args, strings.NewReader(""), write, log)
		write.Close()
	}()
	out := bufio.NewReader(read)
	r.line, _ = out.ReadString('\n')
	_, after, _ := strings.Cut(r.line, "http://")
	r.address = "http://" + strings.TrimRight(after, "\"}\n")
	r.host, _, _ = strings.Cut(after, "/")
	rest := make(chan string)
	go func() {
		text, _ := io.ReadAll(out)
		rest <- string(text)
	}()
	t.Cleanup(end)
	r.cancel = func() {
		end()
		r.rest = <-rest
	}
	return r
}

// stop shuts the server down, and fails the test unless it exits cleanly.
func (s *testServer) stop(t *testing.T) {
	t.Helper()
	s.cancel()
	<-s.done
	if s.code != exitOK || s.rest != s.others || s.stderr.Len() > 0 {
		t.Errorf("the server ended with %d, printed %q after its first line and logged %q, want 0, %q and no log",
			s.code, s.rest, s.stderr.String(), s.others)
	}
}

// getStatus requests address on a new connection and returns the status code.
func getStatus(t *testing.T, address string) int {
	t.Helper()
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: testTimeout}
	resp, err := client.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if _, err := io.Copy(io.Discard, resp.Body); err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode
}

// serverStackPattern matches the stacks of goroutines that a server starts.
var serverStackPattern = regexp.MustCompile(`cli\.\(\*program\)|cli\.openBrowser|http\.\(\*(conn|Server)\)|signal\.NotifyContext`)

// leakedGoroutines waits for the goroutines of servers to end, and returns the stacks of those
// that do not.
func leakedGoroutines() string {
	var left []string
	for until := time.Now().Add(testTimeout); time.Now().Before(until); runtime.Gosched() {
		stacks := make([]byte, 1<<20)
		stacks = stacks[:runtime.Stack(stacks, true)]
		left = nil
		for stack := range strings.SplitSeq(string(stacks), "\n\n") {
			if serverStackPattern.MatchString(stack) {
				left = append(left, stack)
			}
		}
		if left == nil {
			break
		}
	}
	return strings.Join(left, "\n\n")
}

func TestServe(t *testing.T) {
	for _, args := range [][]string{{"serve", "--addr", "127.0.0.1:0"}, {"--addr", "127.0.0.1:0"}, {"--addr=127.0.0.1:0", "serve"}} {
		r := startServer(t, args...)
		if want := "Interleave is at http://" + r.host + "/\n"; r.line != want || strings.HasSuffix(r.host, ":0") {
			t.Errorf("viz %q printed %q, not %q", args, r.line, want)
		}
		if status := getStatus(t, r.address+"help"); status != http.StatusOK { // the start page has all claims executed
			t.Errorf("%shelp answers %d, want 200", r.address, status)
		}
		r.stop(t)
		if c, err := net.Dial("tcp", r.host); err == nil {
			c.Close()
			t.Errorf("%s still answers after the end", r.host)
		}
	}
	if left := leakedGoroutines(); left != "" {
		t.Errorf("the servers left goroutines behind:\n%s", left)
	}
}

func TestServeBase(t *testing.T) {
	r := startServer(t, "serve", "--addr", "127.0.0.1:0", "--base", "https://example.org/class/viz")
	if want := "Interleave is at http://" + r.host + "/class/viz/\n"; r.line != want {
		t.Errorf("it printed %q, not %q", r.line, want)
	}
	if status := getStatus(t, r.address+"help"); status != http.StatusOK {
		t.Errorf("%shelp answers %d, want 200", r.address, status)
	}
	r.stop(t)
}

func TestServeJSON(t *testing.T) {
	r := startServer(t, "serve", "--json", "--addr", "127.0.0.1:0")
	var printed struct{ Address string }
	decodeJSONLine(t, r.line, &printed)
	if want := "http://" + r.host + "/"; printed.Address != want {
		t.Errorf("it printed %q, not %q", printed.Address, want)
	}
	r.stop(t)
}

// TestServeEndsWithIdleConnections checks that shutdown waits for neither unused nor keep-alive
// connections.
func TestServeEndsWithIdleConnections(t *testing.T) {
	r := startServer(t, "serve", "--addr", "127.0.0.1:0")
	unused, err := net.Dial("tcp", r.host)
	if err != nil {
		t.Fatal(err)
	}
	defer unused.Close()
	db := &http.Transport{}
	defer db.CloseIdleConnections()
	resp, err := (&http.Client{Transport: db, Timeout: testTimeout}).Get(r.address + "help") // accepted after the unused one
	if err != nil {
		t.Fatal(err)
	}
	resp.Body.Close()
	r.stop(t) // which fails on the log line about requests that were cut off
	if _, err := unused.Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
		t.Errorf("the unused connection was not closed: %v", err)
	}
}

// TestServeLongAddress checks that the pages, not the server's header limit, answer for an address
// that is too long.
func TestServeLongAddress(t *testing.T) {
	r := startServer(t, "serve", "--addr", "127.0.0.1:0")
	if status := getStatus(t, r.address+"s/hdds-17458?e="+strings.Repeat("a1.", 20_000)); status != http.StatusRequestURITooLong {
		t.Errorf("an address of 60,000 characters answers %d, want %d", status, http.StatusRequestURITooLong)
	}
	r.stop(t)
}

func TestServeCannotListen(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	used := taken.Addr().String()
	for addr, want := range map[string]string{
		used:              used + " is in use: choose another with --addr",
		"nonsense":        `--addr takes a host and a port, like 127.0.0.1:8080, not "nonsense"`,
		"8080":            `--addr takes a host and a port, like 127.0.0.1:8080, not "8080"`,
		"127.0.0.1:99999": `--addr takes a host and a port, like 127.0.0.1:8080, not "127.0.0.1:99999"`,
		"":                `--addr takes a host and a port, like 127.0.0.1:8080, not ""`,
	} {
		for _, more := range [][]string{{}, {"--json"}, {"--open"}} {
			r := runViz(append([]string{"serve", "--addr", addr}, more...)...)
			wantRefusal(t, fmt.Sprintf("viz serve --addr %s %v", addr, more), r, want)
		}
	}
	wantUsageErrors(t, map[string]string{
		"serve --addr 127.0.0.1:0 --metrics 9464": `--metrics takes a host and a port, like 127.0.0.1:8080, not "9464"`,
	})
}
