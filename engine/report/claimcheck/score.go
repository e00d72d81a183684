package claimcheck

import (
	"errors"
	"fmt"

	"interleave/engine"
)

// Score counts claims by their result. Open counts those without an answer yet.
type Score struct{ Met, Unmet, Context, Open int }

// Count counts rows.
func Count(rows []Row) Score {
	var t Score
	for _, r := range rows {
		switch {
		case r.Shown == ByContext:
			t.Context++
		case r.Met:
			t.Met++
		case r.Open():
			t.Open++
		default:
			t.Unmet++
		}
	}
	return t
}

// Open reports whether the claim has no answer yet, as when its search was cut short. A panic of the model counts
// as an answer.
func (r Row) Open() bool {
	var f *engine.Panic
	return r.Err != nil && !errors.As(r.Err, &f)
}

// String returns a summary such as "44 confirmed, 6 are context".
func (s Score) String() string {
	says := fmt.Sprintf("%d confirmed", s.Met)
	if s.Unmet > 0 {
		says += fmt.Sprintf(", %d not confirmed", s.Unmet)
	}
	if s.Open > 0 {
		says += fmt.Sprintf(", %d not finished", s.Open)
	}
	if s.Context == 1 {
		return says + ", 1 is context"
	} else if s.Context > 0 {
		says += fmt.Sprintf(", %d are context", s.Context)
	}
	return says
}
