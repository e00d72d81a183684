//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"interleave/scenarios"
)

// Every kind of page prints with all of its content, even if the screen has dark colours.
func TestPrint(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.allowConsole("400")
	tb.allowConsole("404")
	longRun := base + "/s/hdds-17458?k=15&p=report&e=" + strings.TrimSuffix(strings.Repeat("a1.s1.f1.e1.", 20), ".")
	told, _ := makeShort(tb, longRun, strings.Repeat("wide", 25), strings.Repeat("n", 900))
	paths := []struct{ name, path string }{
		{"home", "/"},
		{"help", "/help"},
		{"check", "/s/hdds-17458/check"},
		{"shorten", "/s/hdds-17458/shorten?k=15&p=report"},
		{"short", told},
		{"made", told + "/made"},
		{"nowhere", "/" + strings.Repeat("nowhere", 40)},
		{"unknown", "/s/hdds-17458?e=a1.zz9.a2"},
		{"start", "/s/hdds-17458"},
		{"broken", "/s/hdds-17458?k=15&p=report"},
		{"brackets", "/s/hdds-16810?k=12&p=report"},
		{"three", "/s/hdds-17458?v=om1.wait.om3-ids.db.oms.3.log.loop.entry5.other-bucket.pause.on.reader.on.crash.on.leader-change.on.install.on&e=a1.a2.a3.s1.f1.cx2"},
		{"long", "/s/hdds-17458?e=" + strings.TrimSuffix(strings.Repeat("a1.s1.f1.e1.", 60), ".") + "&k=100"},
		{"branches", "/s/hdds-17458?e=a1.a1.a1.s1.f1.a2&k=3&b=3.a2.a2.5.e1"},
		{"two", "/s/hdds-17458?k=15&w=patched&p=report"},
		{"two with matrices", "/s/hdds-16810?k=12&w=patched&p=report"},
		{"two of three", "/s/hdds-16832?k=52&w=a.add-always&p=report"},
		{"differences", "/s/hdds-17458?k=15&w=patched&p=report&x=diff"},
		{"diagram", "/s/hdds-17579?k=23&p=report&x=diagram"},
		{"about", "/s/hdds-17458/about"},
		{"about another", "/s/hdds-16804/about"},
		{"handout", "/s/hdds-17458/walk"},
		{"handout of another", "/s/hdds-16810/walk"},
		{"chapter", "/s/hdds-17458/walk/is-back"},
		{"question", "/s/hdds-17458/walk/after-wait"},
		{"orders", "/s/etcd-13766/walk/ahead"},
		{"experiment", "/s/hdds-17458/walk/fixes?answer=trustearly"},
		{"revealed", "/s/hdds-17458/walk/after-wait?answer=shown"},
	}
	for _, s := range scenarios.All() {
		paths = append(paths, struct{ name, path string }{s.ID, "/s/" + s.ID + "?p=report"})
	}
	for _, p := range paths {
		t.Run(p.name, func(t *testing.T) {
			tb := tb.of(t)
			tb.open(base + p.path)
			if p.name == "broken" {
				tb.click("[popovertarget=share]") // and left open
			}
			tb.onPaper(p.name)
			if p.name != "nowhere" && p.name != "made" {
				path, _, _ := strings.Cut(strings.TrimSuffix(tb.location(), "/"), "?")
				if foot := tb.text(".paper"); !strings.HasPrefix(foot, path) {
					t.Errorf("the address at the foot is %s, want it to begin with %s", foot, path)
				}
			}
		})
	}
	t.Run("searched", func(t *testing.T) {
		tb := tb.of(t)
		tb.open(base + "/s/hdds-17458/check")
		tb.onPaper("searched")
		tb.see("print", "prefers-color-scheme", "light")
		defer tb.see("", "prefers-color-scheme", "light")
		want(t, "whether the rows' statements are printed", eval[bool](tb, `document.querySelector("#printed-evidence dd").checkVisibility()`), true)
	})
	t.Run("widest grid", func(t *testing.T) {
		tb := tb.of(t)
		tb.open(base + "/s/hdds-17579/check")
		tb.click("#grid > summary")
		tb.onPaper("widest grid")
	})
}

// of is the tab in a test within the test that has opened it.
func (tb *tab) of(t testing.TB) *tab {
	c := *tb
	c.t = t
	return &c
}
