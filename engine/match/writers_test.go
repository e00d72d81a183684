package match_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/match"
)

// Only the components that Writers lists write log lines. Each line has a known form, because it could never
// be matched otherwise.
func TestWriters(t *testing.T) {
	for _, s := range logging(t) {
		writers := match.Writers(s)
		c := &cluster{Rand: rand.New(rand.NewPCG(5, 6)), debug: true}
		for i, setup := range match.Setups(s) {
			if i%16 > 0 {
				continue // the others have the same rules
			}
			m := setup.Machine()
			trace := engine.Replay(m, wander(c.Rand, m, 30))
			logs, all := c.logs(t, trace)
			for _, w := range logs {
				if !slices.Contains(writers, w.Component) {
					t.Fatalf("%s %s: %s logs, and the components with a log are %v", s.ID, setup.Label(), w.Component, writers)
				}
			}
			if len(all) == 0 {
				continue
			}
			known := 0
			for _, n := range wholeLines(t, s, logs, 0).Counts() {
				known += n.Known
			}
			if known != len(all) {
				t.Errorf("%s %s: %d of %d lines have a form, want all: %+v", s.ID, setup.Label(), known, len(all), all)
			}
		}
	}
}
