//go:build browser

package e2e_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
)

// makeShort opens the Share menu of a state, makes a short link, and returns its
// path and the digest of the state.
func makeShort(tb *tab, state, title, note string) (path, digest string) {
	tb.t.Helper()
	tb.open(state)
	digest = tb.attr("#view", "data-digest")
	tb.click("[popovertarget=share]")
	tb.unfold("short")
	if title != "" {
		tb.fill("#shortlink [name=title]", title)
	}
	if note != "" {
		tb.fill("#shortlink textarea", note)
	}
	tb.click("#shortlink button")
	u, err := url.Parse(tb.attr(".copy", "value"))
	if err != nil || !strings.HasPrefix(u.Path, "/l/") || tb.location() != u.String()+"/made" {
		tb.t.Fatalf("the short link is %s and the page is %s, want a link under /l/ and its page /made", u, tb.location())
	}
	return u.Path, digest
}

// TestShortLinkSurvives makes two short links, restarts the server, and opens
// them in a browser that knows nothing: with a script and without.
func TestShortLinkSurvives(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		data := t.TempDir()
		const title, note = `Here <b>om1</b> and om2 part`, "</textarea><script>alert(1)</script>"
		var told, bare, digest string
		t.Run("make", func(t *testing.T) {
			base := startSearching(t, "--data", data)
			tb := newWindow(t, s)
			state := base + "/s/hdds-17458?k=15&p=report"
			told, digest = makeShort(tb, state, title, note)
			long := tb.attr(".copyline:last-of-type .copy", "value")
			want(t, "the long link", long, strings.Replace(state, "?", "?m=3.13&d="+digest+"&", 1))
			tb.back()
			want(t, "where back leads", tb.location(), state)
			bare, _ = makeShort(tb, state, "", "")
			again, _ := makeShort(tb, state, "", "")
			want(t, "the link made again", again, bare)
		})
		t.Run("open", func(t *testing.T) {
			base := startSearching(t, "--data", data)
			tb := newWindow(t, s)
			tb.open(base + told)
			want(t, "the heading", tb.text("h1"), title)
			says(t, tb, ".said", note)
			says(t, tb, "main", "The author of the link wrote this.", "It leads to step 15 of 27 of HDDS-17458")
			tb.reload()
			tb.click("main .btn.primary")
			want(t, "the digest", tb.attr("#view", "data-digest"), digest)
			want(t, "whether there is a notice", tb.exists(".notices"), false)
			says(t, tb, ".verdict.bad", "The replicas have diverged: om1 deleted the bucket, om2 refused")
			tb.back()
			want(t, "where back leads", tb.location(), base+told)
			tb.open(base + bare)
			want(t, "where a link without words leads", tb.location(), base+"/s/hdds-17458?m=3.13&d="+digest+"&k=15&p=report")
			tb.reload()
			want(t, "the digest after a reload", tb.attr("#view", "data-digest"), digest)
		})
	})
}

// The Copy button copies the link if the browser allows it. Otherwise it selects the field and says that
// nothing was copied. Without scripts, the button is hidden.
func TestCopy(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newWindow(t, scriptOn)
	for address, said := range map[string]string{
		base: "Copied.",
		strings.Replace(base, "127.0.0.1", plainHost, 1): "Not copied: the field is selected, press Ctrl+C or ⌘C.",
	} {
		tb.open(address + "/s/hdds-17458?p=report")
		tb.click("[popovertarget=share]")
		tb.click("#share [data-copy]")
		tb.wait("#share small:not(:empty)")
		says(t, tb, "#share small", said)
		selected := eval[string](tb, "document.activeElement.value.slice(document.activeElement.selectionStart, document.activeElement.selectionEnd)")
		want(t, "what is selected", selected, tb.attr("#share .copy[value]", "value"))
		tb.unfold("short")
		tb.click("#shortlink button") // which over plain http the browser tells by its origin alone
		tb.click("[data-copy]")
		tb.wait("small:not(:empty)")
		says(t, tb, "small", said)
	}
	plain := newTab(t, scriptOff)
	plain.open(base + "/s/hdds-17458")
	plain.click("[popovertarget=share]")
	want(t, "the Copy button without scripts", eval[string](plain, "getComputedStyle(document.querySelector('[data-copy]')).display"), "none")
}

// The title that is typed for a short link survives a step, and the link leads to the new step.
func TestTypedStays(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.open(base + "/s/hdds-17458?k=14&p=report")
	settled(tb, scriptOn)
	tb.click("[popovertarget=share]")
	tb.unfold("short")
	tb.fill("#shortlink [name=title]", "typed before")
	tb.click("[popovertarget=share]")
	tb.click(`#go-forward`)
	tb.wait(`#view[data-step="15"]`)
	tb.click("[popovertarget=share]")
	tb.click("#shortlink button")
	says(t, tb, "main", "typed before", "It leads to step 15 of 27")
}

// The pages of a short link and the Share menu pass axe's accessibility checks, in light and dark colours.
// They do not scroll sideways on a phone or a laptop.
func TestShortLinkPages(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	told, _ := makeShort(tb, base+"/s/hdds-17458?k=15&p=report", strings.Repeat("wide", 25), strings.Repeat("n", 1000))
	for name, path := range map[string]string{"short": told, "short-made": told + "/made", "share": "/s/hdds-17458?k=15&p=report"} {
		tb.open(base + path)
		if name == "share" {
			tb.click("[popovertarget=share]")
		}
		for _, width := range []int{390, 1440} {
			tb.size(width, 844)
			tb.screenshot(fmt.Sprintf("%s-%d", name, width))
			if found := eval[string](tb, tooWide); found != "" {
				t.Errorf("%s at %d: the page is too wide by %s", path, width, found)
			}
			axe(t, tb)
		}
		tb.dark(true) // nothing but colours is another
		axe(t, tb, "color-contrast")
		tb.dark(false)
	}
}
