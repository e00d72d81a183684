//go:build long

package integration

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/export"
	"interleave/engine/teach/notes"
	"interleave/scenarios/hdds17458"
	"interleave/store"
	"interleave/web"
)

const (
	privateServer = "http://127.0.0.1:8080"
	publicSite    = "https://example.org/bugs"
)

// openFile uploads a trace, and returns the path of its run.
func openFile(t *testing.T, h http.Handler) string {
	t.Helper()
	return give(t, h, "/import", "", "", trace(t, "token-picture.out")).Header.Get("Location")
}

func TestSavedFilesLinkToPublicSite(t *testing.T) {
	h := start(t, web.Config{Scenarios: listed()[:1], PublicSite: baseURL(t, publicSite+"/"), Uploads: web.UploadsOn})
	packed, err := notes.Draft{Notes: []notes.Note{{Title: "Look here", At: "e=a1"}}}.Pack()
	if err != nil {
		t.Fatal(err)
	}
	const report = "/s/hdds-17458"
	targets := []string{report + "/embed?e=a1"}
	for _, f := range export.Formats() {
		if f.Type != "application/json" && f.Name != "shiviz" { // a ShiViz log has no link
			targets = append(targets, report+"/export?e=a1&format="+f.Name)
		}
	}
	for _, format := range []string{"html", "markdown", "jira"} {
		targets = append(targets, report+"/draft/export?format="+format+"&text="+packed)
	}
	for _, target := range targets {
		file := body(t, get(h, privateServer+target))
		if !strings.Contains(file, publicSite+report) || strings.Contains(file, privateServer) {
			t.Errorf("%s does not link to the site alone", target)
		}
	}

	var run struct{ Link string }
	err = json.NewDecoder(get(h, privateServer+report+"/export?e=a1&format=json").Body).Decode(&run)
	if err != nil || !strings.HasPrefix(run.Link, privateServer) {
		t.Errorf("JSON has the link %q, want that of the server which answers with JSON: %v", run.Link, err)
	}
	opened := openFile(t, h)
	file := body(t, get(h, privateServer+opened+"/export?format=jira"))
	wantText(t, "the Jira export of an opened file", file, privateServer+opened)
	wantNoText(t, "the Jira export of an opened file", file, publicSite)
	menu := shareMenu(body(t, get(h, privateServer+report+"/walk/timing")))
	state := menu.find("label:matches(without the chapter) input").attr("value")
	if !strings.HasPrefix(state, publicSite+report) {
		t.Errorf("a chapter offers its state as %q, want a link under %s", state, publicSite+report)
	}
}

// reachOf returns the kinds of people who can open a link, according to a part of a page.
func reachOf(part selection) string {
	return strings.Join(part.find("[data-reach]").attrs("data-reach"), " ")
}

func TestShareSaysWhoCanOpenTheLink(t *testing.T) {
	unchanged := hdds17458.Scenario()
	draft := hdds17458.Scenario()
	unchanged.VerdictsAreCurrent = true
	draft.VerdictsAreCurrent = true
	draft.Draft = true
	builtIn := []*engine.Scenario{unchanged}
	for _, c := range []struct {
		name   string
		config web.Config
		server string
		want   string
	}{
		{name: "built-in report", config: web.Config{Scenarios: builtIn}, server: privateServer, want: "interleave"},
		{name: "server for others", config: web.Config{Scenarios: builtIn}, server: "http://example.com", want: "server interleave"},
		{name: "public site", config: web.Config{Scenarios: builtIn, PublicSite: baseURL(t, publicSite)}, server: privateServer, want: "site"},
		{name: "changed model", config: web.Config{Scenarios: listed()[:1]}, server: privateServer, want: "model"},
		{name: "draft", config: web.Config{Scenarios: []*engine.Scenario{draft}}, server: privateServer, want: "model"},
		{name: "other module", config: web.Config{Scenarios: builtIn, Program: "go run ."}, server: privateServer, want: "model"},
	} {
		h := start(t, c.config)
		if got := reachOf(shareMenu(body(t, get(h, c.server+"/s/hdds-17458/walk/timing")))); got != c.want {
			t.Errorf("%s: the link is for %q, want %q", c.name, got, c.want)
		}
	}
	h := start(t, web.Config{Scenarios: builtIn, Uploads: web.UploadsOn})
	for _, page := range []string{"?e=a1", "/about"} {
		if got := reachOf(shareMenu(body(t, get(h, privateServer+"/s/hdds-17458"+page)))); got != "interleave" {
			t.Errorf("on %s, the link of a built-in report is for %q, want interleave", page, got)
		}
	}
	for server, want := range map[string]string{privateServer: "machine", "http://example.com": "server"} {
		if got := reachOf(shareMenu(body(t, get(h, server+openFile(t, h))))); got != want {
			t.Errorf("at %s, the link of an opened file is for %q, want %q", server, got, want)
		}
	}
}

func TestShortLinkOfPrivateServerSaysSo(t *testing.T) {
	kept, err := store.Open(t.TempDir(), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = kept.Close() })
	h := start(t, web.Config{Scenarios: listed()[:1], Store: kept, PublicSite: baseURL(t, publicSite)})
	const state = "/s/hdds-17458?e=a1"
	short := made(t, h, url.Values{"link": {state}})
	for server, isPrivate := range map[string]bool{privateServer: true, "http://example.com": false} {
		for _, target := range []string{state, short + "/made"} {
			if warns := strings.Contains(body(t, get(h, server+target)), "short link works only on this machine"); warns != isPrivate {
				t.Errorf("%s%s warns of the short link: %t, want %t", server, target, warns, isPrivate)
			}
		}
		links := find(body(t, get(h, server+short+"/made")), "[readonly]").attrs("value")
		if len(links) != 2 || links[0] != server+short || !strings.HasPrefix(links[1], publicSite+"/s/hdds-17458?") {
			t.Errorf("at %s, the short and the long link are %q; want %s and a link under %s", server, links, server+short, publicSite)
		}
	}
}
