//go:build long

package integration

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"interleave/engine/analysis"
)

// TestTabs checks which tabs each kind of page has, and that an address opens the one it is about.
func TestTabs(t *testing.T) {
	for _, c := range []struct{ at, tabs, open string }{
		{"17458?p=report", "why code still log", "why"},
		{"17458?w=patched&p=report", "why code still log", "why"},
		{"17458?w=patched&p=report&x=diff", "why code still log", "still"},
		{"17458?e=a1&q=om1.applied-is-1", "why code still log", "still asks"},
		{"17458?p=report&x=diagram", "why code still log", "why"},
		{"17458/vote?k=14&p=report&x=diagram", "why still log", "why"},
		{"17458/vote?k=14&w=patched&p=report", "still log", "still"},
		{"17458/challenge/two-answers", "rules still steps log", "log"},
	} {
		page := read(t, "/s/hdds-"+c.at)
		tabs := find(page, "details.tab:not(#my-notes)").attrs("id")
		if got := strings.Join(tabs, " "); got != c.tabs {
			t.Errorf("%s has the tabs %q, want %q", c.at, got, c.tabs)
		}
		if got := strings.Join(find(page, "details.tab[open], details.fold[open]").attrs("id"), " "); got != c.open {
			t.Errorf("%s opens %q, want %q", c.at, got, c.open)
		}
	}
}

// TestRunsMenu checks that the menu is short, and still leads to each preset once.
func TestRunsMenu(t *testing.T) {
	for _, s := range listed() {
		menu := find(read(t, "/s/"+s.ID), "#presets")
		if shown := presetsOf(menu.find(".presets a:not(details *)")); len(shown) > 5 || shown[0] != "report" {
			t.Errorf("%s shows the runs %q, want at most 5, beginning with report", s.ID, shown)
		}
		var all []string
		for _, link := range menu.find(`a[href^="/s/` + s.ID + `?"]`).attrs("href") {
			at := parseLink(t, link)
			// A link may spell out the events of its preset, if it has inserted some.
			if preset, _ := analysis.Analyze(analysis.ReplayOnly(), at).Preset(); preset != "" {
				all = append(all, preset)
			}
		}
		slices.Sort(all)
		if len(all) != len(s.Presets) || len(slices.Compact(all)) != len(s.Presets) {
			t.Errorf("%s offers %q of its %d presets, want each once", s.ID, all, len(s.Presets))
		}
	}
}

// TestVersionsAreChosenInOnePlace checks that the tab Code offers each alternative for all nodes and for each one,
// also before the first step, and that no node's menu does.
func TestVersionsAreChosenInOnePlace(t *testing.T) {
	for _, query := range []string{"", "?k=15&p=report"} {
		page := read(t, "/s/hdds-17458"+query)
		wants := []string{
			"v=om1.wait-one.om2.wait-one",
			`value="adapt.switch.om1.wait-one"`,
			`value="adapt.switch.om2.skip-marker"`,
		}
		for _, want := range wants {
			if !strings.Contains(find(page, "#code-panel").markup(), want) || strings.Contains(page, `class="node-versions"`) {
				t.Errorf("%q: the tab Code lacks %s, or a node has versions too", query, want)
			}
		}
	}
}

func TestCodeOffersEveryVersion(t *testing.T) {
	for _, s := range listed() {
		code := find(read(t, "/s/"+s.ID), "#code-panel").markup()
		for _, sw := range s.Switches {
			if !sw.Version || sw.Absent != nil && sw.Absent(s.Default()) != "" {
				continue
			}
			for _, o := range sw.Choices[1:] {
				if !strings.Contains(code, sw.Key+"."+o.Key) {
					t.Errorf("%s: Code lacks %s for %s", s.ID, o.Key, sw.Key)
				}
			}
		}
	}
}

func TestRunMenuMarksTheCurrentRun(t *testing.T) {
	for query, want := range map[string]string{"k=3&p=report": "report", "p=reverse": "reverse", "e=a2": ""} {
		menu := mustFind(t, read(t, "/s/hdds-17458?"+query), "#presets")
		if got := strings.Join(presetsOf(menu.find("[aria-current]")), " "); got != want {
			t.Errorf("%s marks %q, want %q", query, got, want)
		}
	}
}

func TestGoalIsMissedOrReached(t *testing.T) {
	const flushed = "/s/hdds-17458/challenge/try-it-yourself?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2"
	for events, want := range map[string]struct{ isMissed, isWin bool }{
		"":             {},
		".a2":          {isMissed: true},
		".a2.s1.e2":    {isMissed: true},
		".e2.e2.e2.a2": {isWin: true},
	} {
		page := read(t, flushed+events)
		if isWin := strings.Contains(page, winBadge); isWin != want.isWin || (hrefOf(page, "with-patch") != "") != want.isWin {
			t.Errorf("after %q the task is won: %v, and offers the patch on %q; want a win and an offer: %v",
				events, isWin, hrefOf(page, "with-patch"), want.isWin)
		}
		wayBack := attributeOf(page, "way-back", "href")
		if hasWayBack := wayBack != ""; hasWayBack != want.isMissed {
			t.Errorf("after %q the page leads back to %q, want a link back: %t", events, wayBack, want.isMissed)
		} else if want.isMissed && parseLink(t, wayBack).Step != 11 {
			t.Errorf("after %q the page leads back to %q, want step 11", events, wayBack)
		}
	}
}

// presetsOf returns the presets to which some links lead.
func presetsOf(links selection) []string {
	return captures(strings.Join(links.attrs("href"), " "), `[?&]p=([\w-]+)`)
}

// TestWayBackToTheReport leaves the report's run, also where its rest has no room in the link.
func TestWayBackToTheReport(t *testing.T) {
	for _, at := range []string{"/s/hdds-16832?k=1&p=report", "/s/hdds-17579?k=0&p=report"} {
		others := find(read(t, at), "a.ev[data-event]:not([data-ahead])").attrs("href") // the run's next event has data-ahead
		if len(others) == 0 {
			t.Errorf("%s offers no other event", at)
		}
		for _, other := range others {
			if back := hrefOf(read(t, other), "mark-fork"); !strings.HasPrefix(back, at) {
				t.Errorf("from %s the fork leads to %q, want %s", other, back, at)
			}
		}
	}
}

// TestWalkthroughLeadsBack checks that a look at the walkthrough loses no run.
func TestWalkthroughLeadsBack(t *testing.T) {
	const run = "v=om2.wait&e=a2.a2"
	walkthrough := find(read(t, "/s/hdds-17458?"+run), "a:matches(^Walkthrough$)").attr("href")
	if !strings.HasSuffix(walkthrough, url.QueryEscape(run)) {
		t.Fatalf("the walkthrough is at %s, want it to end with %s", walkthrough, url.QueryEscape(run))
	}
	if back := find(read(t, walkthrough), "a:matches(^Run$)").attr("href"); back != "/s/hdds-17458?"+run {
		t.Errorf("Run leads to %s, want /s/hdds-17458?%s", back, run)
	}
}

// TestChoicesInWords checks that the headline and the settings name choices as the menus do.
func TestChoicesInWords(t *testing.T) {
	page := read(t, "/s/hdds-16804?v=kinds.ec&p=report")
	parts := []string{
		find(page, "section.verdict").text(),
		find(page, "#setup").text(),
		find(page, "#events-d1").text(),
	}
	for _, part := range parts {
		if part == "" || strings.Contains(part, "kinds=ec") || strings.Contains(part, "datanodes=1") {
			t.Errorf("a section says %q, want a text without kinds=ec or datanodes=1", part)
		}
	}
}

func TestPastedLinkKeepsItsTab(t *testing.T) {
	const link = "/s/hdds-17458?k=15&p=report#tab=code&columns=more"
	if to := get(reading(), "/open?link="+url.QueryEscape(link)).Header.Get("Location"); to != link {
		t.Errorf("%s opens as %s, want it unchanged", link, to)
	}
}
