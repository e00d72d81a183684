package web

import (
	"context"
	"time"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/web/internal/stepview"
)

// Limits of the page that explains why a run breaks a rule.
const (
	mostSwapped = 200 // events of a run in which events are moved
	mostMoved   = 1500 * time.Millisecond
	mostTurned  = 2500 * time.Millisecond
)

// changes tries what would have prevented the failure: the last step after which it could be
// avoided, and the smallest changes of the order and of the versions. It returns nil if nobody
// promises the rule, or a change shows nothing before the run is over.
func (s *site) changes(ctx context.Context, u *stepview.Run, property string) *stepview.Changes {
	t := u.Trace()
	c := &stepview.Changes{First: compare.Breaks(t, property)}
	if c.First < 0 || u.InTheEnd(property) {
		return nil
	}
	turning := explore.Options{MaxStates: 300_000, MaxMemory: 256 << 20, Timeout: s.patient(mostTurned)}
	c.Failure = engine.Contain(func() {
		c.Turn = explore.PointOfNoReturn(ctx, t, c.First, property, turning)
		c.Versions = compare.OneVersion(t, u.Setup(), property)
		if t.Len() > mostSwapped {
			c.Long = mostSwapped
			return
		}
		end := time.Now().Add(s.patient(mostMoved))
		more := func() bool { return ctx.Err() == nil && time.Now().Before(end) }
		c.Still, c.Swaps, c.SwapsWhole = compare.Swaps(t, property, more)
		c.Moves, c.MovesWhole = compare.Moves(t, property, more)
	})
	if c.Failure != nil {
		s.failures.note(c.Failure.In(u.Setup().Scenario().ID))
	}
	return c
}
