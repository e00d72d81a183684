package stategraph

import (
	"bytes"
	"fmt"
)

// lines reads lines up to the end of the graph, and returns how many bytes they have.
func (r *reader) lines(text []byte) (int, error) {
	done := 0
	for line := range bytes.Lines(text) {
		done += len(line)
		r.number++
		ended := line[len(line)-1] == '\n'
		line = bytes.TrimSpace(line)
		if len(line) == 0 || !ended && !bytes.ContainsAny(line[len(line)-1:], "};]") {
			continue // the last line of a cut file
		}
		if err := r.join(line); err != nil || r.over {
			return done, err
		}
	}
	return done, nil
}

// join passes on a statement when its last line has come.
func (r *reader) join(line []byte) error {
	if r.pending != nil && (beginsStatement(line) || line[0] == '}' && !r.inQuotes) {
		if !isBareEdge(r.pending) {
			r.skip(r.pendingLine)
		} else if err := r.line(r.pending); err != nil {
			return err
		}
		r.pending = nil
	}
	if r.pending == nil {
		if _, rest := number(line); rest == nil || bytes.HasSuffix(line, []byte("];")) {
			return r.line(line) // as almost all lines do
		}
		r.pendingLine, r.inQuotes = r.number, false
	} else if bytes.HasPrefix(line, []byte(`/\`)) {
		r.pending = append(r.pending, `\n`...)
	} else {
		r.pending = append(r.pending, ' ')
	}
	if r.pending = append(r.pending, line...); len(r.pending) > mostLine {
		return fmt.Errorf("the state in line %d has more than %d MiB: this is no file of TLC", r.pendingLine, mostLine>>20)
	}
	for rest := line; closing(rest) < len(rest); rest = rest[closing(rest)+1:] {
		r.inQuotes = !r.inQuotes
	}
	if end := line[len(line)-1]; r.inQuotes || end != ';' && end != ']' {
		return nil
	}
	line, r.pending = r.pending, nil
	return r.line(line)
}

// isBareEdge reports whether a statement is like "1 -> 2".
func isBareEdge(statement []byte) bool {
	_, rest := number(statement)
	_, rest = number(bytes.TrimPrefix(rest, []byte(" -> ")))
	return rest != nil && len(rest) == 0
}

// beginsStatement reports whether a line begins a state or an edge, or ends the graph.
func beginsStatement(line []byte) bool {
	_, rest := number(line)
	return bytes.HasPrefix(rest, []byte(" -> ")) || bytes.HasPrefix(rest, []byte(" [label=")) ||
		bytes.HasPrefix(rest, []byte(" [style")) || bytes.HasPrefix(line, []byte("{rank"))
}
