package logs

import (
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
		f.add(h, text)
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

// add counts an entry for the component that is named in front of it.
func (f *file) add(h header, text string) {
	h.Line = f.n
	name := f.name(h.front)
	if name == "" {
		name = f.writer(h)
	}
	if f.parts[name] == nil {
		f.parts[name] = &part{Log: Log{Odd: f.odd}}
		f.odd = Odd{}
	}
	f.now, f.dates = f.parts[name], h.dates
	keep := f.Keep == nil || f.Keep(h.Entry)
	f.now.add(h, keep)
	f.torn, f.unexplained = torn{}, keep && Rank(h.Level) >= Rank("WARN")
	if keep {
		f.kept++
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
		f.add(h, "")
		f.now.Odd.Joined++
		f.now.Entries[len(f.now.Entries)-1].Line = was.line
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
func (f *file) writer(h header) string {
	if f.Writer == nil {
		return ""
	}
	if name := f.Writer(h.thread); name != "" {
		return name
	}
	word, _, _ := strings.Cut(h.Text, " ")
	name := f.Writer(word)
	if name == "" {
		return f.threads[h.thread]
	}
	if h.thread != "" && f.threads[h.thread] != name {
		if len(f.threads) > mostThreads {
			clear(f.threads)
		}
		f.threads[strings.Clone(h.thread)] = name
	}
	return name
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
