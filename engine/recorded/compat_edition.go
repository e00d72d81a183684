package recorded

import (
	"context"
	"regexp"
	"slices"
	"strings"
)

// edition is a version of the rules for reading files. Editions let the readers improve, while a stored link shows
// the same step with the same status forever.
//
// If a later edition gives a file other steps or another status, a new upload gets a different ID. A stored file is
// still read in the edition that gave it its ID. If only the cells differ, the scenario gets a higher revision
// instead, and an older link says so.
type edition int8

// The editions, the newest first.
const (
	currentEdition    edition = iota // a first state of Apalache that has only constants is no part of the run
	threadedEdition                  // tid and start are the process and the time of a log
	unthreadedEdition                // logs are merged and put in order, and traces must agree in their values
	unsortedEdition                  // the file name may decide the status, and one odd line no longer decides a log's fields
	firstEdition                     // only the bytes of the files count
)

// sortsLogs reports whether an edition merges logs and puts their lines in order.
func (e edition) sortsLogs() bool { return e <= unthreadedEdition }

// readsThreads reports whether an edition takes tid and start for the process and the time of a log.
func (e edition) readsThreads() bool { return e <= threadedEdition }

// filesToHash returns the files whose hash is the ID. These are the given files, plus a marker file if more than
// their bytes decided how they were read.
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
		options := readOptions{edition: unthreadedEdition, checkMemory: c.checkMemory}
		earlier, err := readCollection(ctx, files, nil, options)
		if err == nil && earlier.hash != c.hash {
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
	namesFailure := strings.Contains(name, "counter-ex") || strings.Contains(name, "counter_ex") || strings.Contains(name, "violation")
	if !exampleName.MatchString(name) || namesFailure {
		return
	}
	for _, t := range c.traces {
		if t.lacksStatus && t.Finding.Kind == Unsaid {
			t.Finding.Kind = Unjudged
			c.traces[0].reading = "an example"
			t.Note = "Apalache gives this name to a run without a violation."
		}
	}
}
