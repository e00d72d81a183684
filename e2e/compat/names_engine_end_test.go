//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"io/fs"
	"iter"

	"interleave/engine"
)

var (
	_ func(*engine.Scenario, string) (engine.Posed, bool)                   = (*engine.Scenario).Challenge
	_ func(*engine.Scenario) []engine.Switch                                = (*engine.Scenario).Choosable
	_ func(*engine.Scenario, engine.Schedule) string                        = (*engine.Scenario).Codes
	_ func(*engine.Scenario) engine.Setup                                   = (*engine.Scenario).Default
	_ func(*engine.Scenario) []engine.EventInfo                             = (*engine.Scenario).Events
	_ func(*engine.Scenario, string) (engine.Scene, error)                  = (*engine.Scenario).Look
	_ func(*engine.Scenario, string) (engine.Setup, bool)                   = (*engine.Scenario).Named
	_ func(*engine.Scenario, engine.Story) ([]engine.Scene, error)          = (*engine.Scenario).Play
	_ func(*engine.Scenario, string) (engine.Setup, engine.Schedule, error) = (*engine.Scenario).Preset
	_ func(engine.Scenario) (*engine.Scenario, error)                       = engine.Scenario.Ready
	_ func(*engine.Scenario, string) (engine.Schedule, []string)            = (*engine.Scenario).Schedule
	_ func(*engine.Scenario, string) (engine.Setup, error)                  = (*engine.Scenario).Setup
	_ func(*engine.Scenario) ([]engine.Story, error)                        = (*engine.Scenario).Tell
)

func _(v *engine.Scene) engine.Scene {
	return engine.Scene{
		Setup:    is[engine.Setup](v.Setup),
		Preset:   is[string](v.Preset),
		Schedule: is[engine.Schedule](v.Schedule),
		Step:     is[int](v.Step),
		Output:   is[string](v.Output),
	}
}

var (
	_ = engine.Schedule(is[[]engine.Event](([]engine.Event)(zero[engine.Schedule]())))
)

var (
	_ engine.Setup
	_                                                                = equal[engine.Setup]
	_ func(engine.Setup, engine.Setup) []engine.Assignment           = engine.Setup.Against
	_ func(engine.Setup) []engine.Assignment                         = engine.Setup.All
	_ func(engine.Setup, string) string                              = engine.Setup.Get
	_ func(engine.Setup, string, string) bool                        = engine.Setup.Is
	_ func(engine.Setup) engine.Machine                              = engine.Setup.Machine
	_ func(engine.Setup) string                                      = engine.Setup.Name
	_ func(engine.Setup, string) (engine.Setup, error)               = engine.Setup.Read
	_ func(engine.Setup) *engine.Scenario                            = engine.Setup.Scenario
	_ func(engine.Setup, ...engine.Assignment) (engine.Setup, error) = engine.Setup.With
	_ func(engine.Setup) string                                      = engine.Setup.Words
)

var (
	_ = engine.Shape(is[int8]((int8)(zero[engine.Shape]())))
)

var (
	_ = engine.Sign(is[string]((string)(zero[engine.Sign]())))
)

var (
	_ = engine.Slot(is[int8]((int8)(zero[engine.Slot]())))
)

func _(v *engine.Source) engine.Source {
	return engine.Source{
		Package: is[string](v.Package),
		Files:   is[fs.FS](v.Files),
	}
}

var (
	_ = equal[engine.Source]
)

type ownSpace struct{}

func (ownSpace) Bytes() int64                  { panic(0) }
func (ownSpace) Enabled(int, []int) []int      { panic(0) }
func (ownSpace) Expanded() int                 { panic(0) }
func (ownSpace) Fails(int, int) bool           { panic(0) }
func (ownSpace) Find(engine.State) (int, bool) { panic(0) }
func (ownSpace) Free()                         { panic(0) }
func (ownSpace) Full() engine.Fullness         { panic(0) }
func (ownSpace) Idle(int) bool                 { panic(0) }
func (ownSpace) Len() int                      { panic(0) }
func (ownSpace) Parent(int) (int, int)         { panic(0) }
func (ownSpace) State(int) engine.State        { panic(0) }
func (ownSpace) Targets(int) []uint32          { panic(0) }
func (ownSpace) Worker() engine.Worker         { panic(0) }

var (
	_ engine.Space                                 = ownSpace{}
	_ func(engine.Space) int64                     = engine.Space.Bytes
	_ func(engine.Space, int, []int) []int         = engine.Space.Enabled
	_ func(engine.Space) int                       = engine.Space.Expanded
	_ func(engine.Space, int, int) bool            = engine.Space.Fails
	_ func(engine.Space, engine.State) (int, bool) = engine.Space.Find
	_ func(engine.Space)                           = engine.Space.Free
	_ func(engine.Space) engine.Fullness           = engine.Space.Full
	_ func(engine.Space, int) bool                 = engine.Space.Idle
	_ func(engine.Space) int                       = engine.Space.Len
	_ func(engine.Space, int) (int, int)           = engine.Space.Parent
	_ func(engine.Space, int) engine.State         = engine.Space.State
	_ func(engine.Space, int) []uint32             = engine.Space.Targets
	_ func(engine.Space) engine.Worker             = engine.Space.Worker
)

func _(v *engine.Standing) engine.Standing {
	return engine.Standing{
		Commit:  is[string](v.Commit),
		Date:    is[string](v.Date),
		Fixed:   is[bool](v.Fixed),
		Release: is[string](v.Release),
	}
}

var (
	_                              = equal[engine.Standing]
	_ func(engine.Standing) string = engine.Standing.String
)

type ownState struct{}

var (
	_ engine.State = ownState{}
)

func _(v *engine.Step) engine.Step {
	return engine.Step{
		Event:    is[int](v.Event),
		Reason:   is[string](v.Reason),
		State:    is[engine.State](v.State),
		Effects:  is[engine.Effects](v.Effects),
		Tallies:  is[engine.Tallies](v.Tallies),
		Verdicts: is[[]engine.Verdict](v.Verdicts),
	}
}

var (
	_ func(engine.Step) bool = engine.Step.Happened
)

func _(v *engine.Story) engine.Story {
	return engine.Story{
		Name:   is[string](v.Name),
		Title:  is[string](v.Title),
		Blocks: is[[]engine.Block](v.Blocks),
	}
}

var (
	_ func(engine.Story) string = engine.Story.Format
)

func _(v *engine.Switch) engine.Switch {
	return engine.Switch{
		Key:       is[string](v.Key),
		Component: is[string](v.Component),
		Title:     is[string](v.Title),
		Choices:   is[[]engine.Option](v.Choices),
		Version:   is[bool](v.Version),
		Absent:    is[func(engine.Setup) string](v.Absent),
	}
}

func _(v *engine.Table) engine.Table {
	return engine.Table{
		Key:      is[string](v.Key),
		Title:    is[string](v.Title),
		Shape:    is[engine.Shape](v.Shape),
		Cells:    is[[]engine.Cell](v.Cells),
		Brackets: is[[]engine.Bracket](v.Brackets),
		Compares: is[string](v.Compares),
	}
}

var (
	_ = engine.Tallies(is[map[string]int]((map[string]int)(zero[engine.Tallies]())))
)

var (
	_ = engine.Together(is[func(work func(i int, n int))]((func(work func(i int, n int)))(zero[engine.Together]())))
)

func _(v *engine.Totals) engine.Totals {
	return engine.Totals{
		Transitions: is[int](v.Transitions),
		Ends:        is[int](v.Ends),
		Found:       is[int](v.Found),
		Expanded:    is[int](v.Expanded),
		Properties:  is[[]engine.Count](v.Properties),
	}
}

func _(v *engine.Trace) engine.Trace {
	return engine.Trace{
		Machine: is[engine.Machine](v.Machine),
		Steps:   is[[]engine.Step](v.Steps),
	}
}

var (
	_ func(engine.Trace, int) []engine.Verdict         = engine.Trace.Breaks
	_ func(engine.Trace, int) []engine.Verdict         = engine.Trace.Broken
	_ func(engine.Trace, int) []engine.Change          = engine.Trace.Changes
	_ func(engine.Trace, int) []engine.Choice          = engine.Trace.Choices
	_ func(engine.Trace, int) engine.EventInfo         = engine.Trace.Event
	_ func(engine.Trace, engine.Schedule) engine.Trace = engine.Trace.Further
	_ func(engine.Trace) int                           = engine.Trace.Len
	_ func(engine.Trace, int) engine.View              = engine.Trace.View
	_ func(engine.Trace, int) engine.Words             = engine.Trace.Words
)

func _(v *engine.Value) engine.Value {
	return engine.Value{
		Key:   is[string](v.Key),
		Value: is[string](v.Value),
	}
}

var (
	_ = equal[engine.Value]
)

func _(v *engine.Verdict) engine.Verdict {
	return engine.Verdict{
		Property:   is[string](v.Property),
		Title:      is[string](v.Title),
		Kind:       is[engine.Kind](v.Kind),
		Again:      is[bool](v.Again),
		Outcome:    is[engine.Outcome](v.Outcome),
		Reason:     is[string](v.Reason),
		Cells:      is[[]string](v.Cells),
		Unpromised: is[bool](v.Unpromised),
	}
}

var (
	_ func(engine.Verdict) bool = engine.Verdict.Defect
)

func _(v *engine.View) engine.View {
	return engine.View{
		Panels: is[[]engine.Panel](v.Panels),
	}
}

var (
	_ func(engine.View, string) ([]engine.Panel, []engine.Row) = engine.View.Aligned
	_ func(engine.View, string) (engine.Cell, bool)            = engine.View.Cell
	_ func(engine.View) iter.Seq[engine.Placed]                = engine.View.Cells
	_ func(engine.View) string                                 = engine.View.Digest
	_ func(engine.View) []string                               = engine.View.Kinds
	_ func(engine.View) []engine.Value                         = engine.View.Values
)

func _(v *engine.Words) engine.Words {
	return engine.Words{
		Sentence: is[string](v.Sentence),
		Brief:    is[string](v.Brief),
	}
}

var (
	_ = equal[engine.Words]
)

type ownWorker struct{}

func (ownWorker) Commit() (engine.Totals, bool) { panic(0) }
func (ownWorker) Expand(int, int)               { panic(0) }
func (ownWorker) Judge(int, int) engine.Totals  { panic(0) }

var (
	_ engine.Worker                               = ownWorker{}
	_ func(engine.Worker) (engine.Totals, bool)   = engine.Worker.Commit
	_ func(engine.Worker, int, int)               = engine.Worker.Expand
	_ func(engine.Worker, int, int) engine.Totals = engine.Worker.Judge
)
