package export

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"interleave/engine/quote"
)

// numberedStep matches a step in a text: its number, a code or a long name, and perhaps words.
var numberedStep = regexp.MustCompile(`^\s*(\d+)[.)]?\s+([a-z][a-z0-9:-]*)(\s|$)`)

// isNumberedText reports whether a text has its steps in numbered lines, or a head without any.
func isNumberedText(text string) bool {
	for line := range strings.Lines(text) {
		if key, _, _ := strings.Cut(line, ":"); key == keyScenario || numberedStep.MatchString(line) {
			return true
		}
	}
	return false
}

// readText parses the output of formatText. It takes the known facts of the head, the steps up to
// an empty line, and whether each step happened.
func readText(text string) (importedRun, error) {
	c := importedRun{digests: map[int]string{}}
	last := ""
	n := 0
	for line := range strings.Lines(text) {
		n++
		m := numberedStep.FindStringSubmatch(line)
		key, value, isFact := strings.Cut(line, ":")
		isInHead := m == nil && len(c.events) == 0
		if isInHead && !isFact {
			continue
		}
		switch {
		case m != nil:
			if due := fmt.Sprint(c.eventCount + 1); m[1] != due {
				return c, fmt.Errorf("line %d: this is step %s, but step %s comes next", n, m[1], due)
			}
			c.addEvent(m[2], true, false, "line %d, step %s", n, m[1])
		case isInHead:
			f := locatedValue{strings.TrimSpace(value), fmt.Sprintf("line %d, %s", n, key)}
			switch key {
			case keyScenario:
				c.scenario = f
			case keyRevision:
				c.revision = f
			case keySetup:
				c.setup = f
			case keySecond:
				c.second = f
			case keyDigest:
				last = f.value
			}
		case strings.TrimSpace(line) == "":
			c.digests[len(c.events)] = last
			return c, nil
		case strings.HasPrefix(strings.TrimSpace(line), didNotHappen):
			c.events[len(c.events)-1].missed = true
		case !unicode.IsSpace(rune(line[0])):
			return c, fmt.Errorf("line %d: %s is no step: it needs its number and its event, as in 3 f1", n, quote.Input(strings.TrimSpace(line)))
		}
	}
	c.digests[len(c.events)] = last
	return c, nil
}

// readList parses events with dots, commas or white space between them. A # begins a comment that
// runs to the end of its line.
func readList(text string) (c importedRun) {
	n := 0
	for line := range strings.Lines(text) {
		n++
		line, _, _ = strings.Cut(line, "#")
		for _, name := range strings.FieldsFunc(line, func(r rune) bool { return r == '.' || r == ',' || unicode.IsSpace(r) }) {
			c.addEvent(name, false, false, "line %d, event %d", n, c.eventCount+1)
		}
	}
	return c
}
