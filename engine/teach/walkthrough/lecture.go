package walkthrough

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/quote"
)

// lectureFolder has the lectures of a scenario, among its stories.
const lectureFolder = "lectures"

// A Lecture puts chapters of several walkthroughs between chapters of its own. The chapters that it takes from one
// walkthrough are one of its bugs.
type Lecture struct {
	Name  string // in addresses; that of its file
	Title string
	Host  *engine.Scenario // has the file, and the addresses of the lecture's own chapters
	Stops []Stop           // in their running order
	Bugs  []*engine.Scenario
	// Mistake is what reading the file has found. It begins with the file and the line. If it is not nil, the lecture
	// has no stops. [Lecture.Play] also finds the mistakes that take a replay.
	Mistake error

	playOnce func() error
}

// A Stop is a chapter in the running order of a lecture.
type Stop struct {
	At      address.Chapter
	Title   string
	Minutes int
	Bug     int // from 1; 0 for a chapter of the lecture's own
	// Read returns the chapters of the stop's bug as one walkthrough, or the lecture's own chapter as a walkthrough of
	// one chapter. Only its first call plays them.
	Read func() (*Walkthrough, error)

	line        int      // that declares it in the lecture's file
	formerNames []string // that old links use for it
}

// Lectures reads the lectures of some scenarios, without playing them. Their bugs must be among those scenarios.
func Lectures(all []*engine.Scenario) (lectures []*Lecture) {
	for _, host := range all {
		if host.Stories == nil {
			continue
		}
		files, _ := fs.Glob(host.Stories, lectureFolder+"/*.txt") // the pattern is valid
		for _, file := range files {
			l := &Lecture{Name: strings.TrimSuffix(path.Base(file), ".txt"), Host: host}
			if err := errors.Join(l.checkName(lectures), l.readFile(all)); err != nil {
				l.Stops = nil
				l.Mistake = err
			}
			l.playOnce = sync.OnceValue(l.Play)
			lectures = append(lectures, l)
		}
	}
	return lectures
}

// FindStop returns the lecture that an address names, or nil. i is the position of the address among its stops, or -1.
// The address may have a former name of its chapter.
func FindStop(lectures []*Lecture, at address.Chapter) (l *Lecture, i int) {
	for _, l := range lectures {
		if l.Name != at.Lecture {
			continue
		}
		if i := l.indexOf(at); i >= 0 {
			return l, i
		}
		return l, slices.IndexFunc(l.Stops, func(s Stop) bool { return s.At.Scenario == at.Scenario && slices.Contains(s.formerNames, at.Name) })
	}
	return nil, -1
}

func (l *Lecture) indexOf(at address.Chapter) int {
	return slices.IndexFunc(l.Stops, func(s Stop) bool { return s.At.Scenario == at.Scenario && s.At.Name == at.Name })
}

// File returns the path of the lecture among the stories of its host.
func (l *Lecture) File() string { return lectureFolder + "/" + l.Name + ".txt" }

// Minutes returns the time that a speaker needs.
func (l *Lecture) Minutes() (sum int) {
	for _, s := range l.Stops {
		sum += s.Minutes
	}
	return sum
}

func (l *Lecture) errorAt(line int, format string, args ...any) error {
	return fmt.Errorf("%s:%d: %s", l.File(), line, fmt.Sprintf(format, args...))
}

// checkName returns an error if the lecture's name cannot stand in an address, or is that of an earlier lecture.
func (l *Lecture) checkName(earlier []*Lecture) error {
	if !chapterNamePattern.MatchString(l.Name) || l.Name == address.ShortVersion {
		return l.errorAt(1, "a link cannot have the name %s: rename the file, with small letters, digits and hyphens", quote.Input(l.Name))
	}
	if other, _ := FindStop(earlier, address.Chapter{Lecture: l.Name}); other != nil {
		return l.errorAt(1, "%s has a lecture of this name, too: rename the file", other.Host.ID)
	}
	return nil
}

// addStop appends a stop that the given line of the file declares.
func (l *Lecture) addStop(line int, s Stop) error {
	s.At.Lecture = l.Name
	s.line = line
	if l.indexOf(s.At) >= 0 {
		return l.errorAt(line, "the lecture has the chapter %s of %s already: remove or rename one", s.At.Name, s.At.Scenario.ID)
	}
	l.Stops = append(l.Stops, s)
	return nil
}

// addBug adds the stops of a section that begins with a line {{bug ID | CHAPTER …}}.
func (l *Lecture) addBug(section lectureSection, all []*engine.Scenario) error {
	id, list, _ := strings.Cut(markArguments(section.lines[0], bugMark), " | ")
	names := strings.Fields(list)
	if len(names) == 0 {
		return l.errorAt(section.line, "write a report and its chapters: {{bug hdds-17458 | is-back timing summary}}")
	}
	s := engine.Find(all, id)
	if s == nil {
		var ids []string
		for _, s := range all {
			ids = append(ids, s.ID)
		}
		return l.errorAt(section.line, "there is no report %s%s", quote.Input(id), engine.Suggest(id, ids))
	}
	contents, err := Open(s)
	if err != nil {
		return l.errorAt(section.line, "the walkthrough of %s does not open: %v", s.ID, err)
	}
	var known []string
	for _, about := range contents.Abouts {
		known = append(known, about.Name)
	}
	l.Bugs = append(l.Bugs, s)
	read := sync.OnceValues(func() (*Walkthrough, error) { return l.readBug(section, s, names) })
	for _, name := range names {
		i := slices.Index(known, name)
		if i < 0 {
			return l.errorAt(section.line, "the walkthrough of %s has no chapter %s%s", s.ID, quote.Input(name), engine.Suggest(name, known))
		}
		at := address.Chapter{Scenario: s, Name: name}
		stop := Stop{At: at, Title: contents.Chapters[i], Minutes: contents.Minutes[i], Bug: len(l.Bugs), Read: read}
		// A former name that another chapter has now means that chapter.
		stop.formerNames = slices.DeleteFunc(slices.Clone(contents.Abouts[i].WasNamed), func(old string) bool { return slices.Contains(known, old) })
		if err := l.addStop(section.line, stop); err != nil {
			return err
		}
	}
	return nil
}

// readBug plays the walkthrough of s, and returns the named chapters. The text of the section, if any, replaces
// their first paragraph.
func (l *Lecture) readBug(section lectureSection, s *engine.Scenario, names []string) (*Walkthrough, error) {
	w, err := Read(s)
	if err != nil {
		return nil, l.errorAt(section.line, "the walkthrough of %s has a mistake: %v", s.ID, err)
	}
	var chosen []Chapter
	for _, name := range names {
		i, _ := Find(w.Abouts(), address.Chapter{Name: name})
		c := w.Chapters[i]
		c.N = len(chosen) + 1
		c.Maintainers = false
		c.Takeaway = Takeaway{} // a lecture makes its own comparisons
		chosen = append(chosen, c)
	}
	w.Chapters = chosen
	first := &chosen[0].Shown
	if chosen[0].Waits() {
		first = &chosen[0].Before
	}
	leadIn := strings.TrimSpace(strings.Join(section.lines[1:], "\n"))
	if leadIn != "" {
		_, rest, _ := strings.Cut(first.Text, "\n\n")
		first.Text = joinParagraphs(leadIn, rest)
	}
	return w, l.checkMarks(section, *first, leadIn)
}
