package recorded

import (
	"context"
	"regexp"
	"slices"
	"strings"
)

// A stored link must show the same line with the same status for ever, while the readers improve.
// Where a better reading has other lines or another status, a new upload gets an ID of its own,
// and files that are stored under the hash of their bytes alone keep the first reading. Where only
// cells or names differ, the scenario has revision 2, and an older link says so.

type firstReadingKey struct{}

// withFirstReading returns a context in which files are read with the lines and the status that
// belong to the hash of their bytes.
func withFirstReading(ctx context.Context) context.Context {
	return context.WithValue(ctx, firstReadingKey{}, true)
}

func wantsFirstReading(ctx context.Context) bool { return ctx.Value(firstReadingKey{}) != nil }

// identity returns the files whose hash is the ID: those given, and what else has decided their reading.
func (c *collection) identity(files []File) []File {
	if len(c.traces) == 0 || c.traces[0].reading == "" {
		return files
	}
	return append(slices.Clip(files), File{Content: []byte("read as " + c.traces[0].reading)})
}

// exampleName matches the names under which Apalache saves runs without a violation, also with
// what people and browsers add: "example1.itf.json", "bank-example3 (1).itf.json".
var exampleName = regexp.MustCompile(`^(?:example\d*|.*[^a-z]example\d+)(?: ?\(\d+\))?\.`)

// judgeByName takes the verdict from the name of the file, where its content has none.
func (c *collection) judgeByName() {
	name := strings.ToLower(c.name)
	if !exampleName.MatchString(name) || strings.Contains(name, "counter-ex") || strings.Contains(name, "counter_ex") || strings.Contains(name, "violation") {
		return
	}
	for _, t := range c.traces {
		if t.lacksStatus && t.Finding.Kind == Unsaid {
			t.Finding.Kind, c.traces[0].reading = Unjudged, "an example"
			t.Note = "Apalache gives this name to a run without a violation."
		}
	}
}

// revision returns the revision of a scenario.
func revision(hasChanged bool) int {
	if hasChanged {
		return 2
	}
	return 1
}
