package logs

import (
	"encoding/csv"
	"slices"
	"strings"
)

// table holds the state of reading an exported table that has a column for the host.
type table struct {
	comma         rune // 0 if the file is no such table
	host, columns int
	row           []string // lines of a row whose quotes are still open
	quotes        int      // in those lines
	front         string   // names the host of the row that is being read
}

const (
	maxTitleLines = 10 // above the names of the columns
	maxRowLines   = 500
)

// readRow reads the next line. In a table it waits for the end of the row, because the host may
// stand behind a message of several lines.
func (f *fileReader) readRow(line string) {
	t := &f.table
	if t.comma == 0 {
		f.readLine(line)
		if f.currentLog == nil && f.lineCount <= maxTitleLines {
			t.readColumnNames(strings.TrimPrefix(line, "\ufeff"))
		}
		return
	}
	t.row = append(t.row, line)
	t.quotes += strings.Count(line, `"`)
	if t.quotes%2 == 0 || len(t.row) == maxRowLines {
		f.flushRow()
	}
}

// flushRow reads the lines that readRow has held back.
func (f *fileReader) flushRow() {
	t := &f.table
	if cells := splitRow(strings.Join(t.row, "\n"), t.comma); len(cells) >= t.columns && len(cells) > 0 {
		at := t.host
		if slices.ContainsFunc(cells[:at], func(cell string) bool { return strings.Contains(cell, " ") }) {
			at += len(cells) - t.columns // A message without quotes was split too.
		}
		t.front = hostPrefix + cleanLine(strings.TrimSpace(cells[at]))
	}
	for _, line := range t.row {
		f.readLine(line)
	}
	t.row = t.row[:0]
	t.quotes = 0
	t.front = ""
}

// readColumnNames begins a table if a line has the names of columns, and one is for the host.
func (t *table) readColumnNames(line string) {
	for _, comma := range ",;\t" {
		names := splitRow(line, comma)
		for _, field := range hostFields {
			if at := slices.IndexFunc(names, func(name string) bool { return normalizeFieldName(name) == field }); at >= 0 && len(names) > 1 {
				t.comma = comma
				t.host = at
				t.columns = len(names)
				return
			}
		}
	}
}

func splitRow(row string, comma rune) []string {
	r := csv.NewReader(strings.NewReader(row))
	r.Comma = comma
	r.LazyQuotes = true
	cells, _ := r.Read() // A line that is no row has no host.
	return cells
}
