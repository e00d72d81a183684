//go:build long

package integration

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

// The IDs of the boxes.
const unpatchedBox, patchedBox = "ending-first", "ending-second"

// clickAll returns the address that a reader reaches from a link. Each control is the ID of a link or of a button of
// the page's form, or "End".
func clickAll(t *testing.T, link string, controls ...string) address.Address {
	t.Helper()
	path, query, _ := strings.Cut(link, "?")
	for _, id := range controls {
		page := read(t, link)
		submit := func(command string) string {
			return get(reading(), path+"/go?"+query+"&to="+command).Header.Get("Location")
		}
		switch commands := find(page, byID(id)).attrs("value"); {
		case id == "End":
			link = linkToEnd(t, link)
		case commands != nil:
			link = submit(commands[0])
		default:
			link = hrefOf(page, id)
		}
		if link == "" {
			t.Fatalf("%s?%s: %s leads nowhere", path, query, id)
		}
		_, query, _ = strings.Cut(link, "?")
	}
	at, err := address.Parse(listed(), path, query)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

func TestSwitchShowsOnlyWhatThePatchChanges(t *testing.T) {
	const ownRun = "16810?v=d1.cap.d2.cap.d3.cap&e=st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.st3-2-1.f3-2.rp3-2-0.rp3-2-1.wt3.f3-1"
	repaired := map[string]string{"d1/container/bcsid": "2", "d2/container/bcsid": "2", "d3/container/bcsid": "2"}
	for _, c := range []struct {
		name, start  string
		clicks       []string
		step         int // 0: any
		preset, says string
		cells        map[string]string
	}{
		{
			name:   "both versions converge",
			start:  "16810?p=converges",
			clicks: []string{"End", unpatchedBox},
			cells:  repaired,
			says:   "fails, then recovers",
		},
		{name: "a carried preset keeps its name", start: "16810?p=converges", clicks: []string{unpatchedBox}, says: "Two failed calls: choose another"},
		{
			name:   "the preset returns",
			start:  "16810?p=converges",
			clicks: []string{"End", unpatchedBox, patchedBox},
			preset: "converges",
			step:   26,
		},
		{
			name:   "it returns node by node",
			start:  "16810?p=converges",
			clicks: []string{"End", "patch-d3", "patch-d1", "patch-d3", "patch-d1"},
			preset: "converges",
			step:   26,
		},
		{name: "Compare", start: "16810?p=converges", clicks: []string{"side-by-side", unpatchedBox, "End"}, cells: repaired},
		{name: "a switch in Compare", start: "16810?w=d1.cap&p=converges", clicks: []string{"patch-d3", "ending-first", "End"}, cells: repaired},
		{name: "an own run", start: ownRun, clicks: []string{unpatchedBox}, step: 12, cells: map[string]string{"d3/container/bcsid": "4"}},
		{
			name:   "the bucket stays deleted",
			start:  "17458?p=visible-again",
			clicks: []string{patchedBox},
			cells:  map[string]string{"client/read/om2": "BUCKET_NOT_FOUND"},
		},
		{
			name:   "Now with the patch",
			start:  "17458?p=visible-again",
			clicks: []string{"with-patch", "End"},
			cells:  map[string]string{"client/read/om2": "BUCKET_NOT_FOUND"},
		},
		{name: "to the later end", start: "16804?p=lesson", clicks: []string{patchedBox}, preset: "lesson", step: 13},
		{name: "to the earlier end", start: "16804?p=lesson", clicks: []string{patchedBox, unpatchedBox}, preset: "lesson", step: 11},
		{
			name:   "to the later end again",
			start:  "16804?p=lesson",
			clicks: []string{patchedBox, unpatchedBox, patchedBox},
			preset: "lesson",
			step:   13,
		},
		{name: "the ticket's run", start: "17458?k=15&p=report", clicks: []string{patchedBox}, preset: "report", step: 15, says: "om2 waits"},
		{
			name:   "a wait stays",
			start:  "17579?p=service",
			clicks: []string{patchedBox},
			preset: "service",
			says:   "No background service starts too early",
		},
		{name: "a partial upgrade", start: "17458?e=a1.a1.a1.a1.a2.a2.a2.a2.s1.f1.f1.f1.f1", clicks: []string{"patch-om1"},
			cells: map[string]string{"om1/answer/4": "OK", "om2/answer/4": "CONTAINS_SNAPSHOT"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			at := clickAll(t, "/s/hdds-"+c.start, c.clicks...)
			if at.Preset != c.preset || c.step != 0 && at.Step != c.step {
				t.Errorf("got %s at step %d, want the preset %q and step %d", at, at.Step, c.preset, c.step)
			}
			view := engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step)
			for key, want := range c.cells {
				if cell, _ := view.Cell(key); cell.Value != want {
					t.Errorf("%s has %s = %q, want %q", at, key, cell.Value, want)
				}
			}
			if !strings.Contains(text(read(t, at.String())), c.says) {
				t.Errorf("%s does not say %q", at, c.says)
			}
		})
	}
}

func TestFindingsSurviveASwitch(t *testing.T) {
	links := []string{
		"/s/hdds-16810?p=missing",
		"/s/hdds-17579?p=limit-no-hint",
		"/s/hdds-17579?p=limit-terms",
		"/s/hdds-16832?p=limit-waiting",
	}
	for _, link := range links {
		if back := clickAll(t, link, unpatchedBox, patchedBox).String(); back != link {
			t.Errorf("%s comes back as %s, want it unchanged", link, back)
		}
	}
}

func TestImpactsShowWhatThePatchDoes(t *testing.T) {
	for _, c := range []struct{ report, words, says string }{
		{report: "hdds-16804", words: "again after its timeout", says: "d1 keeps the command, and replicates c1"},
		{report: "hdds-17579", words: "leader-only", says: "Patched ✓"},
	} {
		link := mustFind(t, read(t, "/s/"+c.report+"/about"), "a:matches(^"+c.words+"$)").attr("href")
		at := clickAll(t, link, patchedBox, unpatchedBox, patchedBox, "End")
		if !strings.Contains(text(read(t, at.String())), c.says) {
			t.Errorf("%s does not say %q", at, c.says)
		}
	}
}
