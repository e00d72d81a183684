//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"io/fs"

	"interleave/engine"
)

func _(v *engine.Failure) engine.Failure {
	return engine.Failure{
		Scenario: is[string](v.Scenario),
		What:     is[string](v.What),
		Codes:    is[[]string](v.Codes),
		Known:    is[bool](v.Known),
		Number:   is[int](v.Number),
		Cause:    is[any](v.Cause),
		Stack:    is[[]byte](v.Stack),
	}
}

var (
	_ func(*engine.Failure, []string) *engine.Failure = (*engine.Failure).Behind
	_ func(*engine.Failure) string                    = (*engine.Failure).Error
	_ func(*engine.Failure, string) *engine.Failure   = (*engine.Failure).In
)

var (
	_ = engine.Fullness(is[string]((string)(zero[engine.Fullness]())))
)

var (
	_ = engine.Group(is[string]((string)(zero[engine.Group]())))
)

var (
	_ = engine.Kind(is[string]((string)(zero[engine.Kind]())))
)

var (
	_ = engine.Label(is[string]((string)(zero[engine.Label]())))
)

var (
	_ = engine.Level(is[string]((string)(zero[engine.Level]())))
)

func _(v *engine.Limits) engine.Limits {
	return engine.Limits{
		States:   is[int](v.States),
		Bytes:    is[int64](v.Bytes),
		Edges:    is[bool](v.Edges),
		Together: is[engine.Together](v.Together),
	}
}

func _(v *engine.LogLine) engine.LogLine {
	return engine.LogLine{
		Component: is[string](v.Component),
		Level:     is[engine.Level](v.Level),
		Class:     is[string](v.Class),
		Text:      is[string](v.Text),
	}
}

var (
	_                             = equal[engine.LogLine]
	_ func(engine.LogLine) string = engine.LogLine.String
)

type ownMachine struct{}

func (ownMachine) Check(engine.State) []engine.Verdict                           { panic(0) }
func (ownMachine) Choices(engine.State) []engine.Choice                          { panic(0) }
func (ownMachine) Events() []engine.EventInfo                                    { panic(0) }
func (ownMachine) Find(string) (int, bool)                                       { panic(0) }
func (ownMachine) Space(engine.State, engine.Limits) engine.Space                { panic(0) }
func (ownMachine) Start() engine.State                                           { panic(0) }
func (ownMachine) Step(engine.State, int) (engine.State, engine.Effects, string) { panic(0) }
func (ownMachine) View(engine.State, engine.Tallies) engine.View                 { panic(0) }
func (ownMachine) Words(engine.State, int) engine.Words                          { panic(0) }

var (
	_ engine.Machine                                                                 = ownMachine{}
	_ func(engine.Machine, engine.State) []engine.Verdict                            = engine.Machine.Check
	_ func(engine.Machine, engine.State) []engine.Choice                             = engine.Machine.Choices
	_ func(engine.Machine) []engine.EventInfo                                        = engine.Machine.Events
	_ func(engine.Machine, string) (int, bool)                                       = engine.Machine.Find
	_ func(engine.Machine, engine.State, engine.Limits) engine.Space                 = engine.Machine.Space
	_ func(engine.Machine) engine.State                                              = engine.Machine.Start
	_ func(engine.Machine, engine.State, int) (engine.State, engine.Effects, string) = engine.Machine.Step
	_ func(engine.Machine, engine.State, engine.Tallies) engine.View                 = engine.Machine.View
	_ func(engine.Machine, engine.State, int) engine.Words                           = engine.Machine.Words
)

var (
	_ = engine.Mark(is[string]((string)(zero[engine.Mark]())))
)

func _(v *engine.Message) engine.Message {
	return engine.Message{
		From: is[string](v.From),
		To:   is[string](v.To),
		Text: is[string](v.Text),
	}
}

var (
	_ = equal[engine.Message]
)

func _(v *engine.Model[int]) engine.Model[int] {
	return engine.Model[int]{
		Init:       is[int](v.Init),
		Actions:    is[[]engine.Action[int]](v.Actions),
		Properties: is[[]engine.Property[int]](v.Properties),
		View:       is[func(s *int, t engine.Tallies) engine.View](v.View),
		Names:      is[engine.Names](v.Names),
	}
}

func _(v *engine.Mutation) engine.Mutation {
	return engine.Mutation{
		Kind:   is[engine.MutationKind](v.Kind),
		Action: is[string](v.Action),
		What:   is[string](v.What),
	}
}

var (
	_                              = equal[engine.Mutation]
	_ func(engine.Mutation) string = engine.Mutation.String
)

var (
	_ = engine.MutationKind(is[string]((string)(zero[engine.MutationKind]())))
)

func _(v *engine.NamedSetup) engine.NamedSetup {
	return engine.NamedSetup{
		Name: is[string](v.Name),
		Set:  is[string](v.Set),
	}
}

var (
	_ = equal[engine.NamedSetup]
)

var (
	_ = engine.Names(is[map[string][]string]((map[string][]string)(zero[engine.Names]())))
)

func _(v *engine.Option) engine.Option {
	return engine.Option{
		Key:    is[string](v.Key),
		Title:  is[string](v.Title),
		Note:   is[string](v.Note),
		Closes: is[string](v.Closes),
		Leaves: is[string](v.Leaves),
	}
}

var (
	_ = equal[engine.Option]
)

var (
	_ = engine.Outcome(is[string]((string)(zero[engine.Outcome]())))
)

func _(v *engine.Panel) engine.Panel {
	return engine.Panel{
		Key:    is[string](v.Key),
		Kind:   is[string](v.Kind),
		Title:  is[string](v.Title),
		Tags:   is[[]string](v.Tags),
		Note:   is[string](v.Note),
		Tables: is[[]engine.Table](v.Tables),
	}
}

func _(v *engine.Placed) engine.Placed {
	return engine.Placed{
		Cell:  is[*engine.Cell](v.Cell),
		Panel: is[*engine.Panel](v.Panel),
		Table: is[*engine.Table](v.Table),
	}
}

var (
	_                            = equal[engine.Placed]
	_ func(engine.Placed) string = engine.Placed.Full
	_ func(engine.Placed) string = engine.Placed.Row
	_ func(engine.Placed) string = engine.Placed.Said
)

func _(v *engine.Posed) engine.Posed {
	return engine.Posed{
		Challenge: is[engine.Challenge](v.Challenge),
		Setup:     is[engine.Setup](v.Setup),
		Events:    is[engine.Schedule](v.Events),
		Number:    is[int](v.Number),
	}
}

var (
	_ func(engine.Posed) bool = engine.Posed.Mends
)

func _(v *engine.Preset) engine.Preset {
	return engine.Preset{
		Name:     is[string](v.Name),
		Title:    is[string](v.Title),
		Setup:    is[string](v.Setup),
		Events:   is[string](v.Events),
		Ours:     is[bool](v.Ours),
		Headline: is[string](v.Headline),
	}
}

var (
	_                            = equal[engine.Preset]
	_ func(engine.Preset) string = engine.Preset.Tag
)

func _(v *engine.Probe) engine.Probe {
	return engine.Probe{
		What: is[string](v.What),
		Call: is[func()](v.Call),
	}
}

func _(v *engine.Property[int]) engine.Property[int] {
	return engine.Property[int]{
		Name:       is[string](v.Name),
		Title:      is[string](v.Title),
		Kind:       is[engine.Kind](v.Kind),
		Fails:      is[func(*int) engine.Reason](v.Fails),
		Unpromised: is[bool](v.Unpromised),
		Again:      is[bool](v.Again),
	}
}

func _(v *engine.Reason) engine.Reason {
	return engine.Reason{
		Text: is[string](v.Text),
	}
}

var (
	_                                            = equal[engine.Reason]
	_ func(engine.Reason, engine.Names) []string = engine.Reason.Cells
	_ func(engine.Reason, engine.Names) string   = engine.Reason.Say
	_ func(engine.Reason) bool                   = engine.Reason.Well
)

var (
	_ engine.Recorder
	_ func(*engine.Recorder, string, int)                                  = (*engine.Recorder).Count
	_ func(*engine.Recorder, string, engine.Level, string, string, ...any) = (*engine.Recorder).Log
	_ func(*engine.Recorder, string, string, string)                       = (*engine.Recorder).Message
	_ func(*engine.Recorder, string, string, ...any)                       = (*engine.Recorder).Note
)

func _(v *engine.Row) engine.Row {
	return engine.Row{
		Key:     is[string](v.Key),
		Table:   is[string](v.Table),
		Shape:   is[engine.Shape](v.Shape),
		Cells:   is[[]engine.Cell](v.Cells),
		Differs: is[bool](v.Differs),
	}
}

var (
	_ func(engine.Row) string = engine.Row.Label
)

func _(v *engine.Scenario) engine.Scenario {
	return engine.Scenario{
		ID:         is[string](v.ID),
		Issue:      is[string](v.Issue),
		URL:        is[string](v.URL),
		Title:      is[string](v.Title),
		Impact:     is[string](v.Impact),
		Rests:      is[[]string](v.Rests),
		Mechanic:   is[string](v.Mechanic),
		Trigger:    is[[]string](v.Trigger),
		Effects:    is[[]string](v.Effects),
		Area:       is[string](v.Area),
		Standing:   is[engine.Standing](v.Standing),
		Draft:      is[bool](v.Draft),
		Revision:   is[int](v.Revision),
		Components: is[[]engine.Component](v.Components),
		Switches:   is[[]engine.Switch](v.Switches),
		Settings:   is[[]engine.Switch](v.Settings),
		Setups:     is[[]engine.NamedSetup](v.Setups),
		Presets:    is[[]engine.Preset](v.Presets),
		Challenges: is[[]engine.Challenge](v.Challenges),
		Build:      is[func(engine.Setup) engine.Machine](v.Build),
		Bounds:     is[func(engine.Setup) string](v.Bounds),
		Stories:    is[fs.FS](v.Stories),
		LeavesOut:  is[[]string](v.LeavesOut),
		Ledger:     is[string](v.Ledger),
		Claims:     is[[]engine.Claim](v.Claims),
		Anchors:    is[[]string](v.Anchors),
		Mutants:    is[string](v.Mutants),
		Verdicts:   is[string](v.Verdicts),
		Code:       is[[]engine.Source](v.Code),
		Essence:    is[engine.Essence](v.Essence),
	}
}
