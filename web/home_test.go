package web_test

import (
	"slices"
	"strings"
	"testing"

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
		cards := strings.Join(captures(page, `<article [^>]*id="([^"]+)"`), " ")
		list := strings.Join(captures(page, `<li id="([^"]+)"><a `), " ")
		if cards != c.cards || list != c.list {
			t.Errorf("the cards are %q and the list %q, want %q and %q", cards, list, c.cards, c.list)
		}
	}
}

// TestCardsShowTheFailure checks that each card's excerpt has the failure, and no verdict on the patch.
func TestCardsShowTheFailure(t *testing.T) {
	cards := captures(body(t, get(reading(), "/")), `(?s)<article (.*?)</article>`)
	if len(cards) == 0 {
		t.Fatal("there are no cards")
	}
	for _, card := range cards {
		if len(captures(card, `class="[^"]*\b(harm)\b`)) == 0 || strings.Contains(text(card), "patch") {
			t.Errorf("a card lacks the failure, or speaks of the patch: %s", text(card))
		}
	}
}
