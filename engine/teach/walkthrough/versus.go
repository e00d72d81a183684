package walkthrough

import (
	"errors"
	"fmt"
	"strings"
)

// versusMark begins a line that declares a [Versus].
const versusMark = "{{versus "

// A Versus is a second run, which a chapter draws below its own once the reader's turn is done.
type Versus struct {
	Labels [2]string // of the chapter's run, and of the other
	Other  NarratedState
}

// readVersus plays the line {{versus …}} of the blocks from..to-1. It returns nil if they have none.
func (r reader) readVersus(shown NarratedState, from, to int) (v *Versus, err error) {
	for i := from; i < to; i++ {
		for line := range strings.Lines(r.blocks[i].Text) {
			if !strings.HasPrefix(line, versusMark) {
				continue
			}
			line = strings.TrimSpace(line)
			if v != nil {
				return nil, r.errorAtLine(i, i+1, line, errors.New("a chapter compares two runs: begin another chapter for this one"))
			}
			if v, err = playVersus(line, shown); err != nil {
				return nil, r.errorAtLine(i, i+1, line, err)
			}
		}
	}
	return v, nil
}

// playVersus plays the commands of a line from the state of shown.
func playVersus(line string, shown NarratedState) (*Versus, error) {
	mark, isClosed := strings.CutSuffix(strings.TrimPrefix(line, versusMark), "}}")
	fields := strings.Split(mark, " | ")
	at := shown.Address
	switch {
	case !isClosed || len(fields) != 3:
		return nil, errors.New("write two labels and the commands on one line: {{versus Unpatched | Patched | under patched}}")
	case at.Step == 0 || shown.shownCells == nil:
		return nil, errors.New(`there is nothing to compare: play a step, and choose the places with "> show"`)
	}
	scene, err := at.Scenario.Look(fmt.Sprintf("setup %s; run %s; %s", at.Setup.Label(), at.Scenario.Codes(at.Schedule[:at.Step]), fields[2]))
	if err != nil {
		return nil, err
	}
	return &Versus{Labels: [2]string(fields), Other: partFromScene(at.Scenario, scene)}, nil
}
