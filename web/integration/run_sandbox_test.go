//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"
)

func TestSandboxLinks(t *testing.T) {
	const branched = "17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.s1&b=9.f2.f2.e2.e2.a2.9.f2.f2.e2.e2.e2.a2"
	for _, c := range []struct{ what, page, id, want string }{
		{"a crash turns its setting on", "17458?e=a1.a2", "in-cx2", "17458?v=crash.on&e=a1.a2.cx2"},
		{"a node without buttons has faults", "17579", "in-ct3", "17579?v=cut.on&e=ct3"},
		{
			"an election raises the bound on terms",
			"17579?v=crash.on&e=el2.cx2",
			"in-el1-3",
			"17579?v=terms.3.crash.on&e=el2.cx2.el1-3&allowed=terms.3",
		},
		{"a challenge has no more faults", "17458/challenge/lesson", "in-cx2", ""},
		{"a comparison has none", "17458?e=a1.a2&w=patched", "in-cx2", ""},
		{"Restart is a button", "17458?v=crash.on&e=a1.a2.cx2", "on-rs2", "17458?v=crash.on&e=a1.a2.cx2.rs2"},
		{"Reconnect is a button", "17579?v=cut.on&e=w1.ct1", "on-hl1", "17579?v=cut.on&e=w1.ct1.hl1"},
		{"Next adds one event", "17458", "go-forward", "17458?e=a1"},
		{"a branch opens at its end", branched, "branch-1", "17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2&b=9.s1.13.a2"},
	} {
		page := read(t, "/s/hdds-"+c.page)
		if c.want == "" && has(page, byID(c.id)) {
			t.Errorf("%s: the page has the control %s, want none", c.what, c.id)
		}
		if got := strings.TrimPrefix(hrefOf(page, c.id), "/s/hdds-"); got != c.want {
			t.Errorf("%s: the link is %q, want %q", c.what, got, c.want)
		}
	}
	outcomes := find(read(t, "/s/hdds-"+branched), `[id#=(^branch-\d$)] > b:first-child`).attrs("class")
	if !slices.Equal(outcomes, []string{"w", "x"}) {
		t.Errorf("the branches have the tones %q, want w and x", outcomes)
	}
}

func TestOwnRunStartsUnpatched(t *testing.T) {
	page := read(t, "/s/hdds-16832?k=52&p=report")
	got := find(page, ".item.own").attrs("href")
	if len(got) != 1 || parseLink(t, got[0]).Step != 22 || parseLink(t, got[0]).Play.Name != "" {
		t.Errorf("a run of one's own is %q, want the prelude of 22 steps and no task", got)
	}
	got = find(read(t, "/s/hdds-17458?v=om2.wait.crash.on&e=a1"), ".item.own").attrs("href")
	if want := "/s/hdds-17458?v=crash.on"; !slices.Equal(got, []string{want}) {
		t.Errorf("after mixed versions, a run of one's own is %q, want %s", got, want)
	}
}

func TestOwnTimelineEndsAtTheLastEvent(t *testing.T) {
	own := read(t, "/s/hdds-17458?e=a1.a1.a1")
	end := attributeOf(own, "slider", "max")
	if failure := find(own, "#mark-failure").markup(); end != "3" || failure != "" {
		t.Errorf("the timeline ends at step %s, and has the failure %q; want step 3 and no failure", end, failure)
	}
	if hrefOf(read(t, hrefOf(own, "show-me")), "mark-failure") == "" {
		t.Error("Show me does not draw the failure")
	}
}

func TestPageSaysWhatAClickHasChanged(t *testing.T) {
	for query, want := range map[string]string{
		"k=27&p=report&to=adapt.switch.om2.wait":  "",
		"e=a1.a1.a1&k=2&b=0.a2.1.a2.1.s1&to=e.a2": "was dropped",
		"e=a1.a1.a2&k=2&b=0.a2.1.s1.2.s1&to=mute": "was dropped",
		"e=a1.a1.a1&k=2&b=0.a2.1.a2&to=e.a2":      "",
	} {
		page := read(t, get(reading(), "/s/hdds-17458/go?"+query).Header.Get("Location"))
		notice := strings.Join(find(page, ".passing").texts(), "")
		if !strings.Contains(notice, want) || (notice == "") != (want == "") {
			t.Errorf("%s has the notice %q, want %q", query, notice, want)
		}
	}
}

func TestPageSaysThatAnElectionRaisedABound(t *testing.T) {
	const crashed = "v=crash.on&e=el2.cx2"
	byButton := hrefOf(read(t, "/s/hdds-17579?"+crashed), "on-el1-3")
	byForm := get(reading(), "/s/hdds-17579/go?"+crashed+"&to=inject.terms.3.el1-3").Header.Get("Location")
	notice := find(read(t, byButton), ".passing").texts()
	if byButton != byForm || len(notice) != 1 || !strings.Contains(notice[0], "is now 3") {
		t.Errorf("the button leads to %s and the form to %s, with the notices %q; want the same link and one notice with “is now 3”",
			byButton, byForm, notice)
	}
}

func TestReleasedLinkKeepsItsNoteOnAReplay(t *testing.T) {
	page := read(t, "/s/hdds-17458?v=om2.wait&k=15&p=report&replayed=15")
	if notice := find(page, ".passing").texts(); len(notice) != 1 || !strings.Contains(notice[0], "from step 15 on") {
		t.Errorf("the link has the notice %q, want one notice with “from step 15 on”", notice)
	}
}

func TestHintIsAboutTheActingNode(t *testing.T) {
	got := find(read(t, "/s/hdds-17579"), "#in-el2 small").texts()
	if want := "leader status: not ready yet"; !slices.Equal(got, []string{want}) {
		t.Errorf("the election of om2 has the hint %q, want %q", got, want)
	}
}

func TestMenuListsNextCrashAmongFaults(t *testing.T) {
	menu := find(read(t, "/s/kafka-kip-101?e=p1.f2.d1-2.d2-1.f2.d1-2.x1"), "#events-b2")
	var heading string
	var listedUnder []string
	for _, part := range menu.find("h3, [data-event=x2]").each() {
		if part.is("h3") {
			heading = part.text()
		} else {
			listedUnder = append(listedUnder, heading)
		}
	}
	for _, section := range []string{"Next", "Inject a fault"} {
		if !slices.Contains(listedUnder, section) {
			t.Errorf("b2's menu lists the crash under %q, want it under %q", listedUnder, section)
		}
	}
	if ids := menu.find("[id$=x2]").attrs("id"); len(slices.Compact(slices.Clone(ids))) != len(ids) {
		t.Errorf("the crash has the IDs %q, want different ones", ids)
	}
}

func TestIdleNodeSaysWhy(t *testing.T) {
	page := read(t, "/s/hdds-16832?e=st1.bs2")
	for node, want := range map[string]int{"a": 0, "c": 1} {
		menu := mustFind(t, page, "#events-"+node)
		if got := len(menu.find("div.impossible")); got != want {
			t.Errorf("the menu of %s has %d open lists of reasons, want %d", node, got, want)
		}
	}
}
