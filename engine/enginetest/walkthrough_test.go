package enginetest_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine/enginetest"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds17458"
)

// sound is a chapter without a fault.
const sound = `## om1 has saved nothing

om1 has done three requests. {{om1}} keeps a [[delete marker]].
{{claims 17458-10}}

> preset report at 3

> show om1/applied

? What does {{om1}} answer?
- OK | It would after {{event}}.
- CONTAINS_SNAPSHOT

> run a1

It answers CONTAINS_SNAPSHOT.

> show om1/answer/4

> run at 4

> show om1/check/answer log/4

`

// TestWalkthroughFaults checks that each kind of fault is found, with its line.
func TestWalkthroughFaults(t *testing.T) {
	for _, c := range []struct{ from, to, says string }{
		{"", "", ""},
		{"has done three", "has done 3", ""},
		{"three requests", "three of four requests", ""}, // the log in the diagram has four
		{"three requests", "nine requests", `walk.txt:5: the text has "nine", but the stage does not`},
		{"three requests.", "three requests" + strings.Repeat(" and then some more", 20) + ".", ""},
		{"> show om1/applied\n\n", "", ""},
		{"? What", "! Apply entry 4.\n\n? What", ""},
		{"? What", "! Apply entry 77.\n\n? What", `walk.txt:12: the text has "77"`},
		{"three requests", "{{at om1/applied: 56 requests}}", `the text has "56"`},
		{"three requests", "55 requests", `walk.txt:5: the text has "55", but the stage`},
		{"three requests", "three requests twice, one after the other", ""},
		{"three requests", "two-phase requests of HDDS-17458", ""},
		{"three requests", "requests, as in {{prose Kafka 0.10 with 77 brokers}}", ""},
		{"om1 has done", "om9 has done", `walk.txt:5: the text names "om9", which is not on the stage`},
		{"## om1 has saved nothing", "## om1 answers NO_WAY", `walk.txt:3: the title has "NO_WAY", but the stage does not`},
		{"answers CONTAINS_SNAPSHOT", "answers BUCKET_NOT_FOUND", `walk.txt:18: the text has "BUCKET_NOT_FOUND"`},
		{"What does {{om1}} answer?", "What does {{om1}} answer to entry 7?", `walk.txt:12: the text has "7"`},
		{"{{om1}} keeps a", "{{cell om1/snapshot-info-cache/s9}} is a", `there is no cell "om1/snapshot-info-cache/s9"`},
		{"{{om1}} keeps", "{{verdict nothing}} keeps", `walk.txt:5: {{verdict nothing}} cannot be filled in: there is no property "nothing"`},
		{"{{om1}} keeps", "{{value}} keeps", "walk.txt:5: {{value}} cannot be filled in: there is no such mark"},
		{"{{om1}} keeps", "{{cell\nom1/applied}} keeps", "walk.txt:5: close this on the same line: \"{{cell\""},
		{"[[delete marker]]", "[[wonder]]", "the glossary has no [[wonder]]"},
		{"om1 has done", "<b>om1</b> has done", "no HTML"},
		{"It would after {{event}}.", "It would after 8 flushes.", `walk.txt:13: the text has "8"`},
		{"It would after {{event}}.", "The log implies OK.", ""},
		{"It would after {{event}}.", "?", "walk.txt:13: write behind the answer \"OK\" why it is wrong"},
		{"- OK |", "- {{cell om1/applied}} |", "only components may stand there"},
		{"It answers CONTAINS_SNAPSHOT.\n\n", "", "walk.txt:3: a text is missing: write below the command that follows the question"},
	} {
		chapter := strings.Replace(sound, c.from, c.to, 1)
		got := strings.Join(faults(t, true, chapter), "\n")
		if !strings.Contains(got, c.says) || c.says == "" && got != "" {
			t.Errorf("%q for %q: want a fault with %q, got:\n%s", c.to, c.from, c.says, got)
		}
	}
}

// TestWalkthroughSize checks what a whole walkthrough needs, and that a draft may be short.
func TestWalkthroughSize(t *testing.T) {
	wrong := "- OK | It would after {{event}}.\n"
	right := "- CONTAINS_SNAPSHOT\n"
	other := strings.Replace(sound, wrong+right, right+wrong, 1) // the right answer comes first
	plain := "## Another title\n\nom1 has done nothing.\n{{claims 17458-10}}\n\n> preset report at 0\n\n> show om1/applied\n\n"
	rename := func(chapter, title string) string {
		_, rest, _ := strings.Cut(chapter, "\n")
		return "## " + title + "\n" + rest
	}
	described := func(chapter, about string) string {
		return strings.Replace(chapter, "\n", "\n{{chapter "+about+"}}\n", 1)
	}
	whole := []string{sound, rename(other, "B"), rename(plain, "C"), rename(plain, "D"), described(rename(plain, "E"), "e summary")}
	if got := faults(t, false, whole...); got != nil {
		t.Errorf("a whole walkthrough has the faults\n%s", strings.Join(got, "\n"))
	}
	whole[4] = strings.Replace(whole[4], "{{claims 17458-10}}\n", "", 1)
	if got := strings.Join(faults(t, false, whole...), "\n"); !strings.Contains(got, "4 of 5 chapters show claims") {
		t.Errorf("want a fault about the chapter without claims, got\n%s", got)
	}
	few := strings.Join(faults(t, false, sound, plain, rename(plain, "C")), "\n")
	for _, says := range []string{"the main part has 3 chapters: write at least 5", "it has 1 question: write at least 2"} {
		if !strings.Contains(few, says) {
			t.Errorf("want a fault with %q, got:\n%s", says, few)
		}
	}
	if strings.Contains(few, "position") {
		t.Errorf("one question is asked to vary its position:\n%s", few)
	}
	if got := strings.Join(faults(t, false, sound, rename(sound, "B")), "\n"); !strings.Contains(got, "2 of 2 right answers have position 2") {
		t.Errorf("want a fault about the positions of the answers, got\n%s", got)
	}
}

// TestWalkthroughOrder checks that a summary ends the main part, and that chapters for maintainers
// follow it.
func TestWalkthroughOrder(t *testing.T) {
	chapter := func(name, about string) string {
		title := "## " + strings.ToUpper(name)
		return title + "\n{{chapter " + name + about + "}}\n\nom1 has done nothing.\n\n> preset report at 0\n\n> show om1/applied\n\n"
	}
	for _, c := range []struct{ b, d, e, says string }{
		{"", " summary", " maintainers", ""},
		{"", "", "", ""},
		{"", "", " maintainers", `the main part ends with a summary: write {{chapter d summary}}`},
		{" summary", " summary", " maintainers", `walk.txt:13: only the last chapter of the main part is a summary`},
		{" maintainers", " summary", "", `walk.txt:13: a chapter for maintainers comes after the summary: move "B"`},
	} {
		got := strings.Join(faults(t, false, chapter("a", ""), chapter("b", c.b), chapter("c", ""), chapter("d", c.d), chapter("e", c.e)), "\n")
		if c.says == "" == (strings.Contains(got, "summary")) || !strings.Contains(got, c.says) {
			t.Errorf("%+v: the faults are\n%s\nwant %q, or nothing about the summary if that is empty", c, got, c.says)
		}
	}
}

// faults are those of a walkthrough with some chapters.
func faults(t *testing.T, draft bool, chapters ...string) []string {
	t.Helper()
	s := *hdds17458.Scenario()
	s.Draft = draft
	s.Stories = fstest.MapFS{"walk.txt": {Data: []byte("# Walkthrough\n\n" + strings.Join(chapters, ""))}}
	w, err := walkthrough.Read(&s)
	if err != nil {
		return strings.Split(err.Error(), "\n")
	}
	return enginetest.WalkthroughFaults(&s, w)
}
