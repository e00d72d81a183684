package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Notes returns sentences about what is unusual in the log of a component.
func (l Log) Notes(component string) []string {
	var all []string
	say := func(format string, args ...any) { all = append(all, component+": "+fmt.Sprintf(format, args...)) }
	o := l.Odd
	if o.Unread == 1 {
		say("line %d has a date, but no %s. It is not read.", o.UnreadAt, o.Lacks)
	} else if o.Unread > 1 {
		say("%d lines have a date, but no level or no logger. They are not read. The first is line %d.", o.Unread, o.UnreadAt)
	}
	if o.Joined == 1 {
		say("1 line was cut in pieces. The pieces are joined.")
	} else if o.Joined > 1 {
		say("%d lines were cut in pieces. The pieces are joined.", o.Joined)
	}
	if o.Hole > 0 {
		say("line %d has zero bytes in the place of text. Lines may be lost there.", o.Hole)
	}
	if o.Bundle > 0 {
		say("line %d has several JSON objects, and not all were read. Give one object per line.", o.Bundle)
	}
	if o.Reversed {
		say("the newest line comes first. The log is read from its end.")
	}
	if o.Back > 0 {
		say("at line %d the time goes back by %s. Give joined files one by one.", o.Back, time.Duration(o.BackBy)*time.Millisecond)
	}
	if o.Doubled {
		say("every line is there twice. Each is read once.")
	}
	if o.Unowned == 1 {
		say("its file has 1 known line that names no node. It is not read.")
	} else if o.Unowned > 1 {
		say("its file has %d known lines that name no node. They are not read.", o.Unowned)
	}
	return all
}

// String returns the kept entries as a log, each with its location. Two more lines say when it began and ended.
func (l Log) String() string {
	var b strings.Builder
	write := func(e Entry) {
		fmt.Fprintf(&b, "%s %s %s: %s\n", time.UnixMilli(e.At).UTC().Format("2006-01-02 15:04:05.000Z"), e.Level, e.Class, e.Text)
		if e.Cause != "" {
			fmt.Fprintf(&b, "\t%s\n", e.Cause)
		}
	}
	class := "Log"
	if l.AuditOnly() {
		class = "LogAudit"
	}
	write(Entry{At: l.First, Level: Levels[l.Least], Class: class, Text: "begins"})
	entries := slices.Clone(l.Entries)
	if l.Audit > 0 { // its entries stand before or behind the others
		slices.SortStableFunc(entries, func(a, b Entry) int { return cmp.Compare(a.At, b.At) })
	}
	for _, e := range entries {
		fmt.Fprintln(&b, e.firstLocation())
		write(e)
	}
	write(Entry{At: l.Last, Level: Levels[l.Least], Class: class, Text: "ends"})
	return b.String()
}
