package address

import (
	"strconv"
	"strings"

	"interleave/engine/quote"
)

// Move asks the page to show the run with the current step's event moved to another step. The page also
// shows strips, which say how the run ends for each timing of that event. Move is i in an address.
// The zero value moves nothing. Links from that page to other states do not keep the move.
type Move struct {
	To        int  // the step of the run or its tail whose place the event takes
	IsPatched bool // show the patched run, which belongs to the second strip
}

const patchedSuffix = ".patched"

// Moved returns the address that moves the event of the step shown.
func (a Address) Moved(m Move) Address {
	a = a.withoutStaleParts()
	a.Move = m
	return a
}

func (a *Address) readMove(value string) error {
	if value == "" {
		return nil
	}
	moment, isPatched := strings.CutSuffix(value, patchedSuffix)
	to, err := strconv.Atoi(moment)
	if err != nil || to < 1 || to > MaxEvents {
		return malformedLinkError(a.Scenario, "i is the step to which an event moves, as in 12 or 12.patched, not %s.", quote.Input(value))
	}
	a.Move = Move{to, isPatched}
	return nil
}

func (r relativeAddress) formatMove() string {
	switch {
	case r.Move.To == 0:
		return ""
	case r.Move.IsPatched:
		return strconv.Itoa(r.Move.To) + patchedSuffix
	}
	return strconv.Itoa(r.Move.To)
}
