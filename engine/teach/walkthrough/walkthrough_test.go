package walkthrough_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds17458"
)

// read reads a walkthrough of the chapters in a text.
func read(chapters string) (*walkthrough.Walkthrough, error) {
	s := *hdds17458.Scenario()
	s.Stories = fstest.MapFS{"walk.txt": {Data: []byte("# Walkthrough\n\n" + chapters)}}
	return walkthrough.Read(&s)
}

const asks = `## First

Before.

> preset report at 14

Above the question.

? What does {{om2}} answer?
- OK | The log implies it.
- It waits. = WAIT… | It would with the patch. | preset patched at 15
- CONTAINS_SNAPSHOT
- BUCKET_NOT_FOUND | It has its own.

> run to 15

After.

> show om2/answer/4

## Second

It is {{cell om1/answer/4}}.
{{claims 17458-10 17458-02}}

> run to 16
`

// The right answer to a question is what the model does. A wrong answer links to a run in which it is right,
// if there is one. The state beside the question includes no later events.
func TestQuestion(t *testing.T) {
	w, err := read(asks)
	if err != nil {
		t.Fatal(err)
	}
	if len(w.Chapters) != 2 || w.Chapters[0].Title != "First" || w.Chapters[1].Ask != nil {
		t.Fatalf("the chapters are %+v, want two: First, and one without a question", w.Chapters)
	}
	c := w.Chapters[0]
	if c.Before.Text != "Before.\n\nAbove the question." || c.Shown.Text != "After." {
		t.Errorf("beside the question stands %q, after it %q; want %q and %q",
			c.Before.Text, c.Shown.Text, "Before.\n\nAbove the question.", "After.")
	}
	if c.Before.Address.Step != 14 || len(c.Before.Address.Schedule) != 14 || c.Shown.Address.String() != "/s/hdds-17458?k=15&p=report" {
		t.Errorf("the states are %s and %s, want step 14 of 14 and /s/hdds-17458?k=15&p=report", c.Before.Address, c.Shown.Address)
	}
	var choices []string
	for _, o := range c.Ask.Choices {
		choices = append(choices, o.Text+" "+o.Where)
		if o.Right != (o.Text == "CONTAINS_SNAPSHOT") {
			t.Errorf("got the option %+v, want only CONTAINS_SNAPSHOT to be right", o)
		}
		if o.Where == "" && !o.Right {
			continue
		}
		if shown := answer(t, o.At.Setup, o.At.Schedule[:o.At.Step]); shown != o.Text && shown != "WAITING" {
			t.Errorf("the state of %s shows %s, want that answer or WAITING", o.Text, shown)
		}
	}
	const wantChoices = "OK with the setup skip-marker; It waits. in the preset patched; CONTAINS_SNAPSHOT ; BUCKET_NOT_FOUND "
	if got := strings.Join(choices, "; "); got != wantChoices {
		t.Errorf("the choices are %q, want %q", got, wantChoices)
	}
	if got := strings.Join(c.Ask.Cells, " "); got != "om2/answer/4" {
		t.Errorf("it asks about %s, want om2/answer/4", got)
	}
}

// answer is om2's answer to entry 4 after a schedule.
func answer(t *testing.T, u engine.Setup, schedule engine.Schedule) string {
	t.Helper()
	trace := engine.Replay(u.Machine(), schedule)
	c, ok := trace.View(trace.Len()).Cell("om2/answer/4")
	if !ok {
		t.Fatal("om2 has no answer to entry 4")
	}
	return c.Value
}

// Fill replaces each kind of mark with its text, and says why it cannot fill a wrong mark.
func TestMarks(t *testing.T) {
	w, err := read("## Only\n\nText.\n\n> preset patched at 15\n")
	if err != nil {
		t.Fatal(err)
	}
	p := w.Chapters[0].Shown
	for mark, want := range map[string]string{
		"om2": "om2", "cell om2/answer/4": "waiting", "step": "15", "event": "om2 starts entry 4 and waits for a flush",
		"next s2": "om2 starts to flush entries 1 to 3", "verdict agreement": "holds", "version om2": "wait for the flush", "issue": "HDDS-17458",
		"blocked r2": "om2 waits for 2 more flushes", "claim 17458-10": "claim 10",
		"figure 17458-21 within seconds": "within seconds",
	} {
		if m, err := p.Fill(mark); err != nil || m.Text != want {
			t.Errorf("{{%s}} is %q, %v; want %q", mark, m.Text, err, want)
		}
	}
	for mark, says := range map[string]string{
		"cell om9/x":                     "no cell",
		"reason agreement":               "has no reason",
		"blocked s2":                     "can happen",
		"blocked zz":                     "no event",
		"next zz":                        "no event",
		"verdict x":                      "no property",
		"version log":                    "no version",
		"claim 1":                        "no claim",
		"figure 17458-21 within minutes": "does not say",
		"figure 1 x":                     "does not say",
		"x":                              "no such mark",
		"":                               "no such mark",
	} {
		if m, err := p.Fill(mark); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("{{%s}} is %q, %v; want an error with %q", mark, m.Text, err, says)
		}
	}
}

// The error for a malformed walkthrough says where the mistake is and what is wrong.
func TestFaults(t *testing.T) {
	for _, c := range []struct{ from, to, says string }{
		{"## First", "First", "walk.txt:7: a chapter begins with its title"},
		{"## First\n", "## First\n{{chapter First}}\n", "walk.txt:4: write a name of small letters"},
		{"Above the question.", "{{chapter first}}", "walk.txt:9: write this line right below the title"},
		{"preset report", "preset reprot", "walk.txt:7: preset reprot at 14: hdds-17458 has no preset \"reprot\": viz list hdds-17458 prints them"},
		{"> preset report at 14\n\nAbove", "? What?\n\n> preset report at 14\n\nAbove", "walk.txt:9: write a command above the question"},
		{"> show om2/answer/4", "> blocked om2", "walk.txt:11: after a question"},
		{"After.\n", "? And?\n", "walk.txt:19: a chapter asks one question"},
		{"> show om2/answer/4", "> show om2/applied om2/nothing", `no cell "om2/nothing" in this setup: write one such as om2/`},
		{"{{cell om1/answer/4}}", "{{cell om1/answer/9}}", `walk.txt:25: {{cell om1/answer/9}} cannot be filled in: there is no cell "om1/answer/9": write one such as om1/answer/4`},
		{"does {{om2}} answer", "does {{om9}} answer", "walk.txt:11: {{om9}} cannot be filled in: there is no such mark"},
		{"implies it.", "implies {{blocked zz}}.", "walk.txt:12: {{blocked zz}} cannot be filled in"},
		{"- CONTAINS_SNAPSHOT\n", "", `walk.txt:11: no answer is right: the model says "CONTAINS_SNAPSHOT", so write "- CONTAINS_SNAPSHOT"`},
		{"BUCKET_NOT_FOUND", "CONTAINS…", `2 answers are right`},
		{" | The log implies it.", "", `the answer "OK" is wrong, because the model says "CONTAINS_SNAPSHOT": write behind it why`},
		{"patched at 15", "patched at 21", `"WAIT…" is not the outcome of "preset patched at 21": that is "OK"`},
		{"- OK", "- A | B.\n- OK", "the question has 5 answers: write 2 to 4"},
		{"17458-02", "17458-99", `walk.txt:26: hdds-17458 has no claim "17458-99"`},
		{"> run to 15", "> run to 3", "the run stands at step 14"},
	} {
		_, err := read(strings.Replace(asks, c.from, c.to, 1))
		if err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%q for %q: want an error with %q, got %v", c.to, c.from, c.says, err)
		}
	}
	if s := (engine.Scenario{}); walkthrough.Has(&s) {
		t.Error("a scenario without stories has a walkthrough")
	}
}

// Open returns a table of contents that agrees with the chapters that Read plays.
func TestOpen(t *testing.T) {
	s := hdds17458.Scenario()
	whole, err := walkthrough.Read(s)
	if err != nil {
		t.Fatal(err)
	}
	want := walkthrough.Contents{Title: whole.Title, Place: 1, Topic: "deterministic state machines"}
	for _, c := range whole.Chapters {
		want.Chapters = append(want.Chapters, c.Title)
		want.Abouts = append(want.Abouts, c.About)
		switch {
		case c.Asks():
			want.Questions++
			want.Minutes = append(want.Minutes, 4)
		case c.Move != nil:
			want.Minutes = append(want.Minutes, 2)
		default:
			want.Minutes = append(want.Minutes, 1)
		}
	}
	got, err := walkthrough.Open(s)
	if err != nil {
		t.Fatalf("Open failed: %v", err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("contents mismatch (-want +got):\n%s", diff)
	}
	if want.Questions == 0 {
		t.Error("the walkthrough has no question, want at least one to count")
	}
}

// A {{chapter}} line below the title gives a chapter its name and attributes. Without that line, the name
// comes from the title.
func TestAbout(t *testing.T) {
	w, err := read("## It is back\n{{chapter back short was 10 old 11}}\n\nText.\n\n> preset report at 3\n\n## om2 saves, then?\n\nText.\n\n> run to 4\n")
	if err != nil {
		t.Fatal(err)
	}
	want := []walkthrough.About{{Name: "back", Was: []int{10, 11}, WasNamed: []string{"old"}}, {Name: "om2-saves-then"}}
	if diff := cmp.Diff(want, []walkthrough.About{w.Chapters[0].About, w.Chapters[1].About}); diff != "" {
		t.Error(diff)
	}
	if w.Chapters[0].Shown.Text != "Text." {
		t.Errorf("its text is %q, want %q", w.Chapters[0].Shown.Text, "Text.")
	}
	for about, want := range map[string]string{
		"{{chapter Back}}":        "write a name of small letters",
		"{{chapter back long}}":   `a chapter cannot be "long"`,
		"{{chapter back was 0}}":  `"0" is no number or name of a chapter`,
		"{{chapter back was 12}}": "chapter first was number 12, too",
		"{{chapter first}}":       "chapter 1 has the name first, too",
	} {
		_, err := read("## A\n{{chapter first was 12}}\n\nText.\n\n> preset report at 3\n\n## B\n" + about + "\n\nText.\n\n> run to 4\n")
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "walk.txt:") {
			t.Errorf("%s: the error is %v, want %q with its line", about, err, want)
		}
	}
}

// An old chapter number leads to the chapter that took it over, or else to the nearest one. If no chapter took
// over a number, numbers are positions.
func TestFind(t *testing.T) {
	moved := []walkthrough.About{
		{Name: "a", Was: []int{10, 11}},
		{Name: "b", Was: []int{1}},
		{Name: "c", WasNamed: []string{"old", "d"}},
		{Name: "d", Was: []int{5}},
	}
	plain := []walkthrough.About{{Name: "a"}, {Name: "b"}}
	for _, c := range []struct {
		all   []walkthrough.About
		at    address.Chapter
		name  string
		exact bool
	}{
		{all: moved, at: address.Chapter{N: 10}, name: "a", exact: true},
		{all: moved, at: address.Chapter{N: 11}, name: "a", exact: true},
		{all: moved, at: address.Chapter{N: 1}, name: "b", exact: true},
		{all: moved, at: address.Chapter{N: 4}, name: "d", exact: false},
		{all: moved, at: address.Chapter{N: 99}, name: "a", exact: false},
		{all: moved, at: address.Chapter{Name: "c"}, name: "c", exact: true},
		{all: moved, at: address.Chapter{Name: "old"}, name: "c", exact: true},
		{all: moved, at: address.Chapter{Name: "d"}, name: "d", exact: true},
		{all: moved, at: address.Chapter{Lecture: address.ShortVersion}, name: "a", exact: true},
		{all: plain, at: address.Chapter{N: 2}, name: "b", exact: true},
		{all: plain, at: address.Chapter{N: 3}, name: "b", exact: false},
	} {
		if i, exact := walkthrough.Find(c.all, c.at); c.all[i].Name != c.name || exact != c.exact {
			t.Errorf("%+v leads to %s, exactly: %v; want %s, %v", c.at, c.all[i].Name, exact, c.name, c.exact)
		}
	}
	if i, exact := walkthrough.Find(moved, address.Chapter{Name: "x"}); i != -1 || exact {
		t.Errorf("an unknown name leads to chapter %d, exactly: %v; want -1, false", i, exact)
	}
}
