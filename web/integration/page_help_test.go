//go:build long

package integration

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/ozone/terms"
	"interleave/web"
)

// TestHelp checks that the help page is short, and has every term that a chapter may lead to.
func TestHelp(t *testing.T) {
	const mostWords = 2500
	page := body(t, get(start(t, web.Config{Scenarios: listed()}), "/help"))
	for _, term := range terms.All() {
		if !strings.Contains(page, `<dt id="`+term.Key()+`">`+term.Name) || !strings.Contains(page, term.Means) {
			t.Errorf("the help page lacks the term %s", term.Name)
		}
	}
	_, content, _ := strings.Cut(page, "<main")
	content, _, _ = strings.Cut(content, "</main>")
	content = regexp.MustCompile(`(?s)<dl class="shortcuts">.*?</dl>`).ReplaceAllString(content, "") // one looks these up
	if words := len(strings.Fields(text(strings.ReplaceAll("<main"+content, "<", " <")))); words > mostWords {
		t.Errorf("the help page has %d words, want at most %d: move some to the manual", words, mostWords)
	}
	checkAnchors(t, page, "#", page)
}

// TestReference checks that the reference has every part of an address, and the commands that the
// program has given.
func TestReference(t *testing.T) {
	command := web.Command{Use: "viz nothing", Says: "Do nothing", Flags: []web.Flag{{Name: "--well", Says: "do it well"}}}
	h := start(t, web.Config{Scenarios: listed(), Manual: web.Manual{Commands: []web.Command{command}}})
	page := body(t, get(h, "/help/reference"))
	for _, p := range address.Keys() {
		if !strings.Contains(page, "<code translate=\"no\">"+p.Key+"=</code>") {
			t.Errorf("the reference lacks the part %s", p.Key)
		}
	}
	for _, says := range []string{"viz nothing", "--well", "do it well", "The label names the evidence that the ticket gives"} {
		if !strings.Contains(page, says) {
			t.Errorf("the reference does not say %q", says)
		}
	}
	checkAnchors(t, page, "#", page)
	checkAnchors(t, body(t, get(h, "/help")), "/help/reference#", page)
}

// checkAnchors checks that a page has links with a prefix, and that the rest of each is an ID of the target.
func checkAnchors(t *testing.T, page, prefix, target string) {
	t.Helper()
	ids := find(target, "[id]").attrs("id")
	for _, link := range mustFind(t, page, `[href^="`+prefix+`"]`).attrs("href") {
		if !slices.Contains(ids, strings.TrimPrefix(link, prefix)) {
			t.Errorf("%s leads nowhere", link)
		}
	}
}
