//go:build long

package cli

import (
	"cmp"
	"context"
	"html"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web"
)

// pageBase is the address of a pageServer. No request leaves the process.
const pageBase = "http://viz.example.org"

// A pageServer serves the pages with which the other outputs must agree.
type pageServer struct{ site *web.Site }

func newPageServer(t *testing.T) pageServer {
	base, err := url.Parse(pageBase)
	if err != nil {
		t.Fatal(err)
	}
	site := web.New(web.Config{Scenarios: testScenarios(), Base: base, TrustVerdicts: true, Log: slog.New(slog.DiscardHandler)})
	t.Cleanup(func() { _ = site.Shutdown(context.Background()) })
	return pageServer{site}
}

// get returns the response to a link, after any redirects.
func (s pageServer) get(t *testing.T, link, accept string) string {
	t.Helper()
	w := httptest.NewRecorder()
	r := httptest.NewRequest(http.MethodGet, link, nil)
	r.Header.Set("Accept", accept)
	s.site.ServeHTTP(w, r)
	if to := w.Header().Get("Location"); to != "" {
		return s.get(t, to, accept)
	}
	if w.Code != http.StatusOK {
		t.Fatalf("GET %s has the status %d, want 200: %.300s", link, w.Code, w.Body)
	}
	return w.Body.String()
}

// settledPage returns the page of a run when all its searches have ended.
func (s pageServer) settledPage(t *testing.T, link string) string {
	t.Helper()
	return s.get(t, subpage(link, "ending"), "text/html")
}

// subpage returns the link with a name added to its path, such as "/s/hdds-17458/export?p=report".
func subpage(link, name string) string {
	path, query, _ := strings.Cut(link, "?")
	return path + "/" + name + "?" + query
}

// A pageBox is the box of one version, as a page shows it.
type pageBox struct {
	isOwn                        bool
	title, sign, label, sentence string
	class                        string // which colours the sign
}

// signedSentence returns the sign and the sentence, as texts print them.
func (b pageBox) signedSentence() string { return strings.TrimSpace(b.sign + " " + b.sentence) }

var (
	boxOnPage = regexp.MustCompile(`(?s)<div class="ending( selected)?[ "].*?<b [^>]*>(.*?)</b> ?` +
		`<small class="(\w*)" title="([^"]*)"><i>(.*?)</i>.*?<span aria-hidden="true">(.*?)</span>`)
	anyTag = regexp.MustCompile(`<[^>]*>`)
)

// readBoxes returns the boxes of a step page or a saved page.
func readBoxes(page string) (all []pageBox) {
	for _, m := range boxOnPage.FindAllStringSubmatch(page, -1) {
		title, sentence, _ := strings.Cut(html.UnescapeString(m[4]), ": ")
		all = append(all, pageBox{isOwn: m[1] != "", title: title, class: m[3], sentence: sentence, sign: plainText(m[5]), label: plainText(m[6])})
	}
	return all
}

// ownBox returns the box of the run's own versions.
func ownBox(t *testing.T, link string, boxes []pageBox) pageBox {
	t.Helper()
	for _, b := range boxes {
		if b.isOwn {
			return b
		}
	}
	t.Fatalf("%s has the boxes %+v, want one that is selected", link, boxes)
	return pageBox{}
}

func plainText(markup string) string {
	return strings.TrimSpace(html.UnescapeString(anyTag.ReplaceAllString(markup, "")))
}

var menuEntryOnPage = regexp.MustCompile(`<a class="item[^"]*" href="([^"]*)"[^>]*><span><strong>[^<]*</strong> ?` +
	`(?:<span class="tag">[^<]*</span>)?</span> ?<i class="(\w*)">([^<]*)</i>`)

// compareMenu checks that each result in the menu of runs is that of the page to which it leads.
func compareMenu(t *testing.T, server pageServer, s *engine.Scenario) {
	t.Helper()
	entries := menuEntryOnPage.FindAllStringSubmatch(server.get(t, "/s/"+s.ID, "text/html"), -1)
	if entries == nil {
		t.Errorf("the menu of %s has no result, want some", s.ID)
	}
	for _, m := range entries {
		link := plainText(m[1])
		box := ownBox(t, link, readBoxes(server.settledPage(t, link)))
		wantSame(t, link, "the menu's result", plainText(m[3]), strings.TrimSpace(box.sign+" "+box.label))
		wantSame(t, link, "the menu's colour", m[2], cmp.Or(box.class, "dim"))
	}
}

var (
	answersOnPage = regexp.MustCompile(`(?s)<table class="answers">.*?</table>`)
	answerOnPage  = regexp.MustCompile(`<th scope="row">(.*?)<small>.*?<td><b [^>]*>(.*?)</b>`)
	// unpatchedOnPage matches the last column, which the table has beside the results of the patch.
	unpatchedOnPage = regexp.MustCompile(`<th scope="row">(.*?)<small>.*?<td class=.*?<b [^>]*>(.*?)</b>`)
)

// compareCheck checks that viz check gives each property of a setup the sign that the page Check gives it, and exits
// accordingly.
func compareCheck(t *testing.T, server pageServer, setup engine.Setup) {
	t.Helper()
	link := address.Of(setup.Scenario(), setup, nil).String()
	table := answersOnPage.FindString(server.get(t, subpage(link, "check"), "text/html"))
	row := answerOnPage
	if setup == setup.Scenario().Default() && strings.Contains(table, ">unpatched</th>") {
		row = unpatchedOnPage
	}
	signsByTitle := map[string]string{} // the page has the violations first
	for _, m := range row.FindAllStringSubmatch(table, -1) {
		signsByTitle[html.UnescapeString(m[1])] = m[2]
	}
	var onPage []string
	machine := setup.Machine()
	for _, property := range machine.Check(machine.Start()) {
		onPage = append(onPage, signsByTitle[property.Title])
	}

	r := runViz("check", link, "--json")
	var printed checkOutput
	decodeJSONLine(t, r.stdout, &printed)
	var signs []string
	for _, p := range printed.Properties {
		signs = append(signs, p.Sign)
	}
	wantSame(t, link, "the signs of viz check", strings.Join(signs, " "), strings.Join(onPage, " "))

	wantCode := exitOK
	if slices.Contains(onPage, "✕") || slices.Contains(onPage, "▲") {
		wantCode = exitViolated
	} else if slices.Contains(onPage, "?") {
		wantCode = exitUnknown
	}
	wantSame(t, link, "the exit status of viz check", r.code, wantCode)
}
