//go:build browser

package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// An obstacle answers a request in the server's place, and reports whether it has.
type obstacle func(w http.ResponseWriter, r *http.Request) bool

// A gateway is a proxy that can put an obstacle between a browser and the server. Like a CDN, it has a cache
// in front of the obstacle, which ignores a request's query and its Cache-Control.
type gateway struct {
	base         string
	cache        sync.Map // the header and body of each stored answer, as a *cachedAnswer by its path
	obstacle     atomic.Pointer[obstacle]
	closeSockets context.CancelFunc // those that were opened before the first obstacle
}

type cachedAnswer struct {
	header http.Header
	body   []byte
}

func newGateway(t *testing.T, server string) *gateway {
	t.Helper()
	to, err := url.Parse(server)
	if err != nil {
		t.Fatal(err)
	}
	forward := httputil.NewSingleHostReverseProxy(to)
	forward.ErrorLog = log.New(io.Discard, "", 0)
	unhindered, cancel := context.WithCancel(t.Context())
	g := &gateway{closeSockets: cancel}
	forward.ModifyResponse = g.store
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if g.answerFromCache(w, r) {
			return
		}
		answers := g.obstacle.Load()
		if answers == nil {
			forward.ServeHTTP(w, r.WithContext(unhindered))
		} else if !(*answers)(w, r) {
			forward.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(func() {
		front.CloseClientConnections()
		front.Close()
	})
	g.base = front.URL
	return g
}

// store puts an answer into the cache, unless the server forbids that.
func (g *gateway) store(answer *http.Response) error {
	if answer.Request.Method != http.MethodGet || answer.StatusCode != http.StatusOK {
		return nil
	}
	directives := answer.Header.Get("Cache-Control")
	if strings.Contains(directives, "no-cache") || strings.Contains(directives, "no-store") {
		return nil
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		return err
	}
	answer.Body = io.NopCloser(bytes.NewReader(body))
	g.cache.Store(answer.Request.URL.Path, &cachedAnswer{header: answer.Header.Clone(), body: body})
	return nil
}

// answerFromCache sends the stored answer to a request, and reports whether there is one.
func (g *gateway) answerFromCache(w http.ResponseWriter, r *http.Request) bool {
	stored, _ := g.cache.Load(r.URL.Path)
	answer, ok := stored.(*cachedAnswer)
	if !ok {
		return false
	}
	maps.Copy(w.Header(), answer.header)
	_, _ = w.Write(answer.body) // the browser may have left
	return true
}

func (g *gateway) put(o obstacle) {
	g.obstacle.Store(&o)
	g.closeSockets()
}

func noObstacle(http.ResponseWriter, *http.Request) bool { return false }

func badGateway(w http.ResponseWriter, _ *http.Request) bool {
	w.WriteHeader(http.StatusBadGateway)
	return true
}

func refuseSockets(w http.ResponseWriter, r *http.Request) bool {
	if r.Header.Get("Upgrade") == "" {
		return false
	}
	w.WriteHeader(http.StatusForbidden)
	return true
}

func dropCookies(_ http.ResponseWriter, r *http.Request) bool {
	r.Header.Del("Cookie")
	return false
}

// expiredLogin redirects to a sign-in page of another origin, which shows the path that was asked for.
func expiredLogin(t *testing.T, tabs ...*tab) obstacle {
	t.Helper()
	signIn := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `<!doctype html><title>Sign in</title><p id="sign-in">%s</p>`, r.URL.Path)
	}))
	t.Cleanup(signIn.Close)
	for _, tb := range tabs {
		if err := tb.watch.allow(signIn.URL); err != nil {
			t.Fatal(err)
		}
	}
	return func(w http.ResponseWriter, r *http.Request) bool {
		http.Redirect(w, r, signIn.URL+r.URL.Path, http.StatusFound)
		return true
	}
}

// newHinderedTab returns a tab whose requests may fail.
func newHinderedTab(t *testing.T) *tab {
	t.Helper()
	tb := newTab(t, scriptOn)
	for _, failure := range []string{"WebSocket", "net::ERR_", "status of 502", "Content Security Policy", " csp "} {
		tb.allowConsole(failure)
	}
	return tb
}

// beginClass starts a class at step 2, and returns its path.
func beginClass(teacher *tab, base string) string {
	teacher.t.Helper()
	teacher.open(base + journeyStart)
	teacher.click(more)
	teacher.click("#class")
	teacher.wait(`#present-now`)
	return "/room/" + path.Base(teacher.location())
}

// After a proxy's login has expired, the page says so, and a click leads to the sign-in page.
func TestExpiredLogin(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, page string
		clicks     []string
	}{
		{name: "step", page: journeyStart, clicks: []string{"#go-forward"}},
		{name: "link", page: journeyStart, clicks: []string{".sections a[href*='/about']"}},
		{name: "form", page: journeyStart, clicks: []string{more, "#class"}},
		{name: "chapter", page: "/s/hdds-17458/walk/simple-fix", clicks: []string{"#ask .choice"}},
		{name: "challenge", page: "/s/hdds-17458/challenge/two-answers", clicks: []string{"#on-a1"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newGateway(t, common(t))
			tb := newHinderedTab(t)
			openLive(tb, g.base+c.page)
			g.put(expiredLogin(t, tb))
			awaitText(tb, "#status", "sign in")
			for _, control := range c.clicks {
				tb.click(control)
			}
			tb.wait("#sign-in")
		})
	}
}

// The sign-in page gets the address of the class, so that it leads back there.
func TestExpiredLoginInClass(t *testing.T) {
	t.Parallel()
	g := newGateway(t, common(t))
	teacher := newHinderedTab(t)
	student := newHinderedTab(t)
	classroom := beginClass(teacher, g.base)
	openLive(student, g.base+classroom)

	g.put(expiredLogin(t, teacher, student))
	awaitText(student, "#along", "sign in")
	student.click("#reload")
	student.wait("#sign-in")
	want(t, "where the student returns", student.text("#sign-in"), classroom)

	awaitText(teacher, "#present-now", "sign in")
	teacher.click("#go-forward")
	teacher.wait("#sign-in")
	want(t, "where the teacher returns", teacher.text("#sign-in"), classroom)

	g.put(noObstacle)
	teacher.open(g.base + classroom)
	student.open(g.base + classroom)
	student.shows("3")
}

// A 502 is a passing outage: the page stays, and takes the step when the server is back. Meanwhile the
// gateway's cache still answers for the page's scripts, which must not count as the server's return.
func TestBadGatewayWaits(t *testing.T) {
	t.Parallel()
	g := newGateway(t, common(t))
	reader := newHinderedTab(t)
	teacher := newHinderedTab(t)
	openLive(reader, g.base+journeyStart)
	beginClass(teacher, g.base)
	g.put(badGateway)
	awaitText(reader, "#status", "when the server is back")
	awaitText(teacher, "#present-now", "when the server is back")
	for _, tb := range []*tab{reader, teacher} {
		eval[int](tb, `window.mine = 1`)
		clickOn("#go-forward").perform(tb)
	}
	g.put(noObstacle)
	for _, tb := range []*tab{reader, teacher} {
		tb.shows("3")
		want(t, "whether the page is the same", eval[bool](tb, `window.mine === 1`), true)
	}
}

func TestClassWithoutSockets(t *testing.T) {
	t.Parallel()
	const refusal = "The server answers, but the network or a full server refuses the live connection."
	g := newGateway(t, common(t))
	g.put(refuseSockets)

	t.Run("a student catches up with a reload", func(t *testing.T) {
		teacher := newTab(t, scriptOn)
		student := newHinderedTab(t)
		classroom := beginClass(teacher, common(t))
		witness := newTab(t, scriptOn)
		openLive(witness, common(t)+classroom)
		want(t, "whether a connected student is offered a reload", visible(witness, "#reload"), false)
		student.open(g.base + classroom)
		awaitText(student, "#along", refusal)
		teacher.click("#go-forward")
		witness.shows("3")
		student.click("#reload")
		student.wait(`#view[data-step="3"]`)
	})
	t.Run("the teacher learns that the class sees no steps", func(t *testing.T) {
		teacher := newHinderedTab(t)
		classroom := beginClass(teacher, g.base)
		awaitText(teacher, "#present-now", refusal)
		says(t, teacher, "#present-now", "does not see your steps")
		want(t, "whether the bar says that students see every step", teacher.exists("#room .d:not([hidden])"), false)
		teacher.click("#go-forward")
		teacher.wait(`#view[data-step="3"]`)

		g.put(noObstacle)
		student := newTab(t, scriptOn)
		student.open(g.base + classroom)
		eval[bool](teacher, `dispatchEvent(new Event("online"))`) // it would try again within seconds
		student.shows("3")
		want(t, "whether the bar says so with a socket", teacher.exists("#room .d:not([hidden])"), true)
	})
}

func TestTeachingNeedsCookie(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		g := newGateway(t, common(t))
		g.put(dropCookies)
		tb := newTab(t, s)
		tb.allowConsole("403")
		tb.open(g.base + "/lessons")
		tb.click(`form[action="/room"] button`)
		want(t, "the heading", tb.text("h1"), "Teaching needs a cookie")
	})
}
