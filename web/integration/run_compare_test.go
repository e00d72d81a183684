//go:build long

package integration

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/address"
	"interleave/engine/verdict"
)

// At any step, the titles of two runs have the outcomes of their boxes, and the headline repeats nothing from them.
func TestPairTitles(t *testing.T) {
	for _, c := range []struct {
		at, signs, headline, said string
		isPale                    bool
	}{
		{at: "16810?a=4&w=patched&p=report", signs: "✕ ✓", said: "first differ at step", isPale: true},
		{at: "17458?a=5&w=patched&p=report", signs: "✕ ✓", headline: "Unpatched: OMs diverge. Patched: ", said: "first differ at step 15", isPale: true},
		{at: "17458?a=3&w=patched&p=report", signs: "✕ ✓", headline: "Patched: om2", said: "first differ at step 15", isPale: true},
		{at: "17458?k=0&w=patched&p=report", signs: "✕ ✓", headline: "The start", said: "first differ at step 15"},
		{at: "17458?k=15&w=patched&p=report", signs: "✕ ✓", headline: "Unpatched: om2 mistakes its delete marker", said: "DeleteBucket waits for a flush", isPale: true},
		{at: "17458?k=20&w=patched&p=report", signs: "✕ ✓", said: "first differ at step 15", isPale: true},
		{at: "17458?w=patched-om1&p=report", signs: "✕ ✕"},
	} {
		page := read(t, "/s/hdds-"+c.at)
		labels := find(page, ".endings [aria-hidden]").texts()
		var want []string
		for i, sign := range strings.Fields(c.signs) {
			want = append(want, sign+" "+labels[i])
		}
		if got := find(page, ".run-outcome b").texts(); !slices.Equal(got, want) {
			t.Errorf("%s has the outcomes %q in its titles, want %q", c.at, got, want)
		}
		headline := headlineOf(page)
		if !strings.Contains(headline, c.headline) {
			t.Errorf("%s is headed %q, want %q", c.at, headline, c.headline)
		}
		said := attributeOf(page, "view", "data-say")
		for _, part := range []string{headline, c.said} {
			if !strings.Contains(said, part) {
				t.Errorf("%s says %q, without %q", c.at, said, part)
			}
		}
		if isPale := strings.Contains(page, "has-difference"); isPale != c.isPale {
			t.Errorf("%s has pale cells: %t, want %t", c.at, isPale, c.isPale)
		}
	}
}

func TestByTheEndBeginsWithTheRunsOwnEnd(t *testing.T) {
	for link, want := range map[string][]string{
		"17458?v=entry5.retry&a=13&w=wait-retry&p=report": {"✕ fails, then recovers", "✓ all delete the bucket"},
		"17458?k=15&w=patched-om2&p=report":               {"✕ OMs diverge", "▲ " + verdict.LuckyLabel},
		"17579?w=patched&p=lesson":                        {"✕ stale read", "✓ the client retries"},
	} {
		got := find(read(t, "/s/hdds-"+link), ".run-outcome b").texts()
		if !slices.Equal(got, want) {
			t.Errorf("%s ends with %q, want %q", link, got, want)
		}
	}
}

func TestPairNamesItsRuns(t *testing.T) {
	for _, c := range []struct {
		name, link    string
		titles, lanes []string
	}{
		{
			name:   "mixed versions",
			link:   "17458?k=15&w=patched-om2&p=report",
			titles: []string{"Unpatched", "Patched on om2 only"},
			lanes:  []string{"unpatched", "patched on om2"},
		},
		{
			name:   "two settings",
			link:   "17579?w=om1.term-check.om2.term-check.crash.on&p=lesson",
			titles: []string{"Unpatched (crashes: off)", "Patched (crashes)"},
			lanes:  []string{"unpatched", "patched"},
		},
	} {
		page := read(t, "/s/hdds-"+c.link)
		if got := find(page, "h2 > a:first-child").texts(); !slices.Equal(got, c.titles) {
			t.Errorf("%s: the titles are %q, want %q", c.name, got, c.titles)
		}
		if got := find(page, "#schedule .names-run").texts(); !slices.Equal(got, c.lanes) {
			t.Errorf("%s: the timeline calls the runs %q, want %q", c.name, got, c.lanes)
		}
	}
}

// The patch of HDDS-16804 has a place that the unpatched code lacks, and the other way round. Here both are empty.
func TestEmptyPlacesDoNotDiffer(t *testing.T) {
	for link, want := range map[string]bool{"w=d1.requeue&p=control-single": false, "w=d1.requeue&p=lesson": true} {
		if got := strings.Contains(read(t, "/s/hdds-16804?"+link), "differs in the other run"); got != want {
			t.Errorf("%s marks a difference: %t, want %t", link, got, want)
		}
	}
}

func TestPairNamesTheNextEvent(t *testing.T) {
	for at, want := range map[string]string{
		"k=15&w=patched&p=report": "Next: om1 starts to flush entry 4",
		"a=2&w=patched&p=report":  "(patched)",
		"k=22&w=patched&p=report": "(unpatched)",
	} {
		got := find(read(t, "/s/hdds-17458?"+at), "#upcoming").text()
		if !strings.HasSuffix(got, want) {
			t.Errorf("%s announces %q, want it to end with %q", at, got, want)
		}
	}
}

// The nodes of two runs have no buttons. One row has a button for each event that the number keys and a vote offer,
// even where each run is in its own tail and lists the event itself.
func TestPairListsItsEventsInOneRow(t *testing.T) {
	for _, link := range []string{"17458?k=20&w=patched&p=report", "17458/vote?k=20&w=patched&p=report", "16810?a=1&w=patched&p=report"} {
		page := read(t, "/s/hdds-"+link)
		want := find(page, "[data-number]").attrs("data-event")
		slices.Sort(want)
		want = slices.Compact(want)
		if len(want) == 0 {
			t.Fatalf("%s offers no event", link)
		}
		got := find(page, ".event-row [data-event]").attrs("data-event")
		slices.Sort(got)
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("the row of %s has other events (-want +got):\n%s", link, diff)
		}
		if buttons := find(page, "[id^=on-], [id^=w-on-]").attrs("id"); len(buttons) != len(got) {
			t.Errorf("%s has the buttons %q, want only those of the row", link, buttons)
		}
	}
}

func TestStopComparingLeadsBack(t *testing.T) {
	const unpatched, patched = "/s/hdds-17458?k=%d&p=report", "/s/hdds-17458?v=om1.wait.om2.wait&k=%d&p=report"
	for _, c := range []struct{ from, want string }{
		{from: unpatched, want: unpatched},
		{from: patched, want: patched},
		{from: "/s/hdds-17458?k=%d&w=patched&p=report&x=b", want: patched},
		{from: "/s/hdds-17458?k=%d&w=patched&p=report&x=a", want: unpatched},
	} {
		link := fmt.Sprintf(c.from, 14)
		for _, button := range []string{"side-by-side", "go-forward", "side-by-side"} {
			link = attributeOf(read(t, link), button, "href")
		}
		if want := fmt.Sprintf(c.want, 15); link != want {
			t.Errorf("from %s, Compare, Next and Stop comparing lead to %s, want %s", c.from, link, want)
		}
	}
}

// In the test layout of HDDS-16810, both versions let a read miss a chunk. Only the unpatched run also has a false BCSID.
func TestPairShowsASharedFailureInBoth(t *testing.T) {
	const suite = "16810?v=layout.suite&e=st2-1-3.st3-2-1.f2-1.rp2-1-0.rp2-1-1.rp2-1-2.wt2.f3-2.rp3-2-0.rp3-2-1.rp3-2-2.ra3" +
		"&w=d1.cap.d2.cap.d3.cap.layout.suite&x=found"
	for link, want := range map[string][]int{suite: {2, 1}, "16810?k=12&w=patched&p=report": {1, 0}} {
		var got []int
		for _, run := range find(read(t, "/s/hdds-"+link), ".pair > [data-tone]").each() {
			got = append(got, len(run.find(".harm.badged")))
		}
		if !slices.Equal(got, want) {
			t.Errorf("the runs of %s have %v solid red values, want %v", link, got, want)
		}
	}
}

// Both runs have a failure that is not the report's bug. Only the patched run is named after it, since the other has
// a worse one.
func TestCompareSaysThatAFailureIsNotThisBug(t *testing.T) {
	pair := parseLink(t, apply(t, "/s/hdds-16810?w=patched&p=report", "layout=suite"))
	page := follow(t, reading(), pair.AtStep(len(pair.Schedule)).InTail(address.MaxEvents/2).String())
	for _, selector := range []string{".run-outcome b", ".ending [aria-hidden]"} {
		labels := mustFind(t, page, selector).texts()
		if strings.Contains(labels[0], notThisBug) || !strings.Contains(labels[1], notThisBug) {
			t.Errorf("%s says %q, want %q only for the patched run", selector, labels, notThisBug)
		}
	}
	if headline := headlineOf(page); strings.Count(headline, notThisBug) != 1 {
		t.Errorf("the headline is %q, want %q once", headline, notThisBug)
	}
}

const notThisBug = "not this bug"

// With this grain, a patched peer needs an event that the ticket's run lacks.
func TestVersionThatNeedsMoreEvents(t *testing.T) {
	const green = ".pair .thing.patch"
	t.Run("Apply inserts them in Compare", func(t *testing.T) {
		const pair = "/s/hdds-16810?w=patched&p=report"
		link := apply(t, pair, "grain=fine-2")
		page := follow(t, reading(), link)
		if got := find(page, ".pair > div").attrs("data-tone"); !slices.Equal(got, []string{"bad", "ok"}) {
			t.Errorf("%s has the tones %q, want a failure and its cure", link, got)
		}
		mustFind(t, page, green)
		got := parseLink(t, apply(t, link, "grain=fine")).Schedule
		if want := parseLink(t, pair).Schedule; !slices.Equal(got, want) {
			t.Errorf("changing the setting back gives the events %v, want %v", got, want)
		}
	})
	t.Run("nothing is green without them", func(t *testing.T) {
		page := read(t, "/s/hdds-16810?v=grain.fine-2&w=d1.cap.d2.cap.d3.cap.grain.fine-2&p=report")
		if cells := find(page, green).texts(); cells != nil {
			t.Errorf("the cells %q are green, want none in an inconclusive run", cells)
		}
	})
	t.Run("the box says what a click does", func(t *testing.T) {
		page := read(t, "/s/hdds-16810?v=grain.fine-2&p=report")
		if label := find(page, "#ending-second [aria-hidden]").text(); !strings.Contains(label, "click") {
			t.Errorf("the patched box says %q, want it to say what a click does", label)
		}
	})
}
