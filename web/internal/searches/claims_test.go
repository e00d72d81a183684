package searches

import (
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/report/claimcheck"
	"interleave/engine/statespace"
	"interleave/scenarios/hdds17458"
)

// slow is a machine whose first search takes longer than a claim may.
type slow struct {
	engine.Machine
	before *time.Duration
}

func (m slow) Space(s engine.State, l statespace.Limits) statespace.Space {
	time.Sleep(*m.before)
	*m.before = 0
	return m.Machine.Space(s, l)
}

// A claim whose search times out is neither met nor failed. It stays listed as open until it is tested again.
func TestClaimsAreTriedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := hdds17458.Scenario()
		for _, c := range s.Claims {
			if claimcheck.Of(c) == claimcheck.BySearch {
				s.Claims = []claim.Claim{c}
				break
			}
		}
		before := 2 * claimTimeout
		build := s.Build
		s.Build = func(u engine.Setup) engine.Machine { return slow{build(u), &before} }
		p := newPool(func(f *engine.Panic) { t.Error(f) })
		defer p.Close()
		for _, c := range []struct {
			wait time.Duration
			want claimcheck.Score
		}{
			{wait: 0, want: claimcheck.Score{}},
			{wait: 3 * claimTimeout, want: claimcheck.Score{Open: 1}},
			{wait: claimRetryDelay, want: claimcheck.Score{Open: 1}},
			{wait: time.Second, want: claimcheck.Score{Met: 1}},
		} {
			time.Sleep(c.wait)
			synctest.Wait()
			rows, more := p.Claims(s)
			if got := claimcheck.Count(rows); got != c.want {
				t.Errorf("after another %v the score is %+v, want %+v", c.wait, got, c.want)
			}
			if want := len(rows) == 0; more != want {
				t.Errorf("after another %v, with %d rows, more are to come: %v, want %v", c.wait, len(rows), more, want)
			}
		}
	})
}
