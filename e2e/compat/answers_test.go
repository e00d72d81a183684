package compat

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/viz/cli"
	"interleave/web"
)

const (
	answersFile = "answers.json.gz"
	exitKey     = "exit" // the path of an exit code or an HTTP status
)

// An answer is what a program has replied to a call.
type answer struct {
	Exit   int    `json:"exit"`
	Output string `json:"output"` // JSON with one value on each line, or text
}

// TestAnswers checks that each call of calls.txt has the exit code and the values that it had in
// each release. A change is accepted once, for the last release that had the old value.
func TestAnswers(t *testing.T) {
	if *recordProgram != "" {
		recordAnswers(t, *recordProgram)
		return
	}
	all := releases(t)
	site := newSite(t, nil)
	recorded := make([]map[string]answer, len(all))
	for i, r := range all {
		recorded[i] = readAnswers(t, r.dir)
	}
	var found []difference
	for _, c := range readCalls(t) {
		today := askToday(t, site, c.text).values(t, c)
		next := today
		for i := len(all) - 1; i >= c.since; i-- {
			a, ok := recorded[i][c.text]
			if !ok {
				t.Fatalf("release %s has no answer to %q: record it as the package comment says", all[i].name, c.text)
			}
			was := a.values(t, c)
			isRestored := func(d difference) bool { return valueAt(today, d.path) == d.was }
			found = append(found, slices.DeleteFunc(compareValues(all[i].name, c.text, was, next), isRestored)...)
			next = was
		}
	}
	checkAccepted(t, found, "viz", "GET")
}

// A call is a line of calls.txt.
type call struct {
	text  string
	since int // index of the first release that has it
}

// printsText reports whether a call prints text, and not JSON.
func (c call) printsText() bool {
	isJSON := strings.Contains(c.text, " --json") || strings.Contains(c.text, " --format itf")
	return strings.HasPrefix(c.text, "viz ") && !isJSON
}

func readCalls(t *testing.T) (calls []call) {
	text, err := os.ReadFile("testdata/calls.txt")
	must(t, err)
	since := 0
	for line := range strings.SplitSeq(string(text), "\n") {
		if name, ok := strings.CutPrefix(line, "since "); ok {
			since = releaseIndex(t, name)
		} else if line != "" && line[0] != '#' {
			calls = append(calls, call{line, since})
		}
	}
	return calls
}

// readAnswers returns the answers of a release by call.
func readAnswers(t *testing.T, dir string) map[string]answer {
	answers := map[string]answer{}
	compressed, err := os.ReadFile(filepath.Join(dir, answersFile))
	if errors.Is(err, fs.ErrNotExist) {
		return answers
	}
	must(t, err)
	r, err := gzip.NewReader(bytes.NewReader(compressed))
	must(t, err)
	must(t, json.NewDecoder(r).Decode(&answers))
	return answers
}

func askToday(t *testing.T, site *web.Site, call string) answer {
	if link, ok := strings.CutPrefix(call, "GET "); ok {
		status, _, text := fetch(t, site, link, "application/json")
		return answer{status, lastLine(text)}
	}
	var out strings.Builder
	exit := cli.Main(t.Context(), testScenarios, strings.Fields(call)[1:], strings.NewReader(""), &out, io.Discard)
	return answer{exit, out.String()}
}

// lastLine returns the line of a streamed response that replaces those before it.
func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return text[strings.LastIndex(text, "\n")+1:]
}

// values returns the exit code and each value of the output, by path.
func (a answer) values(t *testing.T, c call) map[string]string {
	values := map[string]string{exitKey: fmt.Sprint(a.Exit)}
	if c.printsText() {
		addLines(values, a.Output)
		if !strings.HasPrefix(c.text, "viz export ") { // an export is a document, and ends in no verdict
			values["last"] = lastLine(a.Output)
		}
		return values
	}
	var lines []any
	for d := json.NewDecoder(strings.NewReader(a.Output)); d.More(); {
		var line any
		d.UseNumber()
		must(t, d.Decode(&line))
		lines = append(lines, line)
	}
	if len(lines) == 1 {
		addValues(values, "", lines[0])
	} else if lines != nil {
		addValues(values, "", lines)
	}
	delete(values, "made") // the time of an export
	delete(values, "#meta.made")
	return values
}

// addLines adds the lines of a text, because scripts match them. A line's path depends only on its
// words, so a text may get more lines, and other column widths. Each item of a line "a · b" counts
// as a line.
func addLines(values map[string]string, text string) {
	for line := range strings.Lines(strings.ReplaceAll(text, " · ", "\n")) {
		words := strings.Join(strings.Fields(line), " ")
		if words != "" && !exportTime.MatchString(words) {
			values[fmt.Sprintf("line[%08x]", crc32.ChecksumIEEE([]byte(words)))] = words
		}
	}
}

var exportTime = regexp.MustCompile(`^made:? \d{4}-`)

func TestTextMayGrowButKeepsItsLines(t *testing.T) {
	const was = "a  1 · made 2027-01-01T06:45:22Z\nb\nlast\n"
	step := call{text: "viz step hdds-1"}
	for name, c := range map[string]struct {
		now     string
		changed int
	}{
		"more lines, other width and time": {"new\na 1 · new · made 2028-01-01T00:00:00Z\nb\nlast\n", 0},
		"reworded line":                    {"a 1\nb and more\nlast\n", 1},
		"line after the last":              {was + "new\n", 1},
	} {
		found := compareValues("0.13", step.text, answer{Output: was}.values(t, step), answer{Output: c.now}.values(t, step))
		if len(found) != c.changed {
			t.Errorf("%s: found %v, want %d differences", name, found, c.changed)
		}
	}
}

// addValues adds the values in a JSON value. An object may get more keys, and a list of named
// objects more items. The length of any other list is a value too.
func addValues(values map[string]string, path string, value any) {
	switch v := value.(type) {
	case map[string]any:
		for key, below := range v {
			addValues(values, strings.TrimPrefix(path+"."+key, "."), below)
		}
	case []any:
		names := itemNames(v)
		if names == nil {
			values[path+".length"] = fmt.Sprint(len(v))
		}
		for i, item := range v {
			index := fmt.Sprint(i)
			if names != nil {
				index = names[i]
			}
			addValues(values, path+"["+index+"]", item)
		}
	case nil:
		values[path] = "null"
	default:
		values[path] = fmt.Sprint(v)
	}
}

// itemNames returns a distinct name for each item of a list, or nil.
func itemNames(list []any) []string {
	for _, key := range []string{"key", "id", "code", "name", "scenario"} {
		var names []string
		for _, item := range list {
			object, _ := item.(map[string]any)
			if name, ok := object[key].(string); ok && object["n"] == nil && !slices.Contains(names, name) { // steps have a number
				names = append(names, name)
			}
		}
		if names != nil && len(names) == len(list) {
			return names
		}
	}
	return nil
}
