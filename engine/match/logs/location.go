package logs

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"
)

// [Log.String] writes an excerpt of a log, which the page for logs reads again. A line above each entry says where that
// entry was, so that a quote still leads to the right line of the reader's file.

// location has the fields File and Line of an entry.
type location struct {
	file string
	line int
}

const locationMark = "#excerpt-line:"

// String returns the line for an excerpt. The file's name is escaped, so that it cannot pass for an entry.
func (l location) String() string {
	return fmt.Sprintf("%s%d:%s", locationMark, l.line, url.QueryEscape(l.file))
}

// firstLocation returns where an entry was before any excerpt was made.
func (e Entry) firstLocation() location {
	if e.was != nil {
		return *e.was
	}
	return location{e.File, e.Line}
}

// readLocation notes a line from [location.String], which may have a prefix, and reports whether it is one.
func (f *fileReader) readLocation(text string) bool {
	_, rest, found := strings.Cut(text, locationMark)
	if !found {
		return false
	}
	number, escaped, _ := strings.Cut(rest, ":")
	line, lineErr := strconv.Atoi(number)
	file, fileErr := url.QueryUnescape(escaped)
	if lineErr != nil || fileErr != nil {
		return false
	}
	f.nextLocation = &location{cleanLine(file), line}
	return true
}

// RestoreLocations gives each entry of an excerpt its first file and line. Call it after [Merge] and [Join], which need
// the lines of the excerpt itself.
func (l *Log) RestoreLocations() {
	for i, e := range l.Entries {
		first := e.firstLocation()
		l.Entries[i].File, l.Entries[i].Line = first.file, first.line
	}
}
