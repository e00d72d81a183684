package analysis

import "cmp"

// Conclusion holds the facts from which the text of an [Ending] or an [Outlook] is made.
type Conclusion struct {
	Kind   ConclusionKind
	Caveat Caveat
	Detail string // the model's words for the caveat, or else for the failure or what happens instead
	Steps  int    // until a possible violation of an invariant, or -1 for liveness; or the infeasible step

	// Achieved says what happens instead of the unpatched failure, in a run that stops at a bound.
	Achieved string
	// WaitsFor names what a run without a failure needs from the reader, on pages: "om2 to restart".
	WaitsFor string

	IsOtherProblem bool // the failure has nothing to do with the report's bug
	IsRegression   bool // the same run has no such failure unpatched
	IsOneOfSeveral bool // some failure is inevitable, but not this one
	Recovers       bool // the data is correct again in the end
	MayStall       bool // the model has stalls that its properties do not cover
	IsAbstract     bool // only the search of an abstraction has ruled failures out
}

// ConclusionKind is the main statement of a [Conclusion].
type ConclusionKind int8

// The kinds of conclusion. The zero value says nothing.
const (
	SearchPending    ConclusionKind = iota + 1
	RunFails                        // in its own steps, or inevitably after them
	TailFails                       // another interleaving may not
	TailCutShort                    // before it rests or loops
	RunAvoidsBug                    // which the same run shows in another version
	RunPasses                       // without showing a fix
	CanFail                         // some interleaving from the step fails
	CannotFail                      // none does
	SearchIncomplete                // neither has been shown
)

// Caveat says why [RunPasses] or [CannotFail] gets no ✓.
type Caveat int8

// The caveats. The zero value is none.
const (
	LatentDefect    Caveat = iota + 1 // it remains at the end of the tail
	InfeasibleStep                    // no version can take it
	BoundReached                      // a bound of the model refuses an event
	SetupTooSmall                     // the same, and not even the unpatched version can fail in this setup
	VersionRejected                   // by the report
	HaltedNow                         // at the step
	HaltsInTheEnd                     // at the end of the tail
	Stalls                            // a node does at the end of the tail, or else can: see [engine.Ending.Stalled]
)

// A ranking holds what makes one violation more worth naming than another.
type ranking struct {
	isOtherProblem bool
	severity       int // the lowest is the worst
	distance       int // breaks ties
}

// outranks reports whether the violation ranked r should be named rather than other. The report's bug comes first,
// then the more severe violation, then the nearer violation.
func (r ranking) outranks(other ranking) bool {
	if r.isOtherProblem != other.isOtherProblem {
		return other.isOtherProblem
	}
	return cmp.Or(r.severity-other.severity, r.distance-other.distance) < 0
}
