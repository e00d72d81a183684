package web_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/ozone/terms"
	"interleave/scenarios"
	"interleave/web"
)

// TestHelp checks that the help page is short, and has every term that a chapter may lead to.
func TestHelp(t *testing.T) {
	const mostWords = 2500
	page := body(t, get(start(t, web.Config{Scenarios: scenarios.All()}), "/help"))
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
	checkAnchors(t, page, `href="#([^"]*)"`, page)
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
	checkAnchors(t, page, `href="#([^"]*)"`, page)
	checkAnchors(t, body(t, get(h, "/help")), `href="/help/reference#([^"]*)"`, page)
}

// checkAnchors checks that a page has links of a pattern, and that each leads to an ID of the target.
func checkAnchors(t *testing.T, page, pattern, target string) {
	t.Helper()
	links := regexp.MustCompile(pattern).FindAllStringSubmatch(page, -1)
	if links == nil {
		t.Errorf("no link is like %s", pattern)
	}
	for _, m := range links {
		if !strings.Contains(target, `id="`+m[1]+`"`) {
			t.Errorf("%s leads nowhere", m[0])
		}
	}
}

// cardDrawing returns the text of a card's drawing on the start page.
func cardDrawing(t *testing.T, h http.Handler, id string) string {
	t.Helper()
	_, card, _ := strings.Cut(body(t, get(h, "/")), `id="`+id+`"`)
	_, card, _ = strings.Cut(card, "<figure>")
	card, _, _ = strings.Cut(card, "</figure>")
	card = regexp.MustCompile(`<b class="of" data-name="([^"]*)"[^>]*>`).ReplaceAllString(card, "<b>$1") // a style draws it
	card = regexp.MustCompile(`<b class="sign below\d+">[^<]*</b>`).ReplaceAllString(card, "")           // a sign's short form
	return strings.Join(strings.Fields(text(strings.ReplaceAll(card, "<", " <"))), " ")
}

// TestCardDrawings checks that each card shows the harm, and has it from the report's scene.
func TestCardDrawings(t *testing.T) {
	for id, shows := range map[string]string{
		"hdds-17458": `om2 delete marker snapshot of b, deleted, cause .* returns ✕ diverged om1 OK om2 CONTAINS_ SNAPSHOT failure`,
		"hdds-17579": `KEY_ NOT_ FOUND .*failure .* om1 on disk .* om2 no w1, not there .* om2 LEADER_ AND_ READY cause`,
		"hdds-16832": `om1 no om2 not there, cause .* Exception failure`,
		"hdds-16804": `^d1 .* reconcile c1 term 2 deleted, cause Containers c1 .* failure c2`,
		"hdds-16810": ` d3 intact .* missing chunk 2, not there, failure .* BCSID ✕ d3 claims too much d2 0 d3 4 failure`,
	} {
		if got := cardDrawing(t, reading(), id); !regexp.MustCompile(shows).MatchString(got) {
			t.Errorf("the card of %s shows %q, want %q", id, got, shows)
		}
	}
}

// TestCardsWithoutScene checks that a model without a scene shows the boxes or cells that it
// declares, or else its default stage.
func TestCardsWithoutScene(t *testing.T) {
	type undrawn struct{ engine.Machine }
	plain := *engine.Find(listed(), "hdds-17458")
	build := plain.Build
	plain.Build = func(u engine.Setup) engine.Machine { return undrawn{build(u)} }
	named := plain
	boxed := plain
	named.Essence = engine.Essence{Run: "preset report at 12", Lines: []engine.EssenceLine{{Title: "leader", Cells: []string{"om1/answer/4"}}}}
	boxed.Picture = []engine.Holding{{Who: "follower", Cell: "om2/answer/4", Rule: "agreement"}}
	for shows, model := range map[string]engine.Scenario{
		`CONTAINS_ ?SNAPSHOT .*failure`: plain, `^leader, .* OK$`: named, `^follower CONTAINS_SNAPSHOT \(wrong\)$`: boxed,
	} {
		ready, err := model.Ready()
		if err != nil {
			t.Fatal(err)
		}
		h := start(t, web.Config{Scenarios: []*engine.Scenario{ready}})
		if got := cardDrawing(t, h, model.ID); !regexp.MustCompile(shows).MatchString(got) {
			t.Errorf("the card shows %q, want %q", got, shows)
		}
	}
}
