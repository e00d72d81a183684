package verdict

import (
	"interleave/engine/address"
)

// An Objection says why a run that passes gets no ✓. Readers take the ✓ of other versions to mean that they are as good
// as the patch, which one run cannot show. The zero value is no objection.
type Objection struct {
	Kind ObjectionKind

	// These fields are set only for AnotherRunFails.
	At       address.Address // the counterexample
	Risk     string          // what goes wrong, as a clause
	Settings string          // the name of the counterexample's settings on Check; empty for the default settings
}

// ObjectionKind is the reason for an [Objection].
type ObjectionKind int8

// The kinds of objection.
const (
	NoObjection      ObjectionKind = iota
	SearchPending                  // the search for a failing run has not ended
	AnotherRunFails                // a run fails with these versions, and passes with the patch on all nodes
	FailsOnCheck                   // their row on Check has a violation, but no run that the patch passes
	FailsInSettings                // a search has found the bug, in a run that fails with the patch too
	NotSearched                    // Check has no row for these versions, or no complete search of that row
	NothingToPrevent               // a partial upgrade, where the unpatched version cannot fail either
)

// mayWarn reports whether another run fails, or a pending search may still find one.
func (o Objection) mayWarn() bool { return o.Kind == AnotherRunFails || o.Kind == SearchPending }

// anotherRunFails returns the objection of a counterexample that a search has found.
func anotherRunFails(run address.Address, risk, settings string) Objection {
	found := address.Found(run.Setup, run.Schedule).AtStep(run.Step)
	return Objection{Kind: AnotherRunFails, At: found, Risk: risk, Settings: settings}
}
