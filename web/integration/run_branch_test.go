//go:build long

package integration

import (
	"net/url"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
)

// On a long run, buttons of a form do what links do on a short one. They open or forget a branch,
// leave out or move a step, filter by a name, run until a value changes, and start a random walk.
func TestFormsOfBranches(t *testing.T) {
	h := reading()
	const run = "/s/hdds-17458/go?e=a1.a1.a1.s1.f1&k=3&b=1.a2.2.s2"
	for _, c := range []struct {
		to     string
		status int
		want   string // where it leads, or what the page says
	}{
		{"b.0", 302, "/s/hdds-17458?e=a1.a2&b=1.a1.a1.s1.f1.1.a1.s2"},
		{"b.2", 400, "where a form leads"},
		{"b.x", 400, "where a form leads"},
		{"forget.1", 302, "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=3&b=1.a2"},
		{"mute", 302, "/s/hdds-17458?e=a1.a1.s1.f1&k=2&b=1.a2.2.a1.s1.f1.2.s2"},
		{"earlier", 302, "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=2&b=1.a2.2.s2"}, // it is the same event
		{"later", 302, "/s/hdds-17458?e=a1.a1.s1.a1.f1&k=4&b=1.a2.2.a1.s1.f1.2.s2"},
		{"key.&x=key.s1", 302, "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=3&b=1.a2.2.s2"},
		{"walk&seed=x&events=3", 400, "The seed of a random walk is a number from 0 to 4294967295"},
		{"walk&seed=1&events=0", 400, `A random walk has 1 to 200 events, not "0".`},
		{"walk&seed=1&events=201", 400, "A random walk has 1 to 200 events"},
		{"walk&seed=1&events=9&stop=cell&cell=nothing", 400, `No value is called "nothing"`},
	} {
		r := get(h, run+"&to="+c.to)
		if r.StatusCode != c.status {
			t.Errorf("%s answers %d, want %d", c.to, r.StatusCode, c.status)
		}
		if got := r.Header.Get("Location"); c.status == 302 && got != c.want {
			t.Errorf("%s leads to %s, want %s", c.to, got, c.want)
		}
		if c.status == 400 && !strings.Contains(text(body(t, r)), c.want) {
			t.Errorf("%s does not say %q", c.to, c.want)
		}
	}
}

// A random walk depends on its seed, which the page names. It chooses only events that can happen, and
// stops at a violation or at a changed value if it is asked to.
func TestRandomWalk(t *testing.T) {
	h := reading()
	draw := func(of string) (link string, trace engine.Trace) {
		t.Helper()
		r := get(h, "/s/hdds-17458/go?e=a1&to=walk&"+of)
		link = r.Header.Get("Location")
		u, err := url.Parse(link)
		if err != nil || r.StatusCode != 302 {
			t.Fatalf("%s answers %d, %v; want 302 and no error", of, r.StatusCode, err)
		}
		a, err := address.Parse(listed(), u.Path, u.RawQuery)
		if err != nil {
			t.Fatal(err)
		}
		return link, engine.Replay(a.Setup.Machine(), a.Schedule)
	}
	link, trace := draw("seed=17&events=20")
	if trace.Len() != 21 {
		t.Errorf("a walk of 20 events after one event has %d events, want 21", trace.Len())
	}
	for n := 1; n <= trace.Len(); n++ {
		if !trace.Steps[n].Happened() {
			t.Errorf("step %d of the walk did not happen: %s", n, trace.Steps[n].Reason)
		}
	}
	if again, _ := draw("seed=17&events=20"); again != link {
		t.Errorf("the same seed draws %s, and %s; want the same run", link, again)
	}
	if other, _ := draw("seed=18&events=20"); other == strings.ReplaceAll(link, "17.20", "18.20") {
		t.Errorf("another seed draws the same: %s", other)
	}
	if page := text(body(t, get(h, link))); !strings.Contains(page, "The last 20 events were chosen at random, with the seed 17. The same seed chooses them again.") {
		t.Errorf("the page does not say the seed")
	}
	stopped := 0
	for _, seed := range []string{"1", "2", "3", "4", "5", "6", "7", "8"} {
		_, trace := draw("stop=broken&events=100&seed=" + seed)
		if n := compare.FirstViolation(trace, ""); n == trace.Len() {
			stopped++
		} else if n >= 0 {
			t.Errorf("the walk of seed %s has %d steps, want it to stop at the violation at step %d", seed, trace.Len(), n)
		}
	}
	if stopped == 0 {
		t.Error("no walk has come to a violation")
	}
	_, trace = draw("stop=cell&cell=om2/applied&events=100&seed=3")
	for n := 2; n <= trace.Len(); n++ {
		changed := false
		for _, c := range trace.Changes(n) {
			changed = changed || c.Key == "om2/applied"
		}
		if changed != (n == trace.Len()) {
			t.Errorf("the cell changes at step %d of %d: %v, want a change at the last step only", n, trace.Len(), changed)
		}
	}
}

// A step page says what would happen if its step were left out or moved, and which steps are kept as a
// second run.
func TestEditsOfAStep(t *testing.T) {
	h := reading()
	for _, c := range []struct{ target, says string }{
		{"/s/hdds-17458?k=15&p=report&x=diagram", "This property is then no longer violated: “The replicas agree”. 2 events can then no longer happen."},
		{"/s/hdds-17458?k=15&p=report&x=diagram", "The same property is violated at step 16: “The replicas agree”."},
		{"/s/hdds-17458?e=a1.s1&x=diagram", "1 event can then no longer happen."},
		{"/s/hdds-17458?e=a1.a2&k=1&x=diagram", "No property is violated."},
		// The last event did not happen before, either.
		{"/s/hdds-17458?v=pause.on&e=a1.s1.a1.p1.s1&k=2&x=diagram", "Leave outNo property is violated.Earlier"},
		{"/s/hdds-17458?k=15&p=report", "Versions, and how this run ends with each"},
		{"/s/hdds-17458?k=15&p=report&x=key.s1", "Filtered by s1:"},
		{"/s/hdds-17458?x=key.s9", "no value has this name"},
		{"/s/hdds-17458?e=a1.a1.a1.s1.f1.a2&k=3&b=3.a2.a2", "2 events after step 3: om2 apply 1, om2 apply 2"},
		{"/s/hdds-17458?e=" + strings.Repeat("a1.s1.f1.e1.", 10) + "a1.s1.f1.e1&k=1", "The link has no room for your next 43 steps."},
	} {
		if page := text(body(t, get(h, c.target))); !strings.Contains(page, c.says) {
			t.Errorf("%s does not say %q", c.target, c.says)
		}
	}
	if page := read(t, "/s/hdds-17458?e=a1.a1.a1.s1.f1.a2&k=3&b=3.a2.a2"); !strings.Contains(page, "This continues a kept run of 2 steps.") {
		t.Error("no event says that it goes on with the kept run")
	}
	if page := read(t, "/s/hdds-17458?k=8&p=report"); !strings.Contains(page, "Your next 19 steps are kept as a second run.") {
		t.Error("no event says that the steps ahead are kept")
	}
}
