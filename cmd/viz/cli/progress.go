package cli

import (
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"interleave/engine/explore"
)

// longSearch is how long a search must run before a broken rule gets a line of its own. The result
// of a shorter one comes soon enough.
const longSearch = 3 * time.Second

// Escape sequences of a terminal. A line that wrapped could not be erased.
const (
	eraseLine = "\r\x1b[K"
	wrapOff   = "\x1b[?7l"
	wrapOn    = "\x1b[?7h"
)

// progressPrinter shows how far a search is: on a terminal in a line that it rewrites. Files and
// pipes get only the names of broken rules.
type progressPrinter struct {
	out      io.Writer
	terminal bool
	setup    string
	named    map[string]bool // the broken rules that have their line
}

func newProgressPrinter(out io.Writer, setup string) *progressPrinter {
	p := &progressPrinter{out: io.Discard, setup: setup, named: map[string]bool{}}
	if file, ok := out.(*os.File); ok {
		info, err := file.Stat()
		p.out, p.terminal = out, err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	return p
}

func (p *progressPrinter) print(now explore.Progress) {
	p.erase()
	work := "search"
	if now.Runs > 0 {
		work = "simulation"
	}
	var unnamed []string
	for rule := range strings.SplitSeq(now.Broken, ", ") {
		switch {
		case rule == "" || p.named[rule]:
		case now.Elapsed < longSearch:
			unnamed = append(unnamed, "✕ "+rule+" · ")
		default:
			p.named[rule] = true
			fmt.Fprintf(p.out, "%s: ✕ %s is broken. The %s goes on, and Ctrl-C prints what it has found.\n", p.setup, rule, work)
		}
	}
	if p.terminal {
		fmt.Fprint(p.out, wrapOff, p.setup, ": ", strings.Join(unnamed, ""), formatProgress(now), wrapOn)
	}
}

func formatProgress(now explore.Progress) string {
	if now.Runs > 0 {
		return fmt.Sprintf("%s of %s · %s · %s steps/s", explore.Number(now.Runs), explore.RandomRuns(now.Runs+now.RunsLeft), now.Outlook(), explore.Number(int(now.Rate())))
	}
	return fmt.Sprintf("depth %d · %s · %d MiB%s · %s · %s states/s", now.Depth, explore.States(now.States), now.Bytes>>20, describeWidestBriefly(now.Widest),
		now.Outlook(), explore.Number(int(now.Rate())))
}

// erase removes the line that print rewrites.
func (p *progressPrinter) erase() {
	if p.terminal {
		fmt.Fprint(p.out, eraseLine)
	}
}
