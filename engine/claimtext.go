package engine

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// ParseClaims reads the claims of a report from a text in the language of the
// stories:
//
//	# Mechanism
//
//	## 17458-01 run (on r2)
//	What the report claims, in a sentence.
//
//	How it is shown, and what is otherwise in the counter.
//
//	why: a universal word of the claim needs no search
//
//	> preset control at 5
//	? show om1/answer/*
//	om1/answer/1 = OK
//	! preset control-plain at 1
//
// Lines with ">" lead to a state, those with "?" ask, the plain lines after them
// are the answer, and those with "!" are the counter: another run, after which
// the same questions have another answer. The words after an id are the label and,
// in parentheses, the note on it. A claim that is context has neither question nor
// answer. Paragraphs may be broken anywhere but before a word that is a mark. The
// error names the file and the line.
func ParseClaims(name, text string) ([]Claim, error) {
	p := claimParser{name: name, seen: map[string]bool{}}
	for i, line := range strings.Split(text, "\n") {
		p.line = i + 1
		if err := p.read(strings.TrimSpace(line)); err != nil {
			return nil, err
		}
	}
	if err := p.end(); err != nil {
		return nil, err
	}
	return p.claims, nil
}

// claimParser has read claims up to a line.
type claimParser struct {
	name    string
	line    int
	claims  []Claim
	seen    map[string]bool // ids
	heading string
	open    bool     // a claim has begun: it is the last one
	begun   int      // the line on which it did
	text    []string // of the paragraph
	told    int      // paragraphs of the claim
	run     lines
}

// lines are those of a claim that begin with a mark, and its answer.
type lines struct{ run, ask, expected, counter []string }

func (p *claimParser) fail(line int, format string, args ...any) error {
	return fmt.Errorf("%s:%d: %s", p.name, line, fmt.Sprintf(format, args...))
}

func (p *claimParser) read(line string) error {
	mark, rest := line, ""
	if i := strings.IndexFunc(line, unicode.IsSpace); i >= 0 {
		mark, rest = line[:i], strings.TrimSpace(line[i:])
	}
	switch {
	case mark == "#":
		return p.head(rest)
	case mark == "##":
		return p.begin(rest)
	case line == "":
		return p.paragraph()
	case !p.open:
		return p.fail(p.line, `a claim begins with "## ", its id and its label`)
	case mark == ">" || mark == "?" || mark == "!":
		return p.command(mark, rest)
	case len(p.run.ask) > 0 && p.run.counter == nil:
		p.run.expected = append(p.run.expected, line)
	case len(p.run.run) > 0:
		return p.fail(p.line, `an answer stands behind "? " and a question, and before "! " and the counter`)
	default:
		p.text = append(p.text, line)
	}
	return nil
}

// head is a heading, under which the claims after it stand.
func (p *claimParser) head(heading string) error {
	if err := p.end(); err != nil {
		return err
	}
	if heading == "" {
		return p.fail(p.line, `a heading is missing behind "# "`)
	}
	p.heading = heading
	return nil
}

// command takes a line with a mark. They come in their order.
func (p *claimParser) command(mark, rest string) error {
	if err := p.paragraph(); err != nil {
		return err
	}
	if err := p.known(rest); err != nil {
		return err
	}
	r := &p.run
	late := r.counter != nil || mark != "!" && r.expected != nil || mark == ">" && r.ask != nil
	switch {
	case mark == "!" && r.expected != nil:
		r.counter = append(r.counter, rest)
	case late || mark == "!":
		return p.fail(p.line, `the run (">") comes before the questions ("?"), then comes the answer, and the counter ("!") is last`)
	case mark == ">":
		r.run = append(r.run, rest)
	default:
		r.ask = append(r.ask, rest)
	}
	return nil
}

// known refuses a line with a command that no story has. One more is known to
// claims alone: search.
func (p *claimParser) known(line string) error {
	for call := range strings.SplitSeq(line, ";") {
		name, _, _ := strings.Cut(strings.TrimSpace(call), " ")
		switch _, told := commands[name]; {
		case name == "":
			return p.fail(p.line, "a command is missing: %s, search", commandList())
		case !told && name != "search":
			return p.fail(p.line, "there is no command %s: %s, search", Quote(name), commandList())
		}
	}
	return nil
}

// begin is the first line of a claim: "17458-10 run (on r2)".
func (p *claimParser) begin(line string) error {
	if err := p.end(); err != nil {
		return err
	}
	id, label, _ := strings.Cut(line, " ")
	label, note, noted := strings.Cut(label, " (")
	switch {
	case p.seen[id]:
		return p.fail(p.line, "there is a claim %s already", Quote(id))
	case noted && !strings.HasSuffix(note, ")"):
		return p.fail(p.line, "the note on the label ends with a parenthesis")
	case noted && note == ")":
		return p.fail(p.line, "the note on the label is empty")
	case !slices.Contains(Labels(), Label(label)):
		return p.fail(p.line, "there is no label %s: run, read, argued, model or context", Quote(label))
	}
	p.seen[id] = true
	p.claims = append(p.claims, Claim{ID: id, Heading: p.heading, Label: Label(label), Note: strings.TrimSuffix(note, ")")})
	p.open, p.begun, p.told, p.run = true, p.line, 0, lines{}
	return nil
}

// paragraph ends one: the first is the claim, the second how it is shown.
func (p *claimParser) paragraph() error {
	if len(p.text) == 0 {
		return nil
	}
	text := strings.Join(p.text, " ")
	p.text = nil
	c := &p.claims[len(p.claims)-1]
	why, isWhy := strings.CutPrefix(strings.Join(strings.Fields(text), " "), "why: ")
	switch {
	case isWhy && c.Why != "":
		return p.fail(p.line, `claim %s has a "why: " already`, c.ID)
	case isWhy:
		c.Why = why
		return nil
	case p.told == 0:
		c.Text = text
	case p.told == 1:
		c.How = text
	default:
		return p.fail(p.line, "a claim has two paragraphs, what is claimed and how it is shown: this is another one")
	}
	p.told++
	return nil
}

// end ends a claim, which must be whole.
func (p *claimParser) end() error {
	if !p.open {
		return nil
	}
	if err := p.paragraph(); err != nil {
		return err
	}
	p.open = false
	c, r := &p.claims[len(p.claims)-1], p.run
	c.Run, c.Ask = strings.Join(r.run, "; "), strings.Join(r.ask, "; ")
	c.Expected, c.Counter = strings.Join(r.expected, "; "), strings.Join(r.counter, "; ")
	whole := r.run != nil && r.ask != nil && r.expected != nil && r.counter != nil
	switch {
	case c.Text == "" || c.How == "":
		return p.fail(p.begun, "claim %s needs two paragraphs: what is claimed, and how it is shown", c.ID)
	case c.Context() && (r.ask != nil || r.expected != nil || r.counter != nil):
		return p.fail(p.begun, "claim %s is context: it asks nothing", c.ID)
	case !c.Context() && !whole:
		return p.fail(p.begun, `claim %s needs a run (">"), a question ("?"), its answer and a counter ("!")`, c.ID)
	case !c.Context() && c.Run == c.Counter:
		return p.fail(p.begun, "the counter of claim %s is its own run", c.ID)
	}
	return nil
}

// PrintClaims writes claims as ParseClaims reads them.
func PrintClaims(claims []Claim) string {
	var b strings.Builder
	heading := ""
	for i, c := range claims {
		if i > 0 {
			b.WriteString("\n")
		}
		if c.Heading != heading {
			heading = c.Heading
			fmt.Fprintf(&b, "# %s\n\n", heading)
		}
		fmt.Fprintf(&b, "## %s %s", c.ID, c.Label)
		if c.Note != "" {
			fmt.Fprintf(&b, " (%s)", c.Note)
		}
		b.WriteString("\n" + wrapped(c.Text) + "\n" + wrapped(c.How))
		if c.Why != "" {
			b.WriteString("\n" + wrapped("why: "+c.Why))
		}
		if c.Run != "" {
			b.WriteString("\n" + marked("> ", c.Run))
		}
		if !c.Context() {
			b.WriteString(marked("? ", c.Ask) + marked("", c.Expected) + marked("! ", c.Counter))
		}
	}
	return b.String()
}

// isMark reports whether a word has a meaning at the start of a line.
func isMark(word string) bool { return slices.Contains([]string{"#", "##", ">", "?", "!"}, word) }

// marked returns commands or answers, a line for each. They share one line if one of them would
// be read differently alone.
func marked(mark, text string) string {
	for part := range strings.SplitSeq(text, "; ") {
		if part == "" || part != strings.TrimSpace(part) || isMark(strings.Fields(part)[0]) {
			return mark + text + "\n"
		}
	}
	return mark + strings.ReplaceAll(text, "; ", "\n"+mark) + "\n"
}

// wrapped is a paragraph in lines of at most a hundred characters, where its
// words allow that: a line does not begin with a mark.
func wrapped(text string) string {
	const most = 100
	var b strings.Builder
	width := 0
	for i, word := range strings.Fields(text) {
		n := len([]rune(word))
		switch {
		case i == 0:
		case width+1+n > most && !isMark(word):
			b.WriteString("\n")
			width = 0
		default:
			b.WriteString(" ")
			width++
		}
		b.WriteString(word)
		width += n
	}
	return b.String() + "\n"
}
