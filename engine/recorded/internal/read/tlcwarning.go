package read

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

const warningStart = "Warning: "

// warningEnvelope matches the line before a warning in the output of -tool.
var warningEnvelope = regexp.MustCompile(`^@!@!@STARTMSG \d+:3 `)

// A tlcWarning is the first sentence or more of a warning of TLC.
type tlcWarning struct {
	first, last int // its lines
	text        string
}

// quoteTLCWarnings returns a notice for each warning of TLC that is not known to be harmless, and enters its lines as
// used. Such a warning may mean that the specification is wrong, as an EXCEPT on a field that does not exist does.
func (s source) quoteTLCWarnings() []string {
	const maxQuoted = 300
	var notices []string
	var more problemList
	for _, w := range findTLCWarnings(s.text) {
		s.lines.enter(w.first, w.last, used)
		if isHarmlessWarning(w.text) {
			continue
		}
		if len(notices) == maxListed {
			more.addNumber(w.first)
			continue
		}
		place := fmt.Sprint("line ", w.first)
		if s.name != "" {
			place += " of " + s.name
		}
		text := strings.TrimSuffix(trace.Abbreviate(w.text, maxQuoted), ".")
		notices = append(notices, fmt.Sprintf("TLC warns in %s: %s.", place, text))
	}
	return slices.Concat(notices, more.formatWarning("TLC has another warning in line %s.", "TLC has more warnings in lines %s."))
}

// findTLCWarnings returns the warnings in an output of TLC. Nothing marks the end of one, so it takes a second line only
// if the first breaks off in a sentence.
func findTLCWarnings(text string) []tlcWarning {
	var all []tlcWarning
	number := 0
	followsEnvelope := false
	breaksOff := false
	for line := range strings.Lines(text) {
		number++
		line = strings.TrimSpace(line)
		words, isWarning := strings.CutPrefix(line, warningStart)
		isWarning = isWarning || followsEnvelope
		if isWarning {
			all = append(all, tlcWarning{first: number, last: number, text: words})
		} else if breaksOff && continuesSentence(line) {
			all[len(all)-1].last = number
			all[len(all)-1].text += " " + line
		}
		breaksOff = isWarning && !strings.HasSuffix(line, ".")
		followsEnvelope = strings.HasPrefix(line, "@!@!@") && warningEnvelope.MatchString(line)
	}
	return all
}

func continuesSentence(line string) bool { return line != "" && 'a' <= line[0] && line[0] <= 'z' }
