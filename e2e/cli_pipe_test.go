//go:build browser

package e2e_test

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

const (
	// startTimeout is how long a process may take until it can be used.
	startTimeout = stepTimeout
	// stopTimeout is how long viz may take to end after an interrupt.
	stopTimeout = 30 * time.Second
)

var (
	// printedAddress matches where a server says that it listens.
	printedAddress = regexp.MustCompile(`http://127\.0\.0\.1:\d+/\S*`)
	// crash matches what a Go program writes when it is broken even though it
	// may go on: a recovered panic, or a data race.
	crash = regexp.MustCompile(`(?i)panic|DATA RACE`)
)

// startViz starts `viz serve` with the arguments on a free port and returns its
// address, without a slash at the end. When the test ends, viz is interrupted
// and must exit with code 0 and without having reported a panic or a data race.
func startViz(t testing.TB, args ...string) (base string) {
	t.Helper()
	return start(t, vizBinary, args)
}

// startSearching is startViz without the race detector, which slows searches and pages down.
// The detector is for tests in which several readers share a class or a server restarts. What
// other tests need of the server runs with it in the tests of the packages.
func startSearching(t testing.TB, args ...string) (base string) {
	t.Helper()
	return start(t, plainBinary, args)
}

// common is one startSearching for all tests that need no server of their own. A server makes each
// setup's machine when it is first asked for, and executes all claims when its start page is opened.
// That once is enough.
func common(t testing.TB) (base string) { return plainHouse.open(t) }

var plainHouse housekeeper

// housekeeper stands for the test that the common server belongs to, which is all of them.
type housekeeper struct {
	recorder
	once sync.Once
	base string
}

// open starts the server if it does not run and returns its address.
func (h *housekeeper) open(t testing.TB) (base string) {
	t.Helper()
	h.once.Do(func() {
		started := make(chan struct{})
		go func() { // Fatal ends its goroutine
			defer close(started)
			h.base = startSearching(h)
		}()
		<-started
	})
	if h.base == "" {
		t.Fatal(strings.Join(h.failures, "\n"))
	}
	return h.base
}

// end stops the server, and reports whether it ended in order.
func (h *housekeeper) end() bool {
	h.clean()
	for _, f := range h.failures {
		fmt.Fprintf(os.Stderr, "the common server: %s\n", f)
	}
	return !h.Failed()
}

func (h *housekeeper) TempDir() string { return filepath.Join(scratch, "common") }

// Logf has what a server wrote before it was found broken.
func (h *housekeeper) Logf(format string, a ...any) { fmt.Fprintf(os.Stderr, format+"\n", a...) }

func start(t testing.TB, binary func() (string, error), args []string) (base string) {
	t.Helper()
	bin, err := binary()
	if err != nil {
		t.Fatal(err)
	}
	serve := []string{"serve", "--addr", "127.0.0.1:0", "--trusted-proxy", "127.0.0.1", "--files", "on"}
	return startServer(t, exec.Command(bin, append(serve, args...)...))
}

// startServer starts a server and returns the address that it prints. It has a
// home of its own, so that it neither finds nor leaves data of the user.
func startServer(t testing.TB, cmd *exec.Cmd) (base string) {
	t.Helper()
	home := t.TempDir()
	cmd.Env = append(cmd.Environ(), "HOME="+home,
		"XDG_DATA_HOME="+home, "XDG_CONFIG_HOME="+home, "XDG_CACHE_HOME="+home, "XDG_STATE_HOME="+home)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	// A pipe of our own and not StdoutPipe, which must not be read while Wait
	// runs.
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer write.Close()
	cmd.Stdout = write
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	exited := make(chan error, 1)
	go func() { exited <- cmd.Wait() }()
	t.Cleanup(func() {
		t.Helper()
		stopServer(t, cmd, exited, &stderr)
		read.Close()
	})

	address := make(chan string, 1)
	go func() {
		// Reading on after the address keeps the server from blocking.
		for lines := bufio.NewScanner(read); lines.Scan(); {
			if a := printedAddress.FindString(lines.Text()); a != "" {
				select {
				case address <- a:
				default:
				}
			}
		}
	}()
	select {
	case a := <-address:
		return strings.TrimRight(a, "/")
	case err := <-exited:
		exited <- err
		t.Fatalf("%s ended before it printed its address: %v", cmd, err)
	case <-time.After(startTimeout):
		t.Fatalf("%s printed no address within %v", cmd, startTimeout)
	}
	return ""
}

// stopServer interrupts a server and reports what is wrong with how it ended.
func stopServer(t testing.TB, cmd *exec.Cmd, exited <-chan error, stderr *bytes.Buffer) {
	t.Helper()
	// The signal fails when the process has ended, which its exit tells better.
	_ = cmd.Process.Signal(syscall.SIGINT)
	select {
	case err := <-exited:
		if err != nil {
			t.Errorf("%s ended with %v after an interrupt, want a clean exit", cmd, err)
		}
	case <-time.After(stopTimeout):
		t.Errorf("%s did not end within %v of an interrupt", cmd, stopTimeout)
		// SIGQUIT makes a Go program print what each goroutine waits for.
		_ = cmd.Process.Signal(syscall.SIGQUIT)
		select {
		case <-exited:
		case <-time.After(stopTimeout):
			_ = cmd.Process.Kill()
			<-exited
		}
	}
	if crash.Match(stderr.Bytes()) {
		t.Errorf("%s reported a panic or a data race", cmd)
	}
	if t.Failed() && stderr.Len() > 0 {
		t.Logf("what %s wrote to stderr:\n%s", cmd, stderr.String())
	}
}

// If the reader of its output closes the pipe, as head does, the program ends by SIGPIPE and prints no error.
func TestClosedPipe(t *testing.T) {
	t.Parallel()
	bin, err := plainBinary()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(bin, "list")
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	var stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = write, &stderr
	read.Close()
	err = cmd.Run()
	write.Close()
	ended, ok := errors.AsType[*exec.ExitError](err)
	if !ok || ended.Sys().(syscall.WaitStatus).Signal() != syscall.SIGPIPE {
		t.Errorf("list into a closed pipe ends with %v, want SIGPIPE", err)
	}
	if stderr.Len() > 0 {
		t.Errorf("list into a closed pipe writes %q to stderr, want nothing", &stderr)
	}
}
