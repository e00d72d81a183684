package logs

import (
	"regexp"
	"strings"
)

// repeatedField is an entry that ends with a field of a protobuf message. Such a message has a line
// for each value of a repeated field, and the entry's text gets them all.
type repeatedField struct {
	part  *growingLog
	entry int
	field string
}

var (
	lastField = regexp.MustCompile(`\{(\w+): "[^\s"]+"$`)
	// quotedField also matches inside JSON and tables, which escape its quotes.
	quotedField = regexp.MustCompile(`(?:\\n)?(\w+): \\?"+([^\s"\\]+)\\?"`)
)

// beginRepeatedField starts to collect the values of a repeated protobuf field, if the last entry
// ends with one. line may have more of them, behind escaped line ends.
func (f *fileReader) beginRepeatedField(name, line string) {
	at := len(f.currentLog.Entries) - 1
	text := f.currentLog.Entries[at].Text
	if !strings.HasSuffix(text, `"`) {
		return
	}
	if m := lastField.FindStringSubmatch(text); m != nil {
		l := repeatedField{f.currentLog, at, m[1]}
		_, rest, _ := strings.Cut(line, "{"+l.field)
		l.appendValues(rest)
		f.lists[name] = l
	}
}

// extendRepeatedField adds a line to the list of its component, and reports whether it belongs to
// one. Other components may have written in between.
func (f *fileReader) extendRepeatedField(line string) bool {
	if len(f.lists) == 0 {
		return false
	}
	at := quotedField.FindStringIndex(line)
	if at == nil {
		return false
	}
	l, ok := f.lists[f.nameInPrefix(line[:at[0]])]
	if !ok && len(f.lists) == 1 { // only the first line of an entry has a name in front
		for _, l = range f.lists {
			ok = l.part == f.currentLog
		}
	}
	if !ok || !l.appendValues(line) {
		return false
	}
	l.part.Folded++
	return true
}

// appendValues appends the values of the list's field that a text has, and reports whether there
// are any.
func (l repeatedField) appendValues(text string) (found bool) {
	e := &l.part.Entries[l.entry]
	for _, m := range quotedField.FindAllStringSubmatch(text, -1) {
		if m[1] == l.field && len(e.Text) < maxLineBytes {
			e.Text, found = e.Text+" "+m[1]+`: "`+m[2]+`"`, true
		}
	}
	return found
}
