package address

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
)

// Display says how a state is shown. It is x in an address.
type Display struct {
	Run string // which of two compared runs to show: "a", "b", "diff" for their differences, or "" for both
	Key string // a name that is followed through all tables, such as s1; empty: none
	// FromSecond marks two runs side by side whose second the reader has seen alone before. Ending the comparison
	// leads back to that run.
	FromSecond bool
	// Diagram shows the run as a space-time diagram with its messages, in place of the board.
	Diagram bool
	// Ending marks a run that a page has built, for example by moving an event. As with a preset, the
	// verdict is about the end of the whole run. The mark is dropped when the reader leaves that run.
	Ending bool
	// Found marks a run that a search has found, as on Check or after a change of settings. It counts only together
	// with Ending. The mark is also dropped when the reader adds an event.
	Found bool
	// Continues names the preset that a page has carried on in another setup, so that the run keeps that name. It counts
	// and is dropped like Found.
	Continues string
	// History is the value that the timeline draws for each replica, by the key of its cell without
	// the component: "container/bcsid". It is g in an address.
	History string

	// These choose what the diagram of an opened file shows: n and o in an address.
	Filter      string // only the variables and fields whose names have one of its words
	OnlyChanged bool   // only what the step has changed
	pins        string // see Pinned
}

// Looks are the values of Display.Run.
var Looks = []string{"a", "b", "diff"}

// The words in x for [Display.FromSecond], [Display.Diagram], [Display.Ending], [Display.Found] and [Display.Continues].
const (
	fromSecondWord = "from-b"
	diagramWord    = "diagram"
	endingWord     = "ending"
	foundWord      = "found"
	continuesWord  = "continues"
)

// readLook reads x, which has up to five parts in this order: a view of two runs, the word from-b, the word
// diagram, the word ending or found or else the word continues with a preset, and the word key with a name.
func (a *Address) readLook(x string) error {
	if x == "" {
		return nil
	}
	words := strings.Split(x, ".")
	if slices.Contains(Looks, words[0]) {
		a.Display.Run = words[0]
		words = words[1:]
	}
	if len(words) > 0 && words[0] == fromSecondWord {
		a.Display.FromSecond = true
		words = words[1:]
	}
	if len(words) > 0 && words[0] == diagramWord {
		a.Display.Diagram = true
		words = words[1:]
	}
	if len(words) > 0 && (words[0] == endingWord || words[0] == foundWord) {
		a.Display.Ending = true
		a.Display.Found = words[0] == foundWord
		words = words[1:]
	} else if len(words) > 1 && words[0] == continuesWord {
		a.Display.Ending = true
		if _, _, err := a.Scenario.Preset(words[1]); err == nil { // a later model may have lost the preset
			a.Display.Continues = words[1]
		}
		words = words[2:]
	}
	if len(words) == 2 && words[0] == "key" && isCellName(words[1]) {
		a.Display.Key = words[1]
		words = nil
	}
	if len(words) > 0 {
		known := slices.Concat(Looks, []string{diagramWord, endingWord, foundWord})
		return malformedLinkError(a.Scenario, "x is %s, or a name as in key.s1, not %s.", strings.Join(known, ", "), quote.Input(x))
	}
	a.Display = a.applicableLook(a.Display)
	return nil
}

// readHistory reads g, as a link has it or as somebody has typed it.
func (a *Address) readHistory(g string) error {
	if text, ok := decodeFromLink(g); ok {
		g = text
	}
	a.Display.History = strings.ToValidUTF8(g, "")
	return nil
}

// applicableLook returns a look without what does not apply: a choice between runs if there is one
// run, and the diagram if two are shown.
func (a Address) applicableLook(l Display) Display {
	if !a.Compares() {
		l.Run = ""
	} else if l.Run != "a" && l.Run != "b" {
		l.Diagram = false
	}
	if !a.Compares() || l.Run == "a" || l.Run == "b" {
		l.FromSecond = false
	}
	return l
}

// isCellName reports whether a text may be the last part of a cell's key.
func isCellName(text string) bool {
	const longest = 40
	return text != "" && len(text) <= longest && strings.Trim(text, "abcdefghijklmnopqrstuvwxyz0123456789-") == ""
}

func (l Display) String() string {
	var words []string
	if l.Run != "" {
		words = append(words, l.Run)
	}
	if l.FromSecond {
		words = append(words, fromSecondWord)
	}
	if l.Diagram {
		words = append(words, diagramWord)
	}
	switch {
	case l.Ending && l.Found:
		words = append(words, foundWord)
	case l.Ending && l.Continues != "":
		words = append(words, continuesWord, l.Continues)
	case l.Ending:
		words = append(words, endingWord)
	}
	if l.Key != "" {
		words = append(words, "key", l.Key)
	}
	return strings.Join(words, ".")
}

// Compares reports whether a second run stands beside the first.
func (a Address) Compares() bool { return a.Second != engine.Setup{} }

// Beside returns the same schedule in two setups.
func (a Address) Beside(second engine.Setup) Address {
	a.Second = second
	return a.withoutStaleParts()
}

// Given returns the setup of the first run, or of the second.
func (a Address) Given(second bool) engine.Setup {
	if second {
		return a.Second
	}
	return a.Setup
}

// Shown returns the setup of the run that is shown alone, or of the first if both are shown.
func (a Address) Shown() engine.Setup { return a.Given(a.Display.Run == "b") }

// With returns the address with another setup for the first run, or for the second.
func (a Address) With(second bool, setup engine.Setup) Address {
	if second {
		return a.Beside(setup)
	}
	return a.WithSetup(setup)
}

// Looking returns the same state with another look.
func (a Address) Looking(l Display) Address {
	a.Display = a.applicableLook(l)
	return a.withoutStaleParts()
}

// Viewing returns another view of two compared runs: a value of [Display.Run].
func (a Address) Viewing(run string) Address {
	l := a.Display
	l.FromSecond = l.FromSecond || l.Run == "b" && !a.Scenario.FromFile()
	l.Run = run
	return a.Looking(l)
}

// SingleRun returns the first or the second run of the address without the other.
func (a Address) SingleRun(second bool) Address {
	a.Setup = a.Given(second)
	a.Second = engine.Setup{}
	a.Display.Run = ""
	a.Display.FromSecond = false
	return a.withoutStaleParts()
}

// readSecondSetup reads w, the setup of the second run. w is the name of a setup, or a list of choices. Like the
// choices in v, these are relative to the preset's setup or to the default setup.
func (a *Address) readSecondSetup(w string) error {
	if w == "" {
		return nil
	}
	if named, ok := a.Scenario.Named(w); ok {
		a.Second = named
		return nil
	}
	base, _ := a.baseSetupAndEvents()
	setup, err := a.applyChoices("w", base, w)
	if err != nil && !strings.Contains(w, ".") {
		return malformedLinkError(a.Scenario, "w is the version of the second run, as in patched or om1.wait. %s has none called %s.", a.Scenario.Issue, quote.Input(w))
	}
	a.Second = setup
	return err
}

// formatSecondSetup returns the value of w: the name of the second setup if it has one, or else how
// it differs from base.
func (a Address) formatSecondSetup(base engine.Setup) string {
	if !a.Compares() {
		return ""
	}
	if name := a.Second.Name(); name != "" {
		return name
	}
	if differ := a.Second.Against(base); len(differ) > 0 {
		return formatAssignments(differ)
	}
	return formatAssignments(a.Second.All()[:1]) // it equals base, but an empty w would mean no second run
}

// ShowsPair reports whether an address shows two runs side by side, and not one of them alone.
func (a Address) ShowsPair() bool {
	return a.Compares() && a.Display.Run != "a" && a.Display.Run != "b"
}
