package walkthrough

import (
	"errors"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
)

const (
	bugMark    = "{{bug "
	besideMark = "{{beside "
)

// A lectureSection is a bug or a chapter in the file of a lecture.
type lectureSection struct {
	line  int      // of its first line in the file, from 1
	lines []string // the first has {{bug …}}, or the chapter's title
}

func (s lectureSection) isBug() bool { return strings.HasPrefix(s.lines[0], bugMark) }

// lineWith returns the number of the first line that contains words, or else of the section's first line.
func (s lectureSection) lineWith(words string) int {
	return s.line + max(0, slices.IndexFunc(s.lines, func(line string) bool { return strings.Contains(line, words) }))
}

// markArguments returns what a line has between the beginning of a mark and its closing braces.
func markArguments(line, mark string) string {
	return strings.TrimSuffix(strings.TrimPrefix(line, mark), "}}")
}

// readFile sets the title, the stops and the bugs. Its error has a line for each faulty section.
func (l *Lecture) readFile(all []*engine.Scenario) error {
	sections, err := l.splitFile()
	if err != nil {
		return err
	}
	var mistakes []error
	for _, section := range sections {
		if err := l.checkLines(section); err != nil {
			mistakes = append(mistakes, err)
		} else if section.isBug() {
			mistakes = append(mistakes, l.addBug(section, all))
		} else {
			mistakes = append(mistakes, l.addOwnChapter(section))
		}
	}
	if err := errors.Join(mistakes...); err != nil {
		return err
	}
	if l.Bugs == nil {
		return l.errorAt(1, "the lecture has no bug: add a line like {{bug hdds-17458 | is-back timing summary}}")
	}
	for _, section := range sections { // only now, because a chapter may draw a bug that comes later
		_, err := l.findPanels(section)
		mistakes = append(mistakes, err)
	}
	return errors.Join(mistakes...)
}

// splitFile sets the title, and returns the rest of the file.
func (l *Lecture) splitFile() (sections []lectureSection, err error) {
	text, err := fs.ReadFile(l.Host.Stories, l.File())
	if err != nil {
		return nil, err
	}
	for i, line := range strings.Split(strings.TrimPrefix(string(text), "\ufeff"), "\n") {
		line = strings.TrimRight(line, " \t\r")
		switch {
		case l.Title == "" && strings.HasPrefix(line, "# "):
			l.Title = strings.TrimPrefix(line, "# ")
		case l.Title != "" && (strings.HasPrefix(line, heading) || strings.HasPrefix(line, bugMark)):
			sections = append(sections, lectureSection{line: i + 1, lines: []string{line}})
		case sections != nil:
			last := &sections[len(sections)-1]
			last.lines = append(last.lines, line)
		case line != "":
			return nil, l.errorAt(i+1, `a lecture begins with "# " and its title, and then has chapters ("## ") and lines {{bug …}}`)
		}
	}
	return sections, nil
}

// addOwnChapter adds the stop of a section that begins with a title.
func (l *Lecture) addOwnChapter(section lectureSection) (err error) {
	c := Chapter{N: 1, Title: strings.TrimPrefix(section.lines[0], heading)}
	c.Name = chapterNameFromTitle(c.Title)
	var offers []string
	for i, line := range section.lines[1:] {
		switch {
		case strings.HasPrefix(line, aboutMark):
			if c.About, err = parseChapterLine(line); err != nil {
				return l.errorAt(section.line+1+i, "%v", err)
			}
		case strings.HasPrefix(line, "? ") && c.Ask != nil:
			return l.errorAt(section.line+1+i, "a chapter asks one question: begin another chapter for this one")
		case strings.HasPrefix(line, "? "):
			c.Ask = &Question{Text: strings.TrimPrefix(line, "? ")}
			c.Before.Text = strings.TrimSpace(c.Shown.Text)
			c.Shown.Text = ""
		case strings.HasPrefix(line, "- ") && c.Ask != nil && c.Shown.Text == "":
			offers = append(offers, strings.TrimPrefix(line, "- "))
		case !strings.HasPrefix(line, besideMark):
			c.Shown.Text += line + "\n"
		}
	}
	hasPanels := section.lineWith(besideMark) > section.line
	if hasPanels == c.Overview {
		return l.errorAt(section.line, `a chapter draws either the map or some bugs: give it the option "overview", or lines {{beside …}}`)
	}
	read := sync.OnceValues(func() (*Walkthrough, error) { return l.readOwnChapter(section, c, offers) })
	stop := Stop{At: address.Chapter{Scenario: l.Host, Name: c.Name}, Title: c.Title, Minutes: minutesToTell, Read: read, formerNames: c.WasNamed}
	if c.Ask != nil {
		stop.Minutes = minutesToAsk
	}
	return l.addStop(section.line, stop)
}

// readOwnChapter completes a chapter of the lecture's own with all that has to be played.
func (l *Lecture) readOwnChapter(section lectureSection, c Chapter, offers []string) (w *Walkthrough, err error) {
	// The chapter is about no single run, but its page needs a state to share.
	start := address.Of(l.Host, l.Host.Default(), nil)
	c.Before = NewPart(start, c.Before.Text)
	c.Shown = NewPart(start, strings.TrimSpace(c.Shown.Text))
	if c.Panels, err = l.playPanels(section); err != nil {
		return nil, err
	}
	texts := append([]string{c.Before.Text, c.Shown.Text}, offers...)
	for _, p := range c.Panels {
		if err := l.checkMarks(section, p.Failure, p.Failure.Text); err != nil {
			return nil, err
		}
	}
	if c.Ask != nil {
		texts = append(texts, c.Ask.Text)
		if c.Ask.Choices, err = judgeByWaiting(offers, c.Panels); err != nil {
			return nil, l.errorAt(section.lineWith("? "+c.Ask.Text), "%v", err)
		}
	}
	w = &Walkthrough{Title: l.Title, Chapters: []Chapter{c}, IsLecture: true}
	return w, l.checkMarks(section, c.Shown, strings.Join(texts, "\n"))
}
