package recorded

import (
	"context"
	"regexp"
	"slices"
	"strings"
)

// edition is a way to read files. A stored link must show the same step with the same status for
// ever, while the readers improve. Where a later edition has other steps or another status, a new
// upload gets an ID of its own, and stored files keep the edition that gave them theirs. Where only
// cells differ, the scenario has a higher revision, and an older link says so.
type edition int8

// The editions, the newest first.
const (
	currentEdition    edition = iota // tid and start are the process and the time of a log
	unthreadedEdition                // logs are merged and put in order, and traces must agree in their values
	unsortedEdition                  // the name of a file may decide its status, and no single line the fields of a log
	firstEdition                     // only the bytes of the files count
)

// sortsLogs reports whether an edition merges logs and puts their lines in order.
func (e edition) sortsLogs() bool { return e <= unthreadedEdition }

// filesToHash returns the files whose hash is the ID: those given, and one that names what else has
// decided their reading.
func (c *fileCollection) filesToHash(files []File) []File {
	if len(c.traces) == 0 {
		return files
	}
	return appendEditionMarker(files, c.traces[0].reading)
}

// appendEditionMarker appends a file that names how the files are read, so that their hash depends
// on it. It appends none if reading is empty.
func appendEditionMarker(files []File, reading string) []File {
	if reading == "" {
		return files
	}
	return append(slices.Clip(files), File{Content: []byte("read as " + reading)})
}

// noteEarlierHashes calls note, unless it is nil, with each other hash that the files have in an
// earlier edition.
func (c *fileCollection) noteEarlierHashes(ctx context.Context, files []File, note func(hash string)) {
	if note == nil || len(c.traces) == 0 {
		return
	}
	if c.traces[0].hasThreads {
		if earlier, err := readCollection(ctx, files, nil, readOptions{edition: unthreadedEdition, checkMemory: c.checkMemory}); err == nil && earlier.hash != c.hash {
			note(earlier.hash)
			earlier.noteEarlierHashes(ctx, files, note)
			return
		}
	}
	for _, reading := range slices.Compact([]string{c.traces[0].unsortedReading, ""}) {
		if reading != c.traces[0].reading {
			note(Hash(appendEditionMarker(files, reading)))
		}
	}
}

// exampleName matches the names under which Apalache saves runs without a violation, also with
// what people and browsers add: "example1.itf.json", "bank-example3 (1).itf.json".
var exampleName = regexp.MustCompile(`^(?:example\d*|.*[^a-z]example\d+)(?: ?\(\d+\))?\.`)

// takeVerdictFromFileName takes the verdict from the name of the file, where its content has none.
func (c *fileCollection) takeVerdictFromFileName() {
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
