package address

import (
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
)

// maxChapterNumber is the largest number that an address takes for a chapter.
const maxChapterNumber = 99

// Revealed is the value of Chapter.Answer if the reader asked for the right answer without guessing.
const Revealed = "shown"

// ShortVersion stands where a lecture's name does in older links, which led to a short version of the walkthrough.
// It may also end their path, so no chapter has it as its name.
const ShortVersion = "short"

// Chapter is the address of one chapter of a walkthrough, with the reader's progress in that chapter. Its link has
// one of these forms:
//
//	/s/ID/walk/NAME [?] answer= k= | guess= [marks=] [tried=] [seen=] [d=]
//	/s/ID/walk/LECTURE/NAME …
//	/s/ID/walk/N …
//
// The first form names the chapter, as in /walk/is-back. The second form is a chapter as a part of a
// lecture. The third form is for older links, in which chapters had numbers. A walkthrough whose notes are in the
// link has another form: see [SharedNotes].
//
// A chapter may ask a question before it makes its move. The query says how far the reader has got:
//
//   - answer is the key of the choice that the reader picked, or "shown" if they asked for the right answer. Without
//     it, the question is still open and the chapter's move is not made.
//   - guess is the key of a choice that the reader picked before the move. In an experiment, it is the one cell on
//     which a class votes.
//   - marks lists the cells of an experiment that the reader expects to fail, or is "none".
//   - tried and seen list the cells whose results the reader knows: those tried with a prediction, and those without.
//   - k is a step, counted from 0, on the way to the state that the chapter shows.
//   - d is the digest of the state that a shared link was made for.
type Chapter struct {
	Scenario *engine.Scenario
	N        int    // the chapter's number in an older link, from 1; 0 if there is none
	Name     string // empty if N is set, or for the first chapter
	Lecture  string // the name of the lecture that Next follows, if any
	Answer   string
	Guess    string
	Marks    string // the keys of the cells of an experiment that the reader expects to fail, joined by "."
	Tried    string // in the same form, the cells that the reader has tried after making a prediction
	Seen     string // the cells that the reader has tried without one
	HasStep  bool   // whether Step is shown instead of the chapter's own step
	Step     int
	Text     string // the packed notes of a walkthrough that is in the link; see [SharedNotes]
	Digest   string // of the state that a shared link was made for; empty: it has none
}

// AtStep returns the address of a step on the way to the chapter.
func (c Chapter) AtStep(step int) Chapter {
	c.Answer = ""
	c.Guess = ""
	c.HasStep = true
	c.Step = step
	c.Digest = ""
	return c
}

// Plain returns the chapter without an answer, and at its own step.
func (c Chapter) Plain() Chapter {
	c.Answer = ""
	c.Guess = ""
	c.HasStep = false
	c.Step = 0
	c.Digest = ""
	return c
}

// IsSet reports whether the address names a chapter rather than the whole walkthrough.
func (c Chapter) IsSet() bool { return c.N > 0 || c.Name != "" || c.Lecture != "" }

// String returns the path and the query.
func (c Chapter) String() string {
	if c.Text != "" {
		return c.formatSharedNotesLink()
	}
	path := WalkthroughPath(c.Scenario)
	if c.Lecture != "" {
		path += "/" + c.Lecture
	}
	if name := c.nameOrNumber(); name != "" {
		path += "/" + name
	}
	var q queryPairs
	for _, p := range slices.Backward(partTable) { // the scripts of a class expect the guess first
		if p.writeWalkthrough != nil {
			q.addUnlessEmpty(p.Key.Key, p.writeWalkthrough(c))
		}
	}
	return path + withQuestionMark(q.String())
}

// nameOrNumber returns the last part of the path: the name, or the number of an older link.
func (c Chapter) nameOrNumber() string {
	if c.Name == "" && c.N > 0 {
		return strconv.Itoa(c.N)
	}
	return c.Name
}

// WalkthroughPath returns the path of the page with all chapters.
func WalkthroughPath(s *engine.Scenario) string { return "/s/" + s.ID + "/walk" }

// ParseChapter reads what [Chapter.String] prints, in any spelling. The error is a *Fault. It does
// not check that the walkthrough has the chapter and the answer.
func ParseChapter(all []*engine.Scenario, path, query string) (Chapter, error) {
	path, chapter, ok := strings.Cut(strings.TrimSuffix(path, "/"), "/walk/")
	if !ok {
		path = strings.TrimSuffix(path, "/walk")
	}
	a, err := Parse(all, path, "")
	if err != nil {
		return Chapter{}, err
	}
	c := Chapter{Scenario: a.Scenario}
	if chapter == SharedNotes {
		return c, c.readSharedNotesQuery(query)
	}
	if chapter == ShortVersion {
		c.Lecture = chapter
		return c, c.readQuery(query)
	}
	c.Lecture, chapter = cutLecture(chapter, "/")
	if chapter != "" && !c.readNameOrNumber(chapter) {
		return c, &ParseError{Missing, "A chapter of a walkthrough has a name, as in /walk/is-back, not " + quote.Input(chapter) + ".", c.Scenario}
	}
	return c, c.readQuery(query)
}

// cutLecture splits "diverge/timing" into the names of a lecture and a chapter. If id has no such form, all of it is
// the chapter.
func cutLecture(id, separator string) (lecture, chapter string) {
	lecture, chapter, _ = strings.Cut(strings.ToLower(id), separator)
	if !isName(lecture) || chapter == "" {
		return "", id
	}
	return lecture, chapter
}

// isName reports whether a text in lower case can be the name of a chapter or a lecture.
func isName(text string) bool {
	const longest = 100 // a name may come from a title
	if text == "" || len(text) > longest {
		return false
	}
	return text[0] >= 'a' && strings.Trim(text, "abcdefghijklmnopqrstuvwxyz0123456789-") == ""
}

// readNameOrNumber reads a name or an old number, and reports whether it is one.
func (c *Chapter) readNameOrNumber(id string) bool {
	if n, err := strconv.Atoi(id); err == nil {
		c.N = n
		return n >= 1 && n <= maxChapterNumber
	}
	c.Name = strings.ToLower(id)
	return isName(c.Name)
}

func (c *Chapter) readQuery(query string) error {
	query, _, _ = Strip(query, chapterKeys()...)
	if query == "" {
		return nil
	}
	for pair := range strings.SplitSeq(query, "&") {
		key, value, _ := strings.Cut(pair, "=")
		p, ok := findQueryPart(key)
		if !ok || p.readWalkthrough == nil {
			return c.unreadableQueryError(pair)
		}
		if err := p.readWalkthrough(c, value); err != nil {
			return err
		}
	}
	return nil
}

func (c *Chapter) unreadableQueryError(query string) error {
	return malformedLinkError(c.Scenario, "The link of a chapter can end with answer=, guess=, k= or d=, but not with %s.", quote.Input(query))
}

// readStep sets the step on the way to the chapter from the value of k.
func (c *Chapter) readStep(k string) error {
	n, err := strconv.Atoi(k)
	if err != nil || n < 0 || n > MaxEvents {
		return malformedLinkError(c.Scenario, "k is the number of a step, not %s.", quote.Input(k))
	}
	c.HasStep = true
	c.Step = n
	return nil
}

// readDigest reads d as the link of a step does.
func (c *Chapter) readDigest(d string) error {
	state := Address{Scenario: c.Scenario}
	err := state.readDigest(d)
	c.Digest = state.Digest
	return err
}

// formatStep returns the value of k, or "" if the chapter is at its own step.
func (c Chapter) formatStep() string {
	if !c.HasStep {
		return ""
	}
	return strconv.Itoa(c.Step)
}

// readAnswer sets the answer, which is a hash of the chosen text. So a link keeps its meaning when
// the walkthrough gets another choice.
func (c *Chapter) readAnswer(answer string) error {
	c.Answer = answer
	return c.checkChoice("answer", answer)
}

func (c *Chapter) readGuess(guess string) error {
	c.Guess = guess
	return c.checkChoice("guess", guess)
}

func (c *Chapter) readMarks(cells string) error { return c.readCells(&c.Marks, "marks", cells) }
func (c *Chapter) readTried(cells string) error { return c.readCells(&c.Tried, "tried", cells) }
func (c *Chapter) readSeen(cells string) error  { return c.readCells(&c.Seen, "seen", cells) }

// readCells sets a field that lists cells of an experiment.
func (c *Chapter) readCells(field *string, key, cells string) error {
	*field = cells
	return c.checkChoice(key, strings.ReplaceAll(cells, ".", ""))
}

// checkChoice returns an error if a value cannot be the key of a choice.
func (c *Chapter) checkChoice(key, value string) error {
	if strings.Trim(value, "abcdefghijklmnopqrstuvwxyz0123456789") != "" {
		return c.unreadableQueryError(key + "=" + value)
	}
	return nil
}

// readChapter reads t: the name of a chapter, or its number in an older link. It does not check
// that the walkthrough has the chapter.
func (a *Address) readChapter(t string) error {
	if t == "" {
		return nil
	}
	lecture, id := cutLecture(t, ".")
	c := Chapter{Scenario: a.Scenario, Lecture: lecture}
	if !c.readNameOrNumber(id) {
		return malformedLinkError(a.Scenario, "t is the name of a chapter, as in t=is-back, not %s.", quote.Input(t))
	}
	if c.Name == "" {
		a.Chapter = c.N
		return nil
	}
	a.FromChapter = c
	return nil
}

// formatOriginChapter returns the value of t, which names the chapter from which the reader came to
// this state.
func (a Address) formatOriginChapter() string {
	switch {
	case a.FromChapter.Name != "" && a.FromChapter.Lecture != "":
		return a.FromChapter.Lecture + "." + a.FromChapter.Name
	case a.FromChapter.Name != "":
		return a.FromChapter.Name
	case a.Chapter > 0:
		return strconv.Itoa(a.Chapter)
	}
	return ""
}
