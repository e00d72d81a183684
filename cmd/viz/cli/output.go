package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"interleave/engine/explore"
	"interleave/engine/runjson"
)

// output is where a command prints. Its first error ends the command.
type output struct {
	io.Writer
	stop context.CancelFunc
	err  error
}

func (o *output) Write(b []byte) (int, error) {
	n, err := o.Writer.Write(b)
	if err != nil && o.err == nil {
		o.err = err
		o.stop()
	}
	return n, err
}

// print prints a text for readers, or with --json the value as a line of JSON.
func (p *program) print(value any, text string) {
	if p.json {
		line, err := runjson.Line(value)
		if err != nil {
			panic(err) // structs, lists, strings and numbers alone
		}
		text = line
	}
	_, _ = io.WriteString(&p.out, text) // p.out keeps the error
}

// show prints a result that is costly to write: only the form that is asked for.
func (p *program) show(r interface {
	text() string
	json() any
}) {
	if p.json {
		p.print(r.json(), "")
	} else {
		p.print(nil, r.text())
	}
}

// say prints a text for readers. With --json it prints nothing.
func (p *program) say(text string) {
	if !p.json {
		p.print(nil, text)
	}
}

// showProgress shows on a terminal how far a search is. erase removes the line.
func showProgress(cmd *cobra.Command, what string) (progress func(explore.Progress), erase func()) {
	terminal, ok := cmd.ErrOrStderr().(*os.File)
	if ok {
		info, err := terminal.Stat()
		ok = err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	if !ok {
		return nil, func() {}
	}
	const clear = "\r\x1b[K"
	progress = func(p explore.Progress) {
		fmt.Fprintf(terminal, "%s%s: depth %d · %s states · %s states/s · %s to expand · %s", clear, what,
			p.Depth, explore.Number(p.States), explore.Number(int(p.Rate())), explore.Number(p.Frontier), p.Outlook())
	}
	return progress, func() { fmt.Fprint(terminal, clear) }
}

// page is a text for readers, of lines and tables.
type page struct{ strings.Builder }

// line adds a line.
func (p *page) line(parts ...string) { p.WriteString(strings.Join(parts, "") + "\n") }

// columns adds a table, without white space at the ends of its lines.
func (p *page) columns(rows [][]string) {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		_, _ = io.WriteString(w, strings.Join(row, "\t")+"\n") // a Builder takes all
	}
	_ = w.Flush()
	for row := range strings.Lines(b.String()) {
		p.line(strings.TrimRight(row, " \n"))
	}
}
