//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"interleave/engine"
	"interleave/engine/address"
)

const (
	_ address.Kind  = address.Malformed
	_ int           = address.MaxBranch
	_ int           = address.MaxBranches
	_ int           = address.MaxEvents
	_ int           = address.MaxLength
	_ int           = address.MaxPasted
	_ address.Kind  = address.Missing
	_ string        = address.Revealed
	_ address.Taken = address.TakenBreaks
	_ address.Taken = address.TakenCodes
	_ address.Taken = address.TakenMarks
	_ address.Taken = address.TakenOuter
	_ address.Taken = address.TakenWords
	_ address.Kind  = address.TooLong
)

var (
	_ func(string) string                                                   = address.Code
	_ func(uint32, int) string                                              = address.DrawnNote
	_ func() []address.Key                                                  = address.Keys
	_ []string                                                              = address.Looks
	_ func() []string                                                       = address.Moving
	_ func(*engine.Scenario, engine.Setup, engine.Schedule) address.Address = address.Of
	_ func([]*engine.Scenario, string, string) (address.Address, error)     = address.Parse
	_ func([]*engine.Scenario, string, string) (address.Chapter, error)     = address.ParseChapter
	_ func([]*engine.Scenario, string) (address.Pasted, bool)               = address.Paste
	_ func(*engine.Scenario, engine.Posed) address.Address                  = address.Playing
	_ func(string, ...string) (string, string, []string)                    = address.Strip
	_ func([]address.Taken) string                                          = address.TakenOff
	_ func([]address.Taken) string                                          = address.Told
	_ func(*engine.Scenario) string                                         = address.Whole
	_ func(string, string) string                                           = address.With
)

func _(v *address.Address) address.Address {
	return address.Address{
		Scenario: is[*engine.Scenario](v.Scenario),
		Preset:   is[string](v.Preset),
		Setup:    is[engine.Setup](v.Setup),
		Second:   is[engine.Setup](v.Second),
		Schedule: is[engine.Schedule](v.Schedule),
		Branches: is[[]address.Branch](v.Branches),
		Look:     is[address.Look](v.Look),
		Unknown:  is[[]string](v.Unknown),
		Step:     is[int](v.Step),
		Play:     is[address.Play](v.Play),
		Chapter:  is[int](v.Chapter),
		Revision: is[int](v.Revision),
		Digest:   is[string](v.Digest),
		Sized:    is[bool](v.Sized),
		Length:   is[int](v.Length),
		Lost:     is[string](v.Lost),
		Foreign:  is[[]string](v.Foreign),
		Newer:    is[[]string](v.Newer),
		Notes:    is[[]string](v.Notes),
	}
}

var (
	_ func(address.Address, bool) address.Address                 = address.Address.Alone
	_ func(address.Address, int) address.Address                  = address.Address.At
	_ func(address.Address, engine.Setup) address.Address         = address.Address.Beside
	_ func(address.Address) string                                = address.Address.Check
	_ func(address.Address) bool                                  = address.Address.Compares
	_ func(address.Address, engine.View) string                   = address.Address.DigestOf
	_ func(address.Address) address.Address                       = address.Address.Dropped
	_ func(address.Address, bool) engine.Setup                    = address.Address.Given
	_ func(address.Address, int, bool) address.Address            = address.Address.Having
	_ func(address.Address) []string                              = address.Address.LeftOut
	_ func(address.Address, address.Look) address.Address         = address.Address.Looking
	_ func(address.Address, address.Address) []engine.Schedule    = address.Address.Loses
	_ func(address.Address, engine.Schedule, int) address.Address = address.Address.Onto
	_ func(address.Address) string                                = address.Address.Page
	_ func(address.Address, address.Branch) engine.Schedule       = address.Address.Path
	_ func(address.Address) (engine.Posed, bool)                  = address.Address.Plays
	_ func(address.Address) string                                = address.Address.Query
	_ func(address.Address) engine.Setup                          = address.Address.Shown
	_ func(address.Address, string) address.Address               = address.Address.Stamped
	_ func(address.Address) address.Address                       = address.Address.State
	_ func(address.Address) string                                = address.Address.String
	_ func(address.Address, engine.Event) address.Address         = address.Address.Then
	_ func(address.Address, address.Branch) address.Address       = address.Address.Turn
	_ func(address.Address, engine.Setup) address.Address         = address.Address.Under
	_ func(address.Address, bool, engine.Setup) address.Address   = address.Address.With
	_ func(address.Address, address.Branch) address.Address       = address.Address.Without
)

func _(v *address.Branch) address.Branch {
	return address.Branch{
		Step:   is[int](v.Step),
		Events: is[engine.Schedule](v.Events),
	}
}

func _(v *address.Chapter) address.Chapter {
	return address.Chapter{
		Scenario: is[*engine.Scenario](v.Scenario),
		N:        is[int](v.N),
		Answer:   is[string](v.Answer),
		Way:      is[bool](v.Way),
		Step:     is[int](v.Step),
	}
}

var (
	_                                            = equal[address.Chapter]
	_ func(address.Chapter, int) address.Chapter = address.Chapter.On
	_ func(address.Chapter) string               = address.Chapter.String
)

func _(v *address.Fault) address.Fault {
	return address.Fault{
		Kind:     is[address.Kind](v.Kind),
		Sentence: is[string](v.Sentence),
		Scenario: is[*engine.Scenario](v.Scenario),
	}
}

var (
	_                             = equal[address.Fault]
	_ func(*address.Fault) string = (*address.Fault).Error
)

func _(v *address.Key) address.Key {
	return address.Key{
		Key:     is[string](v.Key),
		Says:    is[string](v.Says),
		Example: is[string](v.Example),
	}
}

var (
	_ = equal[address.Key]
)

var (
	_ = address.Kind(is[int]((int)(zero[address.Kind]())))
)

func _(v *address.Look) address.Look {
	return address.Look{
		Run:     is[string](v.Run),
		Key:     is[string](v.Key),
		Diagram: is[bool](v.Diagram),
	}
}

var (
	_                           = equal[address.Look]
	_ func(address.Look) string = address.Look.String
)

func _(v *address.Otherwise) address.Otherwise {
	return address.Otherwise{
		Revision: is[int](v.Revision),
		Step:     is[int](v.Step),
		What:     is[string](v.What),
	}
}

var (
	_                                = equal[address.Otherwise]
	_ func(address.Otherwise) string = address.Otherwise.Part
	_ func(address.Otherwise) string = address.Otherwise.String
)

func _(v *address.Pasted) address.Pasted {
	return address.Pasted{
		Path:     is[string](v.Path),
		Query:    is[string](v.Query),
		Fragment: is[string](v.Fragment),
		Taken:    is[[]address.Taken](v.Taken),
		Events:   is[[]string](v.Events),
		Set:      is[[]string](v.Set),
		Command:  is[bool](v.Command),
	}
}

var (
	_ func(address.Pasted, []*engine.Scenario) (address.Address, error) = address.Pasted.State
)

func _(v *address.Play) address.Play {
	return address.Play{
		Name:  is[string](v.Name),
		Hints: is[int](v.Hints),
		None:  is[bool](v.None),
	}
}

var (
	_ = equal[address.Play]
)

var (
	_ = address.Taken(is[string]((string)(zero[address.Taken]())))
)
