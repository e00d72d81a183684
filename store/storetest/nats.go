// Package storetest starts NATS servers for tests of what servers share.
package storetest

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// startTimeout is how long a server may take until it answers.
const startTimeout = 60 * time.Second

// Server is a NATS server in a process of its own, which ends with the test.
type Server struct {
	URL string // "nats://127.0.0.1:PORT"

	t    testing.TB
	args []string
	cmd  *exec.Cmd
}

// natsServerPath returns the path of the nats-server that tools.mod names, and builds it at the
// first call.
var natsServerPath = sync.OnceValues(func() (string, error) {
	mod, err := exec.Command("go", "env", "GOMOD").Output()
	if err != nil {
		return "", err
	}
	dir := filepath.Dir(string(mod))
	// Go's test cache sees the files that a test looks at, not the programs that it starts.
	if _, err := os.Stat(filepath.Join(dir, "tools.mod")); err != nil {
		return "", err
	}
	cmd := exec.Command("go", "tool", "-modfile=tools.mod", "-n", "nats-server")
	cmd.Dir = dir
	out, err := cmd.Output()
	return strings.TrimSpace(string(out)), err
})

// Start starts one server.
func Start(t testing.TB) *Server {
	t.Helper()
	s := newServer(t, t.TempDir())
	s.Again()
	return s
}

// StartWith starts one server with the text of a configuration file.
func StartWith(t testing.TB, config string) *Server {
	t.Helper()
	path := filepath.Join(t.TempDir(), "nats.conf")
	if err := os.WriteFile(path, []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	s := newServer(t, t.TempDir(), "-c", path)
	s.Again()
	return s
}

// Cluster starts a cluster of NATS servers that replicate their data.
func Cluster(t testing.TB, size int) []*Server {
	t.Helper()
	return ClusterWithLogin(t, size, "", "")
}

// ClusterWithLogin is like Cluster, but the servers require the given user and password, unless user is empty.
func ClusterWithLogin(t testing.TB, size int, user, password string) []*Server {
	t.Helper()
	var routes []string
	for range size {
		routes = append(routes, "nats://"+freeAddress(t))
	}
	var all []*Server
	for i, route := range routes {
		name := fmt.Sprintf("n%d", i+1)
		allRoutes := strings.Join(routes, ",")
		s := newServer(t, t.TempDir(), "-n", name, "--cluster_name", "test", "--cluster", route, "--routes", allRoutes)
		if user != "" {
			s.args = append(s.args, "--user", user, "--pass", password)
		}
		s.Again()
		all = append(all, s)
	}
	awaitClusterReady(t, all[0].URL, size, nats.UserInfo(user, password))
	return all
}

// awaitClusterReady waits until a cluster has a leader that knows all servers, so that each of them
// can hold a replica.
func awaitClusterReady(t testing.TB, url string, size int, login nats.Option) {
	t.Helper()
	conn, err := nats.Connect(url, login)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	for end := time.Now().Add(startTimeout); time.Now().Before(end); {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second) // a request sent too early gets no answer
		if _, err = js.AccountInfo(ctx); err == nil {
			_, err = js.CreateOrUpdateStream(ctx, jetstream.StreamConfig{Name: "whole", Replicas: size})
		}
		cancel()
		if err == nil {
			return
		}
	}
	t.Fatalf("the cluster keeps nothing within %v: %v", startTimeout, err)
}

func newServer(t testing.TB, dir string, args ...string) *Server {
	t.Helper()
	at := freeAddress(t)
	_, port, _ := net.SplitHostPort(at)
	return &Server{URL: "nats://" + at, t: t, args: append([]string{"-a", "127.0.0.1", "-p", port, "-js", "-sd", dir}, args...)}
}

// Refusing returns a loopback address that refuses every connection. The test holds its port as the
// local end of a connection, so nobody can listen there.
func Refusing(t testing.TB) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	end, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { end.Close() })
	return end.LocalAddr().String()
}

// freeAddress returns a loopback address that nobody listens on.
func freeAddress(t testing.TB) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}

var readyPattern = regexp.MustCompile(`Server is ready`)

// Again starts the server and waits until it is ready. After Stop it keeps its data.
func (s *Server) Again() {
	s.t.Helper()
	path, err := natsServerPath()
	if err != nil {
		s.t.Fatalf("building nats-server: %v", err)
	}
	s.cmd = exec.Command(path, s.args...)
	said, err := s.cmd.StderrPipe()
	if err != nil {
		s.t.Fatal(err)
	}
	if err := s.cmd.Start(); err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(s.Stop)
	up := make(chan bool, 1)
	go func() { // keeps reading, so that the server never blocks on its output
		for lines := bufio.NewScanner(said); lines.Scan(); {
			if readyPattern.MatchString(lines.Text()) {
				up <- true
			}
		}
		close(up)
	}()
	select {
	case ok := <-up:
		if !ok {
			s.t.Fatalf("%s ended before it was ready", s.cmd)
		}
	case <-time.After(startTimeout):
		s.t.Fatalf("%s was not ready within %v", s.cmd, startTimeout)
	}
}

// Reconfigure restarts a server of [StartWith] with another configuration.
func (s *Server) Reconfigure(config string) {
	s.t.Helper()
	s.Stop()
	if err := os.WriteFile(s.args[len(s.args)-1], []byte(config), 0o600); err != nil {
		s.t.Fatal(err)
	}
	s.Again()
}

// Stop kills the server, as a crash would.
func (s *Server) Stop() {
	if s.cmd.ProcessState == nil {
		_ = s.cmd.Process.Kill()
		_ = s.cmd.Wait()
	}
}
