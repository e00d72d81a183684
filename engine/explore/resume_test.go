package explore_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/hdds16810"
)

const squareSide = 50

// square is a model that walks right and up. Its invariant is violated in one row of the last column. It counts the
// calls of its effects.
func square(failingRow int8, effects *int) engine.Machine {
	return engine.Compile(engine.Model[[2]int8]{
		Actions: []engine.Action[[2]int8]{{
			Name: "walk", Key: "w", Label: "{0}", Fair: true,
			Each: engine.Each([]engine.Arg{{Name: "right", Short: "0"}, {Name: "up", Short: "1"}}),
			Unless: func(s *[2]int8, at engine.At) engine.Reason {
				if s[at[0]] == squareSide-1 {
					return engine.Because("it is at the edge")
				}
				return engine.Reason{}
			},
			Do: func(s *[2]int8, at engine.At, _ *engine.Recorder) {
				*effects++
				s[at[0]]++
			},
		}},
		Properties: []engine.Property[[2]int8]{engine.Always("elsewhere", "", func(s *[2]int8) engine.Reason {
			if *s == [2]int8{squareSide - 1, failingRow} {
				return engine.Because("it is there")
			}
			return engine.Reason{}
		})},
	})
}

// A search for a failure raises its limit twice. It goes on where it has stopped, and so gives the answer of a search
// that begins with the last limit, for about the same work.
func TestFindFailureGoesOnAtEachLimit(t *testing.T) {
	const states = squareSide * squareSide
	for _, failingRow := range []int8{0, 20, 45, -1} {
		find := func(q explore.FailureQuery) (r explore.FailureResult, effects int) {
			m := square(failingRow, &effects)
			q.From = m.Start()
			q.Properties = []int{0}
			r, err := explore.FindFailure(t.Context(), m, q)
			if err != nil {
				t.Fatal(err)
			}
			return r, effects
		}
		want, least := find(explore.FailureQuery{MaxStates: 100 * states})
		for _, limit := range []int{states / 3, states/3 + 1, states * 45 / 100} {
			got, effects := find(explore.FailureQuery{MaxStates: limit, LastStates: states})
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("row %d, after a limit of %d states (-at once +continued):\n%s", failingRow, limit, diff)
			}
			if effects > least*11/10 {
				t.Errorf("row %d, after a limit of %d states: %d events were taken, want about %d", failingRow, limit, effects, least)
			}
		}
	}
}

// The second thread comes and goes between the levels, which are wide enough for both.
func TestIdleCoreChangesNoResult(t *testing.T) {
	setup, err := hdds16810.Scenario().Setup("damage=on")
	if err != nil {
		t.Fatal(err)
	}
	m := setup.Machine()
	q := explore.FailureQuery{From: m.Start(), MaxStates: 8_000}
	for i, v := range m.Check(q.From) {
		if v.Kind != engine.KindReachable && v.Result != engine.Violated {
			q.Properties = append(q.Properties, i)
		}
	}
	want, _ := explore.FindFailure(t.Context(), m, q)
	levels := 0
	isIdle := func() bool {
		levels++
		return levels%3 != 0
	}
	got, _ := explore.FindFailure(explore.WithIdleCore(t.Context(), isIdle), m, q)
	if diff := cmp.Diff(want, got); diff != "" || levels == 0 {
		t.Errorf("after %d levels (-one thread +two):\n%s", levels, diff)
	}
}
