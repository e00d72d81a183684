package cli

import (
	"context"
	"io"
	"os"
	"strings"
	"text/tabwriter"

	"interleave/engine/runjson"
	"interleave/engine/sentences"
)

// outputWriter records the first write error and cancels the command.
type outputWriter struct {
	io.Writer
	stop context.CancelFunc
	err  error
}

func (o *outputWriter) Write(b []byte) (int, error) {
	n, err := o.Writer.Write(b)
	if err != nil && o.err == nil {
		o.err = err
		o.stop()
	}
	return n, err
}

// isTerminal reports whether w is a terminal that interprets escape sequences.
func isTerminal(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	if err != nil || info.Mode()&os.ModeCharDevice == 0 {
		return false
	}
	if null, err := os.Stat(os.DevNull); err == nil && os.SameFile(info, null) {
		return false // it is a character device too
	}
	return enableEscapes(file)
}

// print prints text, or with --json prints value as one line of JSON.
func (p *program) print(value any, text string) {
	if p.json {
		line, err := runjson.Line(value)
		if err != nil {
			panic(err) // all printed types can be encoded
		}
		text = line
	}
	_, _ = io.WriteString(&p.out, sentences.EscapeDocument(text)) // p.out keeps the error
}

// printResult prints r as text or as JSON, and computes only the form that it prints.
func (p *program) printResult(r interface {
	text() string
	json() any
}) {
	if p.json {
		p.print(r.json(), "")
	} else {
		p.print(nil, r.text())
	}
}

// printText prints text unless --json is set.
func (p *program) printText(text string) {
	if !p.json {
		p.print(nil, text)
	}
}

// textBuilder builds terminal output from lines and tables.
type textBuilder struct{ strings.Builder }

// writeLine adds a line.
func (t *textBuilder) writeLine(parts ...string) { t.WriteString(strings.Join(parts, "") + "\n") }

// writeEscaped adds exactly one line. It escapes line breaks and other control characters, which text
// from an opened file may contain.
func (t *textBuilder) writeEscaped(parts ...string) {
	t.writeLine(sentences.Escape(strings.Join(parts, "")))
}

// writeTable adds a table with escaped cells, and without white space at the ends of its lines.
func (t *textBuilder) writeTable(rows [][]string) {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		cells := make([]string, len(row))
		for i, cell := range row {
			cells[i] = sentences.Escape(cell)
		}
		_, _ = io.WriteString(w, strings.Join(cells, "\t")+"\n") // writing to a Builder cannot fail
	}
	_ = w.Flush()
	for row := range strings.Lines(b.String()) {
		t.writeLine(strings.TrimRight(row, " \n"))
	}
}
