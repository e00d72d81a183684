package logs

import (
	"cmp"
	"regexp"
	"strings"
)

// file is a file while it is read.
type file struct {
	Reader
	parts map[string]*part
	names map[string]string // what Name has said
	// threads has the component that each thread named last.
	threads map[string]string
	// unexplained is true while the last entry is a warning or an error that was kept, and has no cause.
	unexplained bool
	n           int // lines
	kept        int
	seen        bool // a line with text
	odd         Odd  // of lines before the first entry
	now         *part
	dates       int // in front of the entry before
	torn        torn
	heading     string          // the last one
	before      string          // the line before, if it was no entry
	lists       map[string]list // by the name in front of their lines
}

// torn is a line that was perhaps cut at the width of a terminal.
type torn struct {
	text   string // "" for none
	line   int
	pieces int
	entry  bool // it was counted as an entry that is not kept, else as one that cannot be read
}

const (
	mostPieces  = 6
	mostTorn    = 2000 // bytes
	mostCause   = 500  // bytes
	mostThreads = 100_000
)

// namesException matches the first line of a stack trace, and not the end of a message that says "with exception".
var namesException = regexp.MustCompile(`(?i)\wexception\b`)

// line reads the next line.
func (f *file) line(text string) {
	f.n++
	text = plain(text)
	f.seen = f.seen || strings.TrimSpace(text) != ""
	h, found, dated := f.parse(text)
	switch {
	case found:
		f.add(h, text, f.n)
		return
	case f.readHeading(text), f.extendList(text):
		return
	case dated && h.dates > f.dates:
		odd := &f.odd
		if f.now != nil {
			odd = &f.now.Odd
		}
		if odd.Unread++; odd.Unread == 1 {
			odd.UnreadAt, odd.Lacks = f.n, h.lacks
		}
		f.torn = torn{text: text, line: f.n}
		return
	case f.torn.text != "" && f.join(text):
		return
	}
	if f.now != nil {
		f.now.Folded++
	}
	if f.unexplained && namesException.MatchString(text) {
		cause := strings.ToValidUTF8(text[:min(len(text), mostCause)], "")
		f.now.Entries[len(f.now.Entries)-1].Cause, f.unexplained = strings.TrimSpace(cause), false
	}
}

// parse reads a line that is an entry.
func (f *file) parse(text string) (h header, found, dated bool) {
	if h, found = object(text); found {
		return h, true, true
	}
	h, dated = headerOf(text)
	return h, h.lacks == "", dated
}

// add counts the entry of a line for the log that it belongs to.
func (f *file) add(h header, text string, line int) {
	h.Line, f.before = line, ""
	from := Origin{Heading: f.heading, Name: f.name(h.front)}
	if from.Name == "" || f.Part != nil {
		from.Writer, from.InThread = f.writer(h)
	}
	name := cmp.Or(from.Name, from.Writer)
	if f.Part != nil {
		name = f.Part(from, h.Entry)
	}
	if f.parts[name] == nil {
		f.parts[name] = &part{Log: Log{Odd: f.odd}}
		f.odd = Odd{}
	}
	f.now, f.dates = f.parts[name], h.dates
	keep := f.Keep == nil || f.Keep(h.Entry)
	f.now.add(h, keep)
	f.torn, f.unexplained = torn{}, keep && Rank(h.Level) >= Rank("WARN")
	if delete(f.lists, from.Name); keep {
		f.kept++
		f.beginList(from.Name, text)
		return
	}
	f.torn = torn{text: text, line: f.n, entry: true}
}

// join reads a line together with those before it, as one that the model knows. The space at which it was cut
// may be lost.
func (f *file) join(text string) bool {
	t := &f.torn
	for _, space := range []string{"", " "} {
		h, found, _ := f.parse(t.text + space + text)
		if !found || f.Keep != nil && !f.Keep(h.Entry) {
			continue
		}
		was := *t
		odd := &f.odd
		if f.now != nil {
			odd = &f.now.Odd
		}
		if was.entry {
			f.now.Others--
			if h.IsAudit() {
				f.now.Audit--
			}
		} else if odd.Unread--; odd.Unread == 0 {
			odd.UnreadAt, odd.Lacks = 0, ""
		}
		f.add(h, "", was.line)
		f.now.Odd.Joined++
		return true
	}
	t.text += text
	if t.pieces++; t.pieces == mostPieces || len(t.text) > mostTorn {
		f.torn = torn{}
	}
	return false
}

// writer returns the component that the thread or the first word of an entry names, or else the one
// that its thread named last.
func (f *file) writer(h header) (name string, inThread bool) {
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
		if len(f.threads) > mostThreads {
			clear(f.threads)
		}
		f.threads[strings.Clone(h.thread)] = name
	}
	return name, false
}

// name asks once for what stands in front of many lines.
func (f *file) name(front string) string {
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
