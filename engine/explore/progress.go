package explore

import (
	"fmt"
	"time"

	"interleave/engine"
)

// ProgressEvery is the shortest time between two reports of progress.
const ProgressEvery = 100 * time.Millisecond

// Progress describes how far a search or a simulation has come.
type Progress struct {
	Depth    int // events to the states that are being expanded
	States   int // found
	Frontier int // states that are found but not expanded
	// Left estimates the states still to be expanded, assuming that levels keep shrinking at the
	// latest rate. It is -1 if the last level did not shrink.
	Left     int
	Elapsed  time.Duration
	Bytes    int64  // memory of the states, their index and their edges
	Violated string // names of the required properties that some state violates so far, with ", " between them

	Widest engine.Spread // the field with the most values so far, with Options.Survey

	// A simulation sets only these, Elapsed and Violated.
	Runs, Steps int // completed so far
	RunsLeft    int
}

// Rate returns the states found per second, or the steps per second of a simulation.
func (p Progress) Rate() float64 { return float64(p.States+p.Steps) / max(p.Elapsed.Seconds(), 1e-6) }

// Outlook returns an estimate of the remaining time, such as "at most about 5s to go". For a search
// it tends to be too long, and is "no end in sight yet" until the number of new states per depth
// shrinks.
func (p Progress) Outlook() string {
	if p.Runs > 0 {
		const longest = 1e6 * float64(time.Hour) // a Duration holds little more
		left := time.Duration(min(longest, float64(p.Elapsed)*float64(p.RunsLeft)/float64(p.Runs)))
		return fmt.Sprintf("about %s to go", max(left, time.Second).Round(time.Second))
	}
	expanded := p.States - p.Frontier
	if p.Left < 0 || expanded == 0 {
		return "no end in sight yet"
	}
	left := time.Duration(float64(p.Elapsed) * float64(p.Left) / float64(expanded))
	return fmt.Sprintf("at most about %s to go", max(left, time.Second).Round(time.Second))
}

// EstimateRemaining estimates how many states lie at all greater depths, given the numbers at the
// last two depths, before and last, and assuming the same ratio. It returns -1 if last >= before.
func EstimateRemaining(before, last int) int {
	if last >= before {
		return -1
	}
	return last * last / (before - last)
}
