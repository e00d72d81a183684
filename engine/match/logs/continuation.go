package logs

import (
	"regexp"
	"strings"
)

// openEntry is the last entry of a component, to which continuation lines such as a stack trace may still
// be added. Lines of other components may come in between.
type openEntry struct {
	part       *growingLog // nil if no further line can change it
	index      int
	needsCause bool // it is a warning or an error whose exception has not been seen yet
	// field is the repeated field of a protobuf message with which the entry ends. Such a message
	// has a line for each value, and the entry's text gets them all.
	field string
}

const (
	maxCauseBytes  = 500
	maxOpenEntries = 10_000
)

var (
	// namesException matches the first line of a stack trace, and not the end of a message that says "with exception".
	namesException = regexp.MustCompile(`(?i)[\w.$]*\wexception\b`)
	lastField      = regexp.MustCompile(`\{(\w+): "[^\s"]+"$`)
	// quotedField also matches inside JSON and tables, which escape its quotes.
	quotedField = regexp.MustCompile(`(?:\\n)?(\w+): \\?"+([^\s"\\]+)\\?"`)
)

// setOpen replaces the open entry of a name.
func (f *fileReader) setOpen(name string, e openEntry) {
	if len(f.open) > maxOpenEntries {
		f.closeEntries()
	}
	if f.open[name].part != nil {
		f.waiting--
	}
	if e.needsCause || e.field != "" {
		f.waiting++
	} else {
		e.part = nil
	}
	f.open[name] = e
}

func (f *fileReader) closeEntries() {
	clear(f.open)
	f.waiting = 0
}

// openLastEntry prepares the entry that was just kept for continuation lines. It also adds those that
// are part of the entry's own line: in JSON fields, or after an escaped line end.
func (f *fileReader) openLastEntry(h parsedLine, line string) {
	e := openEntry{part: f.currentLog, index: len(f.currentLog.Entries) - 1, needsCause: Rank(h.Level) >= Rank("WARN")}
	if m := lastField.FindStringSubmatch(h.Text); m != nil {
		e.field = m[1]
	}
	f.setOpen(f.lastName, e)
	if _, escaped, _ := strings.Cut(line, `\n`); h.more == "" && strings.HasSuffix(h.front, `"`) {
		h.more = strings.ReplaceAll(escaped, `\n`, "\n")
	}
	f.continueEntry(f.lastName, h.more)
}

// continueOwnEntry adds a line without a date to the open entry that has the same name in its prefix. It
// reports whether the entry has changed.
func (f *fileReader) continueOwnEntry(line string) bool {
	at := namesException.FindStringIndex(line)
	if at == nil {
		at = quotedField.FindStringIndex(line)
	}
	if at == nil {
		return false
	}
	name, ok := f.ownerOfLine(line[:at[0]])
	return ok && f.continueEntry(name, line)
}

// ownerOfLine returns the name of the open entry that a line without a date continues. It returns
// false if the line has another name in front. No date shows where the prefix ends, so it tries
// each possible end.
func (f *fileReader) ownerOfLine(line string) (name string, ok bool) {
	if f.table.front != "" {
		name = f.nameInPrefix(f.table.front)
		if _, ok := f.open[name]; ok {
			return name, true
		}
		return f.lastName, true
	}
	hasName := false
	for i := range min(len(line), maxHeaderBytes) {
		if !strings.Contains(` :-,;|"`, line[i:i+1]) {
			continue
		}
		name = f.nameInPrefix(line[:i+1])
		if name != "" {
			if _, ok := f.open[name]; ok {
				return name, true
			}
			hasName = true
		}
	}
	// Some tools put a name in front of an entry's first line only.
	return f.lastName, !hasName || f.lastName == ""
}

// continueEntry adds lines to the open entry of a name, and reports whether they have changed it.
func (f *fileReader) continueEntry(name, lines string) (changed bool) {
	open := f.open[name]
	if open.part == nil {
		return false
	}
	e := &open.part.Entries[open.index]
	for line := range strings.Lines(lines) {
		line = cleanLine(strings.TrimSpace(line))
		for _, m := range quotedField.FindAllStringSubmatch(line, -1) {
			if m[1] == open.field && len(e.Text) < maxLineBytes {
				e.Text += " " + m[1] + `: "` + m[2] + `"`
				changed = true
			}
		}
		if open.needsCause && namesException.MatchString(line) {
			e.Cause = strings.ToValidUTF8(line[:min(len(line), maxCauseBytes)], "")
			open.needsCause = false
			changed = true
		}
	}
	f.setOpen(name, open)
	return changed
}
