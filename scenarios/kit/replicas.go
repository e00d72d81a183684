package kit

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// ComponentsOf returns a component for each replica.
func ComponentsOf(replicas []engine.Arg) []engine.Component {
	var all []engine.Component
	for _, r := range replicas {
		all = append(all, engine.Component{Key: r.Name, Title: r.Name})
	}
	return all
}

// Versions returns a version switch for each replica, with the replica's name as its key. The first
// choice is the default.
func Versions(replicas []engine.Arg, choices ...engine.Option) []engine.Switch {
	var all []engine.Switch
	for _, r := range replicas {
		all = append(all, engine.Switch{Key: r.Name, Component: r.Name, Title: "version", Version: true, Choices: choices})
	}
	return all
}

// Number returns a setting whose choices are numbers. The first one is the default.
func Number(key, title string, values ...int) engine.Switch {
	setting := engine.Switch{Key: key, Title: title}
	for _, n := range values {
		setting.Choices = append(setting.Choices, engine.Option{Key: fmt.Sprint(n), Title: fmt.Sprint(n)})
	}
	return setting
}

// WithNote returns a setting whose choices all have one note, which the pages show below it.
func WithNote(setting engine.Switch, note string) engine.Switch {
	setting.Choices = slices.Clone(setting.Choices)
	for i := range setting.Choices {
		setting.Choices[i].Note = note
	}
	return setting
}

// NumberOf returns the choice of a setting that [Number] has made. It panics for any other.
func NumberOf(u engine.Setup, setting string) int {
	var n int
	if _, err := fmt.Sscan(u.Get(setting), &n); err != nil {
		panic(fmt.Sprintf("the setting %s is %s, which is no number", setting, u.Get(setting)))
	}
	return n
}

// Cell returns a cell with a number, a word, or "yes" or "no" for a bool.
func Cell(key, label string, value any) engine.Cell {
	if is, ok := value.(bool); ok {
		value = YesNo(is)
	}
	return engine.Cell{Key: key, Label: label, Value: fmt.Sprint(value)}
}

// Panel returns the cells of a component. Their full keys are "component/key". Components of one
// kind must have the same cells.
func Panel(component, kind string, cells ...engine.Cell) engine.Panel {
	return engine.Panel{Key: component, Kind: kind, Title: component, Tables: []engine.Table{{Cells: cells}}}
}

// OnReplicas gives each action one event for each replica. Only the first n exist in this setup, so
// that all setups declare the same events.
func OnReplicas[S comparable](replicas []engine.Arg, n int, actions []engine.Action[S]) []engine.Action[S] {
	for i, a := range actions {
		actions[i].Each = engine.Each(replicas)
		actions[i].Absent = func(at engine.At) string {
			switch {
			case int(at[0]) >= n:
				return "this setup has no " + replicas[at[0]].Name
			case a.Absent != nil:
				return a.Absent(at)
			}
			return ""
		}
	}
	return actions
}

// FirstOf makes all but the first n switches absent, where n is the value of a [Number] setting. It modifies
// switches and returns it.
func FirstOf(setting string, switches []engine.Switch) []engine.Switch {
	for i, sw := range switches {
		switches[i].Absent = func(u engine.Setup) string {
			return Only(i >= NumberOf(u, setting), "this setup has no "+sw.Component)
		}
	}
	return switches
}

// AbsentIf returns an Absent function that switches all events of an action off, unless the reason
// is empty.
func AbsentIf(reason string) func(engine.At) string {
	return func(engine.At) string { return reason }
}

// Require returns the zero Reason if condition holds, and else a Reason with the given text. With it, a guard
// fits on one line.
func Require(condition bool, otherwise string) engine.Reason {
	return engine.Because(Only(!condition, otherwise))
}
