package export_test

import (
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/engine/export/runjson"
)

// readable are the formats that come back.
var readable = []string{"text", "markdown", "jira", "json", "itf"}

func TestSavedPageOpensAgain(t *testing.T) {
	a := at(t, "hdds-17458", "v=om1.wait.crash.on&e=a1.cx2.a1&k=1")
	for _, page := range []string{
		file(t, "html", a).Content,
		"<!doctype html><span>link:  " + html.EscapeString(a.String()) + "</span>", // 0.10, without a host
	} {
		if f, err := export.Read(shared(), nil, page); err != nil || f.At.Setup != a.Setup || !slices.Equal(f.At.Schedule, a.Schedule) {
			t.Errorf("the page does not come back as %s: %v", a, err)
		}
	}
	if _, err := export.Read(shared(), a.Scenario, "<!DOCTYPE html><p>a1"); err == nil || !strings.Contains(err.Error(), "browser") {
		t.Errorf("another page is refused with %v", err)
	}
}

// An exported run is read back as the same run with the same digest, and opens at its start.
func TestRoundTrip(t *testing.T) {
	eachReport(t, func(t *testing.T, a address.Address, trace engine.Trace) {
		for _, query := range []string{"p=report", "p=report&k=3&w=patched"} {
			a := at(t, a.Scenario.ID, query)
			for _, format := range readable {
				f, err := export.Read(shared(), nil, file(t, format, a).Content)
				if err != nil {
					t.Errorf("reading the %s export of %s failed: %v", format, a, err)
					continue
				}
				got := engine.Replay(f.At.Setup.Machine(), f.At.Schedule)
				d := got.View(got.Len()).Digest()
				if want := trace.View(trace.Len()).Digest(); d != want {
					t.Errorf("%s of %s comes back with the digest %s, want %s", format, a, d, want)
				}
				if f.At.Setup != a.Setup {
					t.Errorf("%s comes back as %s, want the setup of %s", format, f.At, a)
				}
				if f.At.Second != a.Second {
					t.Errorf("%s comes back as %s, want the second setup of %s", format, f.At, a)
				}
				if !slices.Equal(f.At.Schedule, a.Schedule) {
					t.Errorf("%s of %s comes back with the schedule %v, want %v", format, a, f.At.Schedule, a.Schedule)
				}
				if notice := f.Otherwise.String(); notice != "" {
					t.Errorf("%s of %s comes back with the notice %q, want none", format, a, notice)
				}
				if step := f.Start().Step; step != 0 {
					t.Errorf("%s of %s opens at step %d, want 0", format, a, step)
				}
				if !f.Whole {
					t.Errorf("%s of %s comes back with Whole = false, want true", format, a)
				}
			}
		}
	})
}

// If a run is too long for a GitHub or Jira comment, the export says so, and says how many steps would
// fit.
func TestTooLong(t *testing.T) {
	long := at(t, "hdds-17458", "e="+strings.Repeat("a1.s1.f1.e1.", 250)+"a1")
	for format, most := range map[string]int{"markdown": 65_536, "jira": 32_767} {
		text := file(t, format, long).Content
		advice := regexp.MustCompile(`it has \d+ characters, and the limit is (\d+)\. ` +
			`Attach it as a file, or leave out the steps after step (\d+)\.`)
		found := advice.FindStringSubmatch(text)
		if found == nil || found[1] != strconv.Itoa(most) {
			t.Errorf("%s of %d bytes begins with %.700q, want advice about the limit of %d", format, len(text), text, most)
			continue
		}
		steps, _ := strconv.Atoi(found[2])
		short := file(t, format, long.AtStep(steps).Truncated()).Content
		if n := utf8.RuneCountInString(short); n > most {
			t.Errorf("%s of the %d steps that should fit has %d characters, want at most %d", format, steps, n, most)
		}
		if strings.Contains(short, "too long") {
			t.Errorf("%s of the %d steps that should fit still says that it is too long", format, steps)
		}
		if least := most * 3 / 4; len(short) < least {
			t.Errorf("%s of the %d steps that should fit has %d bytes, want at least %d", format, steps, len(short), least)
		}
		if f, err := export.Read(shared(), nil, text); err != nil || len(f.At.Schedule) != len(long.Schedule) {
			t.Errorf("%s comes back with %d events, %v, want %d events", format, len(f.At.Schedule), err, len(long.Schedule))
		}
	}
}

// Read accepts a run inside a code block, or after a comment. Errors still give the line in the pasted
// text.
func TestFenced(t *testing.T) {
	a := at(t, "hdds-17458", "e=a1.s1.f1")
	for _, format := range []string{"text", "json"} {
		text := file(t, format, a).Content
		for _, around := range []string{"```json\nRUN```\n", "// saved on Monday\nRUN", "{code}\nRUN{code}\n"} {
			f, err := export.Read(shared(), nil, strings.Replace(around, "RUN", text, 1))
			if err != nil {
				t.Errorf("reading %s in %q failed: %v", format, around, err)
				continue
			}
			if !slices.Equal(f.At.Schedule, a.Schedule) {
				t.Errorf("%s in %q has the schedule %v, want %v", format, around, f.At.Schedule, a.Schedule)
			}
			if f.Otherwise.Step > 0 {
				t.Errorf("%s in %q has the notice %q, want none", format, around, f.Otherwise)
			}
		}
	}
	json := strings.Replace(file(t, "json", a).Content, `"digest"`, `digest`, 1)
	const want = "line 10: this is no JSON"
	if _, err := export.Read(shared(), nil, "```\n"+json); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("bad JSON in a code block gives the error %v, want %q", err, want)
	}
}

// Read accepts the output of viz step --json.
func TestReadsSteps(t *testing.T) {
	a := at(t, "hdds-16810", "p=report")
	line, err := runjson.Line(runjson.New(a, analysis.Analyze(nil, a), a.String()))
	if err != nil {
		t.Fatal(err)
	}
	f, err := export.Read(shared(), nil, line)
	if err != nil {
		t.Fatalf("Read failed: %v", err)
	}
	if !slices.Equal(f.At.Schedule, a.Schedule) {
		t.Errorf("Read has the schedule %v, want %v", f.At.Schedule, a.Schedule)
	}
	if f.Otherwise.Step > 0 {
		t.Errorf("Read has the notice %q, want none", f.Otherwise)
	}
}

// For a malformed file, Read returns no run, and an error that says what is wrong and in which line or
// field.
func TestMalformed(t *testing.T) {
	text := file(t, "text", at(t, "hdds-17458", "e=a1.s1.f1")).Content
	json := file(t, "json", at(t, "hdds-17458", "e=a1.s1.f1")).Content
	itf := file(t, "itf", at(t, "hdds-17458", "e=a1.s1.f1")).Content
	for _, c := range []struct{ text, old, new, says string }{
		{text, "scenario: hdds-17458", "scenario: hdds-1", `line 3, scenario: there is no report "hdds-1"`},
		{text, "revision: 3", "revision: one", `line 4, revision: it is a number from 1 on, not "one"`},
		{text, "setup: shipped", "setup: fixed", `line 5, setup: hdds-17458 has no setup "fixed"`},
		{text, "2  s1", "2  zz", `line 15, step 2: hdds-17458 has no event "zz"`},
		{text, "2  s1", "3  s1", `line 15: this is step 3, but step 2 comes next`},
		{text, "2  s1", "s1", `line 15: "s1  om1 starts to flush entry 1" is no step`},
		{json, `"schedule":[`, `"schedule":["zz",`, `line 8, schedule, event 1: hdds-17458 has no event "zz"`},
		{json, `"schedule":[`, `"schedule":[7,`, "line 8, schedule: it must be a text, not number"},
		{json, `"om1":"shipped"`, `"om1":"fixed"`, `line 4, setup: om1 has no choice "fixed"`},
		{json, `"digest"`, `digest`, "line 9: this is no JSON"},
		{itf, `"scenario":"hdds-17458"`, `"source":"bank.tla"`, "the field scenario is missing: give a run that Interleave has saved"},
		{itf, `"om2":{"#map"`, `"om2":{"#set"`, `state 0, "om2": it must be a function`},
		{"a1 s1\nf1 zz # why", "", "", `line 2, event 4: hdds-17458 has no event "zz"`},
		{" \n", "", "", "it is empty"},
		{strings.Repeat("a1 ", 200_001), "", "", "the run has 200001 events"},
		{strings.Repeat("#", export.MaxRead+1), "", "", "the limit is 8388608"},
	} {
		violated := strings.Replace(c.text, c.old, c.new, 1)
		f, err := export.Read(shared(), engine.Find(shared(), "hdds-17458"), violated)
		if err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("with %q the error is %v, want %q", c.new, err, c.says)
		}
		if f.At.Schedule != nil {
			t.Errorf("with the error %q, Read returns %d events, want no schedule", c.says, len(f.At.Schedule))
		}
	}
	if _, err := export.Read(shared(), nil, "a1 s1"); err == nil || !strings.Contains(err.Error(), "does not name its report") {
		t.Errorf("a list without a scenario gives the error %v, want %q", err, "does not name its report")
	}
}

// If a saved run replays differently in today's model, it opens at the last step that still matches, and
// says why.
func TestOtherRevision(t *testing.T) {
	a := at(t, "hdds-17458", "e=a1.s1.f1.e1.a1")
	for _, c := range []struct {
		format string
		edits  []string // what stood in the file of the other revision: old, new, …
		step   int
		says   string
	}{
		{"text", []string{"revision: 3", "revision: 9", "4  e1", "4  zz9"}, 3, "made with revision 9 of the model. Its step 4 is unknown"},
		{"text", []string{"revision: 3", "revision: 9", "3  f1", "3  f2"}, 2, "Its step 3 happened when the file was made"},
		{"text", []string{"5  a1  om1", "5  a1  \n  did not happen: om1"}, 4, "Its step 5 did not happen when the file was made"},
		{"text", []string{"digest: ", "digest: x"}, 4, "Its step 5 leads to another state"},
		{"itf", []string{`["flushed","1"]`, `["flushed","7"]`}, 2, "Its step 3 leads to another state"},
	} {
		f, err := export.Read(shared(), nil, strings.NewReplacer(c.edits...).Replace(file(t, c.format, a).Content))
		if err != nil {
			t.Errorf("reading the file with the edits %q failed: %v", c.edits, err)
			continue
		}
		if got := f.Start().Step; got != c.step {
			t.Errorf("the file with the edits %q opens at step %d, want %d", c.edits, got, c.step)
		}
		if got := f.Otherwise.String(); !strings.Contains(got, c.says) {
			t.Errorf("the file with the edits %q has the notice %q, want it to contain %q", c.edits, got, c.says)
		}
		if _, _, notes := address.Strip(f.Otherwise.Part()); !slices.Equal(notes, []string{f.Otherwise.String()}) {
			t.Errorf("%s has the page say %q, not %q", f.Otherwise.Part(), notes, f.Otherwise)
		}
	}
}

// For any input, Read returns either a run whose address parses or a one-line error.
func FuzzRead(f *testing.F) {
	for _, format := range readable {
		f.Add(file(f, format, at(f, "hdds-17458", "e=a1.s1.f1.f1&w=patched")).Content)
	}
	f.Add("1. a1\n2) swap:om1 # and\n3 f1")
	f.Add("a1,s1.f1")
	f.Fuzz(func(t *testing.T, text string) {
		found, err := export.Read(shared(), shared()[0], text)
		if err != nil {
			if strings.Contains(err.Error(), "\n") || found.At.Schedule != nil {
				t.Errorf("%q gives the error %q and the schedule %v, want one line and no schedule", text, err, found.At.Schedule)
			}
			return
		}
		start := found.Start()
		path, query, _ := strings.Cut(start.String(), "?")
		if again, err := address.Parse(shared(), path, query); err != nil || again.String() != start.String() {
			t.Errorf("%q opens at %s, which is read as %s, %v, want the same address", text, start, again, err)
		}
	})
}

// TestSavedPageNoticesAnotherState gives a page the digest of another step, as if the model had changed.
func TestSavedPageNoticesAnotherState(t *testing.T) {
	a := at(t, "hdds-17458", "e=a1.a1.a2&k=2")
	trace := engine.Replay(a.Setup.Machine(), a.Schedule)
	for digestOf, want := range map[int]string{2: "", 1: "state"} {
		link := a.Stamped(a.DigestOf(trace.View(digestOf))).String()
		f, err := export.Read(shared(), nil, "<!doctype html><span>link: "+html.EscapeString(link)+"</span>")
		if err != nil {
			t.Errorf("reading a page with the link %s failed: %v", link, err)
			continue
		}
		if f.Otherwise.What != want {
			t.Errorf("%s comes back with the difference %q, want %q", link, f.Otherwise.What, want)
		}
		if want != "" && f.Otherwise.Step != a.Step {
			t.Errorf("%s comes back with a difference at step %d, want %d", link, f.Otherwise.Step, a.Step)
		}
	}
}

func TestTwoSavedRunsAreRefused(t *testing.T) {
	first, second := at(t, "hdds-17458", "p=report"), at(t, "hdds-17458", "p=patched")
	for _, one := range readable {
		for _, other := range readable {
			text := file(t, one, first).Content + file(t, other, second).Content
			if found, err := export.Read(shared(), nil, text); err == nil {
				t.Errorf("%s and then %s open as %s, want a refusal", one, other, found.At)
			}
		}
	}
}
