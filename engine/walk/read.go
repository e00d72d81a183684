package walk

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
)

// reader turns the blocks of a story into chapters.
type reader struct {
	scenario *engine.Scenario
	story    engine.Story
	lines    []string // of its file
	blocks   []engine.Block
	scenes   []engine.Scene // after each block
}

const heading = "## "

// titleOf is the title of the chapter that a block begins.
func titleOf(b engine.Block) (title string, begins bool) {
	line, _, _ := strings.Cut(b.Text, "\n")
	return strings.CutPrefix(line, heading)
}

// end is the first block after one that begins another chapter.
func (r reader) end(from int) int {
	for i := from + 1; i < len(r.blocks); i++ {
		if _, begins := titleOf(r.blocks[i]); begins {
			return i
		}
	}
	return len(r.blocks)
}

// head reads the title of the chapter that a block begins, and what the chapter says about
// itself.
func (r reader) head(from int) (title string, about About, err error) {
	title, ok := titleOf(r.blocks[from])
	if !ok {
		return "", about, r.fault(from, from+1, "", fmt.Errorf("a chapter begins with its title: write %q above this command", heading+"Title"))
	}
	about = About{Name: nameOf(title)}
	for line := range strings.Lines(r.blocks[from].Text) {
		if strings.HasPrefix(line, aboutMark) {
			line = strings.TrimSpace(line)
			if about, err = readAbout(line); err != nil {
				return title, about, r.fault(from, from+1, line, err)
			}
		}
	}
	if r.story.Name == primerFile && !strings.HasPrefix(about.Name, primerPrefix) {
		return title, about, r.fault(from, from+1, heading, fmt.Errorf("the name of a primer's chapter begins with %s: write {{chapter %[1]s%s}}", primerPrefix, about.Name))
	}
	return title, about, nil
}

// chapter reads the blocks from one that begins a chapter to another.
func (r reader) chapter(from, to int) (c Chapter, err error) {
	if c.Title, c.About, err = r.head(from); err != nil {
		return c, err
	}
	told, err := r.claims(&c, from, to)
	if err != nil {
		return c, err
	}
	for i := from; i < to; i++ {
		if _, moves := moveText(r.blocks[i]); !moves && detourLines(r.blocks[i]) != nil {
			return c, r.fault(i, i+1, detourPrefix, errors.New(`a rival needs a move: write it next to a line that begins with "! "`))
		}
	}
	turn := slices.IndexFunc(r.blocks[from:to], waits)
	switch {
	case turn < 0:
		c.Shown = r.part(told, from, to)
		if c.Summary {
			c.Shown.Text = summaryLines(c.Shown.Text)
		}
		err = r.introduce(&c.Shown, from, to)
		return c, errors.Join(err, r.marks(c.Shown, from, to, c.Shown.Text))
	case turn == 0 && r.blocks[from].Ask != "":
		return c, r.fault(from, from+1, "", errors.New("write a command above the question that leads to the state beside it, like \"> preset report at 3\""))
	case turn == 0:
		return c, r.fault(from, from+1, movePrefix, errors.New("write a command above the move that leads to the state before it, like \"> run to 14\""))
	}
	turn += from
	if i := slices.IndexFunc(r.blocks[turn+1:to], waits); i >= 0 {
		return c, r.secondTurn(turn, turn+1+i)
	}
	c.Before, c.Shown = r.part(told, from, turn), r.part(told, turn, to)
	// What stands right above the question or the move is part of it, not of the outcome.
	c.Before.Text = paragraphs(c.Before.Text, told[r.blocks[turn].Line])
	c.Shown.Text = r.text(told, turn+1, to)
	c.Before.At = c.Before.At.Dropped() // what comes is not to be seen
	err = errors.Join(r.introduce(&c.Before, from, turn+1), r.introduce(&c.Shown, turn+1, to), r.readTurn(&c, from, turn, to))
	return c, err
}

// waits reports whether the command of a block waits for the reader.
func waits(b engine.Block) bool {
	_, moves := moveText(b)
	return moves || b.Ask != ""
}

// secondTurn returns the error for a chapter that waits for the reader at two blocks.
func (r reader) secondTurn(first, second int) error {
	if r.blocks[first].Ask != "" && r.blocks[second].Ask != "" {
		return r.fault(second, second+1, "? ", errors.New("a chapter asks one question: begin another chapter for this one"))
	}
	return r.fault(second, second+1, "", errors.New("a chapter waits for the reader once: write its move right above its question, or begin another chapter"))
}

// readTurn reads the move and the question of block turn, and checks the marks of the chapter.
func (r reader) readTurn(c *Chapter, from, turn, to int) (err error) {
	before, after := c.Before.Text, c.Shown.Text
	if c.Move, err = r.move(turn, c.Before); err != nil {
		return r.fault(turn, turn+1, movePrefix, err)
	}
	if c.Move != nil {
		if c.Move.Detours, err = detours(c.Move, r.blocks[turn], c.Before); err != nil {
			return r.fault(turn, turn+1, detourPrefix, err)
		}
		before += "\n" + c.Move.Text
		for _, d := range c.Move.Detours {
			before += "\n" + d.Label
			if err := r.marks(d.Part, turn, turn+1, d.Text); err != nil {
				return err
			}
		}
	}
	if r.blocks[turn].Ask != "" {
		if c.Ask, err = r.question(turn, to); err != nil {
			return r.fault(turn, turn+1, "? ", err)
		}
		before += "\n" + c.Ask.Text
		for _, o := range c.Ask.Choices {
			after += "\n" + o.Text + "\n" + o.Why
		}
	}
	if c.Asks() && c.Move != nil && !c.Move.IsFlip() {
		c.Move.Sentence = c.Move.Event.Label // the full sentence may tell the outcome that is asked for
	}
	return errors.Join(r.marks(c.Before, from, turn+1, before), r.marks(c.Shown, turn, to, after))
}

// marks reports those in the text of some blocks that the state beside it cannot fill in.
func (r reader) marks(p Part, from, to int, text string) error {
	var all []error
	for _, mark := range Marks(text) {
		if _, err := p.Fill(mark); err != nil {
			all = append(all, r.fault(from, to, "{{"+mark+"}}", fmt.Errorf("{{%s}} cannot be filled in: %w", mark, err)))
		}
	}
	return errors.Join(all...)
}

// fault adds the file and the line to an error: the first line of some blocks that has the
// words, or else that of the first command.
func (r reader) fault(from, to int, words string, err error) error {
	line, first := r.blocks[from].Line, 0
	if from > 0 {
		first = r.blocks[from-1].Line
	}
	if words != "" {
		if i := slices.IndexFunc(r.lines[first:r.blocks[to-1].Line], func(l string) bool { return strings.Contains(l, words) }); i >= 0 {
			line = first + i + 1
		}
	}
	return fmt.Errorf("%s.txt:%d: %w", r.story.Name, line, err)
}

// claims takes the claims of a chapter, its title and what describes it out of its narration.
// It returns the rest by the lines of the blocks' commands.
func (r reader) claims(c *Chapter, from, to int) (map[int]string, error) {
	told := map[int]string{}
	for i, b := range r.blocks[from:to] {
		var kept []string
		for line := range strings.Lines(b.Text) {
			line = strings.TrimSuffix(line, "\n")
			ids, found := strings.CutPrefix(line, "{{claims ")
			switch {
			case strings.HasPrefix(line, heading), strings.HasPrefix(line, movePrefix), i == 0 && strings.HasPrefix(line, aboutMark):
			case strings.HasPrefix(line, detourPrefix), strings.HasPrefix(line, introduceMark):
			case from+i == 0 && (strings.HasPrefix(line, lessonMark) || strings.HasPrefix(line, omitMark)):
			case strings.HasPrefix(line, aboutMark):
				return nil, r.fault(from+i, from+i+1, line, errors.New("write this line right below the title of the chapter"))
			case !found:
				kept = append(kept, line)
			default:
				for _, id := range strings.Fields(strings.TrimSuffix(ids, "}}")) {
					claim, ok := claimOf(r.scenario, id)
					if !ok {
						return nil, r.fault(from+i, from+i+1, line, fmt.Errorf("%s has no claim %s: claims.txt has their numbers", r.scenario.ID, engine.Quote(id)))
					}
					c.Claims = append(c.Claims, claim)
				}
			}
		}
		told[b.Line] = strings.TrimSpace(strings.Join(kept, "\n"))
	}
	return told, nil
}

func claimOf(s *engine.Scenario, id string) (engine.Claim, bool) {
	i := slices.IndexFunc(s.Claims, func(c engine.Claim) bool { return c.ID == id })
	if i < 0 {
		return engine.Claim{}, false
	}
	return s.Claims[i], true
}

// text is the narration of some blocks.
func (r reader) text(told map[int]string, from, to int) string {
	text := ""
	for _, b := range r.blocks[from:to] {
		text = paragraphs(text, told[b.Line])
	}
	return text
}

func paragraphs(a, b string) string { return strings.TrimSpace(a + "\n\n" + b) }

// part is what some blocks say, beside the state after the last of them. The
// cells that they show are told of, too.
func (r reader) part(told map[int]string, from, to int) Part {
	p := newPart(r.scenario, r.scenes[to-1])
	p.Text = r.text(told, from, to)
	for _, b := range r.blocks[from:to] {
		if b.Command == "show" {
			p.show = append(p.show, p.matching(b.Args)...)
		}
	}
	return p
}
