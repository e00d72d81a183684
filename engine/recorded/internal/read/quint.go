package read

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// quintConsole is the format of the console output of quint run and quint verify.
var quintConsole = &format{is: quintState.occursIn, read: readQuintConsole, isChatter: isQuintChatter}

var quintState = newLineMarker("[State ", `\[State \d{1,9}\]\s*(?:$|\{)`)

// quintRunSeparator matches a line that Quint prints only before or after a whole trace.
var quintRunSeparator = regexp.MustCompile(`(?m)^[ \t]*(?:\[(?:ok|violation|failure)\]|error:|An example execution)`)

func readQuintConsole(ctx context.Context, in source) ([]*ParsedTrace, error) {
	var traces []*ParsedTrace
	for rest := in.text; quintState.occursIn(rest) && ctx.Err() == nil; {
		rest = rest[quintState.index(rest):]
		t, after, err := in.cutQuintTrace(ctx, rest)
		if err != nil && traces == nil {
			return nil, fmt.Errorf("the first state of this output of Quint is cut or cannot be read: %w", err)
		}
		if err != nil {
			in.leaveOutRest(rest, traces, err)
			break
		}
		traces = append(traces, t)
		rest = after
	}
	return traces, ctx.Err()
}

// cutQuintTrace reads the states with which text begins and the verdict after them. It returns the
// text from the next trace on.
func (s source) cutQuintTrace(ctx context.Context, text string) (t *ParsedTrace, rest string, err error) {
	var records []value.Value
	var numbers []int
	var headless problemList
	isSplit := false
	state := text // from the heading of the next state on
	number, text := cutQuintHeading(text)
	for ctx.Err() == nil {
		var record value.Value
		if record, text, err = cutQuintRecord(text); err != nil {
			break
		}
		s.lines.useBetween(state, text)
		state = text
		records = append(records, record)
		numbers = append(numbers, number)
		if strings.HasPrefix(strings.TrimLeft(text, " \t\n"), "{") {
			number++
			headless.addNumber(number)
			continue
		}
		next := quintState.index(text)
		if next < 0 {
			break
		}
		following, after := cutQuintHeading(text[next:])
		if following <= number {
			break
		}
		if quintRunSeparator.MatchString(text[:next]) {
			isSplit = true
			break
		}
		state = text[next:]
		number = following
		text = after
	}
	if records == nil {
		return nil, "", cmp.Or(err, ctx.Err())
	}
	closing := text
	if next := quintState.index(text); next >= 0 {
		closing = text[:next]
		rest = text[next:]
	}
	t = newQuintTrace(records, numbers)
	t.wasMisread = isSplit
	t.warn(headless.formatWarning("State %s has no heading.", "States %s have no heading.")...)
	if err != nil {
		t.markCut(fmt.Sprintf("state %d cannot be read (%v)", number, err))
	}
	t.readQuintVerdict(closing)
	t.findApalacheLoop()
	return t, rest, nil
}

func cutQuintHeading(text string) (number int, rest string) {
	_, text, _ = strings.Cut(text, "[State ")
	digits, rest, _ := strings.Cut(text, "]")
	number, _ = strconv.Atoi(digits) // quintState has matched
	return number, rest
}

// cutQuintRecord reads the record with which text begins. After an error rest is text.
func cutQuintRecord(text string) (record value.Value, rest string, err error) {
	p := quintParser{rest: text}
	if !p.consume("{") {
		return record, text, p.expectedError("a record")
	}
	if record, err = p.parseMembers(value.Record, "}", 0); err != nil {
		return record, text, err
	}
	return record, p.rest, nil
}

func newQuintTrace(records []value.Value, numbers []int) *ParsedTrace {
	t := newRun("Quint")
	t.addRecordedStates(records, nil)
	for i, number := range numbers {
		t.States[i].Number = number
	}
	t.warnOfMissingStates(0)
	t.warnOfMissingVariables()
	return t
}

// readQuintVerdict reads the text after the states.
func (r *ParsedTrace) readQuintVerdict(closing string) {
	var properties []string
	var message string
	for line := range strings.Lines(closing) {
		line = strings.TrimSpace(line)
		if property, ok := strings.CutPrefix(line, "❌"); ok {
			properties = append(properties, strings.TrimSpace(property))
		} else if text, ok := cutErrorLabel(line); ok && message == "" {
			message = trace.Abbreviate(text, 400)
		}
	}
	isUnexplainedViolation := message == "" && strings.Contains(closing, "[violation]")
	switch {
	case strings.Contains(message, "deadlock"):
		r.Finding.Kind = Deadlock
		if !r.IsCut {
			r.Ends = trace.Deadlocked
		}
	case properties != nil || strings.Contains(message, "Invariant violated") || isUnexplainedViolation:
		r.Finding = Finding{Kind: Invariant, Property: trace.Abbreviate(strings.Join(properties, " and "), 400)}
	case strings.Contains(message, "found a counterexample"):
		return // Quint does not say whether an invariant or a temporal property is violated.
	case strings.Contains(closing, "[ok] No violation"):
		r.Finding = Finding{Kind: Passed, Text: noViolation}
	case message != "":
		r.Finding = Finding{Kind: Error, Text: message}
	default:
		r.Finding.Kind = Unjudged
		r.markCut("Quint's verdict is missing")
	}
}

func cutErrorLabel(line string) (text string, ok bool) {
	if text, ok = strings.CutPrefix(line, "error:"); ok {
		return text, true
	}
	return strings.CutPrefix(line, "Error ")
}
