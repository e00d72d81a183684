package searches

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/web/internal/paniclog"
)

// TestOnlyWatchRenewsLease has a page read a reader's search, which takes longer than its lease.
func TestOnlyWatchRenewsLease(t *testing.T) {
	for name, c := range map[string]struct {
		read       func(*Snapshot, engine.Setup) Status
		isFinished bool
	}{
		"Watch":   {(*Snapshot).Watch, true},
		"Refresh": {(*Snapshot).Refresh, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			gate := make(chan struct{})
			key, _ := setups(t, gate)
			search := key("om1=wait")
			search.Setup.Scenario().Verdicts = "" // reading stored results would wait at the gate
			rs := NewResults(paniclog.New(slog.New(slog.DiscardHandler)))
			defer rs.Close()
			rs.KeepStored()
			rs.Start(search)
			for range 4 {
				time.Sleep(leaseDuration / 2) // on the bubble's clock
				c.read(rs.Snapshot(search.Setup.Scenario()), search.Setup)
			}
			close(gate)
			synctest.Wait()
			if ended := rs.Poll(search).Result.Ended; (ended == explore.Exhausted) != c.isFinished {
				t.Errorf("with %s the search ends as %q, want it exhausted: %v", name, ended, c.isFinished)
			}
		})
	}
}
