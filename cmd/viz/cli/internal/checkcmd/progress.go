package checkcmd

import (
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine/explore"
)

// announceViolatedAfter is how long a search must run before a violated property is announced on a line of
// its own. A shorter search prints its result soon enough.
const announceViolatedAfter = 3 * time.Second

// These are terminal escape sequences. Wrapping is turned off because a wrapped line cannot be erased.
const (
	eraseLine = "\r\x1b[K"
	wrapOff   = "\x1b[?7l"
	wrapOn    = "\x1b[?7h"
)

// progressPrinter shows the progress of a search. On a terminal it rewrites one line. Files and pipes
// get only the announcements of violated properties, and other writers get nothing.
type progressPrinter struct {
	out       io.Writer
	terminal  bool
	setup     string
	announced map[string]bool // violated properties that were already announced
}

func newProgressPrinter(out io.Writer, setup string) *progressPrinter {
	p := &progressPrinter{out: io.Discard, setup: setup, announced: map[string]bool{}}
	if _, ok := out.(*os.File); ok {
		p.out = out
		p.terminal = app.IsTerminal(out)
	}
	return p
}

func (p *progressPrinter) print(progress explore.Progress) {
	p.erase()
	work := "search"
	if progress.Runs > 0 {
		work = "simulation"
	}
	var unannounced []string
	for property := range strings.SplitSeq(progress.Violated, ", ") {
		if property == "" || p.announced[property] {
			continue
		}
		if progress.Elapsed < announceViolatedAfter {
			unannounced = append(unannounced, "✕ "+property+" · ")
			continue
		}
		p.announced[property] = true
		fmt.Fprintf(p.out, "%s: ✕ %s is violated. The %s goes on, and Ctrl-C prints what it has found.\n", p.setup, property, work)
	}
	if p.terminal {
		fmt.Fprint(p.out, wrapOff, p.setup, ": ", strings.Join(unannounced, ""), formatProgress(progress), wrapOn)
	}
}

func formatProgress(progress explore.Progress) string {
	rate := explore.FormatNumber(int(progress.Rate()))
	if progress.Runs > 0 {
		total := explore.RandomRuns(progress.Runs + progress.RunsLeft)
		return fmt.Sprintf("%s of %s · %s · %s steps/s", explore.FormatNumber(progress.Runs), total, progress.Outlook(), rate)
	}
	states := explore.FormatStates(progress.States)
	memory := fmt.Sprintf("%d MiB%s", progress.Bytes>>20, mostVariedFieldSuffix(progress.Widest))
	return fmt.Sprintf("depth %d · %s · %s · %s · %s states/s", progress.Depth, states, memory, progress.Outlook(), rate)
}

// erase clears the current progress line. It does nothing unless the output is a terminal.
func (p *progressPrinter) erase() {
	if p.terminal {
		fmt.Fprint(p.out, eraseLine)
	}
}
