package infer

import (
	"slices"

	"interleave/engine"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// A Topology is the best guess at the processes of a file and at the variables that carry
// their messages. It decides the cells, the drawing and the messages of every output.
type Topology struct {
	ProcessSet
	*naming
	Original        *trace.Trace // as the file has it
	Trace           *trace.Trace // with wrappers unpacked
	Wrappers        Wrappers
	ends            trace.EndFields
	legacyProcesses ProcessSet               // the processes of the cells in revisions 1 and 2
	parts           map[processVariable]bool // the variables that each process has; empty for a log with processes
	Owners          map[string]bool          // the processes that have any variable
	indexes         map[string]bool          // the variables whose keys are slots or rounds
	promoted        map[string]bool          // the processes of a second kind, which up to revision 3 were keys of shared cells
	Channels        map[string]*Channel      // by variable
	MayBeChannel    map[string]bool          // the variables that have the shape of a channel
	reordered       map[string]bool          // see findReorderedVariables

	// These describe the guess, and are not set if the reader has chosen the processes.
	mayHaveNoProcesses bool            // the evidence for any process is weak
	mayJoin            map[string]bool // the variables whose changing keys could be nodes that join or leave
	formerGuesses      []ProcessSet    // those of earlier revisions that had other processes
	guessRevision      int             // the revision that last changed the guess, or 0 if none has since revision 6
}

// processVariable is a variable of one process.
type processVariable struct{ variable, process string }

// Guess returns the likeliest processes and messages of a trace.
func Guess(t *trace.Trace) *Topology {
	guess := newLayout(t, layoutChoice{})
	guess.naming = newNaming(t, guess)
	return guess
}

// Corrected returns the topology with the corrections that a setup chooses. lay must be a guess. It is returned itself if
// the setup corrects nothing.
func (lay *Topology) Corrected(u engine.Setup) *Topology {
	choice := layoutChoice{processes: chosenProcesses(u), messages: chosenMessages(u)}
	if choice.processes == "" && len(choice.messages) == 0 {
		return lay
	}
	chosen := newLayout(lay.Original, choice)
	chosen.naming = lay.naming
	return chosen
}

// newLayout finds the processes and the messages of a trace.
func newLayout(t *trace.Trace, choice layoutChoice) *Topology {
	chosen := choice.processes
	c := &Topology{
		Original:     t,
		Wrappers:     findWrappers(t, chosen),
		ends:         t.EndFields(),
		Channels:     map[string]*Channel{},
		MayBeChannel: map[string]bool{},
	}
	c.Trace = c.Wrappers.unpackTrace(t)
	switch {
	case chosen == "none" || t.NamesProcesses():
		c.ProcessSet = StableProcessSet(t, chosen)
		if t.NamesProcesses() && chosen != "none" {
			c.addSilentProcesses(t.Journal.Silent)
		}
	case chosen != "":
		c.chooseKeysOf(chosen)
	default:
		c.guessProcesses()
	}
	if len(c.Names) > 0 && !t.NamesProcesses() {
		c.findProcessVariables()
		if !c.ends.IsNamed {
			c.guessEndFields()
		}
		c.findChannels(choice.messages)
	}
	c.reordered = c.findReorderedVariables()
	c.legacyProcesses = c.legacyProcessSet(t, chosen)
	return c
}

// addSilentProcesses adds processes of a log that have no line of their own.
func (lay *Topology) addSilentProcesses(names []string) {
	for _, name := range names {
		lay.Positions[name] = len(lay.Names)
		lay.Names = append(slices.Clip(lay.Names), name)
	}
}

// IsSilentProcess reports whether a process has no values, and only occurs in messages.
func (lay *Topology) IsSilentProcess(name string) bool {
	if lay.Trace.NamesProcesses() {
		return lay.Positions[name] >= len(lay.Trace.Journal.Processes)
	}
	return !lay.Owners[name]
}

// findProcessVariables records which variables each process has a part of.
func (lay *Topology) findProcessVariables() {
	lay.parts = map[processVariable]bool{}
	lay.Owners = map[string]bool{}
	for i, v := range lay.Trace.States[0].Vars {
		if !lay.IsPerProcess[v.Name] {
			continue
		}
		for _, process := range lay.Trace.Keys[i] {
			lay.parts[processVariable{variable: v.Name, process: process}] = true
			lay.Owners[process] = true
		}
	}
}

// IsKeyedByProcesses reports whether a value is a record whose fields are all named after
// processes.
func (lay *Topology) IsKeyedByProcesses(v value.Value) bool {
	if v.Kind != value.Record || len(v.Keys) == 0 {
		return false
	}
	for _, field := range v.Keys {
		if !lay.Has(field.Text) {
			return false
		}
	}
	return true
}

// HasCell reports whether a process has a part of a variable. In a log all have the same cells.
func (lay *Topology) HasCell(variable, process string) bool {
	if lay.Trace.NamesProcesses() {
		return !lay.IsSilentProcess(process)
	}
	return lay.parts[processVariable{variable: variable, process: process}]
}
