package walkthrough

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/quote"
	"interleave/engine/story"
)

// reader turns the blocks of a story into chapters.
type reader struct {
	scenario *engine.Scenario
	story    story.Story
	lines    []string // of its file
	blocks   []story.Block
	scenes   []engine.StoryPosition // after each block
}

const heading = "## "

// escapedSign is a sign after a backslash, as in Markdown.
var escapedSign = regexp.MustCompile(`\\([[:punct:]])`)

// cutChapterTitle returns the title of the chapter that a block begins, or false if it begins none.
func cutChapterTitle(b story.Block) (title string, begins bool) {
	line, _, _ := strings.Cut(b.Text, "\n")
	title, begins = strings.CutPrefix(line, heading)
	return escapedSign.ReplaceAllString(title, "$1"), begins
}

// nextChapterStart returns the index of the first block after from that begins a chapter, or the
// number of blocks.
func (r reader) nextChapterStart(from int) int {
	for i := from + 1; i < len(r.blocks); i++ {
		if _, begins := cutChapterTitle(r.blocks[i]); begins {
			return i
		}
	}
	return len(r.blocks)
}

// readChapterHeader returns the title, the name and the flags of the chapter that block from
// begins.
func (r reader) readChapterHeader(from int) (title string, about About, err error) {
	title, ok := cutChapterTitle(r.blocks[from])
	if !ok {
		problem := fmt.Errorf("a chapter begins with its title: write %q above this command", heading+"Title")
		return "", about, r.errorAtLine(from, from+1, "", problem)
	}
	about = About{Name: chapterNameFromTitle(title)}
	for line := range strings.Lines(r.blocks[from].Text) {
		if strings.HasPrefix(line, aboutMark) {
			line = strings.TrimSpace(line)
			if about, err = parseChapterLine(line); err != nil {
				return title, about, r.errorAtLine(from, from+1, line, err)
			}
		}
	}
	if r.story.Name == primerFile && !strings.HasPrefix(about.Name, primerPrefix) {
		problem := fmt.Errorf("the name of a primer's chapter begins with %s: write {{chapter %[1]s%s}}", primerPrefix, about.Name)
		return title, about, r.errorAtLine(from, from+1, heading, problem)
	}
	return title, about, nil
}

// readChapter returns the chapter that consists of the blocks from..to-1.
func (r reader) readChapter(from, to int) (c Chapter, err error) {
	if c.Title, c.About, err = r.readChapterHeader(from); err != nil {
		return c, err
	}
	told, err := r.extractClaimsAndNarration(&c, from, to)
	if err != nil {
		return c, err
	}
	for i := from; i < to; i++ {
		if _, moves := cutMoveInstruction(r.blocks[i]); !moves && detourLines(r.blocks[i]) != nil {
			return c, r.errorAtLine(i, i+1, detourPrefix, errors.New(`a rival needs a move: write it next to a line that begins with "! "`))
		}
	}
	turn := slices.IndexFunc(r.blocks[from:to], waitsForReader)
	switch {
	case turn < 0:
		c.Shown = r.buildPart(told, from, to)
		if c.Summary {
			c.Shown.Text = splitSummaryIntoParagraphs(c.Shown.Text)
		}
		err = r.readIntroducedAndOmitted(&c.Shown, from, to)
		return c, errors.Join(err, r.checkPlaceholders(c.Shown, from, to, c.Shown.Text))
	case from+turn == 0 && r.blocks[from].Ask != "":
		return c, r.errorAtLine(from, from+1, "", errors.New("write a command above the question that leads to the state beside it, like \"> preset report at 3\""))
	case from+turn == 0: // any later chapter starts where the last one ended
		return c, r.errorAtLine(from, from+1, movePrefix, errors.New("write a command above the move that leads to the state before it, like \"> preset report at 3\""))
	}
	turn += from
	if i := slices.IndexFunc(r.blocks[turn+1:to], waitsForReader); i >= 0 {
		return c, r.secondTurnError(turn, turn+1+i)
	}
	c.Before = r.buildPart(told, from, turn)
	c.Shown = r.buildPart(told, turn, to)
	// What stands right above the question or the move is part of it, not of the outcome.
	c.Before.Text = joinParagraphs(c.Before.Text, told[r.blocks[turn].Line])
	c.Shown.Text = r.joinNarration(told, turn+1, to)
	c.Before.Address = c.Before.Address.Truncated() // the later events would give the answer away
	err = errors.Join(
		r.readIntroducedAndOmitted(&c.Before, from, turn+1),
		r.readIntroducedAndOmitted(&c.Shown, turn+1, to),
		r.readMoveAndQuestion(&c, from, turn, to),
	)
	return c, err
}

// waitsForReader reports whether a block has a question or a move.
func waitsForReader(b story.Block) bool {
	_, moves := cutMoveInstruction(b)
	return moves || b.Ask != ""
}

// secondTurnError returns the error for a chapter that waits for the reader at two blocks.
func (r reader) secondTurnError(first, second int) error {
	if r.blocks[first].Ask != "" && r.blocks[second].Ask != "" {
		return r.errorAtLine(second, second+1, "? ", errors.New("a chapter asks one question: begin another chapter for this one"))
	}
	return r.errorAtLine(second, second+1, "", errors.New("a chapter waits for the reader once: write its move right above its question, or begin another chapter"))
}

// readMoveAndQuestion reads the move and the question of block turn, and checks the marks of the
// chapter.
func (r reader) readMoveAndQuestion(c *Chapter, from, turn, to int) (err error) {
	before, after := c.Before.Text, c.Shown.Text
	if c.Move, err = r.readMove(turn, c.Before); err != nil {
		return r.errorAtLine(turn, turn+1, movePrefix, err)
	}
	if c.Move != nil {
		if c.Move.Detours, err = playDetours(c.Move, r.blocks[turn], c.Before); err != nil {
			return r.errorAtLine(turn, turn+1, detourPrefix, err)
		}
		before += "\n" + c.Move.Text
		for _, d := range c.Move.Detours {
			before += "\n" + d.Label
			if err := r.checkPlaceholders(d.NarratedState, turn, turn+1, d.Text); err != nil {
				return err
			}
		}
	}
	if r.blocks[turn].Ask != "" {
		if c.Ask, err = r.readQuestion(turn, to); err != nil {
			return r.errorAtLine(turn, turn+1, "? ", err)
		}
		before += "\n" + c.Ask.Text
		for _, o := range c.Ask.Choices {
			after += "\n" + o.Text + "\n" + o.Why
		}
	}
	if c.Asks() && c.Move != nil && !c.Move.IsFlip() {
		c.Move.Sentence = c.Move.Event.Label // the full sentence may tell the outcome that is asked for
	}
	return errors.Join(r.checkPlaceholders(c.Before, from, turn+1, before), r.checkPlaceholders(c.Shown, turn, to, after))
}

// checkPlaceholders returns an error for each mark in text that the state of p cannot fill in. The
// text is from the blocks from..to-1.
func (r reader) checkPlaceholders(p NarratedState, from, to int, text string) error {
	var all []error
	for _, mark := range Marks(text) {
		if _, err := p.Fill(mark); err != nil {
			all = append(all, r.errorAtLine(from, to, "{{"+mark+"}}", fmt.Errorf("{{%s}} cannot be filled in: %w", mark, err)))
		}
	}
	return errors.Join(all...)
}

// errorAtLine adds the file and a line number to an error. It takes the first line of the blocks
// from..to-1 that contains words, or else the line of the first command.
func (r reader) errorAtLine(from, to int, words string, err error) error {
	line := r.blocks[from].Line
	first := 0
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

// extractClaimsAndNarration adds the claims of the blocks from..to-1 to c. It returns the narration
// of each block, without titles and directives, keyed by the line of the block's command.
func (r reader) extractClaimsAndNarration(c *Chapter, from, to int) (map[int]string, error) {
	told := map[int]string{}
	for i, b := range r.blocks[from:to] {
		var kept []string
		for line := range strings.Lines(b.Text) {
			line = strings.TrimSuffix(line, "\n")
			isChapterLine := i == 0 && strings.HasPrefix(line, aboutMark)
			isCourseLine := from+i == 0 && (strings.HasPrefix(line, courseMark) || strings.HasPrefix(line, omitMark))
			if isChapterLine || isCourseLine || isDirective(line) {
				continue // other functions read these lines
			}
			ids, found := strings.CutPrefix(line, "{{claims ")
			switch {
			case strings.HasPrefix(line, aboutMark):
				return nil, r.errorAtLine(from+i, from+i+1, line, errors.New("write this line right below the title of the chapter"))
			case isTakeawayLine(line):
				if err := r.readTakeawayLine(c, line); err != nil {
					return nil, r.errorAtLine(from+i, from+i+1, line, err)
				}
			case !found:
				kept = append(kept, line)
			default:
				for _, id := range strings.Fields(strings.TrimSuffix(ids, "}}")) {
					claim, ok := findClaim(r.scenario, id)
					if !ok {
						problem := fmt.Errorf("%s has no claim %s: claims.txt has their numbers", r.scenario.ID, quote.Input(id))
						return nil, r.errorAtLine(from+i, from+i+1, line, problem)
					}
					c.Claims = append(c.Claims, claim)
				}
			}
		}
		told[b.Line] = strings.TrimSpace(strings.Join(kept, "\n"))
	}
	return told, nil
}

// isDirective reports whether a line of any block is a title, a move or an instruction for the diagram, and so is
// no part of the narration.
func isDirective(line string) bool {
	for _, prefix := range []string{heading, movePrefix, detourPrefix, introduceMark, versusMark, drawMark} {
		if strings.HasPrefix(line, prefix) {
			return true
		}
	}
	return isOutlineLine(line) || isExperimentLine(line)
}

func findClaim(s *engine.Scenario, id string) (claim.Claim, bool) {
	i := slices.IndexFunc(s.Claims, func(c claim.Claim) bool { return c.ID == id })
	if i < 0 {
		return claim.Claim{}, false
	}
	return s.Claims[i], true
}

// joinNarration returns the narration of the blocks from..to-1 as one text.
func (r reader) joinNarration(told map[int]string, from, to int) string {
	text := ""
	for _, b := range r.blocks[from:to] {
		text = joinParagraphs(text, told[b.Line])
	}
	return text
}

func joinParagraphs(a, b string) string { return strings.TrimSpace(a + "\n\n" + b) }

// buildPart returns the narration of the blocks from..to-1 with the state after the last of them.
// It also records the cells that their "show" commands print.
func (r reader) buildPart(told map[int]string, from, to int) NarratedState {
	p := partFromScene(r.scenario, r.scenes[to-1])
	p.Text = r.joinNarration(told, from, to)
	for _, b := range r.blocks[from:to] {
		if b.Command == "show" {
			p.shownCells = append(p.shownCells, p.matchingCellKeys(b.Args)...)
		}
	}
	return p
}
