package recorded_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

// cleanSamples has a file of each format and form, as its tool wrote it.
var cleanSamples = []string{
	"commit-shipped.out", "commit-shipped.tool", "commit-shipped.diff", "commit-patched.out", "token.out", "forms/dfid.out",
	"forms/continue.out", "forms/eval.out", "forms/assert.out", "forms/error-reason.out", "commit-shipped.json", "quint-commit.itf.json",
	"forms/apalache-loop.itf.json", "forms/quint-console.txt", "forms/toolbox-copy.txt", "forms/apalache-violation.tla",
	"forms/simulated.tla", "forms/dumped-trace.tla", "misread/Kettle_TTrace_1770000000.tla", "oven/Model_1.dot", "oven/Clock.dot",
	"commit-shipped.dot", "drawn/ten-nodes.ndjson",
}

// foreignLines belong to no tool. Each has MARK, so a reader that uses one shows that word.
var foreignLines = []string{
	"MARK is where it goes wrong", "  phase[w1] = MARK", "make: *** [MARK] Error 12", `<<"MARK", 1>>`, `{"note": "MARK"}`, "MARK = 7 (I think)",
}

var leftOutNotice = regexp.MustCompile(`^([\d,]+) lines? (?:is|are) left out \(lines? ([^)]*)\)`)

// leftOut returns how many lines the notices count, and the lines that they name.
func leftOut(s *engine.Scenario) (count int, named []int) {
	for _, w := range s.Warnings {
		m := leftOutNotice.FindStringSubmatch(w)
		if m == nil {
			continue
		}
		n, _ := strconv.Atoi(strings.ReplaceAll(m[1], ",", ""))
		count += n
		for _, item := range regexp.MustCompile(`, | and `).Split(m[2], -1) {
			first, last, isRange := strings.Cut(item, " to ")
			from, err := strconv.Atoi(first)
			to := from
			if isRange {
				to, _ = strconv.Atoi(last)
			}
			for line := from; err == nil && line <= to; line++ {
				named = append(named, line)
			}
		}
	}
	return count, named
}

// everythingShown returns all that a file says, with its further traces and without its warnings.
func everythingShown(t *testing.T, s *engine.Scenario) string {
	all := []*engine.Scenario{s}
	for _, further := range traceinfo.Of(s).Traces[min(1, len(traceinfo.Of(s).Traces)):] {
		next, err := further.Open()
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, next)
	}
	var b strings.Builder
	for _, s := range all {
		fmt.Fprintln(&b, s.Title, actionsOf(s), traceinfo.Of(s).Definition)
		for step := range len(s.Run) + 1 {
			fmt.Fprintln(&b, valuesAt(t, s, step))
		}
	}
	return b.String()
}

func sampleLines(t *testing.T, name string) []string {
	return strings.Split(strings.TrimRight(string(file(t, name).Content), "\n"), "\n")
}

func openLines(lines []string) (*engine.Scenario, error) {
	return recorded.Open([]recorded.File{{Content: []byte(strings.Join(lines, "\n") + "\n")}})
}

func TestChatterGetsNoNotice(t *testing.T) {
	for _, name := range cleanSamples {
		if count, named := leftOut(opened(t, name)); count > 0 {
			t.Errorf("%s: the lines %v are left out, want none", name, named)
		}
	}
}

// A foreign line, wherever it stands, is refused, shown, or named in a notice.
func TestForeignLinesAreNamed(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, name := range cleanSamples {
		lines := sampleLines(t, name)
		places := []int{0, len(lines)}
		if !strings.Contains(name, "_TTrace_") { // its modules are code, which may have any line
			places = append(places, random.Perm(len(lines))[:min(len(lines), 20)]...)
		}
		for _, at := range places {
			foreign := foreignLines[random.IntN(len(foreignLines))]
			s, err := openLines(slices.Insert(slices.Clone(lines), at, foreign))
			if err != nil || isInsideMessage(lines, at) || strings.Contains(everythingShown(t, s), "MARK") {
				continue
			}
			if _, named := leftOut(s); !slices.Contains(named, at+1) && !losesMore(s) {
				t.Errorf("%s with %q as line %d: the warnings are %q, want one that names that line", name, foreign, at+1, s.Warnings)
			}
		}
	}
}

// isInsideMessage reports whether a new line would continue an error of TLC, or a message that -tool has wrapped.
// Nothing tells it from TLC's own words there.
func isInsideMessage(lines []string, at int) bool {
	for _, line := range slices.Backward(lines[:at]) {
		switch {
		case strings.HasPrefix(line, "@!@!@STARTMSG"):
			return !strings.Contains(line, ":4 ") // that is a state
		case strings.HasPrefix(line, "Error:"):
			return !strings.Contains(line, "violated") && !strings.Contains(line, "behavior")
		case strings.HasPrefix(line, "@!@!@ENDMSG"), strings.HasPrefix(line, "State "), strings.Contains(line, "states generated"):
			return false
		}
	}
	return false
}

// losesMore reports whether a warning says that a whole trace, or the rest of the file, is left out.
func losesMore(s *engine.Scenario) bool {
	loss := regexp.MustCompile(`of the file (?:and those after it )?(?:is|are) left out|from line \d+ on is left out|cannot be read`)
	return slices.ContainsFunc(s.Warnings, loss.MatchString)
}

// If one sample stands before, after or inside another, the text is refused, or each sample shows in the result or in a
// notice.
func TestJoinedSamplesLoseNothingSilently(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	alone := map[string]string{}
	for _, name := range cleanSamples {
		s, err := openLines(sampleLines(t, name))
		if err != nil {
			t.Fatal(err)
		}
		alone[name] = everythingShown(t, s)
	}
	for _, outer := range cleanSamples {
		for _, inner := range cleanSamples {
			lines := sampleLines(t, outer)
			at := len(lines)
			if random.IntN(3) == 0 {
				at = random.IntN(len(lines))
			}
			if at < len(lines) && (isInsideMessage(lines, at) || strings.Contains(outer, "_TTrace_")) {
				at = 0
			}
			s, err := openLines(slices.Insert(lines, at, sampleLines(t, inner)...))
			if err != nil || alone[outer] == alone[inner] {
				continue
			}
			shown := everythingShown(t, s)
			if count, _ := leftOut(s); count == 0 && !losesMore(s) && (shown == alone[outer] || shown == alone[inner]) {
				t.Errorf("%s with %s from line %d on shows only one of them, with the warnings %q", outer, inner, at+1, s.Warnings)
			}
		}
	}
}

func TestLeftOutLinesAreExact(t *testing.T) {
	const shortened = "Error: Invariant OneOwner is violated.\n" +
		"State 1: <Initial predicate>\n  phase = (w1 :> \"idle\")\n  epoch = 0\n\n" +
		"State 2: <Claim(w1)>\n  phase[w1] = \"owner\"\n  epoch = 1\n\n" +
		"State 3: <Claim(w2)>\n  epoch = 3\n  phase[w2] = \"owner\"\n"
	text := func(name string) string { return string(file(t, name).Content) }
	const isRun = " That text has another trace, graph or log: open it as a file of its own."
	for _, c := range []struct{ name, text, want string }{
		{"entries of a function", shortened, "2 lines are left out (lines 7 and 12): no part of the trace."},
		{
			"two graphs", text("commit-shipped.dot") + "\n" + text("commit-patched.dot"),
			"141 lines are left out (lines 115 to 255): no part of the graph." + isRun,
		},
		{
			"a trace and its graph", text("commit-shipped.out") + text("commit-shipped.dot"),
			"114 lines are left out (lines 86 to 199): no part of the trace." + isRun,
		},
		{
			"ITF without a line end, and a trace", text("quint-commit.itf.json") + text("counter-racy.out"),
			"1 line is left out (line 1): no part of the trace." + isRun,
		},
		{
			"a trace without a line end, and ITF", strings.TrimSpace(text("commit-shipped.out")) + text("quint-commit.itf.json"),
			"1 line is left out (line 85): no part of the trace.",
		},
		{
			"a line that is nested too deeply",
			"{\"event\": \"a\"}\n{\"event\": \"b\"}\n{\"v\": " + strings.Repeat("[", 201) + strings.Repeat("]", 201) + "}\n",
			"1 line is left out (line 3): more than 200 levels of brackets.",
		},
	} {
		t.Run(c.name, func(t *testing.T) { checkWarnings(t, openText(t, c.text), c.want) })
	}
}

// A file that is not the one shown may have more than the run that is.
func TestFilesBesideTheTraceLoseNothingSilently(t *testing.T) {
	joined := func(name string, parts ...string) recorded.File {
		f := recorded.File{Name: name}
		for _, part := range parts {
			f.Content = append(append(f.Content, file(t, part).Content...), '\n')
		}
		return f
	}
	trace := file(t, "commit-shipped.out")
	for _, c := range []struct {
		name  string
		files []recorded.File
		want  string
	}{
		{"a specification with a graph", []recorded.File{trace, joined("a.tla", "Commit.tla", "commit-shipped.dot")}, "a.tla is read as a specification"},
		{"the same run with a trace of another tool", []recorded.File{trace, joined("a.json", "commit-shipped.json", "forms/quint-run-ok.itf.json")}, "left out"},
		{"the same run with a further one", []recorded.File{trace, joined("a.json", "commit-shipped.json", "token.json")}, "further traces of a.json"},
		{
			"an output without a trace, with a log",
			[]recorded.File{file(t, "counter-locked.dot"), joined("a.out", "counter-fine.out", "drawn/ten-nodes.ndjson")},
			"10 lines are left out",
		},
	} {
		s, err := recorded.Open(c.files)
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		if !slices.ContainsFunc(s.Warnings, func(w string) bool { return strings.Contains(w, c.want) }) {
			t.Errorf("%s: the warnings are %q, want one with %q", c.name, s.Warnings, c.want)
		}
	}
}

func TestJSONOfAnotherToolIsLeftOutAsSuch(t *testing.T) {
	tlc := string(file(t, "commit-shipped.json").Content)
	quint := string(file(t, "quint-commit.itf.json").Content)
	for _, text := range []string{tlc + "\n" + quint, tlc + quint, quint + "\n" + tlc} {
		checkWarnings(t, openText(t, text), "JSON of another kind")
	}
}
