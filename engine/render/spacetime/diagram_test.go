package spacetime_test

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/render/spacetime"
	"interleave/scenarios"
)

// report is the preset "report" of a scenario, replayed.
func report(t *testing.T, id string) (*engine.Scenario, engine.Trace) {
	t.Helper()
	s := engine.Find(scenarios.All(), id)
	setup, schedule, err := s.Preset("report")
	if err != nil {
		t.Fatal(err)
	}
	return s, engine.Replay(setup.Machine(), schedule)
}

// told are a diagram's columns as text, which a reader can compare with the report.
func told(d spacetime.Diagram) []string {
	var all []string
	for _, s := range d.Steps {
		text := fmt.Sprintf("%d %s %s", s.N, d.Lanes[s.Lane], s.Brief)
		if s.Sign != "" {
			text += " " + string(s.Sign)
		}
		for _, a := range s.Arrows {
			text += fmt.Sprintf(", %s>%s %s", d.Lanes[a.From], d.Lanes[a.To], strings.Join(a.Texts, "+"))
		}
		if s.Violating {
			text += " !"
		}
		all = append(all, text)
	}
	return all
}

func TestWhoToldWhom(t *testing.T) {
	s, trace := report(t, "hdds-17579")
	d := spacetime.Of(s.Components, trace, 23, 18, 24, map[int]int{19: 2})
	if want := []string{"om1", "om2", "om3", "client"}; !slices.Equal(d.Lanes, want) {
		t.Errorf("lanes are %q, want %q", d.Lanes, want)
	}
	want := []string{
		"18 om2 elect election",
		"19 om2 send 4 to om1, om2>om1 entry 4: startup",
		"20 om2 send 4 to om3, om2>om3 entry 4: startup",
		"21 om2 commit 4",
		"22 om2 apply startup !",
		"23 client read from om2, client>om2 read w2 (w1 locked), om2>client KEY_NOT_FOUND !",
		"24 om2 unlock b2",
	}
	if got := told(d); !slices.Equal(got, want) {
		t.Errorf("columns are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if d.Steps[1].Forks != 2 {
		t.Errorf("%d branches leave after step 19, want 2", d.Steps[1].Forks)
	}
	first := d.Rows[0]
	if !strings.Contains(first.Title, "ready leader has applied") {
		t.Errorf("the first row is %q, want the property that is violated first, at step 22", first.Title)
	}
	wantSpans := []spacetime.Span{{From: 18, To: 21, Outcome: engine.Holds}, {From: 22, To: 24, Outcome: engine.Violated}}
	if !slices.Equal(first.Spans, wantSpans) {
		t.Errorf("the first row has the spans %+v, want %+v", first.Spans, wantSpans)
	}
}

// The diagram shows an injected fault, an election and a refused read.
func TestFaults(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-17579")
	setup, schedule, err := s.Preset("patched-linearizable")
	if err != nil {
		t.Fatal(err)
	}
	d := spacetime.Of(s.Components, engine.Replay(setup.Machine(), schedule), 13, 1, 13, nil)
	all := told(d)
	for n, want := range map[int]string{
		1:  "1 om2 lock b2 fault",
		7:  "7 om2 elect election",
		13: "13 client read om2: leader-only, client>om2 read w1, om2>client not ready",
	} {
		if all[n-1] != want {
			t.Errorf("step %d is drawn as %q, want %q", n, all[n-1], want)
		}
	}
}

// A failed install leaves the state as it was before the notification, for ever.
func TestLoop(t *testing.T) {
	for _, c := range []struct {
		id   string
		want int
	}{{"hdds-16832", 53}, {"hdds-17458", -1}} {
		s, trace := report(t, c.id)
		d := spacetime.Of(s.Components, trace, 0, 1, trace.Len(), nil)
		if d.Loop != c.want {
			t.Errorf("%s: the last state equals that of step %d, want %d", c.id, d.Loop, c.want)
		}
		if shown := strings.Contains(d.Draw().Steps, "the state of step"); shown != (c.want >= 0) {
			t.Errorf("%s: the loop is drawn: %v, want %v", c.id, shown, c.want >= 0)
		}
	}
}

// An event that cannot happen leaves the state as it is, and that is no loop.
func TestStandingStillIsNoLoop(t *testing.T) {
	s, trace := report(t, "hdds-17458")
	m := trace.Machine
	trace = engine.Replay(m, engine.Schedule{"apply:om1", "flush:om1", "flush:om1"})
	if d := spacetime.Of(s.Components, trace, 0, 1, 3, nil); d.Loop != -1 {
		t.Errorf("the run is said to be back at step %d, want no loop", d.Loop)
	}
}

// Every label stands in its column, in two lines at most, in every preset.
func TestLabelsFit(t *testing.T) {
	label := regexp.MustCompile(`class="label[^"]*" x="(\d+)" y="(\d+)"`)
	for _, s := range scenarios.All() {
		for _, p := range s.Presets {
			setup, schedule, err := s.Preset(p.Name)
			if err != nil {
				t.Fatal(err)
			}
			trace := engine.Replay(setup.Machine(), schedule)
			picture := spacetime.Of(s.Components, trace, trace.Len(), 1, trace.Len(), nil).Draw()
			wellFormed(t, s.ID+" "+p.Name, picture.Names, picture.Steps, spacetime.Overview(s.Components, trace, 1, 1, trace.Len()))
			lines := map[string]int{}
			for _, m := range label.FindAllStringSubmatch(picture.Steps, -1) {
				lines[m[1]]++
			}
			for x, n := range lines {
				if n > 2 {
					t.Errorf("%s %s: the label at x=%s has %d lines, want at most 2", s.ID, p.Name, x, n)
				}
			}
		}
	}
}

func wellFormed(t *testing.T, name string, pictures ...string) {
	t.Helper()
	for _, picture := range pictures {
		d := xml.NewDecoder(strings.NewReader(picture))
		for {
			if _, err := d.Token(); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatalf("%s is not well-formed: %v in %s", name, err, picture)
			}
		}
	}
}

// The exported SVG is well-formed, escapes its text, and uses no links or CSS features that some viewers lack.
func TestFile(t *testing.T) {
	s, trace := report(t, "hdds-17579")
	file := spacetime.Of(s.Components, trace, trace.Len(), 1, trace.Len(), nil).File("A < B & C", "https://viz.example.org/s/x?a=1&b=2")
	wellFormed(t, "file", file)
	for _, has := range []string{"A &lt; B &amp; C", "a=1&amp;b=2", ">client<", "22✕"} {
		if !strings.Contains(file, has) {
			t.Errorf("the file has no %q", has)
		}
	}
	for _, needs := range []string{"var(", "light-dark", "href", "url("} {
		if strings.Contains(file, needs) {
			t.Errorf("the file has %q, which not everything that draws knows", needs)
		}
	}
}
