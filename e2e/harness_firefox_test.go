//go:build browser

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

package e2e_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"syscall"
	"testing"

	"nhooyr.io/websocket"
	"nhooyr.io/websocket/wsjson"
)

// firefoxPreferences turn off Firefox's own use of the network. Whatever is left goes to a proxy
// on the given port, which Firefox does not use for loopback addresses. A headless Firefox has no mouse,
// unless the first two say so.
const firefoxPreferences = `
user_pref("ui.allPointerCapabilities", 6);
user_pref("ui.primaryPointerCapabilities", 6);
user_pref("app.normandy.enabled", false);
user_pref("app.update.disabledForTesting", true);
user_pref("browser.newtabpage.enabled", false);
user_pref("browser.region.network.url", "");
user_pref("browser.safebrowsing.malware.enabled", false);
user_pref("browser.safebrowsing.phishing.enabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("dom.push.connection.enabled", false);
user_pref("extensions.update.enabled", false);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("network.dns.disablePrefetch", true);
user_pref("network.trr.mode", 5);
user_pref("network.proxy.type", 1);
user_pref("network.proxy.allow_bypass", false);
user_pref("network.proxy.failover_direct", false);
user_pref("network.proxy.http", "127.0.0.1");
user_pref("network.proxy.http_port", %[1]d);
user_pref("network.proxy.ssl", "127.0.0.1");
user_pref("network.proxy.ssl_port", %[1]d);
`

// A firefox is a tab of Firefox, driven through WebDriver BiDi, which chromedp does not speak.
// An uncaught error of a script fails the test.
type firefox struct {
	t      *testing.T
	socket *websocket.Conn
	tabID  string
	lastID int
	loaded string // the navigation whose page has loaded last
}

// startFirefox opens a tab, as wide as a laptop, in a Firefox that ends with the test.
func startFirefox(t *testing.T, height int) remote {
	t.Helper()
	socket, _, err := websocket.Dial(t.Context(), launchFirefox(t)+"/session", nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = socket.CloseNow() })
	f := &firefox{t: t, socket: socket}
	f.call("session.new", jsonObject{"capabilities": jsonObject{}})
	f.tabID = f.call("browsingContext.create", jsonObject{"type": "tab"}).Context
	f.call("session.subscribe", jsonObject{"events": []string{"log.entryAdded", "browsingContext.load"}, "contexts": []string{f.tabID}})
	f.call("browsingContext.setViewport", jsonObject{"context": f.tabID, "viewport": jsonObject{"width": 1366, "height": height}})
	return remote{f, t}
}

var bidiAddress = regexp.MustCompile(`BiDi listening on (ws://\S+)\s`)

// launchFirefox starts the process with a new profile, and returns the address at which it takes commands.
func launchFirefox(t *testing.T) (address string) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("starting Firefox: %v", err)
		}
	}
	path, err := findBrowser("FIREFOX", []string{"firefox-esr", "firefox"})
	must(err)
	proxy := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(proxy.Close)
	profile, err := os.MkdirTemp(scratch, "firefox")
	must(err)
	preferences := fmt.Appendf(nil, firefoxPreferences, proxy.Listener.Addr().(*net.TCPAddr).Port)
	must(os.WriteFile(filepath.Join(profile, "user.js"), preferences, 0o600))
	log, err := os.Create(filepath.Join(profile, "stderr"))
	must(err)
	defer log.Close()

	args := []string{"--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0", "about:blank"}
	cmd := exec.CommandContext(t.Context(), path, args...)
	cmd.Env = append(cmd.Environ(), "HOME="+profile, "MOZ_CRASHREPORTER_DISABLE=1")
	cmd.Stderr = log
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = stopTimeout
	must(cmd.Start())
	running, exited := context.WithCancelCause(context.Background())
	go func() { exited(cmd.Wait()) }()
	t.Cleanup(func() { <-running.Done() })

	ctx, cancel := context.WithTimeout(running, startTimeout)
	defer cancel()
	err = until(ctx, func() (string, error) {
		text, err := os.ReadFile(log.Name())
		if m := bidiAddress.FindSubmatch(text); m != nil {
			address = string(m[1])
			return "", nil
		}
		return "it has printed no address", err
	})
	if err != nil {
		text, _ := os.ReadFile(log.Name())
		t.Fatalf("starting Firefox: %v\n%s", err, text)
	}
	return address
}

// A bidiResult has the fields of the results that the tests read.
type bidiResult struct {
	Context, Navigation string
	Result              struct{ Value string }
	ExceptionDetails    struct{ Text string }
}

// call sends a command and waits for its result.
func (f *firefox) call(method string, params jsonObject) bidiResult {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(f.t.Context(), stepTimeout)
	defer cancel()
	f.lastID++
	if err := wsjson.Write(ctx, f.socket, jsonObject{"id": f.lastID, "method": method, "params": params}); err != nil {
		f.t.Fatalf("%s: %v", method, err)
	}
	for {
		if id, result := f.receive(ctx, method); id == f.lastID {
			return result
		}
	}
}

// receive reads a command's result, or an event, whose id is 0.
func (f *firefox) receive(ctx context.Context, what string) (id int, result bidiResult) {
	f.t.Helper()
	var reply struct {
		ID                     int
		Method, Error, Message string
		Params                 struct{ Type, Level, Text, Navigation string }
		Result                 bidiResult
	}
	switch err := wsjson.Read(ctx, f.socket, &reply); {
	case err != nil:
		f.t.Fatalf("%s: %v", what, err)
	case reply.Error != "":
		f.t.Fatalf("%s: %s: %s", what, reply.Error, reply.Message)
	case reply.Params.Type == "javascript" && reply.Params.Level == "error":
		f.t.Fatalf("a script failed in Firefox: %s", reply.Params.Text)
	case reply.Method == "browsingContext.load":
		f.loaded = reply.Params.Navigation
	}
	return reply.ID, reply.Result
}

// open waits for the event of the load, since the command also ends when the previous page writes its address.
func (f *firefox) open(address string) {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(f.t.Context(), stepTimeout)
	defer cancel()
	started := f.call("browsingContext.navigate", jsonObject{"context": f.tabID, "url": address, "wait": "complete"})
	for f.loaded != started.Navigation {
		f.receive(ctx, "load "+address)
	}
}

func (f *firefox) evaluate(expression string) string {
	f.t.Helper()
	r := f.call("script.evaluate", jsonObject{"expression": expression, "target": jsonObject{"context": f.tabID}, "awaitPromise": false})
	if r.ExceptionDetails.Text != "" {
		f.t.Fatalf("%s: %s", expression, r.ExceptionDetails.Text)
	}
	return r.Result.Value
}

func (f *firefox) perform(source jsonObject) {
	f.t.Helper()
	f.call("input.performActions", jsonObject{"context": f.tabID, "actions": []jsonObject{source}})
}
