package address

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
)

// A FollowUp is a fix on top of the patch that the reader has left, by a click on a box or on a node's switch. A page
// keeps the way back to it. It is u in an address, and the zero value is none.
type FollowUp struct {
	Choices []engine.Assignment // how its code differs from the unpatched code
	// IsDeclined means that the reader has chosen the patch alone since then, so a node's switch gives only the patch.
	IsDeclined bool
}

const declinedWord = "alone"

// String returns the value of u.
func (f FollowUp) String() string {
	if f.IsDeclined {
		return declinedWord + "." + formatAssignments(f.Choices)
	}
	return formatAssignments(f.Choices)
}

// readFollowUp reads u. A choice may be for a node that the setup lacks, since the settings can change afterwards.
func (a *Address) readFollowUp(u string) error {
	if u == "" {
		return nil
	}
	choices, isDeclined := strings.CutPrefix(u, declinedWord+".")
	f := FollowUp{IsDeclined: isDeclined}
	for pair := range slices.Chunk(strings.Split(choices, "."), 2) {
		if len(pair) < 2 || !offersChoice(a.Scenario, pair[0], pair[1]) {
			return malformedLinkError(a.Scenario, "u has the versions of nodes, written like v, not %s.", quote.Input(u))
		}
		f.Choices = append(f.Choices, engine.Assignment{Key: pair[0], Choice: pair[1]})
	}
	a.FollowUp = f
	return nil
}

func offersChoice(s *engine.Scenario, key, choice string) bool {
	return slices.ContainsFunc(s.Switches, func(sw engine.Switch) bool {
		return sw.Key == key && slices.ContainsFunc(sw.Choices, func(o engine.Option) bool { return o.Key == choice })
	})
}
