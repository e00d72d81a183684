package web_test

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/scenarios/hdds13086"
	"interleave/web"
	"interleave/web/internal/places"
	"interleave/web/internal/setupwords"
)

// Pages show the stored results of earlier searches at once, with their bounds and counterexamples,
// and mark them as earlier results.
func TestVerdictsAtOnce(t *testing.T) {
	h := reading()
	for _, c := range []struct{ target, says string }{
		{"/s/hdds-17458/check", "From an earlier search. This server is repeating it."},
		{"/s/hdds-17458/check", "This server has checked 0 of 41 since its start."},
		{"/s/hdds-17458/check?v=om1.wait.om2.wait", "All 7,396 states were checked. Scope: two OMs"},
		{"/s/hdds-17579/check", "steps, not required"},
		{"/s/hdds-17458?k=15&p=patched", "always happens in the end (all 7,396 states were checked) (from an earlier search)"},
	} {
		if page := text(body(t, get(h, c.target))); !strings.Contains(page, c.says) {
			t.Errorf("%s does not say %q", c.target, c.says)
		}
	}
	for _, c := range []struct{ target, has string }{
		{"/s/hdds-17458/check", `href="/s/hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2&k=0"`}, // a red cell
		{"/s/hdds-17579/check", `href="/s/hdds-17579?k=23&p=report#watch"`},
		{"/", `href="/s/hdds-17579?p=lesson#watch"`},
		{"/s/hdds-17579", `href="/s/hdds-17579?k=23&p=report"`},
	} {
		if page := body(t, get(h, c.target)); !strings.Contains(page, c.has) {
			t.Errorf("%s does not have %s", c.target, c.has)
		}
	}
}

// If a guard is removed from a model, the server's own search finds the violation, although
// verdicts.txt still says that every property holds.
func TestGuardRemoved(t *testing.T) {
	const check = "/s/hdds-13086/check?v=d1.turns"
	s := hdds13086.Scenario()
	guard := engine.Mutation{Kind: engine.Unguarded, Action: "pick", What: "the next task waits until c1 is reconciled"}
	build := s.Build
	panics := &atomic.Bool{}
	s.Build = func(u engine.Setup) engine.Machine { return engine.Mutate(build(u), guard, panics) }
	c := web.Config{Scenarios: []*engine.Scenario{s}}
	before := text(body(t, get(start(t, c), check)))
	wantText(t, "the Check page before any search", before, "Every property holds in this case.All 119 states were checked.")
	h := searching(t, c)
	if lines := body(t, get(h, "/s/hdds-13086/danger?v=d1.turns")); !strings.Contains(lines, "in 7 steps.") {
		t.Errorf("/danger says %s, want a violation in 7 steps", lines)
	}
	await(t, h, check, "1 property is violated in this case.")
	page := text(await(t, h, check, "All of them are checked."))
	if !strings.Contains(page, "✕failsafter 7 steps") || strings.Contains(page, "earlier") {
		t.Errorf("after all searches the Check page says %s, want a failure after 7 steps and no earlier result", page)
	}
}

// A preset opens at the first step that violates the property which the preset is about.
func TestPresetsOpenAtTheirHeadline(t *testing.T) {
	p := places.New("", listed(), func(f *engine.Failure) { t.Error(f) })
	broken := 0
	for _, s := range listed() {
		for _, preset := range s.Presets {
			setup, events, err := s.Preset(preset.Name)
			if err != nil {
				t.Fatal(err)
			}
			trace := engine.Replay(setup.Machine(), events)
			want := -1
			for n := trace.Len(); n >= 0; n-- {
				for _, v := range trace.Broken(n) {
					if v.Property == preset.Headline && v.Defect() {
						want = n
					}
				}
			}
			if a, _ := p.Preset(s, preset.Name); want >= 0 && a.Step != want {
				t.Errorf("%s: the preset %s opens at step %d, want %d, where its property is violated", s.ID, preset.Name, a.Step, want)
			}
			if want >= 0 {
				broken++
			}
		}
	}
	if broken < 5 {
		t.Errorf("%d presets violate the property that they are about, want at least 5", broken)
	}
}

// The menu groups presets under titles that match the outcomes of their replays. It shows each preset
// as a sentence, with a link to its run.
func TestPresetsByWhatComesOfThem(t *testing.T) {
	p := places.New("", listed(), func(f *engine.Failure) { t.Error(f) })
	for _, s := range listed() {
		count := 0
		for _, g := range p.Runs(s) {
			for _, preset := range g.Items {
				count++
				setup, events, err := s.Preset(preset.Label)
				if err != nil {
					t.Fatal(err)
				}
				f := analysis.Predict(nil, setup, events)
				i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == preset.Label })
				broken := fix.Breaks(engine.Replay(setup.Machine(), events), s.Presets[i].Headline) == fix.Yes
				broken = broken || f.Marks.Harm >= 0 && f.Marks.Harm <= f.Own
				fails, isStated := map[string]bool{"The bug": true, "Orders that do not fail": false, "The patch at work": false}[g.Title]
				if isStated && fails != broken {
					t.Errorf("%s: %s is listed under %q and fails: %t, want %t", s.ID, preset.Label, g.Title, broken, fails)
				}
				if g.Title == "Limits of the patch" && !broken && !s.Presets[i].IsLimit() {
					t.Errorf("%s: %s is listed under %q, want it to fail or to be marked as a limit", s.ID, preset.Label, g.Title)
				}
			}
		}
		if count != len(s.Presets) {
			t.Errorf("%s: %d of %d presets are listed, want all", s.ID, count, len(s.Presets))
		}
		page := read(t, "/s/"+s.ID)
		said := text(page)
		for _, preset := range s.Presets {
			if !strings.Contains(said, setupwords.Ticket(preset.Title)[1:]) {
				t.Errorf("%s: the menu lacks the sentence of %s", s.ID, preset.Name)
			}
			link := p.Href(places.OfferedRun(p, s, preset))
			if !strings.Contains(page, `href="`+link+`"`) {
				t.Errorf("%s: the menu lacks the link %s of %s", s.ID, link, preset.Name)
			}
			at, err := address.Parse(listed(), "/s/"+s.ID, strings.TrimPrefix(link, "/s/"+s.ID+"?"))
			if err != nil {
				t.Fatal(err)
			}
			if got, _ := analysis.NewPageAccount(analysis.Replaying(), at).Preset(); got != preset.Name {
				t.Errorf("%s leads to the preset %q, want %q", link, got, preset.Name)
			}
		}
	}
}

// The menu offers this preset with another setting. The reader has changed nothing, so the run keeps its name.
func TestOfferedRunKeepsItsName(t *testing.T) {
	const changed = `Like “Leader-only read”`
	for link, want := range map[string]bool{
		"/s/hdds-17579?v=reads.leader-only&p=linearizable": false,
		"/s/hdds-17579?v=reads.any&p=linearizable":         true,
	} {
		page := read(t, link)
		if got := strings.Contains(text(page), changed); got != want {
			t.Errorf("%s is called %s: %v, want %v", link, changed, got, want)
		}
		settings := htmlBetween(page, `popovertarget="setup"`, "</button>")
		if got := strings.Contains(settings, `<b aria-hidden="true">1</b>`); got != want {
			t.Errorf("%s counts a changed setting: %v, want %v", link, got, want)
		}
	}
}
