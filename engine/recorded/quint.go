package recorded

import (
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"interleave/engine/value"
)

// quintConsole is what quint run and quint verify print.
var quintConsole = &format{is: quintState.in, read: readQuintConsole}

var (
	quintState   = newMarker("[State ", `\[State \d{1,9}\]\s*(?:$|\{)`)
	quintHeading = regexp.MustCompile(`^\s*\[State (\d{1,9})\]\s*`)
)

func readQuintConsole(ctx context.Context, text string) ([]*Trace, error) {
	var traces []*Trace
	var records []value.Value
	var numbers []int
	for rest := text[quintState.index(text):]; ; {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		number, record, after, err := cutQuintState(rest)
		if err != nil {
			return nil, fmt.Errorf("state %d of this output of Quint (line %d) is cut or cannot be read: %w", number, lineAt(text, len(text)-len(rest)), err)
		}
		records, numbers = append(records, record), append(numbers, number)
		next := quintState.index(after)
		if next < 0 {
			return append(traces, quintTrace(records, numbers, after)), nil
		}
		rest = after[next:]
		if following, _ := cutQuintHeading(rest); following <= number {
			traces = append(traces, quintTrace(records, numbers, after[:next]))
			records, numbers = nil, nil
		}
	}
}

func cutQuintHeading(text string) (number int, rest string) {
	m := quintHeading.FindStringSubmatch(lineHead(strings.TrimSpace(text)))
	number, _ = strconv.Atoi(m[1])
	return number, strings.TrimSpace(text)[len(m[0]):]
}

// cutQuintState reads the heading and the record with which text begins.
func cutQuintState(text string) (number int, record value.Value, rest string, err error) {
	number, text = cutQuintHeading(text)
	p := quintParser{rest: text}
	if record, err = p.value(0); err == nil && record.Kind != value.Record {
		err = fmt.Errorf("%q is no record", abbreviate(text, 20))
	}
	return number, record, p.rest, err
}

// quintTrace returns the trace of some states. closing is the text after them.
func quintTrace(records []value.Value, numbers []int, closing string) *Trace {
	t := &Trace{Tool: "Quint", Loop: -1}
	t.addRecordedStates(records, nil)
	for i, number := range numbers {
		t.States[i].Number = number
	}
	t.checkNumbers(0)
	t.checkVariables()
	var rules []string
	var message string
	for line := range strings.Lines(closing) {
		line = strings.TrimSpace(line)
		if rule, ok := strings.CutPrefix(line, "❌"); ok {
			rules = append(rules, strings.TrimSpace(rule))
		} else if text, ok := cutErrorLabel(line); ok && message == "" {
			message = abbreviate(text, 400)
		}
	}
	switch {
	case strings.Contains(message, "deadlock"):
		t.Finding, t.Ends = Finding{Kind: Deadlock}, Deadlocked
	case rules != nil || strings.Contains(message, "Invariant violated") || message == "" && strings.Contains(closing, "[violation]"):
		t.Finding = Finding{Kind: Invariant, Rule: abbreviate(strings.Join(rules, " and "), 400)}
	case strings.Contains(message, "found a counterexample"): // of an invariant or of a temporal property
	case strings.Contains(closing, "[ok] No violation"):
		t.Finding = Finding{Kind: Passed, Text: noViolation}
	case message != "":
		t.Finding = Finding{Kind: Error, Text: message}
	default:
		t.Finding.Kind = Unjudged
		t.markCut("Quint's verdict is missing")
	}
	t.findApalacheLoop()
	return t
}

func cutErrorLabel(line string) (text string, ok bool) {
	if text, ok = strings.CutPrefix(line, "error:"); ok {
		return text, true
	}
	return strings.CutPrefix(line, "Error ")
}
