package read

import (
	"context"
	"errors"
	"regexp"
	"strings"
)

// The traces of these tools have JSON in their lines, and would be misread as logs.
var (
	fizzBee = newUnsupportedFormat(isFizzBee, "this is a trace of FizzBee, which Interleave does not read: it opens traces of TLC, Apalache and Quint")
	shiViz  = newUnsupportedFormat(isShiViz, "this is a log with vector clocks for ShiViz, which Interleave does not read: open it in ShiViz, or write one JSON object a line")
)

// newUnsupportedFormat returns a format that recognizes a file, and refuses to read it with the
// given reason.
func newUnsupportedFormat(is func(string) bool, reason string) *format {
	return &format{is: is, read: func(context.Context, source) ([]*ParsedTrace, error) { return nil, errors.New(reason) }}
}

var (
	fizzBeeVerdict = newLineMarker("FAILED: ", `FAILED: (?:Model checker failed|Liveness check failed)`)
	fizzBeeState   = newLineMarker("state: {", `state: \{`)
	fizzBeeRule    = newLineMarker("------", `------$`)

	// clockLine matches a host and a vector clock, wherever the line has them.
	clockLine = regexp.MustCompile(`(?:^|\s)"?([^\s"]+)"?\s+(\{(?:\s*"[^"]+"\s*:\s*\d+\s*,?)+\})`)
)

func isFizzBee(text string) bool {
	return fizzBeeVerdict.occursIn(text) || fizzBeeState.occursIn(text) && fizzBeeRule.occursIn(text)
}

// isShiViz reports whether a log names its parser, or begins with hosts that are in their clocks.
func isShiViz(text string) bool {
	head := text[:min(len(text), headSize)]
	clocks := 0
	for _, m := range clockLine.FindAllStringSubmatch(head, -1) {
		if strings.Contains(m[2], `"`+m[1]+`"`) {
			clocks++
		}
	}
	return clocks >= 2 || strings.Contains(head, "(?<clock>")
}
