package idlememory

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestReleasesOnceAfterTheLastWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var releases atomic.Int64
		r := &Releaser{release: func() { releases.Add(1) }}
		expect := func(when string, want int64) {
			t.Helper()
			time.Sleep(3 * delay) // on the clock of synctest
			if got := releases.Load(); got != want {
				t.Errorf("%s: %d releases, want %d", when, got, want)
			}
		}
		r.Busy()()
		first := r.Busy()
		second := r.Busy()
		first()
		expect("while work runs", 0)
		second()
		expect("after the last work", 1)
		r.Busy()()
		r.Stop()
		expect("after Stop", 1)
	})
}
