//go:build browser

package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

type jsonObject = map[string]any

// A webDriver controls a tab of a browser that chromedp cannot drive. A failure ends the test.
type webDriver interface {
	// open loads a page.
	open(address string)
	// evaluate returns the value of an expression, which must be a string.
	evaluate(expression string) string
	// perform takes the actions of one input source of WebDriver.
	perform(source jsonObject)
}

// A remote is a tab of Firefox or WebKit, which a test uses with a real mouse and keyboard.
type remote struct {
	webDriver
	t *testing.T
}

// isSettled is an expression for whether the page is connected, idle and at rest. A page that
// is on its way may have no element yet.
const isSettled = `!window.isLeft && document.documentElement?.matches("[data-live]:not([data-busy])") &&
	document.fonts.status === "loaded" &&
	document.getAnimations().every(a => a.playState !== "running" || a.effect.getTiming().iterations === Infinity)`

// open loads a page. A driver may return while the previous one is still shown, so that is marked.
func (r remote) open(address string) {
	r.t.Helper()
	r.evaluate(`(window.isLeft = true, "")`)
	r.webDriver.open(address)
	r.wait("body")
}

// await waits until an expression about the settled page gives "". Any other text says what is wrong.
func (r remote) await(what, expression string) {
	r.t.Helper()
	ctx, cancel := context.WithTimeout(r.t.Context(), stepTimeout)
	defer cancel()
	source := fmt.Sprintf(`(%s) ? (%s) : "the page is not settled: " + JSON.stringify({...document.documentElement?.dataset})`, isSettled, expression)
	if err := until(ctx, func() (string, error) { return r.evaluate(source), nil }); err != nil {
		r.t.Fatalf("%s, at %s: %v", what, r.evaluate("location.href"), err)
	}
}

// wait waits until the settled page has an element.
func (r remote) wait(selector string) {
	r.t.Helper()
	r.await("wait for "+selector, fmt.Sprintf(`document.querySelector(%s) ? "" : "no such element"`, quote(selector)))
}

// aim returns the action that moves the mouse to an element, once that can be hit.
func (r remote) aim(selector string) jsonObject {
	r.t.Helper()
	r.await("aim at "+selector, fmt.Sprintf(`(window.target = (%s)(%s)).why ?? ""`, findTarget, quote(selector)))
	return r.moveTo("target")
}

// moveTo returns the action that moves the mouse to the x and y of an expression.
func (r remote) moveTo(point string) jsonObject {
	r.t.Helper()
	var at target
	if err := json.Unmarshal([]byte(r.evaluate("JSON.stringify("+point+")")), &at); err != nil {
		r.t.Fatal(err)
	}
	return jsonObject{"type": "pointerMove", "x": int(at.X), "y": int(at.Y)}
}

var (
	mouseDown = jsonObject{"type": "pointerDown", "button": 0}
	mouseUp   = jsonObject{"type": "pointerUp", "button": 0}
)

func (r remote) mouse(actions ...jsonObject) {
	r.t.Helper()
	r.perform(jsonObject{"type": "pointer", "id": "mouse", "parameters": jsonObject{"pointerType": "mouse"}, "actions": actions})
}

func (r remote) click(selector string) {
	r.t.Helper()
	r.mouse(r.aim(selector), mouseDown, mouseUp)
}

// drag moves the pressed mouse between two points of an element. Each is an expression about its box.
func (r remote) drag(selector, from, to string) {
	r.t.Helper()
	r.aim(selector)
	point := func(expression string) jsonObject {
		return r.moveTo(fmt.Sprintf(`(box => (%s))(document.querySelector(%s).getBoundingClientRect())`, expression, quote(selector)))
	}
	halfway := fmt.Sprintf(`((a, b) => ({x: (a.x + b.x) / 2, y: (a.y + b.y) / 2}))(%s, %s)`, from, to)
	r.mouse(point(from), mouseDown, point(halfway), point(to), mouseUp)
}

func (r remote) pressEscape() {
	r.t.Helper()
	const escape = "\uE00C"
	actions := []jsonObject{{"type": "keyDown", "value": escape}, {"type": "keyUp", "value": escape}}
	r.perform(jsonObject{"type": "key", "id": "keyboard", "actions": actions})
}

// TestRemoteOpen leaves a page that still writes its address, as ours does after a drag, for one that
// has no element at first. The pause only widens that moment: no result depends on its length.
func TestRemoteOpen(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		const pause = 300 * time.Millisecond
		time.Sleep(pause)
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		fmt.Fprintf(w, "<!DOCTYPE html><!--%2000s-->", "")
		w.(http.Flusher).Flush()
		time.Sleep(pause)
		fmt.Fprintf(w, "<html data-live><title>%s</title>", r.URL.Path)
	}))
	t.Cleanup(server.Close)
	for name, r := range map[string]remote{"Firefox": startFirefox(t, 768), "WebKit": startWebKit(t, "")} {
		r.open(server.URL + "/first")
		r.evaluate(`(onbeforeunload = () => void setTimeout(() => history.replaceState(null, "", "?late"), 100), "")`)
		r.open(server.URL + "/second")
		want(t, "the page in "+name, r.evaluate("document.title"), "/second")
	}
}
