package walkthrough

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
	"interleave/engine/systems"
)

var (
	// otherHeading matches a line that begins like a title. Those of chapters have begun a section by then.
	otherHeading = regexp.MustCompile(`^\s*#`)
	// misspacedTitle matches the title of a chapter with a space before its signs, or with none after them.
	misspacedTitle = regexp.MustCompile(`^(\s+## |##[^# ])`)
	// termPattern matches a term of the glossary, and captures its name.
	termPattern = regexp.MustCompile(`\[\[([^\]|\n]*)(?:\|[^\]\n]*)?\]\]`)
)

// Check is like [Lecture.Play], but plays the lecture only once, and not at all if it is among the TestedLectures of
// its host.
func (l *Lecture) Check() error {
	if slices.Contains(l.Host.TestedLectures, l.Name) {
		return l.Mistake
	}
	return l.playOnce()
}

// Play plays all chapters, and returns the mistakes of the lecture, each on a line that begins with its file and line.
// It returns nil only if each chapter opens, and shows no mark or command as text.
func (l *Lecture) Play() error {
	if l.Mistake != nil {
		return l.Mistake
	}
	var mistakes []error
	for _, stop := range l.Stops {
		var err error
		if panicked := engine.CatchPanic(func() { _, err = stop.Read() }); panicked != nil {
			err = l.errorAt(stop.line, "the model of %s fails: %v", stop.At.Scenario.ID, panicked)
		}
		// The stops of a bug share its mistake, and so do the chapters that draw it.
		if err != nil && !slices.Contains(mistakes, err) {
			mistakes = append(mistakes, err)
		}
	}
	return errors.Join(mistakes...)
}

// checkLines returns an error for the first line of a section that was meant as more than text, but would not be read so.
func (l *Lecture) checkLines(section lectureSection) error {
	for i := 1; i < len(section.lines); i++ {
		if problem := section.describeMisplacedLine(i); problem != "" {
			return l.errorAt(section.line+i, "%s", problem)
		}
	}
	return nil
}

// describeMisplacedLine says what is wrong with the line at index i, or returns "".
func (s lectureSection) describeMisplacedLine(i int) string {
	line := s.lines[i]
	trimmed := strings.TrimSpace(line)
	isAboveMark := i+1 < len(s.lines) && hasAnyPrefix(s.lines[i+1], aboutMark, besideMark)
	isChapterLine := func(line string) bool { return strings.HasPrefix(line, aboutMark) }
	switch {
	case misspacedTitle.MatchString(line), otherHeading.MatchString(line) && isAboveMark:
		return `the title of a chapter begins its line with "## ": correct ` + quote.Input(line)
	case line != trimmed && hasAnyPrefix(trimmed, bugMark, aboutMark, besideMark):
		return "this mark begins its line: remove the spaces before " + quote.Input(trimmed)
	case hasAnyPrefix(line, "> ", movePrefix, detourPrefix):
		return "a lecture has no commands and no moves: put " + quote.Input(line) + " into a walkthrough, and teach that chapter"
	case s.isBug() && hasAnyPrefix(line, "? ", aboutMark, besideMark):
		return `only text may follow {{bug …}}: begin a chapter with "## " above ` + quote.Input(line)
	case isChapterLine(line) && slices.ContainsFunc(s.lines[:i], isChapterLine):
		return `the chapter has a name already: begin another one with "## " above ` + quote.Input(line)
	}
	return ""
}

func hasAnyPrefix(line string, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(line, prefix) })
}

// checkMarks returns an error for the first mark in a text of a section that the state of p cannot fill in, that the
// glossary lacks, or that is not closed.
func (l *Lecture) checkMarks(section lectureSection, p NarratedState, text string) error {
	for _, mark := range Marks(text) {
		if _, err := p.Fill(mark); err != nil {
			return l.errorAt(section.lineWith("{{"+mark+"}}"), "{{%s}} cannot be filled in: %v", mark, err)
		}
	}
	for _, term := range termPattern.FindAllStringSubmatch(text, -1) {
		if _, ok := systems.Of(p.Address.Scenario).Term(term[1]); !ok {
			const advice = "add it to the Glossary of the scenario's System, or write it without brackets"
			return l.errorAt(section.lineWith(term[0]), "the glossary has no [[%s]]: %s", term[1], advice)
		}
	}
	for line := range strings.SplitSeq(text, "\n") {
		rest := termPattern.ReplaceAllString(markPattern.ReplaceAllString(line, ""), "")
		if strings.Contains(rest, "{{") || strings.Contains(rest, "[[") {
			return l.errorAt(section.lineWith(line), "a mark is not closed: close it on the same line, in %s", quote.Input(line))
		}
	}
	return nil
}
