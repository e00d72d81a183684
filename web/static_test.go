package web_test

import (
	"bytes"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/web"
)

// TestStaticLinks checks that a plain file server has a file for each link of a written page.
func TestStaticLinks(t *testing.T) {
	c := start(t, web.Config{Scenarios: []*engine.Scenario{engine.Find(listed(), "hdds-17458")}, Base: baseURL(t, "https://example.org/bugs/")}).Config
	files, err := web.RenderStatic(t.Context(), c, func(*engine.Scenario) {})
	if err != nil || len(files.Pages) < 10 {
		t.Fatalf("%d pages, %v", len(files.Pages), err)
	}
	for _, route := range []string{"/s/HDDS-17458", "/s/hdds-17458/embed", "/s/hdds-17458/check", "/s/hdds-17458/walk/short/is-back", "/s/hdds-17458/walk/note", "/s/hdds-17458/walk/14"} {
		if files.Pages[route] == nil && !slices.Contains(files.Entries, route) {
			t.Errorf("%s has no file", route)
		}
	}
	entry := string(files.Subjects["/s/hdds-17458"])
	for _, part := range []string{c.Scenarios[0].Title, `class="stage`, `href="/bugs/s/hdds-17458/about"`, `href="/bugs/s/hdds-17458/walk/`, "<progress"} {
		if !strings.Contains(entry, part) {
			t.Errorf("the entry of a report lacks %s", part)
		}
	}
	if share := shareMenu(string(files.Pages["/s/hdds-17458/about"])); !strings.Contains(share, "|https://example.org/bugs/s/hdds-17458/about]") {
		t.Errorf("the written Report has no answer for Jira with the site's links: %s", share)
	}
	written := maps.Clone(files.Pages)
	written["an entry"], written["404.html"] = []byte(entry), files.Entry
	link := regexp.MustCompile(`(?:href|src|action)="/bugs(/[^"?#]*)`)
	for route, page := range written {
		if policy := bytes.Index(page, []byte(`http-equiv="Content-Security-Policy"`)); policy < 0 || policy > bytes.Index(page, []byte("<script")) {
			t.Errorf("%s has no policy before its scripts", route)
		}
		for _, m := range link.FindAllSubmatch(page, -1) {
			if to := path.Clean(string(m[1])); files.Pages[to] == nil && files.Assets[to] == nil && !slices.Contains(files.Entries, to) {
				t.Errorf("%s links to %s, which has no file", route, to)
			}
		}
		if text := string(page); strings.Contains(text, "data-again") || strings.Contains(text, "not checked yet") {
			t.Errorf("%s waits for a search", route)
		}
	}
}

// TestEngineSearchesOnRequest checks that the pages of a browser's engine neither wait for a search
// nor claim one.
func TestEngineSearchesOnRequest(t *testing.T) {
	h := searching(t, web.Config{Scenarios: listed(), InBrowser: true})
	for _, target := range []string{"/", "/s/hdds-17458/about", "/s/hdds-17458/check"} {
		page := body(t, get(h, target))
		if strings.Contains(page, "data-again") || strings.Contains(page, "is repeating") || strings.Contains(page, "Teach a class") {
			t.Errorf("%s waits for a search, or offers a class", target)
		}
	}
	if page := body(t, get(h, "/s/hdds-17458/check")); !strings.Contains(page, "From an earlier search") || !strings.Contains(page, "Your browser has checked 0 of") {
		t.Errorf("stored results are not marked:\n%s", text(page))
	}
}

func TestShareOffersPublicSite(t *testing.T) {
	h := start(t, web.Config{Scenarios: listed(), Base: baseURL(t, "http://localhost:8080/own/"), PublicSite: baseURL(t, "https://example.org/bugs/")})
	for _, target := range []string{"/s/hdds-17458?e=a1", "/s/hdds-17458/about", "/s/hdds-17458/check"} {
		route, _, _ := strings.Cut(target, "?")
		page := body(t, get(h, "/own"+target))
		public, own := strings.Index(page, `value="https://example.org/bugs`+route), strings.Index(page, `value="http://localhost:8080/own`+route)
		if public < 0 || own < public {
			t.Errorf("%s does not offer the public link, and then its own", target)
		}
		if route == target && !strings.Contains(page, "](https://example.org/bugs/s/hdds-17458/about") {
			t.Errorf("the answer on %s has no links of the public site", target)
		}
	}
}
