package explore_test

import (
	"testing"
	"time"

	"interleave/engine/explore"
)

// Once the levels of a search shrink, the estimate of the remaining states is never too low, and near
// the end it is at most about twice the true number. The levels are those of three independent counters.
func TestLater(t *testing.T) {
	const most = 40 // each counter goes from 0 to it
	levels := []int{1}
	for range 3 {
		next := make([]int, len(levels)+most)
		for i, n := range levels {
			for up := range most + 1 {
				next[i+up] += n
			}
		}
		levels = next
	}
	rest := (most + 1) * (most + 1) * (most + 1)
	for i, n := range levels {
		rest -= n
		if i == 0 {
			continue
		}
		got := explore.EstimateRemaining(levels[i-1], n)
		switch {
		case 2*i <= 3*most && got >= 0:
			t.Errorf("level %d is no smaller than the one before: the estimate is %d, want none (negative)", i, got)
		case 2*i > 3*most && got < rest:
			t.Errorf("after level %d the estimate is %d, want at least the %d states that remain", i, got, rest)
		case i > 5*most/2 && got > 2*rest+3:
			t.Errorf("after level %d the estimate is %d, want at most %d, since %d states remain", i, got, 2*rest+3, rest)
		}
	}
}

func TestOutlook(t *testing.T) {
	for _, c := range []struct {
		now  explore.Progress
		says string
	}{
		{explore.Progress{States: 900, Frontier: 300, Left: -1, Elapsed: time.Minute}, "no end in sight yet"},
		{explore.Progress{States: 900, Frontier: 300, Left: 300, Elapsed: time.Minute}, "at most about 30s to go"},
		{explore.Progress{States: 900, Frontier: 1, Left: 1, Elapsed: time.Minute}, "at most about 1s to go"},
		{explore.Progress{States: 2, Frontier: 2, Left: 2}, "no end in sight yet"},
	} {
		if got := c.now.Outlook(); got != c.says {
			t.Errorf("%+v: %q, want %q", c.now, got, c.says)
		}
	}
}
