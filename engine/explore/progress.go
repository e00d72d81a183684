package explore

import (
	"fmt"
	"time"

	"interleave/engine"
)

// ProgressEvery is the shortest time between two reports of progress.
const ProgressEvery = 100 * time.Millisecond

// Progress is how far a search is.
type Progress struct {
	Depth    int // events to the states that are being expanded
	States   int // found
	Frontier int // of them not expanded
	Left     int // states that are still to be expanded, if levels go on shrinking as the last one did; -1: it did not
	Elapsed  time.Duration
	Bytes    int64  // memory of the states, their index and their edges
	Broken   string // names of the promised rules that some state breaks so far, with ", " between them

	Widest engine.Spread // the field with the most values so far, with Options.Survey

	// A simulation sets only these, Elapsed and Broken.
	Runs, Steps int // that it has made
	RunsLeft    int
}

// Rate is the number of states that were found in a second, or of the steps of a simulation.
func (p Progress) Rate() float64 { return float64(p.States+p.Steps) / max(p.Elapsed.Seconds(), 1e-6) }

// Outlook says what is known of how long the search goes on. Levels shrink faster and
// faster once they do, so what the last one lets expect is too long rather than too
// short. While they grow nothing is known.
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

// later is how many states all later levels have together, if each is as much smaller
// than the one before as the last one is; -1: it is not.
func later(before, last int) int {
	if last >= before {
		return -1
	}
	return last * last / (before - last)
}
