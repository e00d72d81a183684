//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"context"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
)

const (
	_ explore.Bound  = explore.BoundDepth
	_ explore.Bound  = explore.BoundMemory
	_ explore.Bound  = explore.BoundStates
	_ explore.Bound  = explore.BoundTime
	_ explore.Ending = explore.Bounded
	_ explore.Ending = explore.Cancelled
	_ explore.Finish = explore.DeadEnd
	_ int            = explore.DefaultMaxMemory
	_ explore.Ending = explore.Exhausted
	_ explore.Ending = explore.Failed
	_ explore.Finish = explore.Loop
	_ int            = explore.MostOpen
	_ explore.Bound  = explore.NoBound
	_ explore.Finish = explore.NoFinish
	_ time.Duration  = explore.ProgressEvery
	_ explore.Finish = explore.Standstill
)

var (
	_ func() int                                                                                                 = explore.Half
	_ func(context.Context, engine.Machine, explore.Options, func(explore.Ahead)) explore.Ahead                  = explore.LookAhead
	_ func(int) string                                                                                           = explore.Number
	_ func(context.Context, engine.Trace, int, string, explore.Options) explore.Turn                             = explore.PointOfNoReturn
	_ func(context.Context, engine.Machine, explore.Options) explore.Result                                      = explore.Search
	_ func(context.Context, engine.Machine, engine.Schedule, string, explore.Options) (explore.Shortened, error) = explore.Shorten
	_ func(int) string                                                                                           = explore.States
)

func _(v *explore.Ahead) explore.Ahead {
	return explore.Ahead{
		Within:   is[int](v.Within),
		States:   is[int](v.States),
		Complete: is[bool](v.Complete),
		Nearest:  is[int](v.Nearest),
		After:    is[map[int]int](v.After),
		Ended:    is[explore.Ending](v.Ended),
		Bound:    is[explore.Bound](v.Bound),
		Failure:  is[*engine.Failure](v.Failure),
	}
}

func _(v *explore.Answer) explore.Answer {
	return explore.Answer{
		Name:       is[string](v.Name),
		Title:      is[string](v.Title),
		Kind:       is[engine.Kind](v.Kind),
		Again:      is[bool](v.Again),
		Unpromised: is[bool](v.Unpromised),
		Verdict:    is[engine.Outcome](v.Verdict),
		Reason:     is[string](v.Reason),
		States:     is[int](v.States),
		Schedule:   is[engine.Schedule](v.Schedule),
		Finish:     is[explore.Finish](v.Finish),
		Loop:       is[int](v.Loop),
	}
}

var (
	_ func(explore.Answer) bool = explore.Answer.Failed
	_ func(explore.Answer) bool = explore.Answer.Found
)

var (
	_ = explore.Bound(is[string]((string)(zero[explore.Bound]())))
)

var (
	_ explore.Distances
	_ func(*explore.Distances) int64                     = (*explore.Distances).Bytes
	_ func(*explore.Distances, engine.State) (int, bool) = (*explore.Distances).Of
)

var (
	_ = explore.Ending(is[string]((string)(zero[explore.Ending]())))
)

var (
	_ = explore.Finish(is[string]((string)(zero[explore.Finish]())))
)

func _(v *explore.Options) explore.Options {
	return explore.Options{
		From:      is[engine.State](v.From),
		Step:      is[int](v.Step),
		MaxStates: is[int](v.MaxStates),
		MaxDepth:  is[int](v.MaxDepth),
		MaxMemory: is[int64](v.MaxMemory),
		Timeout:   is[time.Duration](v.Timeout),
		Threads:   is[int](v.Threads),
		Distances: is[bool](v.Distances),
		Progress:  is[func(explore.Progress)](v.Progress),
	}
}

func _(v *explore.Progress) explore.Progress {
	return explore.Progress{
		Depth:    is[int](v.Depth),
		States:   is[int](v.States),
		Frontier: is[int](v.Frontier),
		Left:     is[int](v.Left),
		Elapsed:  is[time.Duration](v.Elapsed),
	}
}

var (
	_                                = equal[explore.Progress]
	_ func(explore.Progress) string  = explore.Progress.Outlook
	_ func(explore.Progress) float64 = explore.Progress.Rate
)

func _(v *explore.Result) explore.Result {
	return explore.Result{
		States:      is[int](v.States),
		Transitions: is[int](v.Transitions),
		Depth:       is[int](v.Depth),
		Step:        is[int](v.Step),
		Within:      is[int](v.Within),
		Ends:        is[int](v.Ends),
		Ended:       is[explore.Ending](v.Ended),
		Bound:       is[explore.Bound](v.Bound),
		Complete:    is[bool](v.Complete),
		Answers:     is[[]explore.Answer](v.Answers),
		Failure:     is[*engine.Failure](v.Failure),
		Distances:   is[*explore.Distances](v.Distances),
	}
}

var (
	_ func(explore.Result, string) (explore.Answer, bool) = explore.Result.Answer
	_ func(explore.Result) bool                           = explore.Result.Failed
	_ func(explore.Result, explore.Answer) string         = explore.Result.Sentence
	_ func(explore.Result) string                         = explore.Result.Summary
	_ func(explore.Result) bool                           = explore.Result.Unknown
)

func _(v *explore.Shortened) explore.Shortened {
	return explore.Shortened{
		Schedule: is[engine.Schedule](v.Schedule),
		Shortest: is[engine.Schedule](v.Shortest),
		Least:    is[bool](v.Least),
	}
}

func _(v *explore.Turn) explore.Turn {
	return explore.Turn{
		Step:      is[int](v.Step),
		Schedule:  is[engine.Schedule](v.Schedule),
		Round:     is[bool](v.Round),
		Undecided: is[[]int](v.Undecided),
		States:    is[int](v.States),
		Bound:     is[explore.Bound](v.Bound),
		Cancelled: is[bool](v.Cancelled),
		Failure:   is[*engine.Failure](v.Failure),
	}
}
