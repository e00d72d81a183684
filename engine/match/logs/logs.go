// Package logs reads the logs of a cluster's components. It accepts lines to which other tools, such as
// docker compose or journalctl, have added a prefix.
package logs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"strings"

	"interleave/engine/internal/input"
)

// Entry is one entry of a log: its first line. A stack trace behind it belongs to it.
type Entry struct {
	File  string // set when the component has more than one
	Line  int    // in the file, from 1
	At    int64  // milliseconds since 1970; of a log without a zone, as if it were UTC
	Level string
	Class string // the logger's, without its package: RaftServer.Division
	Text  string
	Cause string // for a warning or an error: the first continuation line that names an exception

	was *location // in an excerpt: where the entry was at first
}

// IsAudit reports whether the entry is of an audit log.
func (e Entry) IsAudit() bool { return isAuditLogger(e.Class) }

// isAuditLogger reports whether a logger is one like OMAudit and SCMAudit.
func isAuditLogger(class string) bool {
	const suffix = "Audit"
	return len(class) > len(suffix) && strings.EqualFold(class[len(class)-len(suffix):], suffix)
}

// Log holds what one component has written.
type Log struct {
	Entries     []Entry // the entries that Reader.Keep accepted
	Others      int     // the number of entries that it rejected
	Audit       int     // entries of an audit log, kept or not
	Folded      int     // lines that belong to the entry before them
	Whole       bool    // the clock shows whole seconds
	Least       int     // the index in Levels of the lowest level that occurs; audit entries do not count
	First, Last int64   // the times of the earliest and the latest entry
	Odd         Odd
}

// AuditOnly reports whether all entries are of an audit log.
func (l Log) AuditOnly() bool { return l.Audit > 0 && l.Audit == len(l.Entries)+l.Others }

// Odd records what is unusual in a log.
type Odd struct {
	Unread   int    // lines with a date, but without a level or a logger
	UnreadAt int    // the number of the first such line
	Lacks    string // what it lacks
	Joined   int    // entries whose line was cut in pieces
	Back     int    // the line of the first entry that is more than a second older than the entry before it
	BackBy   int64  // milliseconds
	Reversed bool   // the newest entry came first; Entries has the oldest first
	Doubled  bool   // every entry was there twice; Entries has it once
	Hole     int    // the first line in which zero bytes have replaced text, so that lines may be lost
	Bundle   int    // the first line with several JSON objects, of which at most one is read
	Unowned  int    // entries of its file that were kept, but belong to no component
}

// Reader reads logs.
type Reader struct {
	Keep func(Entry) bool          // nil keeps all entries
	Name func(front string) string // returns the component that the prefix of a line names, or ""
	// Writer returns the component that a thread's name or a line's first word names, or "". It identifies the
	// writer of a line that has no name in front. If it returns "" for both, the line belongs to the component that
	// its thread named last. Writer may be nil.
	Writer func(word string) string
	Most   int64 // bytes of text that are read; 0: no limit
	// Part is called for each entry, and returns the name of the log that gets the entry. If Part is nil, the log
	// is named after the name in front of the line, or else after the line's writer.
	Part func(Origin, Entry) string
}

// Origin holds what a file says about where one of its entries is from.
type Origin struct {
	Heading  string // the last one before the entry, such as the om1.log of "==> om1.log <=="
	Name     string // what [Reader.Name] has returned for it
	Writer   string // what [Reader.Writer] has returned for it
	InThread bool   // Writer was found in the name of the entry's own thread
}

// ErrTooLong is in the error for a file that exceeds a limit.
var ErrTooLong = errors.New("cut out the time that matters")

// ErrEmpty is the error for a file without text.
var ErrEmpty = errors.New("it is empty")

// maxKeptEntries bounds the memory of a log.
const maxKeptEntries = 300_000

// Read returns the logs in a file, keyed by the name in front of their lines. Lines without a name have the key "".
// It stops with the error of ctx when ctx is done.
func (r Reader) Read(ctx context.Context, in io.Reader) (map[string]*Log, error) {
	found, err := r.readLogs(ctx, in)
	if errors.Is(err, input.ErrTooLarge) {
		err = fmt.Errorf("it has more than %d MiB of text: %w", r.Most>>20, ErrTooLong)
	}
	return found, err
}

func (r Reader) readLogs(ctx context.Context, in io.Reader) (map[string]*Log, error) {
	text, err := openText(ctx, in, r.Most)
	if err != nil {
		return nil, err
	}
	f := fileReader{
		Reader:  r,
		parts:   map[string]*growingLog{},
		names:   map[string]string{},
		threads: map[namedThread]string{},
		open:    map[string]openEntry{},
	}
	all := newLineScanner(text)
	for all.Scan() {
		f.readRow(string(all.Bytes()))
		if f.kept > maxKeptEntries {
			return nil, fmt.Errorf("it has more than %d lines that the model knows: %w", maxKeptEntries, ErrTooLong)
		}
	}
	if err := all.Err(); err != nil {
		return nil, input.Explain(err)
	}
	f.flushRow()
	return f.finishLogs()
}

// finishLogs returns the log of each name after the last line, or an error if the file has no
// entry.
func (f *fileReader) finishLogs() (map[string]*Log, error) {
	switch {
	case !f.hasText:
		return nil, ErrEmpty
	case len(f.parts) == 0 && f.odd.Unread > 0:
		return nil, fmt.Errorf("line %d has a date, but no %s, as in %s", f.odd.UnreadAt, f.odd.Lacks, example)
	case len(f.parts) == 0:
		return nil, fmt.Errorf("no line begins with a date, a level and a logger, as in %s", example)
	}
	found := map[string]*Log{}
	for name, p := range f.parts {
		p.normalizeOrder()
		found[name] = &p.Log
	}
	return found, nil
}

const example = "2026-03-01 12:00:00,123 INFO om.OzoneManager: …"

// growingLog is a log while it is read.
type growingLog struct {
	Log
	last        int64
	back, forth int // how often the time goes backward and forward from one entry to the next
}

// addEntry counts an entry, and keeps it if it is wanted.
func (l *growingLog) addEntry(h parsedLine, keep bool) {
	e := h.Entry
	switch {
	case l.last == 0:
		l.First = math.MaxInt64
		l.Last = math.MinInt64
		l.Least = Rank("ERROR")
	case e.At < l.last:
		l.back++
		if l.Odd.Back == 0 && l.last-e.At > 1000 {
			l.Odd.Back = e.firstLocation().line
			l.Odd.BackBy = l.last - e.At
		}
	case e.At > l.last:
		l.forth++
	}
	l.last = e.At
	l.First = min(l.First, e.At)
	l.Last = max(l.Last, e.At)
	l.Whole = l.Whole || h.whole
	if e.IsAudit() {
		l.Audit++
	} else {
		l.Least = min(l.Least, Rank(e.Level))
	}
	if keep {
		l.Entries = append(l.Entries, e)
	} else {
		l.Others++
	}
}
