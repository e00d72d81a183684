//go:build long

package integration

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
)

// A stop is where Play ends, and the main button leads on.
type stop struct {
	Values string // of the cells that the test watches
	Button string // the ID of the main button
}

func addressOf(t *testing.T, link string) address.Address {
	t.Helper()
	path, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(listed(), path, query)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

// valuesAt returns the values of some cells at the step that a link shows.
func valuesAt(t *testing.T, link string, keys []string) string {
	t.Helper()
	at := addressOf(t, link)
	view := engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step)
	var values []string
	for _, key := range keys {
		cell, _ := view.Cell(key)
		values = append(values, cell.Value)
	}
	return strings.Join(values, "/")
}

// pressMainButton follows a link that plays a run, and returns the link of the step at which Play stops.
func pressMainButton(t *testing.T, button selection) string {
	t.Helper()
	link := button.attr("href")
	for page := read(t, link); attributeOf(page, "view", "data-step") != button.attr("data-plays-to"); page = read(t, link) {
		if has(page, ".sequel") {
			t.Errorf("%s has a main button before Play has stopped", link)
		}
		if link = hrefOf(page, "go-forward"); link == "" {
			t.Fatalf("Next does not reach the step to which %s plays", button.markup())
		}
	}
	return link
}

// followMainButton returns the link of each stop, from a first one until the main button plays nothing more.
func followMainButton(t *testing.T, link string) (links []string) {
	t.Helper()
	for range 10 {
		links = append(links, link)
		button := find(read(t, link), ".sequel[data-plays-to]")
		if button.attr("href") == "" {
			return links
		}
		link = pressMainButton(t, button)
	}
	t.Fatalf("the main button never ends: %v", links)
	return nil
}

var bcsids = []string{"d1/container/bcsid", "d2/container/bcsid", "d3/container/bcsid"}

func TestMainButtonLeadsFromEachCardToTheEnd(t *testing.T) {
	testMainButtonLeadsFromEachCardToTheEnd(t, firstCase)
}

func testMainButtonLeadsFromEachCardToTheEnd(t *testing.T, cards portion) {
	home := read(t, "/")
	for _, c := range casesOf(cards, []struct {
		id    string
		cells []string
		want  []stop
	}{
		{"hdds-16810", bcsids, []stop{
			{"4/0/4", "with-patch"},
			{"4/0/0", "other-run"},
			{"4/1/1", "again"},
			{"4/2/2", "follow-up"},
			{"4/4/4", "try-it"},
		}},
		{"hdds-17458", []string{"om1/answer/4", "om2/answer/4"}, []stop{{"OK/CONTAINS_SNAPSHOT", "with-patch"}, {"OK/OK", "try-it"}}},
		{"hdds-17579", []string{"om1/key/w1", "om2/key/w1"}, []stop{{"present/absent", "with-patch"}, {"present/present", "try-it"}}},
		{"hdds-16832", []string{"a/applied", "b/applied", "c/applied"}, []stop{{"4/9/4", "with-patch"}, {"9/9/9", "try-it"}}},
		{"hdds-16804", []string{"d1/task/reconcile/c1"}, []stop{{"lost t2", "with-patch"}, {"done", "try-it"}}},
	}) {
		card := mustFind(t, home, "article"+byID(c.id)+` a[href$="#watch"]`).attr("href")
		var got []stop
		for _, link := range followMainButton(t, strings.TrimSuffix(card, "#watch")) {
			got = append(got, stop{valuesAt(t, link, c.cells), strings.Join(find(read(t, link), ".sequel").attrs("id"), " ")})
		}
		if diff := gocmp.Diff(c.want, got); diff != "" {
			t.Errorf("the stops of %s differ (-want +got):\n%s", c.id, diff)
		}
	}
}

func TestContinuedRunKeepsItsName(t *testing.T) {
	start := linkToEnd(t, "/s/hdds-16810?p=patched-b")
	name := func(link string) string { return mustFind(t, read(t, link), "#run-name").attr("title") }
	links := followMainButton(t, start)
	for _, link := range links {
		if name(link) != name(start) {
			t.Errorf("%s is called %q, want %q", link, name(link), name(start))
		}
	}

	left := addressOf(t, links[len(links)-1]).AtStep(2).Then("start:d3:d2:d1").String()
	if name(left) == name(start) {
		t.Errorf("%s is still called %q after an event of the reader's own", left, name(left))
	}
}

func TestStatedLimitLinksToARunThatThePatchAloneRepairs(t *testing.T) {
	links := followMainButton(t, linkToEnd(t, "/s/hdds-16810?p=patched-b"))
	limit := addressOf(t, links[1])
	link := pressMainButton(t, mustFind(t, read(t, links[1]), "#better-run"))
	if got := valuesAt(t, link, bcsids); got != "4/4/4" {
		t.Errorf("%s ends at %s, want 4/4/4", link, got)
	}
	if outcomes := outcomesOf(read(t, link)); !slices.Equal(outcomes, []string{"well", "well"}) {
		t.Errorf("%s has the outcomes %v, want it to end well", link, outcomes)
	}
	better := addressOf(t, link)
	if differs := better.Setup.Against(limit.Setup); len(differs) != 1 || differs[0].Key != "commands" {
		t.Errorf("%s differs from the failing run in %v, want only the bound on commands", link, differs)
	}
	for _, other := range []string{"/s/hdds-16810?p=limit-order", "/s/hdds-16810?p=missing", "/s/hdds-16810?k=15&p=b", links[0]} {
		if has(read(t, other), "#better-run") {
			t.Errorf("%s has that link too, although it has other replicas or another failure", other)
		}
	}
}

func TestOwnRunIsContinued(t *testing.T) {
	const (
		settings = "v=d1.cap.d2.cap.d3.cap.d1-start.4.d3-start.1.failures.1"
		events   = "st1-2-3.f1-2.f1-3.sc1.st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.ra2.wt2.sc2.st3-1-2.f3-1.rp3-1-1.rp3-1-0.ra3.wt3.f3-2.sc3"
	)
	var got []string
	for _, link := range followMainButton(t, "/s/hdds-16810?"+settings+"&e="+events) {
		got = append(got, valuesAt(t, link, bcsids))
	}
	if diff := gocmp.Diff([]string{"4/1/4", "4/2/4", "4/4/4"}, got); diff != "" {
		t.Errorf("the stops differ (-want +got):\n%s", diff)
	}
}

func TestFollowUpIsOfferedFromTheFailureOn(t *testing.T) {
	for link, want := range map[string]bool{
		"/s/hdds-17579?k=12&p=limit":    false,
		"/s/hdds-17579?p=limit":         true,
		"/s/hdds-17579?e=rd3-l&p=limit": true,
		"/s/hdds-17579?k=23&p=report":   false, // the patch comes first
	} {
		if got := has(read(t, link), "#follow-up"); got != want {
			t.Errorf("%s offers a follow-up: %t, want %t", link, got, want)
		}
	}
}

// The setup of a continued run is too large to search, and the reader has not chosen it.
func TestContinuedRunLeadsToTheCheckOfThePatch(t *testing.T) {
	t.Parallel()
	stops := followMainButton(t, linkToEnd(t, "/s/hdds-16810?p=limit-order"))
	if len(stops) < 2 {
		t.Fatalf("the main button does not continue %s", stops[0])
	}
	links := find(read(t, stops[len(stops)-1]), `header a[href*="/check"]`).attrs("href")
	if len(links) == 0 {
		t.Fatal("the bar has no link to Check")
	}
	for _, link := range links {
		if target, err := url.Parse(link); err != nil || target.Query().Has("v") {
			t.Errorf("the bar leads to %s, want Check without a setup", link)
		}
	}
}
