package servecmd

import (
	"fmt"
	"net"
	"os"
	"syscall"
	"testing"
)

// TestListenError checks the advice for an address of another machine.
func TestListenError(t *testing.T) {
	const want = "192.0.2.1:80 is no address of this machine: choose another with --addr, like 127.0.0.1:8080"
	for _, err := range []error{&net.OpError{Err: os.NewSyscallError("bind", syscall.EADDRNOTAVAIL)}, &net.OpError{Err: &net.DNSError{}}} {
		if got := listenError("addr", "192.0.2.1:80", err); got.Error() != want {
			t.Errorf("listenError(%v) = %q, want %q", err, got, want)
		}
	}
}

func TestListenErrorOnWindows(t *testing.T) {
	for windows, unix := range map[syscall.Errno]syscall.Errno{10048: syscall.EADDRINUSE, 10049: syscall.EADDRNOTAVAIL} {
		got := listenError("addr", "127.0.0.1:1", os.NewSyscallError("bind", windows))
		want := listenError("addr", "127.0.0.1:1", unix)
		if got.Error() != want.Error() {
			t.Errorf("error %d is told as %q, want %q", windows, got, want)
		}
	}
}

func TestBrowserCommand(t *testing.T) {
	for goos, want := range map[string]string{
		"linux":   "xdg-open [http://x/]",
		"freebsd": "xdg-open [http://x/]",
		"darwin":  "open [http://x/]",
		"windows": "rundll32 [url.dll,FileProtocolHandler http://x/]",
	} {
		name, args := browserCommand(goos, "http://x/")
		if got := fmt.Sprint(name, " ", args); got != want {
			t.Errorf("on %s the browser is opened by %s, not %s", goos, got, want)
		}
	}
}

// TestReachableAddr checks that a listener on all interfaces is found at an address of one of
// them.
func TestReachableAddr(t *testing.T) {
	if got := addrForOtherMachines(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80}); got != "127.0.0.1:80" {
		t.Errorf("a server on a loopback address is found at %s, want 127.0.0.1:80", got)
	}
	for _, all := range []net.IP{net.IPv4zero, net.IPv6unspecified} {
		got := addrForOtherMachines(&net.TCPAddr{IP: all, Port: 80})
		host, port, err := net.SplitHostPort(got)
		if err != nil {
			t.Errorf("a server on %s is found at %q, want a host and a port: %v", all, got, err)
			continue
		}
		if port != "80" {
			t.Errorf("a server on %s is found at %q, want port 80", all, got)
		}
		ip := net.ParseIP(host)
		isReachableIP := ip != nil && !ip.IsUnspecified() && !ip.IsLoopback()
		if host != "localhost" && !isReachableIP {
			t.Errorf("a server on %s is found at %q, want localhost or an IP address that other machines can reach", all, got)
		}
	}
}

// Nobody can open a link to 0.0.0.0 or [::] from another machine.
func TestPrintedLinkHasReachableHost(t *testing.T) {
	reachable := "http://" + addrForOtherMachines(&net.TCPAddr{IP: net.IPv4zero, Port: 80}) + "/s/a?k=1"
	for link, want := range map[string]string{
		"http://[::]:80/s/a?k=1":      reachable,
		"http://0.0.0.0:80/s/a?k=1":   reachable,
		"http://:80/s/a?k=1":          reachable,
		"http://127.0.0.1:80/s/a?k=1": "http://127.0.0.1:80/s/a?k=1",
		"https://viz.example/s/a":     "https://viz.example/s/a",
	} {
		if got := variantsOf(link).direct; got != want {
			t.Errorf("variantsOf(%q).direct = %q, want %q", link, got, want)
		}
	}
}
