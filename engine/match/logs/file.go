package logs

import (
	"cmp"
	"strings"
)

// fileReader holds the state of reading one file.
type fileReader struct {
	Reader
	parts map[string]*growingLog
	names map[string]string // caches the results of Reader.Name
	// threads has the component that each thread named last.
	threads map[namedThread]string
	// open has the last entry of each name in front of the lines, since the last heading.
	open       map[string]openEntry
	lastName   string // the name in the prefix of the last entry
	waiting    int    // the number of open entries that further lines can change
	table      table
	lineCount  int // the lines read so far
	kept       int
	hasText    bool // some line was not blank
	odd        Odd  // what was unusual before the first entry
	currentLog *growingLog
	dates      int // the number of dates in the prefix of the previous entry
	torn       tornLine
	heading    string // the last heading
	caption    string // the last line with text, if it was no entry
	afterText  bool   // the line before had text
	inBlock    bool   // the line is inside a code block of a ticket

	nextLocation *location // of the next entry, in an excerpt
}

// namedThread is a thread, with the name in front of its lines.
type namedThread struct{ name, thread string }

// tornLine is a line that was perhaps cut at the width of a terminal.
type tornLine struct {
	text   string // "" for none
	line   int
	pieces int
	entry  bool // it was counted as an entry that is not kept; if false, as an unreadable line
}

const (
	maxPieces    = 6
	maxTornBytes = 2000
	maxThreads   = 100_000
)

// readLine reads the next line.
func (f *fileReader) readLine(text string) {
	f.lineCount++
	if before, after, found := strings.Cut(text, hole); found && strings.TrimSpace(after) != "" {
		if _, isCut, _ := f.parseEntry(cleanLine(before)); isCut {
			before = "" // Otherwise it is a prefix.
		}
		text = before + after
		if len(f.open) > 0 {
			f.currentLog.Odd.Hole = cmp.Or(f.currentLog.Odd.Hole, f.lineCount)
		}
	}
	text = f.cutBlockMarks(cleanLine(strings.Trim(text, "\x00")))
	f.readText(text)
	if f.currentLog != nil && isBundle(text) {
		f.currentLog.Odd.Bundle = cmp.Or(f.currentLog.Odd.Bundle, f.lineCount)
	}
	f.afterText = strings.TrimSpace(text) != ""
	f.hasText = f.hasText || f.afterText
}

// readText reads a clean line as an entry, a heading, or a further line of an entry.
func (f *fileReader) readText(text string) {
	h, found, dated := f.parseEntry(text)
	switch {
	case found:
		f.addEntry(h, text, f.lineCount)
		return
	case h.more != "" && f.currentLog != nil:
		f.currentLog.Folded++
		f.continueEntry(f.nameInPrefix(h.front), h.more)
		return
	case f.readLocation(text), f.readHeading(text):
		return
	case dated && h.dates > f.dates:
		odd := &f.odd
		if f.currentLog != nil {
			odd = &f.currentLog.Odd
		}
		odd.Unread++
		if odd.Unread == 1 {
			odd.UnreadAt = f.lineCount
			odd.Lacks = h.lacks
		}
		f.torn = tornLine{text: text, line: f.lineCount}
		return
	}
	continuesEntry := f.waiting > 0 && f.continueOwnEntry(text)
	if !continuesEntry && f.torn.text != "" && f.joinTornLine(text) {
		return
	}
	if f.currentLog != nil {
		f.currentLog.Folded++
	}
}

// parseEntry parses a line as an entry in JSON or in text. found says whether it is one, and dated
// whether it has a date at all.
func (f *fileReader) parseEntry(text string) (h parsedLine, found, dated bool) {
	object, found := parseJSONLine(text)
	if found {
		return object, true, true
	}
	h, dated = parseTextLine(text)
	if h.lacks != "" {
		h.front = object.front
		h.more = object.more
	}
	return h, h.lacks == "", dated
}

// addEntry counts the entry of a line for the log that it belongs to.
func (f *fileReader) addEntry(h parsedLine, text string, line int) {
	h.Line = line
	h.was = f.nextLocation
	f.nextLocation = nil
	f.caption = ""
	from := Origin{Heading: f.heading, Name: f.nameInPrefix(h.front + f.table.front)}
	if from.Name == "" || f.Part != nil {
		from.Writer, from.InThread = f.writerOfEntry(from.Name, h)
	}
	name := cmp.Or(from.Name, from.Writer)
	if f.Part != nil {
		name = f.Part(from, h.Entry)
	}
	if f.parts[name] == nil {
		f.parts[name] = &growingLog{Log: Log{Odd: f.odd}}
		f.odd = Odd{}
	}
	f.currentLog = f.parts[name]
	f.dates = h.dates
	keep := f.Keep == nil || f.Keep(h.Entry)
	f.currentLog.addEntry(h, keep)
	f.torn = tornLine{}
	f.lastName = from.Name
	f.setOpen(from.Name, openEntry{})
	if keep {
		f.kept++
		f.openLastEntry(h, text)
		return
	}
	f.torn = tornLine{text: text, line: f.lineCount, entry: true}
}

// joinTornLine appends a line to the torn one before it, and reports whether they form an entry
// that is kept. If so, it adds that entry. The space at which the line was cut may be lost.
func (f *fileReader) joinTornLine(text string) bool {
	t := &f.torn
	for _, space := range []string{"", " "} {
		h, found, _ := f.parseEntry(t.text + space + text)
		if !found || f.Keep != nil && !f.Keep(h.Entry) {
			continue
		}
		if name, ok := f.ownerOfLine(text); t.entry && ok && name != f.lastName {
			return false
		}
		was := *t
		odd := &f.odd
		if f.currentLog != nil {
			odd = &f.currentLog.Odd
		}
		if was.entry {
			f.currentLog.Others--
			if h.IsAudit() {
				f.currentLog.Audit--
			}
		} else {
			odd.Unread--
			if odd.Unread == 0 {
				odd.UnreadAt = 0
				odd.Lacks = ""
			}
		}
		f.addEntry(h, "", was.line)
		f.currentLog.Odd.Joined++
		return true
	}
	t.text += text
	t.pieces++
	if t.pieces == maxPieces || len(t.text) > maxTornBytes {
		f.torn = tornLine{}
	}
	return false
}

// writerOfEntry returns the component that the thread or the first word of an entry names, or else
// the one that its thread named last.
func (f *fileReader) writerOfEntry(front string, h parsedLine) (name string, inThread bool) {
	if f.Writer == nil {
		return "", false
	}
	name = f.Writer(h.thread)
	if name != "" {
		return name, true
	}
	thread := namedThread{front, h.thread}
	word, _, _ := strings.Cut(h.Text, " ")
	name = f.Writer(word)
	if name == "" {
		return f.threads[thread], false
	}
	if h.thread != "" && f.threads[thread] != name {
		if len(f.threads) > maxThreads {
			clear(f.threads)
		}
		f.threads[namedThread{front, strings.Clone(h.thread)}] = name
	}
	return name, false
}

// nameInPrefix returns the result of [Reader.Name] for the text in front of a line. It caches the
// results, since many lines have the same text.
func (f *fileReader) nameInPrefix(front string) string {
	if f.Name == nil || front == "" {
		return ""
	}
	name, known := f.names[front]
	if !known {
		if len(f.names) > 1000 { // each line has its number in front
			clear(f.names)
		}
		name = f.Name(front)
		f.names[strings.Clone(front)] = name
	}
	return name
}
