//go:build long

package integration

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestUpgradedNodeLooksPatched(t *testing.T) {
	for link, want := range map[string]string{
		"v=upgrade.cap&e=up1&k=0": "[aria-checked=false][form=run]",
		"v=upgrade.cap&e=up1":     "[aria-checked=true][type=button][aria-disabled=true]",
	} {
		if got := find(read(t, "/s/hdds-16810?"+link), "#patch-d1"); !got.is(want) {
			t.Errorf("at %s, the switch of d1 is %s, want %s", link, got.markup(), want)
		}
	}
}

func TestSettingsKeepTheirName(t *testing.T) {
	for target, want := range map[string]string{
		"/s/hdds-17458?p=report":         "Settings",
		"/s/hdds-17579?p=report":         "Settings · locks", // the preset has chosen that, so it gets no badge
		"/s/hdds-17579?v=stall.on&e=w1":  "Settings · locks",
		"/s/hdds-17458?v=oms.3&p=report": "Settings · replicas: three 1",
	} {
		if got := find(read(t, target), "#settings").text(); got != want {
			t.Errorf("the button of %s says %q, want %q", target, got, want)
		}
	}
}

func TestLegendOfAStep(t *testing.T) {
	for _, c := range []struct {
		target, sign string
		want         bool
	}{
		{"/s/hdds-17458?k=0&p=report", "its cause", false},
		{"/s/hdds-17458?k=15&p=report", "its cause", true},
		{"/s/hdds-17458?k=15&p=report", "deleted", true},
		{"/s/hdds-17458?k=15&p=report", "failed", true},
		{"/s/hdds-17579?k=0&p=report", "has recovered", true},
		{"/s/hdds-17458?p=patched", "has recovered", false},
		{"/s/hdds-17458?k=0&p=report", "damaged", false},
		{"/s/hdds-16810?k=0&p=report", "damaged", true},
		{"/s/hdds-16810?v=d1-start.gone-b0", "is damaged", true},
		{"/s/hdds-16810?k=12&p=report", "differs in the other run", false},
		{"/s/hdds-16810?k=12&w=patched&p=report", "differs in the other run", true},
	} {
		if legend := find(read(t, c.target), ".legend").text(); strings.Contains(legend, c.sign) != c.want {
			t.Errorf("the legend of %s is %q; want %q in it: %v", c.target, legend, c.sign, c.want)
		}
	}
}

// TestNoKeysOnPages looks for a setting as the terminal spells it, outside of the Share menu.
func TestNoKeysOnPages(t *testing.T) {
	share := regexp.MustCompile(`(?s)<section id="share".*?</section>|<p class="paper">.*?</p>`)
	for _, s := range listed() {
		for _, target := range []string{"/s/" + s.ID, "/s/" + s.ID + "/check"} {
			page := text(share.ReplaceAllString(read(t, target), ""))
			var keys []string
			for _, sw := range s.Choosable() {
				keys = append(keys, regexp.QuoteMeta(sw.Key))
			}
			if found := regexp.MustCompile(`[^.\w-](` + strings.Join(keys, "|") + `)=\w.{0,20}`).FindString(page); found != "" {
				t.Errorf("%s says %q, want words in place of key=value", target, found)
			}
		}
	}
}

func TestWayBack(t *testing.T) {
	for target, want := range map[string]string{
		"/s/hdds-17458/about?back=e%3Da1.a2%26k%3D1":  `href="/s/hdds-17458?e=a1.a2&k=1">Run`,
		"/s/hdds-17458/check?back=":                   `href="/s/hdds-17458">Run`,
		"/s/hdds-17458/check?back=v%3Dom1.no-version": `href="/s/hdds-17458?k=0&p=report">Run`,
		"/": `href="/s/hdds-16804?p=lesson#watch"><code`,
	} {
		if !strings.Contains(html.UnescapeString(read(t, target)), want) {
			t.Errorf("%s does not have %s", target, want)
		}
	}
}

// TestPairWordsEachSide checks that an event on the patched side says what it does there.
func TestPairWordsEachSide(t *testing.T) {
	page := read(t, "/s/hdds-17579?k=23&w=om1.term-check.om2.term-check&p=report")
	unpatched, patched, _ := strings.Cut(page, "the system, patched")
	patched, _, _ = strings.Cut(patched, `class="tabs"`)
	patched, _, _ = strings.Cut(patched, `<div id="numbered" hidden>`) // the number keys belong to neither side
	const stale, refused = "a default read: w2 not found, w1 blocked", "a default read: not ready, retry"
	wantNoText(t, "the unpatched side", unpatched, refused)
	wantText(t, "the patched side", patched, refused)
	wantNoText(t, "the patched side", patched, stale, "event-label harms")
}

// TestFixOfALimitPasses checks the ending of a version beside a patch that alone fails in this run.
func TestFixOfALimitPasses(t *testing.T) {
	page := read(t, "/s/kafka-kip-101?p=kip-279")
	if got := boxLabels(page); !slices.Equal(got, []string{noFailure, "✕ logs diverge", noFailure}) {
		t.Errorf("unpatched, KIP-101 and KIP-279 end with %q, want a failure with KIP-101 only", got)
	}
	if topics := topicsOf(page); slices.Contains(topics, "cause") || slices.Contains(topics, "patch") {
		t.Errorf("the story of KIP-279 has a failure, or credits the patch: %q", topics)
	}
	if topics := topicsOf(readAtEnd(t, hrefOf(page, "ending-second"))); !slices.Contains(topics, "cause") {
		t.Errorf("the story of KIP-101 does not explain its failure: %q", topics)
	}
}
