package e2e_test

import (
	"fmt"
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
		base, tb := common(t), newTab(t, s)
		tb.open(base + "/")
		tb.click("#hdds-17458 .btn")
		settled(tb, s)
		want(t, "the address of the violation", tb.location(), base+"/s/hdds-17458?k=15&p=report#watch")
		says(t, tb, ".verdict.bad", "The replicas have diverged: om1 deleted the bucket, om2 refused")
		says(t, tb, `[data-key="om2/answer/4"] .cell`, "✕", "broken:", "CONTAINS_SNAPSHOT")
		says(t, tb, "#ending-second", "With the patch", "om2 waits for its flush")
		says(t, tb, `[data-key="om2/answer/4"]`, "CONTAINS_SNAPSHOT")
		want(t, "whether the answers are marked", tb.exists(`tr:has([data-key="om1/answer/4"]) .ne b`), true)

		tb.click("#go-back")
		tb.wait(`#view[data-step="14"]`)
		says(t, tb, ".verdict", "The replicas differ")
		says(t, tb, "[data-node=om2] .events", "applies entry 4: DeleteBucket b")
		digest := tb.attr("#view", "data-digest")
		tb.reload()
		settled(tb, s)
		want(t, "the digest after a reload", tb.attr("#view", "data-digest"), digest)
		tb.back()
		tb.wait(`#view[data-step="15"]`)
		says(t, tb, ".verdict.bad", "om2 refused")

		tb.click("[popovertarget=switch-om2]")
		tb.click("#switch-om2 [value='v.om2.wait']")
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
	base, tb := common(t), newTab(t, scriptOff)
	tb.open(base + "/s/hdds-17458")
	for range 3 {
		tb.click(".stage .event")
	}
	want(t, "three first events", tb.location(), base+"/s/hdds-17458?e=a1.a1.a1")
	tb.unfold("steps")
	tb.click("#column-1")
	want(t, "the step that was clicked", tb.attr("#view", "data-step"), "1")
	tb.unfold("steps")
	tb.click(`.ctl [aria-label="to the start"]`)
	want(t, "the start", tb.location(), base+"/s/hdds-17458?e=a1.a1.a1&k=0")
	tb.unfold("steps")
	tb.click("#column-3")
	tb.click("#go-back")
	tb.unfold("steps")
	tb.click(".forgets")
	want(t, "the future is dropped", tb.location(), base+"/s/hdds-17458?e=a1.a1")

	tb.menu("setup")
	tb.click("#setup [name=to]")
	want(t, "an unchanged setup", tb.location(), base+"/s/hdds-17458?e=a1.a1")

	tb.click("[popovertarget=share]")
	link, digest := tb.attr("#share .copy[value]", "value"), tb.attr("#view", "data-digest")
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
	tb.click("#hdds-17458 .btn")
	want(t, "the violation", tb.location(), base+"/s/hdds-17458?k=15&p=report#watch")
	tb.click(".stage .event")
	tb.menu("presets")
	tb.click("#presets a[href$='?p=patched']")
	want(t, "a preset", tb.location(), base+"/s/hdds-17458?p=patched")
	tb.menu("setup")
	tb.click("#setup [name=to]")
	want(t, "the form of the setup", tb.location(), base+"/s/hdds-17458?p=patched")
	tb.click("[popovertarget=share]")
	if link := tb.attr("#share .copy[value]", "value"); !strings.HasPrefix(link, "http://viz.example.org/class/viz/s/hdds-17458?m=3.9&d=") {
		t.Errorf("the link to share is %s", link)
	}
	tb.click(".brand")
	want(t, "the start page", tb.location(), base+"/")
	tb.open(base + "/nowhere")
	says(t, tb, "h1", "There is nothing here")
}

// every page that there is, as it looks at several places.
var everyPage = []struct{ name, path string }{
	{"home", "/"},
	{"start", "/s/hdds-17458"},
	{"broken", "/s/hdds-17458?k=15&p=report"},
	{"three", "/s/hdds-17458?v=om1.wait.om3-ids.db.oms.3.log.loop.entry5.other-bucket.pause.on.reader.on.crash.on.leader-change.on.install.on&e=a1.a2.a3.s1.f1.cx2"},
	{"missed", "/s/hdds-17458?e=f1.a1.cx1.a1&k=1"},
	{"long", "/s/hdds-17458?e=" + strings.TrimSuffix(strings.Repeat("a1.s1.f1.e1.", 60), ".") + "&k=100"},
	{"brackets", "/s/hdds-16810?k=12&p=report"},
	{"branches, and a name that is followed", "/s/hdds-17458?e=a1.a1.a1.s1.f1.a2&k=3&b=3.a2.a2.5.e1&x=key.s1"},
	{"pair", "/s/hdds-16810?k=12&w=patched&p=report"},
	{"wide", "/s/hdds-16804?p=report"},
	{"check", "/s/hdds-17458/check"},
	{"about", "/s/hdds-17458/about"},
	{"chapter", "/s/hdds-17458/walk/om2-asked"},
	{"handout", "/s/hdds-17458/walk"},
	{"help", "/help"},
	{"import", "/import"},
	{"match", "/s/hdds-17458/match"},
	{"why", "/s/hdds-17458/why?k=15&p=report"},
	{"unknown", "/s/hdds-17458?e=a1.zz9.a2"},
	{"nowhere", "/nowhere"},
}

// These are pages of everyPage, one of each kind: kinds that differ on a phone, and kinds that have
// other colours.
var (
	onPhones = []string{"home", "broken", "pair", "check", "about", "chapter"}
	atNight  = append(onPhones, "missed", "handout", "help", "import", "match", "why", "nowhere")
)

// TestEveryPage: each page in each size, light and dark, is sound to axe, and
// its body never scrolls sideways; on the step page the verdict, the events and
// the way forward are in view.
func TestEveryPage(t *testing.T) {
	needsLong(t)
	t.Parallel()
	base := common(t)
	for _, p := range everyPage {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			tb := newTab(t, scriptOn)
			tb.allowConsole("400")
			tb.allowConsole("404")
			tb.size(1440, 900)
			tb.open(base + p.path)
			steps := tb.exists("#view[data-step]")
			fits(t, tb, p.path, func(width int) {
				tb.screenshot(fmt.Sprintf("%s-%d-light", p.name, width))
				if steps && slices.Contains([]int{1440, 1280, 1000, 390}, width) {
					inView(t, tb)
					stays(t, tb)
				}
				if width == 1440 || width == 390 && slices.Contains(onPhones, p.name) {
					axe(t, tb)
				}
				if width == 1440 && slices.Contains(atNight, p.name) {
					tb.dark(true)
					tb.screenshot(p.name + "-dark")
					axe(t, tb, "color-contrast")
					tb.dark(false)
				}
			})
			spokenSigns(t, tb, p.path)
			touched(t, tb, p.path)
		})
	}
}

// inView checks what must never scroll away.
func inView(t *testing.T, tb *tab) {
	t.Helper()
	hidden := eval[string](tb, `[":is(.verdict, #chapter)", "#go-back, #turn-previous", ":is(#go-forward, .tale .choice, #turn-next)"].filter(s =>
		![...document.querySelectorAll(s)].some(e => {
			const r = e.getBoundingClientRect();
			return r.width > 0 && r.top >= 0 && r.bottom <= innerHeight && r.left >= 0 && r.right <= innerWidth;
		})).join("; ")`)
	if hidden != "" {
		t.Errorf("at %s these are out of view: %s", tb.location(), hidden)
	}
}

// stays checks that the way back and forward is in view wherever somebody has scrolled to.
func stays(t *testing.T, tb *tab) {
	t.Helper()
	gone := eval[bool](tb, `(() => {
		const all = [document.scrollingElement, ...document.querySelectorAll(".mid, .side")];
		for (const e of all) e.scrollTop = e.scrollHeight;
		const seen = [...document.querySelectorAll(":is(.time, .turns) :is([aria-label='back one step'], #go-forward, #turn-next)")].some(e => {
			const r = e.getBoundingClientRect();
			return r.width > 0 && r.top >= 0 && r.bottom <= innerHeight;
		});
		for (const e of all) e.scrollTop = 0;
		return !seen;
	})()`)
	if gone {
		t.Errorf("at %s the controls scroll out of view", tb.location())
	}
}
