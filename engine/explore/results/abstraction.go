package results

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
)

// Proof is the result of a complete search of a setup's abstraction. The zero value proves nothing.
//
// An abstraction is a machine with fewer states that can follow every run of a setup. If an invariant
// or a liveness property holds in the abstraction, it also holds in the setup. No other result carries
// over, because the abstraction may have runs that the model lacks. The abstractions exist only in
// tests, so the program cannot show their runs.
type Proof struct {
	States int      // of the abstraction
	Holds  []string // the names of all its invariants and liveness properties
}

// Proves reports whether the named property holds in every interleaving of the setup.
func (p Proof) Proves(property string) bool { return slices.Contains(p.Holds, property) }

// Evidence returns a noun phrase for what the proof rests on.
func (p Proof) Evidence() string {
	return "a stored search of all " + explore.FormatStates(p.States) + " of an abstraction"
}

// FindProof returns the proof that is stored for a setup. A draft has none.
func FindProof(setup engine.Setup) (Proof, bool) {
	s := setup.Scenario()
	if s.AbstractVerdicts == "" || s.Draft {
		return Proof{}, false
	}
	_, block, _ := strings.Cut(s.AbstractVerdicts, "\nsetup "+setup.Label()+"\n")
	block, _, _ = strings.Cut(block, "\n\n")
	var p Proof
	if _, err := fmt.Sscanf(block, "%d states", &p.States); err != nil {
		return Proof{}, false
	}
	for line := range strings.SplitSeq(block, "\n") {
		if name, ok := strings.CutSuffix(line, " holds"); ok {
			p.Holds = append(p.Holds, name)
		}
	}
	return p, true
}
