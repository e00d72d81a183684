package claim

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"interleave/engine/quote"
	"interleave/engine/story"
)

// Parse reads the claims of a report from a text in the language of the
// stories:
//
//	# Mechanism
//
//	## 17458-01 run (on r2)
//	What the report claims, in a sentence.
//
//	How it is shown, and how the control run differs.
//
//	why: a universal word of the claim needs no search
//
//	> preset control at 5
//	? show om1/answer/*
//	om1/answer/1 = OK
//	! preset control-plain at 1
//
// Lines with ">" are the commands that lead to a state. Lines with "?" are the questions, and the
// plain lines after them are the expected answer. Lines with "!" are the control run,
// after which the same questions have another answer.
//
// The ID of a claim is followed by its label, and by an optional note in parentheses. A context
// claim has neither question nor answer. No line of a paragraph may begin with one of the words
// "#", "##", ">", "?" or "!". An error names the file and the line.
func Parse(name, text string) ([]Claim, error) {
	p := parser{name: name, seen: map[string]bool{}}
	for i, line := range strings.Split(text, "\n") {
		p.line = i + 1
		if err := p.parseLine(strings.TrimSpace(line)); err != nil {
			return nil, err
		}
	}
	if err := p.endClaim(); err != nil {
		return nil, err
	}
	return p.claims, nil
}

// A parser holds the state of [Parse].
type parser struct {
	name       string
	line       int
	claims     []Claim
	seen       map[string]bool // the IDs of the claims so far
	heading    string
	inClaim    bool     // the last claim is not finished
	firstLine  int      // the line on which that claim began
	text       []string // the lines of the current paragraph
	paragraphs int      // how many paragraphs the current claim has so far
	commands   claimLines
}

// claimLines holds the commands of a claim and its expected answer.
type claimLines struct{ run, ask, expected, control []string }

func (p *parser) errorAt(line int, format string, args ...any) error {
	return fmt.Errorf("%s:%d: %s", p.name, line, fmt.Sprintf(format, args...))
}

func (p *parser) parseLine(line string) error {
	mark := line
	rest := ""
	if i := strings.IndexFunc(line, unicode.IsSpace); i >= 0 {
		mark = line[:i]
		rest = strings.TrimSpace(line[i:])
	}
	switch {
	case mark == "#":
		return p.parseHeading(rest)
	case mark == "##":
		return p.beginClaim(rest)
	case line == "":
		return p.endParagraph()
	case !p.inClaim:
		return p.errorAt(p.line, `a claim begins with "## ", its id and its label`)
	case mark == ">" || mark == "?" || mark == "!":
		return p.parseCommand(mark, rest)
	case len(p.commands.ask) > 0 && p.commands.control == nil:
		p.commands.expected = append(p.commands.expected, line)
	case len(p.commands.run) > 0:
		return p.errorAt(p.line, `an answer stands behind "? " and a question, and before "! " and the counter`)
	default:
		p.text = append(p.text, line)
	}
	return nil
}

// parseHeading ends the current claim and starts a new section.
func (p *parser) parseHeading(heading string) error {
	if err := p.endClaim(); err != nil {
		return err
	}
	if heading == "" {
		return p.errorAt(p.line, `a heading is missing behind "# "`)
	}
	p.heading = heading
	return nil
}

// parseCommand adds the given commands to the current claim: to its run if mark is ">", to its
// questions if it is "?", and to its control run if it is "!". Another order of marks is an error.
func (p *parser) parseCommand(mark, rest string) error {
	if err := p.endParagraph(); err != nil {
		return err
	}
	if err := p.checkCommands(rest); err != nil {
		return err
	}
	r := &p.commands
	// A command is late if a part that must follow it has already begun.
	isRunAfterQuestion := mark == ">" && r.ask != nil
	isLate := r.control != nil || r.expected != nil || isRunAfterQuestion
	switch {
	case mark == "!" && r.expected != nil:
		r.control = append(r.control, rest)
	case isLate || mark == "!":
		return p.errorAt(p.line, `the run (">") comes before the questions ("?"), then comes the answer, and the counter ("!") is last`)
	case mark == ">":
		r.run = append(r.run, rest)
	default:
		r.ask = append(r.ask, rest)
	}
	return nil
}

// checkCommands returns an error if the line has a command that is neither a story command nor
// "search".
func (p *parser) checkCommands(line string) error {
	for call := range strings.SplitSeq(line, ";") {
		name, _, _ := strings.Cut(strings.TrimSpace(call), " ")
		switch {
		case name == "":
			return p.errorAt(p.line, "a command is missing: %s, search", story.DescribeCommands())
		case !story.IsCommand(name) && name != "search":
			return p.errorAt(p.line, "there is no command %s: %s, search", quote.Input(name), story.DescribeCommands())
		}
	}
	return nil
}

// beginClaim starts a claim from its first line, such as "17458-10 run (on r2)".
func (p *parser) beginClaim(line string) error {
	if err := p.endClaim(); err != nil {
		return err
	}
	id, label, _ := strings.Cut(line, " ")
	label, note, noted := strings.Cut(label, " (")
	switch {
	case p.seen[id]:
		return p.errorAt(p.line, "there is a claim %s already", quote.Input(id))
	case noted && !strings.HasSuffix(note, ")"):
		return p.errorAt(p.line, "the note on the label ends with a parenthesis")
	case noted && note == ")":
		return p.errorAt(p.line, "the note on the label is empty")
	case !slices.Contains(labels, Label(label)):
		return p.errorAt(p.line, "there is no label %s: run, read, argued, model or context", quote.Input(label))
	}
	p.seen[id] = true
	p.claims = append(p.claims, Claim{ID: id, Heading: p.heading, Label: Label(label), Note: strings.TrimSuffix(note, ")")})
	p.inClaim = true
	p.firstLine = p.line
	p.paragraphs = 0
	p.commands = claimLines{}
	return nil
}

// endParagraph stores the paragraph just read in the current claim: as Why if it begins with
// "why: ", and otherwise the first as Text and the second as How. One too many is an error.
func (p *parser) endParagraph() error {
	if len(p.text) == 0 {
		return nil
	}
	text := strings.Join(p.text, " ")
	p.text = nil
	c := &p.claims[len(p.claims)-1]
	why, isWhy := strings.CutPrefix(strings.Join(strings.Fields(text), " "), "why: ")
	switch {
	case isWhy && c.Why != "":
		return p.errorAt(p.line, `claim %s has a "why: " already`, c.ID)
	case isWhy:
		c.Why = why
		return nil
	case p.paragraphs == 0:
		c.Text = text
	case p.paragraphs == 1:
		c.How = text
	default:
		return p.errorAt(p.line, "a claim has two paragraphs, what is claimed and how it is shown: this is another one")
	}
	p.paragraphs++
	return nil
}

// endClaim finishes the current claim, and returns an error if a part is missing.
func (p *parser) endClaim() error {
	if !p.inClaim {
		return nil
	}
	if err := p.endParagraph(); err != nil {
		return err
	}
	p.inClaim = false
	c := &p.claims[len(p.claims)-1]
	r := p.commands
	c.Run = strings.Join(r.run, "; ")
	c.Ask = strings.Join(r.ask, "; ")
	c.Expected = strings.Join(r.expected, "; ")
	c.Control = strings.Join(r.control, "; ")
	whole := r.run != nil && r.ask != nil && r.expected != nil && r.control != nil
	asksSomething := r.ask != nil || r.expected != nil || r.control != nil
	switch {
	case c.Text == "" || c.How == "":
		return p.errorAt(p.firstLine, "claim %s needs two paragraphs: what is claimed, and how it is shown", c.ID)
	case c.Context() && asksSomething:
		return p.errorAt(p.firstLine, "claim %s is context: it asks nothing", c.ID)
	case !c.Context() && !whole:
		return p.errorAt(p.firstLine, `claim %s needs a run (">"), a question ("?"), its answer and a counter ("!")`, c.ID)
	case !c.Context() && c.Run == c.Control:
		return p.errorAt(p.firstLine, "the counter of claim %s is its own run", c.ID)
	}
	return nil
}

// Format formats claims as text that [Parse] accepts.
func Format(claims []Claim) string {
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
		b.WriteString("\n" + wrapParagraph(c.Text) + "\n" + wrapParagraph(c.How))
		if c.Why != "" {
			b.WriteString("\n" + wrapParagraph("why: "+c.Why))
		}
		if c.Run != "" {
			b.WriteString("\n" + formatMarkedLines("> ", c.Run))
		}
		if !c.Context() {
			b.WriteString(formatMarkedLines("? ", c.Ask) + formatMarkedLines("", c.Expected) + formatMarkedLines("! ", c.Control))
		}
	}
	return b.String()
}

// isLineMarker reports whether the parser treats a word specially at the start of a line.
func isLineMarker(word string) bool { return slices.Contains([]string{"#", "##", ">", "?", "!"}, word) }

// formatMarkedLines splits text at "; " and returns each part on its own line, prefixed with mark.
// It keeps all parts on one line if splitting would change how they are parsed.
func formatMarkedLines(mark, text string) string {
	for part := range strings.SplitSeq(text, "; ") {
		if part == "" || part != strings.TrimSpace(part) || isLineMarker(strings.Fields(part)[0]) {
			return mark + text + "\n"
		}
	}
	return mark + strings.ReplaceAll(text, "; ", "\n"+mark) + "\n"
}

// wrapParagraph breaks text into lines of at most 100 characters where it can. It never breaks
// before a line marker such as ">".
func wrapParagraph(text string) string {
	const maxWidth = 100
	var b strings.Builder
	width := 0
	for i, word := range strings.Fields(text) {
		n := len([]rune(word))
		if i > 0 {
			if width+1+n > maxWidth && !isLineMarker(word) {
				b.WriteString("\n")
				width = 0
			} else {
				b.WriteString(" ")
				width++
			}
		}
		b.WriteString(word)
		width += n
	}
	return b.String() + "\n"
}
