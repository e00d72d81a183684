package read

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// toolboxCopy is the format in which the TLA+ Toolbox copies its error trace: a sequence of
// records, whose field _TEAction describes the action.
var toolboxCopy = &format{
	is:        func(text string) bool { return toolboxStartOffset(text) >= 0 },
	read:      readToolboxCopy,
	isChatter: func(line string) bool { return isSequenceBracket(line) || verdictLine.MatchString(line) },
}

const actionField = "_TEAction"

var (
	actionFieldLine = newLineMarker(actionField, `(?:<<\s*)?\[?\s*_TEAction \|->`)
	recordSequence  = regexp.MustCompile(`^\s*<<\s*\[\s*\w+ \|->`)
)

// toolboxStartOffset returns the offset of the first record, or -1. The Toolbox can leave _TEAction
// out.
func toolboxStartOffset(text string) int {
	if line := actionFieldLine.index(text); line >= 0 {
		return strings.LastIndexByte(text[:line+strings.Index(text[line:], actionField)], '[')
	}
	if recordSequence.MatchString(trace.TruncateLineForMatching(text)) {
		return strings.IndexByte(text, '[')
	}
	return -1
}

func readToolboxCopy(ctx context.Context, in source) ([]*ParsedTrace, error) {
	text := in.text
	var traces []*ParsedTrace
	for start := toolboxStartOffset(text); start >= 0; start = toolboxStartOffset(text) {
		messages := readRemarks(text[:start])
		t := newRun("TLC")
		t.Finding = messages.next
		t.isOfAction = t.Finding.Kind == Property && !messages.temporal
		rest, err := t.readRecords(ctx, text[start:], in.lines)
		if err != nil && len(traces) > 0 {
			in.leaveOutRest(text[start:], traces, err)
			break
		}
		if err != nil {
			return nil, err
		}
		text = rest
		traces = append(traces, t)
	}
	return traces, nil
}

// readRemarks reads the text before a record.
func readRemarks(text string) (messages tlcMessages) {
	for line := range strings.Lines(text) {
		messages.readRemark(strings.TrimSpace(trace.TruncateLineForMatching(line)))
	}
	return messages
}

// readRecords reads the records with which text begins, and returns the text after them.
func (r *ParsedTrace) readRecords(ctx context.Context, text string, lines *ledger) (rest string, err error) {
	for strings.HasPrefix(text, "[") && ctx.Err() == nil {
		if rest, err = r.cutRecord(text); err != nil {
			return "", err
		}
		lines.useBetween(text, rest)
		text = strings.TrimLeft(rest, ", \t\n")
		// Somebody may have written between two records.
		if !hasAnyPrefix(text, []string{"[", ">>"}) {
			if next := toolboxStartOffset(text); next > 0 && !strings.Contains(text[:next], "<<") {
				if readRemarks(text[:next]).separatesRuns {
					r.wasMisread = true
					break
				}
				text = text[next:]
			}
		}
	}
	if err := ctx.Err(); err != nil {
		return "", err
	}
	r.warnOfMissingStates(1)
	r.warnOfMissingVariables()
	if !strings.HasPrefix(text, ">>") {
		r.markCut("the closing >> is missing")
	}
	if r.Finding.Kind == Deadlock && !r.IsCut {
		r.Ends = trace.Deadlocked
	}
	r.Module = r.mostCommonModule()
	return text, nil
}

// cutRecord adds the record with which text begins as a state, and returns the text after it.
func (r *ParsedTrace) cutRecord(text string) (rest string, err error) {
	length := bracketedLength(text)
	if length < 0 {
		length = len(text)
	}
	record, err := value.Parse(text[:length])
	if err != nil || record.Kind != value.Record {
		return "", fmt.Errorf("record %d of this trace of the Toolbox is cut or cannot be read: copy the trace again", len(r.States)+1)
	}
	r.addRecord(record)
	return text[length:], nil
}

func (r *ParsedTrace) addRecord(record value.Value) {
	s := trace.State{Number: 1, Action: trace.Action{Name: "Next"}}
	if len(r.States) > 0 {
		s.Number = r.lastStateNumber() + 1
	}
	for i, key := range record.Keys {
		field := record.Items[i]
		if key.Text != actionField {
			s.Vars = append(s.Vars, trace.Var{Name: key.Text, Value: field})
			continue
		}
		if field.Kind != value.Record || slices.ContainsFunc(field.Items, func(v value.Value) bool { return v.Kind == value.Opaque }) {
			r.warn(fmt.Sprintf("The action of state %d cannot be read.", s.Number))
		}
		if n, err := strconv.Atoi(trace.NestedField(field, "position").Text); err == nil {
			s.Number = n
		}
		name := trace.NestedField(field, "name").Text
		if heading := "<" + name + " " + trace.NestedField(field, "location").Text + ">"; locatedAction.MatchString(heading) {
			s.Action = parseHeadingAction(heading)
		} else if name != "" {
			s.Action = trace.ParseActionCall(name)
		}
	}
	r.States = append(r.States, s)
}
