package explore_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
)

// TestProgressHasViolatedProperties counts to 9, with time for a report at each step. The search is
// stopped when it reports the property that is violated at 3.
func TestProgressHasViolatedProperties(t *testing.T) {
	below := func(name string, limit int8) engine.Property[int8] {
		return engine.Always(name, name, func(n *int8) (why engine.Reason) {
			if *n >= limit {
				why = engine.Because("too high")
			}
			return why
		})
	}
	optional := below("unpromised", 1)
	optional.Unpromised = true
	m := engine.Compile(engine.Model[int8]{
		Properties: []engine.Property[int8]{optional, below("low", 3), below("high", 9)},
		Actions: []engine.Action[int8]{{
			Name: "up", Key: "u", Each: engine.Each([]engine.Arg{{Name: "n", Short: "1"}}),
			Unless: func(*int8, engine.At) engine.Reason { return engine.Reason{} },
			Do: func(n *int8, _ engine.At, _ *engine.Recorder) {
				time.Sleep(explore.ProgressEvery) // on the clock of synctest
				*n = min(*n+1, 9)
			},
		}},
	})
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		var last explore.Progress
		r := explore.Search(ctx, m, explore.Options{Threads: 1, Progress: func(now explore.Progress) {
			last = now
			if now.Violated != "" {
				cancel()
			}
		}})
		if last.Violated != "low" || last.Depth != 3 {
			t.Errorf("the last progress report has Violated = %q at depth %d, want low at depth 3", last.Violated, last.Depth)
		}
		if last.Bytes == 0 {
			t.Error("the last progress report has Bytes = 0, want the memory in use")
		}
		const want = "which covers every run of 3 steps"
		if says := r.Sentence(r.Answers[2]); !strings.Contains(says, want) {
			t.Errorf("the stopped search says %q, want it to contain %q", says, want)
		}
	})
}
