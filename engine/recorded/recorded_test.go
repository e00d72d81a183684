package recorded_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

func file(t testing.TB, name string) recorded.File {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return recorded.File{Name: name, Content: content}
}

func opened(t testing.TB, names ...string) *engine.Scenario {
	t.Helper()
	var files []recorded.File
	for _, name := range names {
		files = append(files, file(t, name))
	}
	s, err := recorded.Open(files)
	if err != nil {
		t.Fatalf("opening %s failed: %v", names, err)
	}
	return s
}

// replayed is the whole run in the default setup.
func replayed(s *engine.Scenario) engine.Trace {
	return engine.Replay(s.Default().Machine(), s.Run)
}

func TestHeadlines(t *testing.T) {
	for name, want := range map[string]string{
		"commit-shipped.out":      "Invariant Agreement is violated in step 7.",
		"commit-shipped.dump.out": "Invariant Agreement is violated in step 7.",
		"commit-shipped.tool":     "Invariant Agreement is violated in step 7.",
		"commit-shipped.diff":     "Invariant Agreement is violated in step 7.",
		"commit-shipped.json":     "The run ends in step 7. The file does not say which property is violated.",
		"commit-dead.out":         "Deadlock: nothing more can happen after step 1.",
		"commit-patched.out":      "After step 5 nothing has to happen any more. That violates Ends.",
		"counter-racy.out":        "Invariant Sum is violated in step 12.",
		"token.out":               "Steps 5 to 10 repeat forever. That violates AllDone.",
		"token.json":              "Steps 5 to 10 repeat forever. The file does not say which property is violated.",
		"quint-commit.itf.json":   "The run ends in step 7. The file does not say which property is violated.",
	} {
		if got := opened(t, name).Title; got != want {
			t.Errorf("%s: %s\nwant %s", name, got, want)
		}
	}
	twice := file(t, "commit-shipped.out").Content
	twice = append(slices.Clone(twice), twice...)
	if s, err := recorded.Open([]recorded.File{{Content: twice}}); err != nil || len(traceinfo.Of(s).Traces) != 2 {
		t.Errorf("a file with two runs gives %+v and the error %v, want 2 traces", s, err)
	}
	otherModel := recorded.File{Content: []byte(strings.Repeat("{\"id\": \"a\"}\n", 7))}
	_, err := recorded.Open([]recorded.File{file(t, "commit-shipped.out"), otherModel})
	if want := "different runs"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("a run beside a run of another model gives the error %v, want one with %q", err, want)
	}
	got := opened(t, "commit-shipped.json", "commit-shipped.out").Title
	if want := "Invariant Agreement is violated in step 7."; got != want {
		t.Errorf("with the text beside the JSON, the title is %q, want %q", got, want)
	}
}

// changes are those of all steps, as texts.
func changes(s *engine.Scenario) []string {
	run := replayed(s)
	var all []string
	for n := 1; n <= run.Len(); n++ {
		step := []string{run.Words(n).Sentence}
		for _, c := range run.Changes(n) {
			step = append(step, c.Key)
		}
		all = append(all, strings.Join(step, " "))
	}
	return all
}

// All of TLC's output formats for one run give the same steps and changes.
func TestFormatsAgree(t *testing.T) {
	want := changes(opened(t, "commit-shipped.out"))
	if len(want) != 7 || want[0] != "Vote(n1) n1/state shared/coord" {
		t.Fatalf("the steps are %q, want 7, of which the first is Vote(n1) and changes n1/state and shared/coord", want)
	}
	for _, name := range []string{"commit-shipped.tool", "commit-shipped.diff", "commit-shipped.json"} {
		if got := changes(opened(t, name)); strings.Join(got, "\n") != strings.Join(want, "\n") {
			t.Errorf("%s:\n%s\nwant\n%s", name, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	}
}

func TestLanes(t *testing.T) {
	for name, want := range map[string]string{
		"commit-shipped.out":    "n1 n2 shared",
		"counter-racy.out":      "1 2 3 shared",
		"token.out":             "a b c shared",
		"quint-commit.itf.json": "n1 n2 shared",
	} {
		var keys []string
		for _, p := range replayed(opened(t, name)).View(0).Panels {
			keys = append(keys, p.Key)
		}
		if got := strings.Join(keys, " "); got != want {
			t.Errorf("%s has the columns %s, want %s", name, got, want)
		}
	}
}

func TestMessagesAndPictures(t *testing.T) {
	run := replayed(opened(t, "token-picture.out"))
	sent := 0
	for n, s := range run.Steps {
		sent += len(slices.DeleteFunc(slices.Clone(s.Effects.Transits), func(t engine.Transit) bool { return t.Phase != engine.Sent }))
		if p := run.View(n).Picture; !strings.HasPrefix(p, `<svg xmlns="http://www.w3.org/2000/svg"`) {
			t.Errorf("the picture of step %d begins with %.60q, want an svg element", n, p)
		}
	}
	if sent != 5 {
		t.Errorf("%d messages are sent, want 5", sent)
	}
}

func TestTextOfActions(t *testing.T) {
	s := opened(t, "commit-shipped.out", "Commit.tla")
	source := replayed(s).Event(1).Source
	if !strings.HasPrefix(source, "Vote(n) ==\n") || !strings.HasSuffix(source, "UNCHANGED <<inbox, asked>>") {
		t.Errorf("the text of Vote is %q, want its whole definition", source)
	}
}

// A trace gives the same steps when it is pasted with prefixes, colours or surrounding text.
func TestAround(t *testing.T) {
	text := string(file(t, "commit-shipped.out").Content)
	lines := strings.Split(text, "\n")
	front := func(prefix string) string { return prefix + strings.Join(lines, "\n"+prefix) }
	_, run, _ := strings.Cut(text, "State 1:")
	want := strings.Join(changes(opened(t, "commit-shipped.out")), "\n")
	for name, text := range map[string]string{
		"CRLF": strings.Join(lines, "\r\n"), "CI": front("2026-12-21T04:24:38.1234567Z "), "quoted": front("> "), "container": front("tlc-1  | "),
		"fence": "Look:\n```\n" + text + "\n```\nWhat do you think?", "run alone": "State 1:" + run, "indented": front("    "),
		"colours": strings.ReplaceAll(text, "Error:", "\x1b[31mError:\x1b[0m"), "Windows": utf16(text),
	} {
		s, err := recorded.Open([]recorded.File{{Name: name, Content: []byte(text)}})
		if err != nil {
			t.Errorf("%s: opening the trace failed: %v", name, err)
			continue
		}
		if got := strings.Join(changes(s), "\n"); got != want {
			t.Errorf("%s: the steps are\n%s\nwant\n%s", name, got, want)
		}
		const verdict = "Invariant Agreement is violated in step 7."
		wantVerdict := name != "run alone" // the states alone do not name the invariant
		if hasVerdict := s.Title == verdict; hasVerdict != wantVerdict {
			t.Errorf("%s: the title %q equals %q: got %t, want %t", name, s.Title, verdict, hasVerdict, wantVerdict)
		}
	}
}

func utf16(text string) string {
	b := []byte{0xff, 0xfe}
	for _, c := range []byte(text) {
		b = append(b, c, 0)
	}
	return string(b)
}

func TestBadFiles(t *testing.T) {
	cut := string(file(t, "commit-shipped.out").Content)
	half := string(file(t, "commit-shipped.json").Content)
	for name, c := range map[string]struct{ text, want string }{
		"empty":  {"", "empty"},
		"fine":   {string(file(t, "counter-fine.out").Content), "found no error"},
		"graph":  {"digraph DiskGraph {\nnode [shape=record]\n", "graph of a liveness check"},
		"cut":    {cut[:strings.Index(cut, `@@ n2 :> "aborted"`)], "cut"},
		"json":   {half[:len(half)/2], "cut"},
		"other":  {"name,value\n1,2\n", "no trace"},
		"spec":   {string(file(t, "Commit.tla").Content), "specification without a run"},
		"no run": {cut[:strings.Index(cut, "Error:")], "no trace"},
	} {
		_, err := recorded.Open([]recorded.File{{Name: name, Content: []byte(c.text)}})
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
	_, err := recorded.Open([]recorded.File{{Content: make([]byte, recorded.MaxText+1)}})
	if want := "more than 64 MiB"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("a large file gives the error %v, want one with %q", err, want)
	}
}

// Every step of a run happens whichever columns are chosen, even if three processes take the
// same action without arguments.
func TestColumnsKeepEvents(t *testing.T) {
	const text = "State 1: <Initial predicate>\n/\\ pc = [a |-> 0, b |-> 0, c |-> 0]\n\n" +
		"State 2: <Next line 5, col 9 to line 5, col 24 of module M>\n/\\ pc = [a |-> 1, b |-> 0, c |-> 0]\n\n" +
		"State 3: <Next line 5, col 9 to line 5, col 24 of module M>\n/\\ pc = [a |-> 1, b |-> 1, c |-> 0]\n\n" +
		"State 4: <Next line 5, col 9 to line 5, col 24 of module M>\n/\\ pc = [a |-> 1, b |-> 1, c |-> 1]\n"
	s, err := recorded.Open([]recorded.File{{Content: []byte(text)}})
	if err != nil {
		t.Fatal(err)
	}
	for _, columns := range []string{"auto", "none"} {
		setup, err := s.Setup("lanes=" + columns)
		if err != nil {
			t.Fatal(err)
		}
		run := engine.Replay(setup.Machine(), s.Run)
		for n := 1; n <= 3; n++ {
			if !run.Steps[n].Happened() {
				t.Errorf("lanes=%s: step %d, %s, does not happen", columns, n, run.Event(n).Event)
			}
		}
	}
}
