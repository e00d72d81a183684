package searches

import (
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/engine/ledger"
	"interleave/scenarios/hdds17458"
)

// slow is a machine whose first search takes longer than a claim may.
type slow struct {
	engine.Machine
	before *time.Duration
}

func (m slow) Space(s engine.State, l engine.Limits) engine.Space {
	time.Sleep(*m.before)
	*m.before = 0
	return m.Machine.Space(s, l)
}

// TestClaimsAreTriedAgain: a claim whose search takes too long is neither met nor failed,
// and is tested again later. Until then its row stays.
func TestClaimsAreTriedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := hdds17458.Scenario()
		for _, claim := range s.Claims {
			if ledger.Of(claim) == ledger.BySearch {
				s.Claims = []engine.Claim{claim}
				break
			}
		}
		before := 2 * claimTimeout
		build := s.Build
		s.Build = func(u engine.Setup) engine.Machine { return slow{build(u), &before} }
		p := newPool(func(f *engine.Failure) { t.Error(f) })
		defer p.Close()
		for _, c := range []struct {
			wait time.Duration
			want ledger.Score
		}{{0, ledger.Score{}}, {3 * claimTimeout, ledger.Score{Open: 1}}, {claimRetryDelay, ledger.Score{Open: 1}}, {time.Second, ledger.Score{Met: 1}}} {
			time.Sleep(c.wait)
			synctest.Wait()
			if rows, more := p.Claims(s); ledger.Count(rows) != c.want || more != (len(rows) == 0) {
				t.Errorf("the score is %+v, want %+v; more are to come: %v", ledger.Count(rows), c.want, more)
			}
		}
	})
}
