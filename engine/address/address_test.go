package address_test

import (
	"errors"
	"net/url"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios"
)

var all = scenarios.All()

func parse(t *testing.T, link string) (address.Address, error) {
	t.Helper()
	path, query, _ := strings.Cut(link, "?")
	return address.Parse(all, path, query)
}

func TestSpellings(t *testing.T) {
	for _, c := range []struct{ link, canonical string }{
		{"/s/hdds-17458", "/s/hdds-17458"},
		{"/s/hdds-17458/", "/s/hdds-17458"},
		{"/s/hdds-17458?e=a1.a2", "/s/hdds-17458?e=a1.a2"},
		{"/s/hdds-17458?e=apply:om1.apply:om2&v=", "/s/hdds-17458?e=a1.a2"},
		{"/s/hdds-17458?e=apply%3Aom1%2Ca2", "/s/hdds-17458?e=a1.a2"},
		{"/s/hdds-17458?k=2&e=a1.a2", "/s/hdds-17458?e=a1.a2"},
		{"/s/hdds-17458?k=1&e=a1.a2&v=om2.wait.om1.wait", "/s/hdds-17458?v=om1.wait.om2.wait&e=a1.a2&k=1"},
		{"/s/hdds-17458?v=om1.shipped", "/s/hdds-17458"},
		{"/s/hdds-17458?v=om3.wait.oms.3", "/s/hdds-17458?v=om3.wait.oms.3"},
		{"/s/hdds-17458?p=report&k=27", "/s/hdds-17458?p=report"},
		{"/s/hdds-17458?p=naive&e=e2", "/s/hdds-17458?e=e2&p=naive"},
		{"/s/hdds-17458?p=guard&v=guard.on", "/s/hdds-17458?p=guard"},
		{"/s/hdds-17458?p=guard&v=guard.off", "/s/hdds-17458?v=guard.off&p=guard"},
		{"/s/hdds-17458?e=a1&d=0a1b&m=1", "/s/hdds-17458?m=1&d=0a1b&e=a1"},
		{"/s/hdds-17458?t=4&p=report&k=14", "/s/hdds-17458?k=14&p=report&t=4"},
		{"/s/hdds-17458?t=Is-back", "/s/hdds-17458?t=is-back"},
		{"/s/hdds-17458?t=short.is-back", "/s/hdds-17458?t=short.is-back"},
		{"/s/hdds-17458?w=om2.wait.om1.wait&e=a1", "/s/hdds-17458?e=a1&w=patched"},
		{"/s/hdds-17458?w=wait&e=a1", "/s/hdds-17458?e=a1&w=patched"},
		{"/s/hdds-17458?w=om2.wait&e=a1", "/s/hdds-17458?e=a1&w=patched-om2"},
		{"/s/hdds-17458?w=shipped&v=om1.wait", "/s/hdds-17458?v=om1.wait&w=shipped"},
		{"/s/hdds-17458?w=om1.wait&p=as-run", "/s/hdds-17458?w=om1.wait&p=as-run"},                     // of the preset's setup
		{"/s/hdds-17458?w=om1.shipped&p=visible-again", "/s/hdds-17458?w=om1.shipped&p=visible-again"}, // the preset's own
		{"/s/hdds-17458?x=diff", "/s/hdds-17458"},                                                      // of one run
		{"/s/hdds-17458?x=diff&w=patched", "/s/hdds-17458?w=patched&x=diff"},
		{"/s/hdds-17458?x=key.s1&w=patched", "/s/hdds-17458?w=patched&x=key.s1"},
		{"/s/hdds-17458?x=b.key.s1&w=patched", "/s/hdds-17458?w=patched&x=b.key.s1"},
		{"/s/hdds-17458?b=1.a2.0.s1.f1&e=a1.a1", "/s/hdds-17458?e=a1.a1&b=0.s1.f1.1.a2"},
		{"/s/hdds-17458?b=0.a1.a2.s1&e=a1.a1", "/s/hdds-17458?e=a1.a1&b=1.a2.s1"},   // it leaves later than it says
		{"/s/hdds-17458?b=1.a1&e=a1.a1", "/s/hdds-17458?e=a1.a1"},                   // it leaves nowhere
		{"/s/hdds-17458?b=1.a2.1.a2.s1&e=a1.a1", "/s/hdds-17458?e=a1.a1&b=1.a2.s1"}, // one is part of the other
		{"/s/hdds-17458?b=1.apply:om2&e=a1.a1", "/s/hdds-17458?e=a1.a1&b=1.a2"},
		{"/s/hdds-17458?e=cx1", "/s/hdds-17458?e=cx1"}, // known, not in this setup
	} {
		a, err := parse(t, c.link)
		if err != nil {
			t.Errorf("parsing %s failed: %v", c.link, err)
			continue
		}
		if got := a.String(); got != c.canonical {
			t.Errorf("%s is canonically %s, want %s", c.link, got, c.canonical)
		}
	}
}

func TestFaults(t *testing.T) {
	for _, c := range []struct {
		link string
		kind address.Kind
		says string
	}{
		{"/s/hdds-1", address.Missing, `no report "hdds-1"`},
		{"/s/", address.Missing, "no report"},
		{"/s/hdds-17458?v=om1.patched", address.Malformed, `om1 has no choice "patched": it is one of shipped, skip-marker`},
		{"/s/hdds-17458?v=om9.wait", address.Malformed, `no switch or setting "om9"`},
		{"/s/hdds-17458?v=om1", address.Malformed, "each key needs a choice"},
		{"/s/hdds-17458?v=om3.wait", address.Malformed, "there is no om3 with oms=2"},
		{"/s/hdds-17458?p=nothing", address.Malformed, `no run called "nothing"`},
		{"/s/hdds-17458?k=3&e=a1", address.Malformed, "from 0 to 1"},
		{"/s/hdds-17458?k=-1", address.Malformed, "from 0 to 0"},
		{"/s/hdds-17458?k=x", address.Malformed, "from 0 to 0"},
		{"/s/hdds-17458?e=a1&e=a2", address.Malformed, "has e more than once"},
		{"/s/hdds-17458?w=nothing", address.Malformed, `HDDS-17458 has none called "nothing"`},
		{"/s/hdds-17458?w=om1.nothing", address.Malformed, `om1 has no choice "nothing"`},
		{"/s/hdds-17458?w=om1.wait.om2", address.Malformed, `In w each key needs a choice`},
		{"/s/hdds-17458?x=upside-down", address.Malformed, `x is a, b, diff, diagram, ending, found, or a name`},
		{"/s/hdds-17458?x=key.", address.Malformed, "x is a, b, diff"},
		{"/s/hdds-17458?b=a1", address.Malformed, `not with "a1"`},
		{"/s/hdds-17458?b=1.a1", address.Malformed, "b has a branch from step 1, but the run ends at step 0"},
		{"/s/hdds-17458?b=0", address.Malformed, "without events"},
		{"/s/hdds-17458?b=0.a1.0.a2.0.s1.0.s2", address.Malformed, "b has 4 branches. A link keeps at most 3"},
		{"/s/hdds-17458?b=0" + strings.Repeat(".a1", 41), address.Malformed, "has 41 events. A link keeps at most 40"},
		{"/s/hdds-17458?t=0", address.Malformed, "t is the name of a chapter"},
		{"/s/hdds-17458?t=1e9", address.Malformed, "t is the name of a chapter"},
		{"/s/hdds-17458?m=0", address.Malformed, "m is the revision"},
		{"/s/hdds-17458?m=1.x&d=0a1b", address.Malformed, "the length of the rest"},
		{"/s/hdds-17458?d=12345", address.Malformed, "d has four characters"},
		{"/s/hdds-17458?d=12G4", address.Malformed, "d has four characters"},
		{"/s/hdds-17458?e=%zz", address.Malformed, "cannot be decoded"},
		{"/s/hdds-17458?v=%ff.wait", address.Malformed, "not valid UTF-8"},
		{"/s/hdds-17458?e=" + strings.Repeat("a1.", 2000) + "a1", address.TooLong, "2001 events. The limit is 2000"},
		{"/s/hdds-17458?e=" + strings.Repeat("rubbish", 15000), address.TooLong, "The limit is 12000"},
	} {
		_, err := parse(t, c.link)
		var f *address.ParseError
		if !errors.As(err, &f) {
			t.Errorf("%.60s: no fault but %v", c.link, err)
			continue
		}
		if f.Kind != c.kind || !strings.Contains(f.Sentence, c.says) {
			t.Errorf("%.60s: fault %d %q, want %d with %q", c.link, f.Kind, f.Sentence, c.kind, c.says)
		}
	}
}

// An unknown event in a link is not an error. The schedule ends before it.
func TestUnknownEvent(t *testing.T) {
	a, err := parse(t, "/s/hdds-17458?e=a1.a2.q7.a1&k=4")
	if err != nil {
		t.Fatal(err)
	}
	if len(a.Schedule) != 2 || a.Step != 2 || strings.Join(a.Unknown, ".") != "q7.a1" {
		t.Errorf("schedule %v, step %d, unknown %v; want two events, step 2, [q7 a1]", a.Schedule, a.Step, a.Unknown)
	}
	if got := a.AtStep(1).String(); got != "/s/hdds-17458?e=a1.a2&k=1" {
		t.Errorf("At(1) = %s, want /s/hdds-17458?e=a1.a2&k=1", got)
	}
}

// A preset's link is short, and stays within a limit even if its events are spelled out. A link keeps
// the preset's name as long as its schedule follows the preset.
func TestPresetLinks(t *testing.T) {
	const short, bare, perEvent = 200, 200, 10
	for _, s := range all {
		for _, p := range s.Presets {
			setup, events, err := s.Preset(p.Name)
			if err != nil {
				t.Fatal(err)
			}
			a := address.Of(s, setup, events)
			if n := len(a.Stamped("abcd").String()); n > bare+perEvent*len(events) {
				t.Errorf("%s, preset %s: the link without its alias has %d characters, at most %d", s.ID, p.Name, n, bare+perEvent*len(events))
			}
			a.Preset = p.Name
			if n := len(a.Stamped("abcd").String()); n > short {
				t.Errorf("%s, preset %s: the link has %d characters, want at most %d", s.ID, p.Name, n, short)
			}
			got := a.String()
			if want := "/s/" + s.ID + "?p=" + p.Name; got != want {
				t.Errorf("preset %s is %s, want %s", p.Name, got, want)
			}
		}
	}
	a, _ := parse(t, "/s/hdds-17458?p=naive&k=3")
	away, _ := parse(t, "/s/hdds-17458?p=naive&k=3&t=3")
	for _, c := range []struct{ got, want string }{
		{a.Then("apply:om2").String(), "/s/hdds-17458?k=4&p=naive"},
		{a.Then("apply:om1").String(), "/s/hdds-17458?v=om1.cache-over-db.om2.cache-over-db&e=a2.a2.a2.a1&b=3.a2.s2.f2"},
		{away.Then("apply:om2").AtStep(2).String(), "/s/hdds-17458?k=2&p=naive&t=3"},
		{a.Truncated().String(), "/s/hdds-17458?v=om1.cache-over-db.om2.cache-over-db&e=a2.a2.a2"},
		{a.AtStep(6).String(), "/s/hdds-17458?p=naive"},
		{a.WithSetup(all[0].Default()).String(), "/s/hdds-17458?v=om1.shipped.om2.shipped&k=3&p=naive"},
	} {
		if c.got != c.want {
			t.Errorf("got %s, want %s", c.got, c.want)
		}
	}
}

// anyAddress draws a setup, a schedule and a step; events may be such as
// cannot happen, or do not exist, in the setup.
func anyAddress(t *rapid.T) address.Address {
	s := rapid.SampledFrom(all).Draw(t, "scenario")
	setup := s.Default()
	for _, sw := range s.Choosable() {
		choice := rapid.IntRange(0, len(sw.Choices)-1).Draw(t, sw.Key)
		if next, err := setup.With(engine.Assignment{Key: sw.Key, Choice: sw.Choices[choice].Key}); err == nil {
			setup = next
		}
	}
	events := s.Build(setup).Events()
	var schedule engine.Schedule
	for range rapid.IntRange(0, 40).Draw(t, "events") {
		schedule = append(schedule, events[rapid.IntRange(0, len(events)-1).Draw(t, "event")].Event)
	}
	a := address.Of(s, setup, schedule)
	return a.AtStep(rapid.IntRange(0, len(schedule)).Draw(t, "step"))
}

// wholeAddress is anyAddress with all that an address may have besides.
func wholeAddress(t *rapid.T) address.Address {
	a := anyAddress(t)
	if rapid.Bool().Draw(t, "compares") {
		a = a.Beside(rapid.SampledFrom(presetSetups(a.Scenario)).Draw(t, "second"))
	}
	events := a.Scenario.Events()
	for range rapid.IntRange(0, 4).Draw(t, "branches") {
		a = a.AtStep(rapid.IntRange(0, len(a.Schedule)).Draw(t, "at"))
		a = a.Then(events[rapid.IntRange(0, len(events)-1).Draw(t, "event")].Event)
	}
	display := address.Display{Key: rapid.SampledFrom([]string{"", "s1", "b0"}).Draw(t, "key")}
	if a.Compares() {
		display.Run = rapid.SampledFrom(append([]string{""}, address.Looks...)).Draw(t, "look")
	}
	display.Diagram = rapid.Bool().Draw(t, "diagram")
	return a.Looking(display)
}

// presetSetups are setups with names and without.
func presetSetups(s *engine.Scenario) []engine.Setup {
	setups := []engine.Setup{s.Default()}
	for _, p := range s.Presets {
		setup, _, _ := s.Preset(p.Name)
		setups = append(setups, setup)
	}
	return setups
}

// An address survives printing and parsing with its second setup, its branches and its look.
func TestWholeRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := wholeAddress(t)
		path, query, _ := strings.Cut(a.String(), "?")
		b, err := address.Parse(all, path, query)
		if err != nil {
			t.Fatalf("parsing %s failed: %v", a, err)
		}
		if b.String() != a.String() {
			t.Fatalf("the address is read back as %s, want %s", b, a)
		}
		if b.Second != a.Second {
			t.Fatalf("%s is read back with the second setup %v, want %v", a, b.Second, a.Second)
		}
		if len(b.Branches) != len(a.Branches) {
			t.Fatalf("%s is read back with %d branches, want %d", a, len(b.Branches), len(a.Branches))
		}
		if b.Display != a.Display {
			t.Fatalf("%s is read back with the look %+v, want %+v", a, b.Display, a.Display)
		}
	})
}

// Parsing an address, replaying it and printing the trace gives the same address. An address also parses
// if every character of its values is percent-encoded.
func TestRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := anyAddress(t)
		path, query, _ := strings.Cut(a.String(), "?")
		b, err := address.Parse(all, path, query)
		if err != nil {
			t.Fatalf("parsing %s failed: %v", a, err)
		}
		m := b.Scenario.Build(b.Setup)
		trace := engine.Replay(m, b.Schedule)
		var events engine.Schedule
		for n := 1; n <= trace.Len(); n++ {
			events = append(events, trace.Event(n).Event)
		}
		if again := address.Of(b.Scenario, b.Setup, events).AtStep(b.Step); again.String() != a.String() {
			t.Fatalf("after a replay the address is %s, want %s", again, a)
		}
		if strings.Trim(path+query, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-/&=") != "" {
			t.Fatalf("%s has a character that may get percent-encoded, want only letters, digits and .-/&=", a)
		}
		values, _ := url.ParseQuery(query)
		for key := range values {
			values.Set(key, encodeAll(values.Get(key)))
		}
		encoded := strings.ReplaceAll(values.Encode(), "%25", "%")
		if c, err := address.Parse(all, path, encoded); err != nil || c.String() != a.String() {
			t.Fatalf("the percent-encoded link is read as %s, %v, want %s", c, err, a)
		}
	})
}

func encodeAll(s string) string {
	const hex = "0123456789ABCDEF"
	var b strings.Builder
	for _, c := range []byte(s) {
		b.Write([]byte{'%', hex[c>>4], hex[c&15]})
	}
	return b.String()
}

// Parse either accepts a link or rejects it with a one-line error.
func FuzzParse(f *testing.F) {
	for _, seed := range []string{
		"e=a1.a2&k=1",
		"v=om1.wait.om2.wait&e=a1",
		"p=report",
		"e=%ff",
		"m=1&d=abcd",
		"w=patched&x=diff&b=0.a1.a2",
		"w=om1.wait&e=a1&b=1.s1.1.a2&x=a.key.s1",
		"e=in1-2.el2.rd2&v=install.on",
		"v=om3.wait",
		"k=99999999999999999999",
	} {
		f.Add("/s/hdds-17458", seed)
	}
	f.Fuzz(func(t *testing.T, path, query string) {
		a, err := address.Parse(all, path, query)
		if err != nil {
			var parseErr *address.ParseError
			if !errors.As(err, &parseErr) || parseErr.Sentence == "" || strings.ContainsAny(parseErr.Sentence, "\n\r") {
				t.Fatalf("%q: %v is not one sentence", query, err)
			}
			return
		}
		if a.Unknown != nil {
			return
		}
		again, err := address.Parse(all, "/s/"+a.Scenario.ID, a.Query())
		if err != nil || again.String() != a.String() {
			t.Fatalf("%q is read as %s, and that as %s, %v, want the same address twice", query, a, again, err)
		}
		engine.Replay(a.Scenario.Build(a.Setup), a.Schedule)
	})
}

func TestLinkKeepsTheFollowUpThatWasLeft(t *testing.T) {
	for query, isValid := range map[string]bool{
		"u=d1.adopt-any.d1-raise.tree-first": true,
		"u=alone.d4.adopt-any":               true, // the settings may have changed since
		"u=alone":                            false,
		"u=d1.adopt-any.d2":                  false,
		"u=d1.nothing":                       false,
		"u=commands.2":                       false,
	} {
		at, err := address.Parse(scenarios.Verified(), "/s/hdds-16810", query)
		if (err == nil) != isValid {
			t.Errorf("parsing %s gives the error %v, want it valid: %t", query, err, isValid)
		}
		if isValid && at.AtStep(0).Query() != query {
			t.Errorf("%s is written as %s", query, at.AtStep(0).Query())
		}
	}
}
