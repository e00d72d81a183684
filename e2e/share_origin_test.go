//go:build browser

package e2e_test

import (
	"context"
	"io"
	"log"
	"log/slog"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
	"interleave/store"
	"interleave/web"
)

// forwardPort forwards another port to a server, as a cloud workspace does: the server is asked for by its
// loopback address. It returns the origin that the browser uses.
func forwardPort(t *testing.T, server string) string {
	t.Helper()
	to, err := url.Parse(server)
	if err != nil {
		t.Fatal(err)
	}
	forwarder := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(to)
			if r.In.Header.Get("Origin") != "" {
				r.Out.Header.Set("Origin", server)
			}
		},
		ErrorLog: log.New(io.Discard, "", 0),
	})
	t.Cleanup(func() {
		forwarder.CloseClientConnections()
		forwarder.Close()
	})
	return strings.Replace(forwarder.URL, "127.0.0.1", plainHost, 1)
}

// serveConfig starts a server with one report and a store, and returns its origin.
func serveConfig(t *testing.T, config web.Config) string {
	t.Helper()
	config.Log = slog.New(slog.DiscardHandler)
	db, err := store.Open(t.TempDir(), config.Log)
	if err != nil {
		t.Fatal(err)
	}
	config.Store = db
	config.Scenarios = []*engine.Scenario{hdds17458.Scenario()}
	config.TrustVerdicts = true
	site := web.New(config)
	server := httptest.NewServer(site)
	t.Cleanup(func() {
		if err := site.Shutdown(context.Background()); err != nil {
			t.Error(err)
		}
		server.Close()
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return server.URL
}

// wantInField checks that the value of a field has a text.
func wantInField(tb *tab, selector, text string) {
	tb.t.Helper()
	if got := eval[string](tb, "document.querySelector("+quote(selector)+").value"); !strings.Contains(got, text) {
		tb.t.Errorf("at %s, %s has %q, want %q in it", tb.location(), selector, got, text)
	}
}

// wantNoText checks that an element does not show a text.
func wantNoText(tb *tab, selector, text string) {
	tb.t.Helper()
	if got := tb.text(selector); strings.Contains(got, text) {
		tb.t.Errorf("at %s, %s says %q, want no %q in it", tb.location(), selector, got, text)
	}
}

func TestForwardedPortInShare(t *testing.T) {
	t.Parallel()
	origin := forwardPort(t, common(t))
	tb := newTab(t, scriptOn)
	openLive(tb, at(origin, "k=3&p=report"))
	wantInField(tb, "#share .first input", origin+"/s/")
	tb.click("#go-forward")
	tb.wait(`#view[data-step="4"]`)
	tb.click("[popovertarget=share]")
	tb.wait("#share:popover-open")
	wantInField(tb, "#share .first input", origin+"/s/")
	wantInField(tb, "#share .first input", "k=4")
	wantInField(tb, "#embed input", `src="`+origin+"/s/")
	says(t, tb, "#share", "--base")
	wantNoText(tb, "#share", "to your network")
	tb.screenshot("forwarded-share")

	tb.unfold("short")
	tb.click("#shortlink button")
	tb.wait(".shortpage")
	wantInField(tb, ".copy", origin+"/l/")
	wantNoText(tb, "main", "only on this machine")

	tb.open(origin + "/s/hdds-17458/about")
	wantInField(tb, "#share .first input", origin+"/s/")

	openLive(tb, at(origin, "k=3&p=report"))
	openEditor(tb)
	writeNote(tb, 1, "Mine", "My own words.")
	awaitText(tb, "#note-room", "% of what a link holds")
	tb.click("[popovertarget=share]")
	tb.click("#share-walk")
	tb.wait("#share-link:not([hidden])")
	wantInField(tb, "#share-link", origin+"/s/")
}

func TestForwardedPortInAClass(t *testing.T) {
	t.Parallel()
	origin := forwardPort(t, common(t))
	teacher, classroom := startClass(t, origin+bookmarkedChapter)
	teacher.click("[popovertarget=invite]")
	want(t, "the invitation", teacher.text(".join"), classroom)
	says(t, teacher, "#invite", "--base")
	wantNoText(teacher, "#room", "Only this machine")
	wantNoText(teacher, "#room", "--addr")
	teacher.screenshot("forwarded-invitation")
	teacher.click("#invite form button")
	says(t, teacher, "main .line", classroom+"/take?")
}

func TestForwardedPortIsNotAssumed(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+bookmarkedChapter)
	teacher.click("[popovertarget=invite]")
	want(t, "the invitation", teacher.text(".join"), classroom)
	says(t, teacher, "#invite", "Only this machine", "--addr")
	wantNoText(teacher, "#room", "--base")
	teacher.click("[popovertarget=share]")
	says(t, teacher, "#share", "to your network")
	wantNoText(teacher, "#share", "--base")
}

// Only a teacher on loopback invites to the server's network address. No page requests that address.
func TestForwardedPortOfAServerOnTheNetwork(t *testing.T) {
	t.Parallel()
	server := serveConfig(t, web.Config{Reach: "classroom.test:8080"})
	forwarded := forwardPort(t, server)
	const network = "http://classroom.test:8080"
	for _, c := range []struct {
		browser, invitation string
		hasQRCode           bool
	}{
		{browser: server, invitation: network, hasQRCode: true},
		{browser: strings.Replace(forwarded, plainHost, "127.0.0.1", 1), invitation: network, hasQRCode: true},
		{browser: forwarded, invitation: forwarded, hasQRCode: false},
	} {
		teacher, _ := startClass(t, c.browser+bookmarkedChapter)
		teacher.click("[popovertarget=invite]")
		says(t, teacher, ".join", c.invitation+"/room/")
		want(t, "whether there is a QR code at "+c.browser, teacher.exists(".qr"), c.hasQRCode)
		want(t, "whether --base is named at "+c.browser, strings.Contains(teacher.text("#invite"), "--base"), !c.hasQRCode)
	}
}

func TestForwardedPortLeavesGivenAddressesAlone(t *testing.T) {
	t.Parallel()
	public := &url.URL{Scheme: "https", Host: "public.test"}
	for flag, config := range map[string]web.Config{"--base": {Base: public}, "--site": {PublicSite: public}} {
		t.Run(flag, func(t *testing.T) {
			origin := forwardPort(t, serveConfig(t, config))
			tb := newTab(t, scriptOn)
			openLive(tb, at(origin, "k=3&p=report"))
			tb.click("[popovertarget=share]")
			wantInField(tb, "#share .first input", "https://public.test/s/")
			wantNoText(tb, "#share", "--base")
		})
	}
}

func TestForwardedPortWithoutScripts(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.open(at(forwardPort(t, common(t)), "k=3&p=report"))
	tb.click("[popovertarget=share]")
	tb.click("#network summary")
	says(t, tb, "#network", "--addr", "--base")
	tb.screenshot("forwarded-share-plain")
	tb.click(more)
	tb.click("#class")
	tb.click("[popovertarget=invite]")
	says(t, tb, "#room > .alone", "--addr", "--base")
	says(t, tb, "#invite", "--addr", "--base")
	tb.screenshot("forwarded-invitation-plain")
}
