package logs

import (
	"cmp"
	"regexp"
	"strings"
)

// fileReader holds the state of reading one file.
type fileReader struct {
	Reader
	parts map[string]*growingLog
	names map[string]string // what Name has said
	// threads has the component that each thread named last.
	threads map[string]string
	// unexplained is true while the last entry is a warning or an error that was kept, and has no cause.
	unexplained  bool
	lineCount    int // lines
	kept         int
	hasText      bool // a line with text
	odd          Odd  // of lines before the first entry
	currentLog   *growingLog
	dates        int // in front of the entry before
	torn         tornLine
	heading      string                   // the last one
	previousLine string                   // the line before, if it was no entry
	lists        map[string]repeatedField // by the name in front of their lines
}

// tornLine is a line that was perhaps cut at the width of a terminal.
type tornLine struct {
	text   string // "" for none
	line   int
	pieces int
	entry  bool // it was counted as an entry that is not kept, else as one that cannot be read
}

const (
	maxPieces     = 6
	maxTornBytes  = 2000 // bytes
	maxCauseBytes = 500  // bytes
	maxThreads    = 100_000
)

// namesException matches the first line of a stack trace, and not the end of a message that says "with exception".
var namesException = regexp.MustCompile(`(?i)\wexception\b`)

// readLine reads the next line.
func (f *fileReader) readLine(text string) {
	f.lineCount++
	text = cleanLine(text)
	f.hasText = f.hasText || strings.TrimSpace(text) != ""
	h, found, dated := f.parseEntry(text)
	switch {
	case found:
		f.addEntry(h, text, f.lineCount)
		return
	case f.readHeading(text), f.extendRepeatedField(text):
		return
	case dated && h.dates > f.dates:
		odd := &f.odd
		if f.currentLog != nil {
			odd = &f.currentLog.Odd
		}
		if odd.Unread++; odd.Unread == 1 {
			odd.UnreadAt, odd.Lacks = f.lineCount, h.lacks
		}
		f.torn = tornLine{text: text, line: f.lineCount}
		return
	case f.torn.text != "" && f.joinTornLine(text):
		return
	}
	if f.currentLog != nil {
		f.currentLog.Folded++
	}
	if f.unexplained && namesException.MatchString(text) {
		cause := strings.ToValidUTF8(text[:min(len(text), maxCauseBytes)], "")
		f.currentLog.Entries[len(f.currentLog.Entries)-1].Cause, f.unexplained = strings.TrimSpace(cause), false
	}
}

// parseEntry parses a line as an entry in JSON or in text. found says whether it is one, and dated
// whether it has a date at all.
func (f *fileReader) parseEntry(text string) (h parsedLine, found, dated bool) {
	if h, found = parseJSONLine(text); found {
		return h, true, true
	}
	h, dated = parseTextLine(text)
	return h, h.lacks == "", dated
}

// addEntry counts the entry of a line for the log that it belongs to.
func (f *fileReader) addEntry(h parsedLine, text string, line int) {
	h.Line, f.previousLine = line, ""
	from := Origin{Heading: f.heading, Name: f.nameInPrefix(h.front)}
	if from.Name == "" || f.Part != nil {
		from.Writer, from.InThread = f.writerOfEntry(h)
	}
	name := cmp.Or(from.Name, from.Writer)
	if f.Part != nil {
		name = f.Part(from, h.Entry)
	}
	if f.parts[name] == nil {
		f.parts[name] = &growingLog{Log: Log{Odd: f.odd}}
		f.odd = Odd{}
	}
	f.currentLog, f.dates = f.parts[name], h.dates
	keep := f.Keep == nil || f.Keep(h.Entry)
	f.currentLog.addEntry(h, keep)
	f.torn, f.unexplained = tornLine{}, keep && Rank(h.Level) >= Rank("WARN")
	if delete(f.lists, from.Name); keep {
		f.kept++
		f.beginRepeatedField(from.Name, text)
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
		} else if odd.Unread--; odd.Unread == 0 {
			odd.UnreadAt, odd.Lacks = 0, ""
		}
		f.addEntry(h, "", was.line)
		f.currentLog.Odd.Joined++
		return true
	}
	t.text += text
	if t.pieces++; t.pieces == maxPieces || len(t.text) > maxTornBytes {
		f.torn = tornLine{}
	}
	return false
}

// writerOfEntry returns the component that the thread or the first word of an entry names, or else
// the one that its thread named last.
func (f *fileReader) writerOfEntry(h parsedLine) (name string, inThread bool) {
	if f.Writer == nil {
		return "", false
	}
	if name = f.Writer(h.thread); name != "" {
		return name, true
	}
	word, _, _ := strings.Cut(h.Text, " ")
	if name = f.Writer(word); name == "" {
		return f.threads[h.thread], false
	}
	if h.thread != "" && f.threads[h.thread] != name {
		if len(f.threads) > maxThreads {
			clear(f.threads)
		}
		f.threads[strings.Clone(h.thread)] = name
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
