package explore_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
)

func TestSentences(t *testing.T) {
	all := explore.Result{States: 7396, Transitions: 26316, Depth: 28, Ends: 1, Ended: explore.Exhausted, Complete: true}
	cut := explore.Result{States: 1, Ended: explore.Cancelled}
	late := explore.Result{States: 900, Depth: 29, Within: 28, Ended: explore.Bounded, Limit: explore.TimeLimit}
	schedule := make(engine.Schedule, 3)
	for _, c := range []struct {
		result explore.Result
		answer explore.PropertyResult
		want   string
	}{
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindAlways, Verdict: engine.Holds},
			want:   "always true (all 7,396 states were checked)",
		},
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindReachable, Verdict: engine.NotReached},
			want:   "can never happen (all 7,396 states were checked)",
		},
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindEventually, Verdict: engine.Holds},
			want:   "always happens in the end (all 7,396 states were checked)",
		},
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindEventually, Again: true, Verdict: engine.Holds},
			want:   "always happens in the end, again and again (all 7,396 states were checked)",
		},
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindAlways, Verdict: engine.Violated, Reason: "why", Schedule: engine.Schedule{}},
			want:   "at the start: why",
		},
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindReachable, Verdict: engine.Reached, Schedule: schedule[:1]},
			want:   "after 1 step",
		},
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindEventually, Verdict: engine.Violated, Reason: "why", Schedule: schedule, Finish: engine.DeadEnd},
			want:   "nothing more can happen after 3 steps: why",
		},
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindEventually, Verdict: engine.Violated, Reason: "why", Schedule: schedule, Finish: engine.Standstill},
			want:   "nothing more has to happen after 3 steps: why",
		},
		{
			result: all,
			answer: explore.PropertyResult{Kind: engine.KindEventually, Verdict: engine.Violated, Reason: "why", Schedule: schedule, Finish: engine.Loop, Loop: 1},
			want:   "steps 2 to 3 can repeat forever, and it never happens: why",
		},
		{
			result: explore.Result{Step: 10},
			answer: explore.PropertyResult{
				Kind:     engine.KindEventually,
				Again:    true,
				Verdict:  engine.Violated,
				Reason:   "why",
				Schedule: schedule,
				Finish:   engine.Loop,
				Loop:     2,
			},
			want: "step 13 can repeat forever, and it never happens again: why",
		},
		{
			result: cut,
			answer: explore.PropertyResult{Kind: engine.KindAlways, Verdict: engine.Unknown},
			want:   "not found when the search was cancelled: 1 state found; not complete",
		},
		{
			result: late,
			answer: explore.PropertyResult{Kind: engine.KindAlways, Verdict: engine.Unknown},
			want:   "not found in time: 900 states found, which covers every run of 28 steps; not complete",
		},
		{
			result: late,
			answer: explore.PropertyResult{Kind: engine.KindEventually, Verdict: engine.Unknown},
			want:   "not found in time: 900 states found; not complete",
		},
		{
			result: cut,
			answer: explore.PropertyResult{Kind: engine.KindReachable, Verdict: engine.Unknown},
			want:   "not reached when the search was cancelled: 1 state found; not complete",
		},
	} {
		if got := c.result.Sentence(c.answer); got != c.want {
			t.Errorf("Sentence for the verdict %q on a property of kind %v is\n%q, want\n%q", c.answer.Verdict, c.answer.Kind, got, c.want)
		}
	}
	complete := all.Summary()
	if want := "7,396 states, 26,316 transitions, depth 28; complete, 1 final state"; complete != want {
		t.Errorf("the summary is %q, want %q", complete, want)
	}
	cancelled := cut.Summary()
	if want := "1 state, 0 transitions, depth 0; cancelled, not complete"; cancelled != want {
		t.Errorf("the summary is %q, want %q", cancelled, want)
	}
}
