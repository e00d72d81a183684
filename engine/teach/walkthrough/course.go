package walkthrough

import (
	"cmp"
	"errors"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
)

const (
	// primerFile names the story that teaches the basics of all walkthroughs, on a passing run of its
	// scenario. The names of its chapters begin with primerPrefix, so that they can share the
	// addresses of the scenario's walkthrough.
	primerFile   = "primer"
	primerPrefix = "primer-"
)

// courseMark begins the line that gives a walkthrough its place in the course: {{lesson 3 | fencing}}.
const courseMark = "{{lesson "

// CoursePart is a walkthrough or a primer as a part of the course.
type CoursePart struct {
	Contents
	First    address.Chapter
	Number   int // from 1; a primer has none
	IsPrimer bool
}

// Course lists the walkthroughs of some scenarios in the order in which they are taught: primers, then
// walkthroughs by the places that they declare, then the others. It leaves out what cannot be
// opened.
func Course(all []*engine.Scenario) []CoursePart {
	var primers, walkthroughs []CoursePart
	for _, s := range all {
		if c, err := OpenPrimer(s); err == nil {
			primers = append(primers, CoursePart{Contents: c, First: address.Chapter{Scenario: s, Name: c.Abouts[0].Name}, IsPrimer: true})
		}
		if c, err := Open(s); err == nil {
			walkthroughs = append(walkthroughs, CoursePart{Contents: c, First: address.Chapter{Scenario: s, Name: c.Abouts[0].Name}})
		}
	}
	slices.SortStableFunc(walkthroughs, func(a, b CoursePart) int {
		return cmp.Compare(cmp.Or(a.Place, math.MaxInt), cmp.Or(b.Place, math.MaxInt))
	})
	for i := range walkthroughs {
		walkthroughs[i].Number = i + 1
	}
	return append(primers, walkthroughs...)
}

// HasPrimer reports whether a scenario has stories/primer.txt.
func HasPrimer(s *engine.Scenario) bool { return hasStory(s, primerFile) }

// InPrimer reports whether an address is that of a chapter of its scenario's primer.
func InPrimer(at address.Chapter) bool {
	return strings.HasPrefix(at.Name, primerPrefix) && HasPrimer(at.Scenario)
}

// OpenPrimer is like [Open], but for the primer of a scenario.
func OpenPrimer(s *engine.Scenario) (Contents, error) { return readContents(s, primerFile) }

// ReadPrimer is like [Read], but for the primer of a scenario.
func ReadPrimer(s *engine.Scenario) (*Walkthrough, error) { return readAndPlay(s, primerFile) }

// readCourseLine returns the place in the course and the topic that the first chapter declares. Both are optional.
func (r reader) readCourseLine() (place int, topic string, err error) {
	for line := range strings.Lines(r.blocks[0].Text) {
		line = strings.TrimSpace(line)
		if fields, ok := strings.CutPrefix(line, courseMark); ok {
			number, topic, _ := strings.Cut(strings.TrimSuffix(fields, "}}"), " | ")
			n, err := strconv.Atoi(number)
			if err != nil || n < 1 {
				return 0, "", r.errorAtLine(0, 1, line, errors.New("write the place in the course as a number from 1: {{lesson 3}}"))
			}
			return n, topic, nil
		}
	}
	return 0, "", nil
}

// summaryLabels begin the lines of a summary. "Harm" is the earlier name of "Failure", which
// walkthroughs in other modules may still use.
var summaryLabels = regexp.MustCompile(`\s+(\*\*(Failure|Harm|Cause|Fix|In general):\*\*)`)

// splitSummaryIntoParagraphs begins a new paragraph at each label of a summary, such as
// "**Cause:**".
func splitSummaryIntoParagraphs(text string) string {
	return summaryLabels.ReplaceAllString(text, "\n\n$1")
}
