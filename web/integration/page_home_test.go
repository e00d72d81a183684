//go:build long

package integration

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/scenarios/etcd13766"
	"interleave/scenarios/skeleton"
	"interleave/web"
)

func TestStartPageCardsAndList(t *testing.T) {
	const tickets, others = "hdds-17458 hdds-17579 hdds-16832 hdds-16804 hdds-16810", "hdds-13086 hdds-16092 etcd-13766 kafka-kip-101"
	for _, c := range []struct {
		reports     []*engine.Scenario
		cards, list string
	}{
		{listed(), tickets, others},
		{append(slices.Clip(listed()), skeleton.Scenario()), tickets + " draft-0", others},
		{[]*engine.Scenario{etcd13766.Scenario(), skeleton.Scenario()}, "etcd-13766 draft-0", ""},
	} {
		page := body(t, get(start(t, web.Config{Scenarios: c.reports}), "/"))
		cards := strings.Join(find(page, "article").attrs("id"), " ")
		list := strings.Join(find(page, "li:haschild(a)").attrs("id"), " ")
		if cards != c.cards || list != c.list {
			t.Errorf("the cards are %q and the list %q, want %q and %q", cards, list, c.cards, c.list)
		}
	}
}

// A statedOutcome is what a card or a box says about one version.
type statedOutcome struct{ Title, Sign, Sentence string }

// cardOf returns a report's card on the start page.
func cardOf(t *testing.T, h http.Handler, id string) selection {
	t.Helper()
	return mustFind(t, body(t, get(h, "/")), "article"+byID(id))
}

func outcomesOfCard(card selection) (all []statedOutcome) {
	signs := map[string]string{"bad": "✕", "warn": "▲", "ok": "✓"} // as the style sheet draws them
	for _, cell := range card.find(".outcome-cell").each() {
		says := cell.find("dd.mark")
		tone := strings.TrimPrefix(says.attr("class"), "mark ")
		all = append(all, statedOutcome{Title: cell.find("dt").text(), Sign: signs[tone], Sentence: says.text()})
	}
	return all
}

// outcomesOfBoxes returns what the boxes say on the page that a card opens.
func outcomesOfBoxes(t *testing.T, h http.Handler, card selection) (all []statedOutcome) {
	t.Helper()
	link, _, _ := strings.Cut(card.find("a").attr("href"), "#")
	for _, line := range find(body(t, get(h, link)), ".endings small").each() {
		title, sentence, _ := strings.Cut(line.attr("title"), ": ")
		all = append(all, statedOutcome{Title: title, Sign: line.find("i").text(), Sentence: sentence})
	}
	return all
}

func TestCardsAgreeWithTheirPages(t *testing.T) { testCardsAgreeWithTheirPages(t, firstCase) }

// Each card has the titles, signs and sentences of the boxes on the page that it opens, once that page has searched.
func testCardsAgreeWithTheirPages(t *testing.T, p portion) {
	for _, report := range casesOf(p, append(slices.Clip(listed()), skeleton.Scenario())) {
		h := start(t, web.Config{Scenarios: []*engine.Scenario{report}}) // alone, every report gets a card
		card := cardOf(t, h, report.ID)
		want := outcomesOfBoxes(t, h, card)
		if len(want) != 2 {
			t.Fatalf("the page of %s has the boxes %v, want two", report.ID, want)
		}
		if report.ID == "hdds-13086" {
			want = want[:1] // the patched run fails in its tail, and only a search can tell that it must
		}
		if diff := cmp.Diff(want, outcomesOfCard(card)); diff != "" {
			t.Errorf("the card of %s differs from its page (-page +card):\n%s", report.ID, diff)
		}
		speaksOfBoth := strings.Contains(card.text(), "with the same events")
		if speaksOfBoth != (len(want) == 2) {
			t.Errorf("the card of %s has %d outcomes, but says: %s", report.ID, len(want), card.text())
		}
	}
}

// serveAlone starts a server with one changed copy of a report.
func serveAlone(t *testing.T, report engine.Scenario) *web.Site {
	t.Helper()
	ready, err := report.Ready()
	if err != nil {
		t.Fatal(err)
	}
	return start(t, web.Config{Scenarios: []*engine.Scenario{ready}})
}

// A report without a patch has one outcome on its card, and one version in the demo.
func TestStartPageWithoutPatch(t *testing.T) {
	report := *skeleton.Scenario()
	report.Setups = slices.DeleteFunc(slices.Clone(report.Setups), func(s engine.NamedSetup) bool { return s.Name == "patched" })
	h := serveAlone(t, report)
	card := cardOf(t, h, report.ID)
	got := outcomesOfCard(card)
	if len(got) != 1 {
		t.Fatalf("the card has the outcomes %v, want one", got)
	}
	if diff := cmp.Diff(outcomesOfBoxes(t, h, card), got); diff != "" {
		t.Errorf("the card differs from its page (-page +card):\n%s", diff)
	}
	shown := find(body(t, get(h, "/")), "#demo-frame .demo-run:not(template *)")
	if diff := cmp.Diff([]string{"demo-run bad"}, shown.attrs("class")); diff != "" {
		t.Errorf("the versions of the demo (-want +got):\n%s", diff)
	}
}

func TestCardWithoutSceneHasItsOutcomes(t *testing.T) {
	type undrawn struct{ engine.Machine }
	drawn := engine.Find(listed(), "hdds-17458")
	plain := *drawn
	plain.Build = func(u engine.Setup) engine.Machine { return undrawn{drawn.Build(u)} }
	if outcomes := outcomesOfCard(cardOf(t, serveAlone(t, plain), plain.ID)); len(outcomes) != 2 {
		t.Errorf("the card has the outcomes %v, want two", outcomes)
	}
}
