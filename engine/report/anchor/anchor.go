package anchor

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Anchor is a place in a source that something in a model names.
type Anchor struct {
	Repository string // key of a Repository
	// Name is the qualified name, such as Outer.Inner.method, which stands for all overloads of the method. With
	// parameter types as the source writes them, as in method(long), it stands for one overload. A name without a
	// method names a type.
	Name     string
	File     string // its path in the repository
	Revision string // at which it was read, 12 hex digits
	Line     int    // of its name in File at that revision, or 0 if that is not known
	Hash     string // of its text there, without comments, white space and annotations before it
	Field    bool   // the anchor is a field, not a method or a type
	Uses     []Use
}

// Use is something in a model that names an anchor.
type Use struct {
	Kind  Kind
	Name  string // of the event's action, of the term, or of the function; for a log line, the logger's class
	Level string // of a log line: INFO
	// Words holds the text of a log line, with {} for each value and … for what is
	// left out. For any other use it holds the file of the function.
	Words string
	// By lists other loggers that write the log line, with spaces between them.
	By string
	// Forms has the forms of a log line, one per line. A form is the line's text with names for its values. A name
	// such as {om} means the same value wherever it occurs, and {index<} says that the order of the values matters
	// too. A log line that matches no form is not this line. If there are no forms, Words is the only form. A line
	// that begins with a tab has the wording of other releases; see Wordings.
	Forms string
}

// Wording is the form of a log line in some releases.
type Wording struct {
	Releases string // with commas between them; "": all that no other wording names
	Text     string // "": these releases do not write the line
}

// Wordings returns the forms of a log line, each with its wordings. The first wording of a form belongs to the
// revision that was read.
func (u Use) Wordings() [][]Wording {
	if u.Forms == "" || u.Forms[0] == '\t' {
		u.Forms = u.Words + "\n" + u.Forms
	}
	var all [][]Wording
	for form := range strings.Lines(u.Forms) {
		form = strings.TrimSuffix(form, "\n")
		if other, ok := strings.CutPrefix(form, "\t"); ok {
			releases, text, _ := strings.Cut(other, " ")
			all[len(all)-1] = append(all[len(all)-1], Wording{releases, text})
			continue
		}
		all = append(all, []Wording{{Text: form}})
	}
	return all
}

// Kind says what refers to an anchor, such as a guard, a rule or a log line.
type Kind string

// The kinds of uses. A guard is a function that says why an event cannot
// happen. A rule is any other function of the model that cites a place in the
// source. A term is a word of the glossary.
const (
	Event Kind = "event"
	Guard Kind = "guard"
	Rule  Kind = "rule"
	Log   Kind = "log"
	Term  Kind = "term"
)

// String formats a use as in a data file.
func (u Use) String() string {
	switch u.Kind {
	case Log:
		return fmt.Sprintf("log %s %s: %s", u.Level, u.Name, u.Words)
	case Event, Term:
		return string(u.Kind) + " " + u.Name
	}
	return fmt.Sprintf("%s %s %s", u.Kind, u.Name, u.Words)
}

// Logs reports whether a line of a log can come from this use.
func (u Use) Logs(class, level, text string) bool {
	if u.Kind != Log || u.Level != level {
		return false
	}
	classes := append(strings.Fields(u.By), u.Name)
	return slices.Contains(classes, class) && matchesLogPattern(u.Words, text)
}

// matchesLogPattern reports whether a text has these words, with anything in
// place of each {} and …. A text that ends with … may leave out the rest of
// the words.
func matchesLogPattern(words, text string) bool {
	a := []rune(strings.ReplaceAll(words, "{}", "…"))
	b := []rune(text)
	cut := len(b) > 0 && b[len(b)-1] == '…'
	row := make([]bool, len(b)+1) // row[j] reports whether a[i:] matches b[j:]
	for i := len(a); i >= 0; i-- {
		below := row
		row = make([]bool, len(b)+1)
		for j := len(b); j >= 0; j-- {
			switch {
			case cut && j == len(b)-1:
				row[j] = true
			case i == len(a):
				row[j] = j == len(b)
			case a[i] == '…':
				row[j] = below[j] || j < len(b) && row[j+1]
			default:
				row[j] = j < len(b) && a[i] == b[j] && below[j+1]
			}
		}
		if !slices.Contains(row, true) {
			return false
		}
	}
	return row[0]
}

// Names reports whether a mention, such as Inner.method, refers to this anchor.
func (a Anchor) Names(mention string) bool {
	name, _, _ := strings.Cut(a.Name, "(")
	return name == mention || strings.HasSuffix(name, "."+mention)
}

// String formats an anchor as in a data file.
func (a Anchor) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s %s\n", a.Repository, a.Name)
	if a.File != "" {
		kind := ""
		if a.Field {
			kind = " field"
		}
		fmt.Fprintf(&b, "  file %s\n  read %s %s%s\n", a.File, a.Revision, a.Hash, kind)
	}
	if a.Line > 0 {
		fmt.Fprintf(&b, "  line %d\n", a.Line)
	}
	for _, u := range a.Uses {
		fmt.Fprintf(&b, "  %s\n", u)
		if u.By != "" {
			fmt.Fprintf(&b, "  by %s\n", u.By)
		}
		for form := range strings.Lines(u.Forms) {
			if other, ok := strings.CutPrefix(form, "\t"); ok {
				fmt.Fprintf(&b, "  in %s", other)
				continue
			}
			fmt.Fprintf(&b, "  form %s", form)
		}
	}
	return b.String()
}

// Parse reads a data file, in which empty lines separate the anchors. Lines that
// begin with # are comments. The word "field" after a hash marks an anchor that
// is a field, not a method or a type.
//
//	ozone OzoneManagerDoubleBuffer.pause
//	  file hadoop-ozone/…/OzoneManagerDoubleBuffer.java
//	  read 78d5650c313f 0123456789abcdef
//	  line 120
//	  event pause
//	  rule awaits flush.go
//	  log INFO OzoneManagerDoubleBuffer: Waited for {}
//	  by OtherLogger
//	  form Waited for {om}
//	  in 2.0,2.1 {om} has waited
//	  in 2.2
func Parse(text string) ([]Anchor, error) {
	var all []Anchor
	n := 0
	for line := range strings.Lines(text) {
		n++
		line = strings.TrimRight(line, " \r\n")
		if line == "" || line[0] == '#' || strings.HasPrefix(line, reachMark) {
			continue
		}
		switch {
		case line[0] != ' ':
			repository, name, ok := strings.Cut(line, " ")
			if !ok {
				return nil, fmt.Errorf("line %d: %q is not a repository and a name", n, line)
			}
			all = append(all, Anchor{Repository: repository, Name: name})
		case len(all) == 0 || !all[len(all)-1].parseDetailLine(line[1:]):
			return nil, fmt.Errorf("line %d: %q is not a file, a revision with a hash, an event, a guard, a rule, a log line, what is known of the log line before it, or a term of an anchor", n, line)
		}
	}
	return all, nil
}

var (
	readLine = regexp.MustCompile(`^ read ([0-9a-f]{12}) ([0-9a-f]{16})( field)?$`)
	fileLine = regexp.MustCompile(`^ file (\S+\.java)$`)
	lineLine = regexp.MustCompile(`^ line ([1-9][0-9]{0,6})$`)
	useLine  = regexp.MustCompile(`^ (event|guard|rule|term) (\S+)(?: (\S+\.go))?$`)
	logLine  = regexp.MustCompile(`^ log ([A-Z]+) ([A-Za-z.]+): (.+)$`)
	formLine = regexp.MustCompile(`^ form (.+)$`)
	byLine   = regexp.MustCompile(`^ by ([A-Za-z. ]+)$`)
	inLine   = regexp.MustCompile(`^ in ([0-9.]+(?:,[0-9.]+)*(?: .+)?)$`)
)

// parseDetailLine adds an indented line of a data file to the anchor, and
// reports whether the line is valid.
func (a *Anchor) parseDetailLine(line string) bool {
	if m := readLine.FindStringSubmatch(line); m != nil {
		a.Revision = m[1]
		a.Hash = m[2]
		a.Field = m[3] != ""
	} else if m := fileLine.FindStringSubmatch(line); m != nil {
		a.File = m[1]
	} else if m := lineLine.FindStringSubmatch(line); m != nil {
		a.Line, _ = strconv.Atoi(m[1]) // the pattern admits only a number
	} else if m := useLine.FindStringSubmatch(line); m != nil && (m[1] == string(Event) || m[1] == string(Term)) == (m[3] == "") {
		a.Uses = append(a.Uses, Use{Kind: Kind(m[1]), Name: m[2], Words: m[3]})
	} else if m := logLine.FindStringSubmatch(line); m != nil {
		a.Uses = append(a.Uses, Use{Kind: Log, Level: m[1], Name: m[2], Words: m[3]})
	} else if m := formLine.FindStringSubmatch(line); m != nil && len(a.Uses) > 0 {
		u := &a.Uses[len(a.Uses)-1]
		u.Forms += m[1] + "\n"
		if u.Kind != Log || !matchesLogPattern(u.Words, m[1]) {
			return false
		}
	} else if len(a.Uses) == 0 || a.Uses[len(a.Uses)-1].Kind != Log {
		return false
	} else if m := byLine.FindStringSubmatch(line); m != nil {
		a.Uses[len(a.Uses)-1].By = m[1]
	} else if m := inLine.FindStringSubmatch(line); m != nil {
		a.Uses[len(a.Uses)-1].Forms += "\t" + m[1] + "\n"
	} else {
		return false
	}
	return true
}

// Link returns the address of the anchor's file at the revision at which it was
// read.
func (a Anchor) Link() string {
	for _, r := range Repositories() {
		if r.Key == a.Repository {
			return fmt.Sprintf(r.URL, a.Revision, a.File)
		}
	}
	return ""
}

// LineLink is like [Anchor.Link], but leads to the anchor's line if that is known.
func (a Anchor) LineLink() string {
	link := a.Link()
	if link == "" || a.Line == 0 {
		return link
	}
	return fmt.Sprint(link, "#L", a.Line)
}
