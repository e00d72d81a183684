//go:build browser

package e2e_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
)

// A webKit is a window of WebKitGTK's MiniBrowser, driven through classic WebDriver. An uncaught error
// of a script, once its page has loaded, fails the test.
type webKit struct {
	t       *testing.T
	session string // its URL
}

// startWebKit opens a window in a WebKit that ends with the test. features is a list for MiniBrowser's
// flag of that name, or empty.
func startWebKit(t *testing.T, features string) remote {
	t.Helper()
	w := &webKit{t, launchWebKitDriver(t, launchDisplay(t)) + "/session"}
	options := jsonObject{"args": []string{"--automation"}} // the driver knows where its MiniBrowser is
	if features != "" {
		options["args"] = []string{"--automation", "--features=" + features}
	}
	var session struct{ SessionID string }
	w.call("", jsonObject{"capabilities": jsonObject{"alwaysMatch": jsonObject{"webkitgtk:browserOptions": options}}}, &session)
	w.session += "/" + session.SessionID
	w.call("/window/rect", jsonObject{"width": 1366, "height": 860}, nil)
	return remote{w, t}
}

// launchDisplay starts an X server, since MiniBrowser has no headless mode, and returns its name.
func launchDisplay(t *testing.T) string {
	t.Helper()
	cmd := exec.Command("Xvfb", "-displayfd", "1", "-screen", "0", "1600x1000x24", "-nolisten", "tcp")
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	startGroup(t, cmd, syscall.SIGTERM) // so it removes its socket
	number, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("Xvfb has named no display: %v", err)
	}
	return ":" + strings.TrimSpace(number)
}

// launchWebKitDriver starts the driver with an empty home folder, and returns its URL once it answers.
func launchWebKitDriver(t *testing.T, display string) string {
	t.Helper()
	home, err := os.MkdirTemp(scratch, "webkit")
	if err != nil {
		t.Fatal(err)
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address := free.Addr().(*net.TCPAddr)
	free.Close()
	cmd := exec.Command("WebKitWebDriver", "--host=127.0.0.1", fmt.Sprint("--port=", address.Port))
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"),
		"HOME=" + home,
		"DISPLAY=" + display,
		"WEBKIT_DISABLE_COMPOSITING_MODE=1",
		"NO_AT_BRIDGE=1",
	}
	startGroup(t, cmd, syscall.SIGKILL)

	ctx, cancel := context.WithTimeout(t.Context(), startTimeout)
	defer cancel()
	err = until(ctx, func() (string, error) {
		conn, err := net.Dial("tcp", address.String())
		if err != nil {
			return err.Error(), nil
		}
		return "", conn.Close()
	})
	if err != nil {
		t.Fatalf("starting WebKitWebDriver: %v", err)
	}
	return "http://" + address.String()
}

// startGroup starts a program. At the end of the test, it and its children get a signal.
func startGroup(t *testing.T, cmd *exec.Cmd, end syscall.Signal) {
	t.Helper()
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatalf("%v: run ./check browser, which installs it on Debian", err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, end)
		_ = cmd.Wait() // it reports the signal
	})
}

// call sends a command of the session, and decodes its value into result unless that is nil. A command without
// params only reads.
func (w *webKit) call(path string, params jsonObject, result any) {
	w.t.Helper()
	must := func(err error) {
		w.t.Helper()
		if err != nil {
			w.t.Fatalf("WebKit, session%s: %v", path, err)
		}
	}
	response, err := sendCommand(w.session+path, params)
	must(err)
	defer response.Body.Close()
	var reply struct{ Value json.RawMessage }
	must(json.NewDecoder(response.Body).Decode(&reply))
	if response.StatusCode != http.StatusOK {
		must(fmt.Errorf("%s: %s", response.Status, reply.Value))
	}
	if result != nil {
		must(json.Unmarshal(reply.Value, result))
	}
}

func sendCommand(url string, params jsonObject) (*http.Response, error) {
	client := &http.Client{Timeout: stepTimeout}
	if params == nil {
		return client.Get(url)
	}
	body, err := json.Marshal(params)
	if err != nil {
		return nil, err
	}
	return client.Post(url, "application/json", bytes.NewReader(body))
}

// location asks the browser, and not the page. A page on its way into the back-forward cache may never answer a
// script. Once the address has changed, the driver holds scripts until the next page is there.
func (w *webKit) location() (address string) {
	w.t.Helper()
	w.call("/url", nil, &address)
	return address
}

func (w *webKit) open(address string) {
	w.t.Helper()
	w.call("/url", jsonObject{"url": address}, nil)
}

// collectErrors is a script that begins to collect a page's errors, of which a driven WebKit prints none.
const collectErrors = `if (!window.uncaught) {
	window.uncaught = [];
	addEventListener("error", e => uncaught.push(e.message + " in " + e.filename + ":" + e.lineno));
	addEventListener("unhandledrejection", e => uncaught.push(String(e.reason)));
}`

func (w *webKit) evaluate(expression string) string {
	w.t.Helper()
	var result []string
	w.call("/execute/sync", jsonObject{"script": collectErrors + "return [" + expression + ", ...uncaught]", "args": []any{}}, &result)
	if len(result) > 1 {
		w.t.Fatalf("a script failed in WebKit: %q", result[1:])
	}
	return result[0]
}

func (w *webKit) perform(source jsonObject) {
	w.t.Helper()
	w.call("/actions", jsonObject{"actions": []jsonObject{source}}, nil)
}
