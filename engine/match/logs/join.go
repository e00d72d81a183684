package logs

import (
	"cmp"
	"slices"
	"strings"
)

// Rank returns the position of a level in [Levels], or -1. FATAL counts as ERROR, as in SLF4J.
func Rank(level string) int {
	if level == "FATAL" {
		level = "ERROR"
	}
	return slices.Index(Levels, level)
}

// normalizeOrder puts the entries in the order in which they were written, each once.
func (l *growingLog) normalizeOrder() {
	if l.back > 10*l.forth {
		slices.Reverse(l.Entries)
		l.Odd.Reversed = true
		l.Odd.Back = 0
	}
	if n := len(l.Entries); n > 1 && n%2 == 0 && isEachEntryDoubled(l.Entries) {
		for i := range n / 2 {
			l.Entries[i] = l.Entries[2*i]
		}
		if l.AuditOnly() {
			l.Audit -= n / 2
		}
		l.Entries = l.Entries[:n/2]
		l.Odd.Doubled = true
	}
}

// isEachEntryDoubled reports whether each entry is there twice, as two appenders write it.
func isEachEntryDoubled(all []Entry) bool {
	for i := 0; i < len(all); i += 2 {
		a, b := all[i], all[i+1]
		a.Line, b.Line = 0, 0
		if a != b {
			return false
		}
	}
	return true
}

// Join makes one log of the rotated files of a component. names[i] is the name of files[i].
func Join(files []*Log, names []string) *Log {
	if len(files) == 1 {
		return files[0]
	}
	order := make([]int, len(files))
	for i := range files {
		order[i] = i
		for j := range files[i].Entries {
			files[i].Entries[j].File = names[i]
		}
	}
	slices.SortStableFunc(order, func(a, b int) int {
		return cmp.Or(cmp.Compare(files[a].First, files[b].First), strings.Compare(names[a], names[b]))
	})
	all := files[order[0]]
	for _, i := range order[1:] {
		all = all.concat(files[i])
	}
	return all
}

// Merge makes one log of two parts of a file.
func Merge(a, b *Log) *Log {
	all := a.concat(b)
	slices.SortFunc(all.Entries, func(a, b Entry) int { return cmp.Compare(a.Line, b.Line) })
	return all
}

// concat returns a log with the entries and the counts of both logs. It may reuse the memory of
// l.Entries.
func (l *Log) concat(next *Log) *Log {
	return &Log{
		Entries: append(l.Entries, next.Entries...),
		Others:  l.Others + next.Others,
		Audit:   l.Audit + next.Audit,
		Folded:  l.Folded + next.Folded,
		Whole:   l.Whole || next.Whole,
		Least:   min(l.Least, next.Least),
		First:   min(l.First, next.First),
		Last:    max(l.Last, next.Last),
		Odd:     l.Odd.combinedWith(next.Odd),
	}
}

// combinedWith returns the oddities of two files together.
func (o Odd) combinedWith(next Odd) Odd {
	if o.Unread == 0 {
		o.UnreadAt = next.UnreadAt
		o.Lacks = next.Lacks
	}
	if o.Back == 0 {
		o.Back = next.Back
		o.BackBy = next.BackBy
	}
	o.Unread += next.Unread
	o.Joined += next.Joined
	o.Unowned += next.Unowned
	o.Hole = cmp.Or(o.Hole, next.Hole)
	o.Bundle = cmp.Or(o.Bundle, next.Bundle)
	o.Reversed = o.Reversed || next.Reversed
	o.Doubled = o.Doubled || next.Doubled
	return o
}
