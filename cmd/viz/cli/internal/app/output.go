package app

import (
	"context"
	"io"
	"log/slog"
	"os"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"interleave/engine"
	"interleave/engine/export/runjson"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
)

// OutputWriter records the first write error and cancels the command.
type OutputWriter struct {
	io.Writer
	Stop context.CancelFunc
	Err  error
}

func (o *OutputWriter) Write(b []byte) (int, error) {
	n, err := o.Writer.Write(b)
	if err != nil && o.Err == nil {
		o.Err = err
		o.Stop()
	}
	return n, err
}

// IsTerminal reports whether w is a terminal that interprets escape sequences.
func IsTerminal(w io.Writer) bool {
	file, ok := w.(*os.File)
	return ok && term.IsTerminal(int(file.Fd())) && enableEscapes(file)
}

// Print prints text, or with --json prints value as one line of JSON.
func (p *Program) Print(value any, text string) {
	if p.JSON {
		line, err := runjson.Line(value)
		if err != nil {
			panic(err) // all printed types can be encoded
		}
		text = line
	}
	_, _ = io.WriteString(&p.Out, sentences.EscapeDocument(text)) // p.Out keeps the error
}

// PrintResult prints r as text or as JSON, and computes only the form that it prints.
func (p *Program) PrintResult(r interface {
	Text() string
	JSON() any
}) {
	if p.JSON {
		p.Print(r.JSON(), "")
	} else {
		p.Print(nil, r.Text())
	}
}

// PrintText prints text unless --json is set.
func (p *Program) PrintText(text string) {
	if !p.JSON {
		p.Print(nil, text)
	}
}

// TextBuilder builds terminal output from lines and tables.
type TextBuilder struct{ strings.Builder }

// WriteLine adds a line.
func (t *TextBuilder) WriteLine(parts ...string) { t.WriteString(strings.Join(parts, "") + "\n") }

// WriteEscaped adds exactly one line. It escapes line breaks and other control characters, which text
// from an opened file may contain.
func (t *TextBuilder) WriteEscaped(parts ...string) {
	t.WriteLine(sentences.Escape(strings.Join(parts, "")))
}

// WriteTable adds a table with escaped cells, and without white space at the ends of its lines.
func (t *TextBuilder) WriteTable(rows [][]string) {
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
		t.WriteLine(strings.TrimRight(row, " \n"))
	}
}

// EscapeToOneLine joins the lines of a text, and escapes its control characters.
func EscapeToOneLine(text string) string {
	return sentences.Escape(strings.Join(strings.Fields(text), " "))
}

// NewLogger returns a logger that writes to the command's standard error.
func NewLogger(cmd *cobra.Command, level slog.Level) *slog.Logger {
	return slog.New(slog.NewTextHandler(cmd.ErrOrStderr(), &slog.HandlerOptions{Level: level}))
}

// VerdictSignAndWord returns a symbol with a trailing space, and a word, for a property's result o. An example
// is "✓ " and "holds". A violated property that is optional in the setup gives "○ " and
// "not required".
func VerdictSignAndWord(o engine.Outcome, optional bool) (sign, word string) {
	switch {
	case o == engine.Violated && optional:
		return "○ ", "not required"
	case o == engine.Violated:
		return "✕ ", o.Word()
	case o == engine.Reached && optional: // such as the dead end of a graph
		return "· ", o.Word()
	case o == engine.Holds, o == engine.Reached:
		return "✓ ", o.Word()
	}
	return "? ", o.Word()
}

// SignIfApplicable returns sign, or a dash if there is a reason why the property does not apply.
func SignIfApplicable(sign, inapplicable string) string {
	if inapplicable != "" {
		return "– "
	}
	return sign
}

// PrefixWithEventCode returns text preceded by e's code, such as "a1". If s is a trace or a log, it
// returns text alone: there the user cannot choose events, and a code like s2 could be mistaken for a
// process.
func PrefixWithEventCode(s *engine.Scenario, e engine.EventInfo, text string) string {
	if !traceinfo.Of(s).Origin.CanBranch() {
		return text
	}
	return e.Code + "  " + text
}
