//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"sync/atomic"

	"interleave/engine"
)

const (
	_ string              = engine.Absent
	_ engine.Mark         = engine.Added
	_ engine.Outcome      = engine.Broken
	_ engine.Mark         = engine.Changed
	_ engine.Level        = engine.Debug
	_ engine.MutationKind = engine.Doubled
	_ engine.MutationKind = engine.Dropped
	_ engine.Sign         = engine.Election
	_ string              = engine.Empty
	_ engine.Level        = engine.Error
	_ engine.Level        = engine.Fatal
	_ engine.Sign         = engine.Fault
	_ engine.Fullness     = engine.FullOfMemory
	_ engine.Fullness     = engine.FullOfStates
	_ engine.Group        = engine.GroupApply
	_ engine.Group        = engine.GroupClient
	_ engine.Group        = engine.GroupEnvironment
	_ engine.Group        = engine.GroupFlush
	_ engine.Group        = engine.GroupLog
	_ engine.Group        = engine.GroupSCM
	_ engine.Group        = engine.GroupTask
	_ engine.Outcome      = engine.Holds
	_ engine.Level        = engine.Info
	_ engine.Kind         = engine.KindAlways
	_ engine.Kind         = engine.KindEventually
	_ engine.Kind         = engine.KindReachable
	_ engine.Label        = engine.LabelArgued
	_ engine.Label        = engine.LabelContext
	_ engine.Label        = engine.LabelModel
	_ engine.Label        = engine.LabelRead
	_ engine.Label        = engine.LabelRun
	_ engine.Fullness     = engine.NotFull
	_ engine.Outcome      = engine.NotReached
	_ engine.Level        = engine.Note
	_ string              = engine.Nothing
	_ string              = engine.OursWords
	_ engine.Outcome      = engine.Reached
	_ engine.Mark         = engine.Removed
	_ engine.Shape        = engine.Rows
	_ engine.Mark         = engine.Same
	_ engine.Slot         = engine.SlotAbsent
	_ engine.Slot         = engine.SlotCorrupt
	_ engine.Slot         = engine.SlotDone
	_ engine.Slot         = engine.SlotHole
	_ engine.Slot         = engine.SlotPart
	_ engine.Slot         = engine.SlotWaiting
	_ engine.Shape        = engine.Strip
	_ engine.MutationKind = engine.Unguarded
	_ engine.Outcome      = engine.Unknown
	_ engine.Level        = engine.Warn
)

var (
	_ func(string, string, func(*int) engine.Reason) engine.Property[int] = engine.Always[int]
	_ func(string, string, func(*int) engine.Reason) engine.Property[int] = engine.AlwaysEventually[int]
	_ func(string) bool                                                   = engine.Bare
	_ func(string, ...int) engine.Reason                                  = engine.Because
	_ func() []engine.Source                                              = engine.Code
	_ func(engine.Model[int]) engine.Machine                              = engine.Compile[int]
	_ func(func()) *engine.Failure                                        = engine.Contain
	_ func(engine.View, engine.View) []engine.Change                      = engine.Diff
	_ func([]engine.Arg) [][]engine.Arg                                   = engine.Each
	_ func(string, string, func(*int) engine.Reason) engine.Property[int] = engine.Eventually[int]
	_ func(any) *engine.Failure                                           = engine.Failed
	_ func([]*engine.Scenario, string) *engine.Scenario                   = engine.Find
	_ func() []engine.Label                                               = engine.Labels
	_ func(engine.Machine, engine.Mutation, *atomic.Bool) engine.Machine  = engine.Mutate
	_ func(engine.Machine, []engine.State) []engine.Mutation              = engine.Mutations
	_ func([]engine.Arg) [][]engine.Arg                                   = engine.Pairs
	_ func(string, string) ([]engine.Claim, error)                        = engine.ParseClaims
	_ func(string, string) (engine.Story, error)                          = engine.ParseStory
	_ func([]engine.Claim) string                                         = engine.PrintClaims
	_ func(engine.Machine, engine.State) ([]engine.Probe, []engine.State) = engine.Probes
	_ func(string) string                                                 = engine.Quote
	_ func(string, string, func(*int) engine.Reason) engine.Property[int] = engine.Reachable[int]
	_ func(engine.Machine, engine.Schedule) engine.Trace                  = engine.Replay
)

func _(v *engine.Action[int]) engine.Action[int] {
	return engine.Action[int]{
		Name:      is[string](v.Name),
		Key:       is[string](v.Key),
		Group:     is[engine.Group](v.Group),
		Sign:      is[engine.Sign](v.Sign),
		Fair:      is[bool](v.Fair),
		Each:      is[[][]engine.Arg](v.Each),
		Label:     is[string](v.Label),
		Ozone:     is[string](v.Ozone),
		Component: is[string](v.Component),
		Absent:    is[func(at engine.At) string](v.Absent),
		Unless:    is[func(s *int, at engine.At) engine.Reason](v.Unless),
		Do:        is[func(s *int, at engine.At, r *engine.Recorder)](v.Do),
		Says:      is[func(s *int, at engine.At) engine.Words](v.Says),
	}
}

func _(v *engine.Arg) engine.Arg {
	return engine.Arg{
		Name:  is[string](v.Name),
		Short: is[string](v.Short),
		N:     is[int8](v.N),
	}
}

var (
	_ = equal[engine.Arg]
)

func _(v *engine.Assignment) engine.Assignment {
	return engine.Assignment{
		Key:    is[string](v.Key),
		Choice: is[string](v.Choice),
	}
}

var (
	_ = equal[engine.Assignment]
)

var (
	_ = engine.At(is[[4]int8](([4]int8)(zero[engine.At]())))
)

func _(v *engine.Block) engine.Block {
	return engine.Block{
		Text:    is[string](v.Text),
		Ask:     is[string](v.Ask),
		Offers:  is[[]string](v.Offers),
		Command: is[string](v.Command),
		Args:    is[string](v.Args),
		Line:    is[int](v.Line),
		Want:    is[string](v.Want),
	}
}

var (
	_ func(engine.Block) string = engine.Block.Call
)

func _(v *engine.Bracket) engine.Bracket {
	return engine.Bracket{
		Label:   is[string](v.Label),
		Through: is[int](v.Through),
		Broken:  is[bool](v.Broken),
	}
}

var (
	_ = equal[engine.Bracket]
)

func _(v *engine.Cell) engine.Cell {
	return engine.Cell{
		Key:     is[string](v.Key),
		Label:   is[string](v.Label),
		Value:   is[string](v.Value),
		Says:    is[string](v.Says),
		List:    is[bool](v.List),
		Phrases: is[bool](v.Phrases),
		Slot:    is[engine.Slot](v.Slot),
		Compare: is[string](v.Compare),
		Derived: is[bool](v.Derived),
		Tally:   is[bool](v.Tally),
		Pinned:  is[bool](v.Pinned),
		Telling: is[bool](v.Telling),
	}
}

var (
	_                          = equal[engine.Cell]
	_ func(engine.Cell) string = engine.Cell.Said
)

func _(v *engine.Challenge) engine.Challenge {
	return engine.Challenge{
		Name:      is[string](v.Name),
		Goal:      is[string](v.Goal),
		Allows:    is[string](v.Allows),
		Setup:     is[string](v.Setup),
		Hints:     is[[3]string](v.Hints),
		Property:  is[string](v.Property),
		Solution:  is[string](v.Solution),
		Events:    is[string](v.Events),
		Completes: is[string](v.Completes),
	}
}

var (
	_                             = equal[engine.Challenge]
	_ func(engine.Challenge) bool = engine.Challenge.Mends
)

func _(v *engine.Change) engine.Change {
	return engine.Change{
		Key:    is[string](v.Key),
		Before: is[string](v.Before),
		After:  is[string](v.After),
	}
}

var (
	_                                 = equal[engine.Change]
	_ func(engine.Change) engine.Mark = engine.Change.Mark
)

func _(v *engine.Choice) engine.Choice {
	return engine.Choice{
		Event:  is[engine.EventInfo](v.Event),
		Words:  is[engine.Words](v.Words),
		Reason: is[string](v.Reason),
	}
}

var (
	_ = equal[engine.Choice]
)

func _(v *engine.Claim) engine.Claim {
	return engine.Claim{
		ID:       is[string](v.ID),
		Text:     is[string](v.Text),
		Label:    is[engine.Label](v.Label),
		Note:     is[string](v.Note),
		How:      is[string](v.How),
		Why:      is[string](v.Why),
		Heading:  is[string](v.Heading),
		Run:      is[string](v.Run),
		Ask:      is[string](v.Ask),
		Expected: is[string](v.Expected),
		Counter:  is[string](v.Counter),
	}
}

var (
	_                         = equal[engine.Claim]
	_ func(engine.Claim) bool = engine.Claim.Context
)

func _(v *engine.Component) engine.Component {
	return engine.Component{
		Key:   is[string](v.Key),
		Title: is[string](v.Title),
		Note:  is[string](v.Note),
	}
}

var (
	_ = equal[engine.Component]
)

func _(v *engine.Count) engine.Count {
	return engine.Count{
		States: is[int](v.States),
		First:  is[int](v.First),
	}
}

var (
	_ = equal[engine.Count]
)

func _(v *engine.Effects) engine.Effects {
	return engine.Effects{
		Log:      is[[]engine.LogLine](v.Log),
		Messages: is[[]engine.Message](v.Messages),
		Counted:  is[engine.Tallies](v.Counted),
	}
}

func _(v *engine.Essence) engine.Essence {
	return engine.Essence{
		Run:   is[string](v.Run),
		Lines: is[[]engine.EssenceLine](v.Lines),
		Says:  is[string](v.Says),
	}
}

func _(v *engine.EssenceLine) engine.EssenceLine {
	return engine.EssenceLine{
		Title:   is[string](v.Title),
		Cells:   is[[]string](v.Cells),
		Against: is[string](v.Against),
		Over:    is[string](v.Over),
		Claim:   is[bool](v.Claim),
	}
}

var (
	_ = engine.Event(is[string]((string)(zero[engine.Event]())))
)

func _(v *engine.EventInfo) engine.EventInfo {
	return engine.EventInfo{
		Event:     is[engine.Event](v.Event),
		Code:      is[string](v.Code),
		Action:    is[string](v.Action),
		Group:     is[engine.Group](v.Group),
		Sign:      is[engine.Sign](v.Sign),
		Component: is[string](v.Component),
		Label:     is[string](v.Label),
		Fair:      is[bool](v.Fair),
		Ozone:     is[string](v.Ozone),
		Absent:    is[string](v.Absent),
	}
}

var (
	_ = equal[engine.EventInfo]
)
