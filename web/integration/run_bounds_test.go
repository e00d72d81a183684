//go:build long

package integration

import (
	"strings"
	"testing"
)

// linkOfEvent returns the link of an event's button ("on") or of its entry in the menu ("in"), or "".
func linkOfEvent(page, place, code string) string {
	return find(page, `a[id$="`+place+"-"+code+`"]`).attr("href")
}

func TestReaderCanAskAgain(t *testing.T) {
	link := linkOfEvent(read(t, "/s/hdds-16804?p=lesson"), "on", "s1-1-r")
	if want := "/s/hdds-16804?v=sends.4&e=s1-1-r&p=lesson&allowed=sends.4"; link != want {
		t.Fatalf("the button leads to %q, want %q", link, want)
	}
	if got := boxLabels(readSettled(t, link))[0]; got != "✕ fails, then recovers" {
		t.Errorf("after the third command the unpatched box says %q, want a recovery", got)
	}
}

func TestSecondReconcileIsOnlyInTheMenu(t *testing.T) {
	page := read(t, "/s/hdds-16810?p=report")
	if link := linkOfEvent(page, "on", "st3-1-2"); link != "" {
		t.Errorf("a button leads to %s, want it pale", link)
	}
	if link := linkOfEvent(page, "in", "st3-1-2"); !strings.Contains(link, "commands.2") {
		t.Errorf("the menu leads to %q, want a run with two commands", link)
	}
	if !strings.Contains(page, "The menu ⋮ can send another.") {
		t.Error("no pale button points to the menu")
	}
}

func TestPaleElectPointsToTheMenu(t *testing.T) {
	for link, want := range map[string]bool{
		"/s/hdds-16804?p=report":                 true,
		"/s/hdds-16804?p=lesson":                 true,
		"/s/hdds-16804?k=5&p=lesson":             false, // Elect is live
		"/s/hdds-16804?v=terms.3&e=fo3&p=lesson": false, // no setting allows a fourth term
		"/s/hdds-16804/vote?p=lesson":            false,
	} {
		page := read(t, link)
		if got := strings.Contains(page, "The menu ⋮ can allow another election."); got != want {
			t.Errorf("a button of %s points to the menu: %v, want %v", link, got, want)
		}
		if got := strings.Contains(linkOfEvent(page, "in", "fo3"), "allowed=terms.3"); want && !got {
			t.Errorf("the menu of %s offers no third term", link)
		}
	}
}

func TestOnlyRunRaisesABound(t *testing.T) {
	const failure = "e=s1-1-r.fo2.dp1.s1-1-r.dp1.p1.cl1-1-r-1"
	for link, want := range map[string]bool{
		"/s/hdds-16804?p=lesson":                             true,
		"/s/hdds-16804/vote?p=lesson":                        false,
		"/s/hdds-16804?w=d1.requeue&p=lesson":                false,
		"/s/hdds-16804/challenge/try-it-yourself?" + failure: false,
	} {
		page := body(t, get(reading(), link))
		if got := strings.Contains(page, "allowed="); got != want {
			t.Errorf("%s offers to raise a bound: %v, want %v", link, got, want)
		}
		if next := hrefOf(page, "go-forward"); strings.Contains(next, "sends") {
			t.Errorf("Next leads from %s to %s, want the same bound", link, next)
		}
	}
}

func TestNoticeOfAnAllowedEvent(t *testing.T) {
	for link, want := range map[string]string{
		"v=sends.4&e=s1-1-r&p=lesson&allowed=sends.4": "To allow this event, the setting “Commands in all” is now four.",
		"v=terms.3&e=fo3&p=lesson&allowed=terms.3":    "To allow this election, the setting “Terms” is now three.",
		"p=lesson&allowed=sends.4":                    "",
		"p=lesson&allowed=nothing.4":                  "",
	} {
		if got := find(read(t, "/s/hdds-16804?"+link), "section.notices").text(); got != want {
			t.Errorf("%s has the notice %q, want %q", link, got, want)
		}
	}
}

func TestLiveButtonsDoNotStandBesideADeadEnd(t *testing.T) {
	const link = "/s/hdds-16810?e=st1-2-3.st2-1-3.f1-2.f1-3.f2-1.rp2-1-0.rp2-1-1.ra2.wt2.sc1.st1-2-3.f1-2.f1-3.f2-3.sc1.sc2.st1-2-3.st2-1-3.f1-2.f1-3.f2-1.f2-3.sc1.sc2.st2-1-3.f2-1.f2-3.sc2&p=never"
	if got := headlineOf(readSettled(t, link)); !strings.HasSuffix(got, "Nothing more happens by itself") {
		t.Errorf("%s has the headline %q, want a standstill", link, got)
	}
}

func TestRecoveryBeforeASecondFailureTellsBoth(t *testing.T) {
	_, says := bannerOf(readSettled(t, "/s/hdds-16810?k=20&p=repaired"))
	if !strings.Contains(says, "A second failure comes at step") {
		t.Errorf("the recovery says %q, want the second failure too", says)
	}
}
