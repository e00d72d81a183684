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
	"interleave/engine/runjson"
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

// TestRoundTrip: what left comes back as the same run, under the same digest, and opens at
// its start.
func TestRoundTrip(t *testing.T) {
	eachReport(t, func(t *testing.T, a address.Address, trace engine.Trace) {
		for _, query := range []string{"p=report", "p=report&k=3&w=patched"} {
			a := at(t, a.Scenario.ID, query)
			for _, format := range readable {
				f, err := export.Read(shared(), nil, file(t, format, a).Content)
				if err != nil {
					t.Errorf("%s: %v", format, err)
					continue
				}
				got := engine.Replay(f.At.Setup.Machine(), f.At.Schedule)
				if d, want := got.View(got.Len()).Digest(), trace.View(trace.Len()).Digest(); d != want || f.At.Setup != a.Setup || f.At.Second != a.Second || !slices.Equal(f.At.Schedule, a.Schedule) {
					t.Errorf("%s comes back as %s with the digest %s, not %s with %s", format, f.At, d, a, want)
				}
				if f.Otherwise.String() != "" || f.Start().Step != 0 || !f.Whole {
					t.Errorf("%s opens at %s: %s", format, f.Start(), f.Otherwise)
				}
			}
		}
	})
}

// TestTooLong: a run that no comment takes says so, and how many of its steps fit.
func TestTooLong(t *testing.T) {
	long := at(t, "hdds-17458", "e="+strings.Repeat("a1.s1.f1.e1.", 250)+"a1")
	for format, most := range map[string]int{"markdown": 65_536, "jira": 32_767} {
		text := file(t, format, long).Content
		found := regexp.MustCompile(`it has \d+ characters, and the limit is (\d+)\. Attach it as a file, or leave out the steps after step (\d+)\.`).FindStringSubmatch(text)
		if found == nil || found[1] != strconv.Itoa(most) {
			t.Errorf("%s of %d characters begins with %.700s", format, len(text), text)
			continue
		}
		steps, _ := strconv.Atoi(found[2])
		if short := file(t, format, long.At(steps).Dropped()).Content; utf8.RuneCountInString(short) > most || strings.Contains(short, "too long") || len(short) < most*3/4 {
			t.Errorf("%s of %d steps has %d characters", format, steps, utf8.RuneCountInString(short))
		}
		if f, err := export.Read(shared(), nil, text); err != nil || len(f.At.Schedule) != len(long.Schedule) {
			t.Errorf("%s comes back with %d events, %v", format, len(f.At.Schedule), err)
		}
	}
}

// TestFenced: a run is read from a block of code, and behind a comment. Errors keep their line.
func TestFenced(t *testing.T) {
	a := at(t, "hdds-17458", "e=a1.s1.f1")
	for _, format := range []string{"text", "json"} {
		text := file(t, format, a).Content
		for _, around := range []string{"```json\nRUN```\n", "// saved on Monday\nRUN", "{code}\nRUN{code}\n"} {
			f, err := export.Read(shared(), nil, strings.Replace(around, "RUN", text, 1))
			if err != nil || !slices.Equal(f.At.Schedule, a.Schedule) || f.Otherwise.Step > 0 {
				t.Errorf("%s in %q is %s, %v", format, around, f.At, err)
			}
		}
	}
	json := strings.Replace(file(t, "json", a).Content, `"digest"`, `digest`, 1)
	if _, err := export.Read(shared(), nil, "```\n"+json); err == nil || !strings.Contains(err.Error(), "line 9: this is no JSON") {
		t.Errorf("a fault in a block of code says %v", err)
	}
}

// TestReadsSteps: what viz step --json prints is read too.
func TestReadsSteps(t *testing.T) {
	a := at(t, "hdds-16810", "p=report")
	line, err := runjson.Line(runjson.New(a, analysis.Replay(a), a.String()))
	if err != nil {
		t.Fatal(err)
	}
	if f, err := export.Read(shared(), nil, line); err != nil || !slices.Equal(f.At.Schedule, a.Schedule) || f.Otherwise.Step > 0 {
		t.Errorf("it is read as %+v, %v", f, err)
	}
}

// TestMalformed: what cannot be read is named by line and field, and there is no run.
func TestMalformed(t *testing.T) {
	text := file(t, "text", at(t, "hdds-17458", "e=a1.s1.f1")).Content
	json := file(t, "json", at(t, "hdds-17458", "e=a1.s1.f1")).Content
	itf := file(t, "itf", at(t, "hdds-17458", "e=a1.s1.f1")).Content
	for _, c := range []struct{ text, old, new, says string }{
		{text, "scenario: hdds-17458", "scenario: hdds-1", `line 3, scenario: there is no report "hdds-1"`},
		{text, "revision: 3", "revision: one", `line 4, revision: it is a number from 1 on, not "one"`},
		{text, "setup: shipped", "setup: fixed", `line 5, setup: hdds-17458 has no setup "fixed"`},
		{text, "2  s1", "2  zz", `line 14, step 2: hdds-17458 has no event "zz"`},
		{text, "2  s1", "3  s1", `line 14: this is step 3, but step 2 comes next`},
		{text, "2  s1", "s1", `line 14: "s1  om1 starts to flush entry 1" is no step`},
		{json, `"schedule":[`, `"schedule":["zz",`, `line 7, schedule, event 1: hdds-17458 has no event "zz"`},
		{json, `"schedule":[`, `"schedule":[7,`, "line 7, schedule: it must be a text, not number"},
		{json, `"om1":"shipped"`, `"om1":"fixed"`, `line 4, setup: om1 has no choice "fixed"`},
		{json, `"digest"`, `digest`, "line 8: this is no JSON"},
		{itf, `"scenario":"hdds-17458"`, `"source":"bank.tla"`, "the field scenario is missing: give a run that Interleave has saved"},
		{itf, `"om2":{"#map"`, `"om2":{"#set"`, `state 0, "om2": it must be a function`},
		{"a1 s1\nf1 zz # why", "", "", `line 2, event 4: hdds-17458 has no event "zz"`},
		{" \n", "", "", "it is empty"},
		{strings.Repeat("a1 ", 200_001), "", "", "the run has 200001 events"},
		{strings.Repeat("#", export.MaxRead+1), "", "", "the limit is 8388608"},
	} {
		broken := strings.Replace(c.text, c.old, c.new, 1)
		f, err := export.Read(shared(), engine.Find(shared(), "hdds-17458"), broken)
		if err == nil || !strings.Contains(err.Error(), c.says) || f.At.Schedule != nil {
			t.Errorf("with %q it says %v, not %s; run %v", c.new, err, c.says, f.At.Schedule)
		}
	}
	if _, err := export.Read(shared(), nil, "a1 s1"); err == nil || !strings.Contains(err.Error(), "does not name its report") {
		t.Errorf("a list without a scenario says %v", err)
	}
}

// TestOtherRevision: a run that does not go as it did opens at the last step that does,
// and says why.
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
		if err != nil || f.Start().Step != c.step || !strings.Contains(f.Otherwise.String(), c.says) {
			t.Errorf("%q opens at %s and says %q, %v; want step %d and %q", c.edits, f.Start(), f.Otherwise, err, c.step, c.says)
		}
		if _, _, notes := address.Strip(f.Otherwise.Part()); !slices.Equal(notes, []string{f.Otherwise.String()}) {
			t.Errorf("%s has the page say %q, not %q", f.Otherwise.Part(), notes, f.Otherwise)
		}
	}
}

// FuzzRead: whatever is read, it is a run with an address that can be read, or an error of
// one line, and nothing between.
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
				t.Errorf("%q: %v, with the schedule %v", text, err, found.At.Schedule)
			}
			return
		}
		start := found.Start()
		path, query, _ := strings.Cut(start.String(), "?")
		if again, err := address.Parse(shared(), path, query); err != nil || again.String() != start.String() {
			t.Errorf("%q opens at %s, which is read as %s, %v", text, start, again, err)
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
		if err != nil || f.Otherwise.What != want || want != "" && f.Otherwise.Step != a.Step {
			t.Errorf("%s comes back with %+v and %v, want the difference %q", link, f.Otherwise, err, want)
		}
	}
}
