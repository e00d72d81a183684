package address

import (
	"slices"
	"strings"

	"interleave/engine"
)

// Look is how a state is shown: x in an address.
type Look struct {
	Run string // of two that are compared: "a" or "b" alone, "diff" for what differs; empty: both
	Key string // a name that is followed through all tables, such as s1; empty: none
	// Diagram: the run is drawn in the place of the board, with who told whom.
	Diagram bool

	// These choose what the stage of an opened file shows: n and o in an address.
	Filter      string // only the variables and fields whose names have one of its words
	OnlyChanged bool   // only what the step has changed
	pins        string // see Pinned
}

// Looks are the values of Look.Run.
var Looks = []string{"a", "b", "diff"}

// diagram is what x has for Look.Diagram.
const diagram = "diagram"

// readLook reads x: a view of two runs, diagram, key and a name, in this order, each of
// them or not.
func (a *Address) readLook(x string) error {
	if x == "" {
		return nil
	}
	words := strings.Split(x, ".")
	if slices.Contains(Looks, words[0]) {
		a.Look.Run, words = words[0], words[1:]
	}
	if len(words) > 0 && words[0] == diagram {
		a.Look.Diagram, words = true, words[1:]
	}
	if len(words) == 2 && words[0] == "key" && isName(words[1]) {
		a.Look.Key, words = words[1], nil
	}
	if len(words) > 0 {
		return malformed(a.Scenario, "x is %s, diagram, or a name as in key.s1, not %s.", strings.Join(Looks, ", "), engine.Quote(x))
	}
	a.Look = a.fitting(a.Look)
	return nil
}

// fitting is a look without what the address has not got: a choice between two runs where
// there is one, and the diagram, which is of one run, where both are shown.
func (a Address) fitting(l Look) Look {
	if !a.Compares() {
		l.Run = ""
	} else if l.Run != "a" && l.Run != "b" {
		l.Diagram = false
	}
	return l
}

// isName reports whether a text may be the last part of a cell's key.
func isName(text string) bool {
	const longest = 40
	return text != "" && len(text) <= longest && strings.Trim(text, "abcdefghijklmnopqrstuvwxyz0123456789-") == ""
}

func (l Look) String() string {
	var words []string
	if l.Run != "" {
		words = append(words, l.Run)
	}
	if l.Diagram {
		words = append(words, diagram)
	}
	if l.Key != "" {
		words = append(words, "key", l.Key)
	}
	return strings.Join(words, ".")
}

// Compares reports whether a second run stands beside the first.
func (a Address) Compares() bool { return a.Second != engine.Setup{} }

// Beside is the same schedule in two setups.
func (a Address) Beside(second engine.Setup) Address {
	a.Second = second
	return a.plain()
}

// Given is the setup of the first run, or of the second.
func (a Address) Given(second bool) engine.Setup {
	if second {
		return a.Second
	}
	return a.Setup
}

// Shown is the setup of the run that is shown alone, and of two the first.
func (a Address) Shown() engine.Setup { return a.Given(a.Look.Run == "b") }

// With is the address with another setup for the first run, or for the second.
func (a Address) With(second bool, setup engine.Setup) Address {
	if second {
		return a.Beside(setup)
	}
	return a.Under(setup)
}

// Looking is the same state, shown otherwise.
func (a Address) Looking(l Look) Address {
	a.Look = a.fitting(l)
	return a.plain()
}

// Alone is one run of the address without the other: the first, or the second.
func (a Address) Alone(second bool) Address {
	a.Setup = a.Given(second)
	a.Second, a.Look.Run = engine.Setup{}, ""
	return a.plain()
}

// readSecond reads w: the name of a setup, or choices that differ from those that v
// starts from.
func (a *Address) readSecond(w string) error {
	if w == "" {
		return nil
	}
	if named, ok := a.Scenario.Named(w); ok {
		a.Second = named
		return nil
	}
	base, _ := a.base()
	setup, err := a.assigned("w", base, w)
	if err != nil && !strings.Contains(w, ".") {
		return malformed(a.Scenario, "w is the version of the second run, as in patched or om1.wait. %s has none called %s.", a.Scenario.Issue, engine.Quote(w))
	}
	a.Second = setup
	return err
}

// second is w: the name of the setup where it has one, or how it differs from a base.
func (a Address) second(base engine.Setup) string {
	if !a.Compares() {
		return ""
	}
	if name := a.Second.Name(); name != "" {
		return name
	}
	if differ := a.Second.Against(base); len(differ) > 0 {
		return assignments(differ)
	}
	return assignments(a.Second.All()[:1]) // it is the base, and must not look like no setup
}
