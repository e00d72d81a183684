//go:build browser

package e2e_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"
)

// TestToTheViolation walks from the start page to the violation, back, through
// a reload, and gives one OM the patch: with a script and without.
func TestToTheViolation(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/")
		tb.click("#hdds-17458 a")
		settled(tb, s)
		want(t, "the address of the violation", tb.location(), base+"/s/hdds-17458?k=15&p=report#watch")
		says(t, tb, ".verdict.bad", "The replicas have diverged: om1 deleted the bucket, om2 refused")
		says(t, tb, `[data-key="om2/answer/4"] .cell`, "✕", "violated:", "CONTAINS_SNAPSHOT")
		says(t, tb, "#ending-second", "Patched", "om2 waits for its flush")
		says(t, tb, `[data-key="om2/answer/4"]`, "CONTAINS_SNAPSHOT")
		want(t, "whether the answers are marked", tb.exists(`tr:has([data-key="om1/answer/4"]) .ne b`), true)

		tb.click("#go-back")
		tb.wait(`#view[data-step="14"]`)
		says(t, tb, ".verdict", "om2 has applied fewer entries")
		says(t, tb, "[data-node=om2] .events", "applies entry 4: DeleteBucket b")
		digest := tb.attr("#view", "data-digest")
		tb.reload()
		settled(tb, s)
		want(t, "the digest after a reload", tb.attr("#view", "data-digest"), digest)
		tb.back()
		tb.wait(`#view[data-step="15"]`)
		says(t, tb, ".verdict.bad", "om2 refused")

		tb.click("#patch-om2")
		tb.wait("#patch-om2[aria-checked=true]")
		want(t, "the address with the patch on om2", tb.location(), base+"/s/hdds-17458?v=om2.wait&k=15&p=report")
		says(t, tb, `[data-key="om2/answer/4"]`, "waiting")
		says(t, tb, `[data-key="om2/wait"]`, "2")
		says(t, tb, "[data-node=om2] .events", "starts to flush entries 1 to 3")
		says(t, tb, ".off", "om2 waits for 2 more flushes")

		tb.back()
		tb.wait(".verdict.bad")
		says(t, tb, ".verdict.bad", "om2 refused")
		tb.back()
		want(t, "where it began", tb.location(), base+"/")
	})
}

// settled waits until a page that runs scripts has its socket.
func settled(tb *tab, s scripting) {
	if s == scriptOn {
		tb.wait("html[data-live]")
	}
}

// says checks that the text of one of the elements has each of the parts.
func says(t *testing.T, tb *tab, selector string, parts ...string) {
	t.Helper()
	read := func() string { return strings.Join(strings.Fields(strings.Join(tb.texts(selector), " ")), " ") }
	text := read()
	if slices.ContainsFunc(parts, func(p string) bool { return !strings.Contains(text, p) }) && tb.exists("[data-stale]") {
		eval[bool](tb, `dispatchEvent(new Event("beforeprint"))`) // fetches what a step has left out
		text = read()
	}
	for _, p := range parts {
		if !strings.Contains(text, p) {
			t.Errorf("at %s, %s does not say %q; it says %q", tb.location(), selector, p, text)
		}
	}
}

// TestOwnSchedule makes a schedule event by event without a script, forgets
// what is ahead, and opens what the page gives to share.
func TestOwnSchedule(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.open(base + "/s/hdds-17458")
	for range 3 {
		tb.click(".stage .event-slot>.event")
	}
	want(t, "three first events", tb.location(), base+"/s/hdds-17458?e=a1.a1.a1")
	tb.showAllSteps()
	tb.click("#column-1")
	want(t, "the step that was clicked", tb.attr("#view", "data-step"), "1")
	tb.click(`.ctl [aria-label="to the start"]`)
	want(t, "the start", tb.location(), base+"/s/hdds-17458?e=a1.a1.a1&k=0&x=diagram")
	tb.click("#column-3")
	tb.click("#go-back")
	tb.click(".forgets")
	tb.click("#all-steps")
	want(t, "the future is dropped", tb.location(), base+"/s/hdds-17458?e=a1.a1")

	tb.menu("setup")
	tb.click("#setup [name=to]")
	want(t, "an unchanged setup", tb.location(), base+"/s/hdds-17458?e=a1.a1")

	tb.click("[popovertarget=share]")
	link := tb.attr("#share .copy[value]", "value")
	digest := tb.attr("#view", "data-digest")
	want(t, "the link to share", link, base+"/s/hdds-17458?m=3.7&d="+digest+"&e=a1.a1")
	other := newTab(t, scriptOff)
	other.allowConsole("400")
	other.open(link)
	want(t, "the digest of what was shared", other.attr("#view", "data-digest"), digest)
	want(t, "whether there is a notice", other.exists(".notices"), false)
	other.open(base + "/")
	other.click(".given summary")
	other.fill(".given input", "see "+link+" there")
	other.click(".given button")
	says(t, other, ".notices", "Removed from the link: ")
	want(t, "the digest of what was pasted", other.attr("#view", "data-digest"), digest)
	other.open(base + "/")
	other.click(".given summary")
	other.fill(".given input", "no link at all")
	other.click(".given button")
	says(t, other, "h1", "cannot be read")
}

// TestBehindPrefix walks under a path of a proxy, which fails the test for every
// request beside it.
func TestBehindPrefix(t *testing.T) {
	t.Parallel()
	for name, strips := range map[string]bool{"as it came": false, "taken off": true} {
		t.Run(name, func(t *testing.T) { behindPrefix(t, strips) })
	}
}

func behindPrefix(t *testing.T, strips bool) {
	u, err := url.Parse(startSearching(t, "--base", "http://viz.example.org/class/viz/"))
	if err != nil {
		t.Fatal(err)
	}
	base := proxy(t, "http://"+u.Host, "/class/viz/", strips)
	live := newTab(t, scriptOn)
	live.allowConsole("WebSocket") // its page is of another host than the server says
	live.open(base + "/s/hdds-17458?k=3&p=report")
	live.click("#go-forward")
	live.wait(`#view[data-step="4"]`)
	tb := newTab(t, scriptOff)
	tb.allowConsole("404")
	tb.open(base + "/")
	tb.click("#hdds-17458 a")
	want(t, "the violation", tb.location(), base+"/s/hdds-17458?k=15&p=report#watch")
	tb.click(".stage .event-slot>.event")
	tb.menu("presets")
	tb.click("#presets .run-group:has(a[href$='&p=patched']) > summary")
	tb.click("#presets a[href$='&p=patched']")
	want(t, "a preset", tb.location(), base+"/s/hdds-17458?e=e1.e2.e2.e2.e2&p=patched")
	tb.menu("setup")
	tb.click("#setup [name=to]")
	want(t, "the form of the setup", tb.location(), base+"/s/hdds-17458?e=e1.e2.e2.e2.e2&p=patched")
	tb.click("[popovertarget=share]")
	if link := tb.attr("#share .copy[value]", "value"); !strings.HasPrefix(link, "http://viz.example.org/class/viz/s/hdds-17458?m=3.26&d=") {
		t.Errorf("the link to share is %s, want it to begin with http://viz.example.org/class/viz/s/hdds-17458?m=3.26&d=", link)
	}
	tb.click(".brand")
	want(t, "the start page", tb.location(), base+"/")
	tb.open(base + "/nowhere")
	says(t, tb, "h1", "There is nothing here")
}
