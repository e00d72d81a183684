package stategraph

import (
	"bytes"
	"fmt"
)

// readLines reads lines up to the end of the graph, and returns how many bytes they have.
func (r *reader) readLines(text []byte) (int, error) {
	done := 0
	for line := range bytes.Lines(text) {
		done += len(line)
		r.lineNumber++
		ended := line[len(line)-1] == '\n'
		line = bytes.TrimSpace(line)
		if len(line) == 0 || !ended && !bytes.ContainsAny(line[len(line)-1:], "};]") {
			continue // the last line of a cut file
		}
		if err := r.joinStatementLine(line); err != nil || r.isPastStates {
			return done, err
		}
	}
	return done, nil
}

// interruptsStatement reports whether a line begins a new statement, or is a closing brace outside of quotes.
func (r *reader) interruptsStatement(line []byte) bool {
	return beginsStatement(line) || (line[0] == '}' && !r.inQuotes)
}

// joinStatementLine collects the lines of a state or an edge, and reads the statement when its last
// line has come.
func (r *reader) joinStatementLine(line []byte) error {
	if r.pending != nil && r.interruptsStatement(line) {
		if !isBareEdge(r.pending) {
			r.skipLine(r.pendingLine)
		} else if err := r.readStatement(r.pending); err != nil {
			return err
		}
		r.pending = nil
	}
	if r.pending == nil {
		if _, rest := cutFingerprint(line); rest == nil || bytes.HasSuffix(line, []byte("];")) {
			return r.readStatement(line) // as almost all lines do
		}
		r.pendingLine = r.lineNumber
		r.inQuotes = false
	} else if bytes.HasPrefix(line, []byte(`/\`)) {
		r.pending = append(r.pending, `\n`...)
	} else {
		r.pending = append(r.pending, ' ')
	}
	r.pending = append(r.pending, line...)
	if len(r.pending) > maxLineBytes {
		return fmt.Errorf("the state in line %d has more than %d MiB: this is no file of TLC", r.pendingLine, maxLineBytes>>20)
	}
	for rest := line; indexOfClosingQuote(rest) < len(rest); rest = rest[indexOfClosingQuote(rest)+1:] {
		r.inQuotes = !r.inQuotes
	}
	if end := line[len(line)-1]; r.inQuotes || end != ';' && end != ']' {
		return nil
	}
	line = r.pending
	r.pending = nil
	return r.readStatement(line)
}

// isBareEdge reports whether a statement is like "1 -> 2".
func isBareEdge(statement []byte) bool {
	_, rest := cutFingerprint(statement)
	_, rest = cutFingerprint(bytes.TrimPrefix(rest, []byte(" -> ")))
	return rest != nil && len(rest) == 0
}

// beginsStatement reports whether a line begins a state or an edge, or ends the graph.
func beginsStatement(line []byte) bool {
	_, rest := cutFingerprint(line)
	return bytes.HasPrefix(rest, []byte(" -> ")) || bytes.HasPrefix(rest, []byte(" [label=")) ||
		bytes.HasPrefix(rest, []byte(" [style")) || bytes.HasPrefix(line, []byte("{rank"))
}
