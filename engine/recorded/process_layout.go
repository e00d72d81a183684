package recorded

import (
	"slices"

	"interleave/engine"
)

// A processLayout is the best guess at the processes of a file and at the variables that carry
// their messages. It decides the cells, the drawing and the messages of every output.
type processLayout struct {
	processSet
	*naming
	original        *stateTrace // as the file has it
	trace           *stateTrace // with wrappers unpacked
	wrappers        wrappers
	ends            endFieldNames
	legacyProcesses processSet               // the processes of the cells in revisions 1 and 2
	parts           map[processVariable]bool // the variables that each process has; empty for a log with processes
	owners          map[string]bool          // the processes that have any variable
	indexes         map[string]bool          // the variables whose keys are slots or rounds
	promoted        map[string]bool          // the processes of a second kind, which up to revision 3 were keys of shared cells
	channels        map[string]*channel      // by variable
	candidates      map[string]bool          // the variables that have the shape of a channel
	reordered       map[string]bool          // see findReorderedVariables

	// These describe the guess, and are not set if the reader has chosen the processes.
	mayHaveNoProcesses bool            // the evidence for any process is weak
	mayJoin            map[string]bool // the variables whose changing keys could be nodes that join or leave
	formerGuesses      []processSet    // those of earlier revisions that had other processes
	guessRevision      int             // the revision that last changed the guess, or 0 if none has since revision 6
}

// processVariable is a variable of one process.
type processVariable struct{ variable, process string }

// guessLayout guesses the processes and the messages of a trace.
func guessLayout(t *stateTrace) *processLayout {
	guess := newProcessLayout(t, layoutChoice{})
	guess.naming = newNaming(t, guess)
	return guess
}

// corrected returns the layout with the corrections that a setup chooses. c must be a guess. It is returned itself if
// the setup corrects nothing.
func (c *processLayout) corrected(u engine.Setup) *processLayout {
	choice := layoutChoice{processes: chosenProcesses(u), messages: chosenMessages(u)}
	if choice.processes == "" && len(choice.messages) == 0 {
		return c
	}
	chosen := newProcessLayout(c.original, choice)
	chosen.naming = c.naming
	return chosen
}

// newProcessLayout finds the processes and the messages of a trace.
func newProcessLayout(t *stateTrace, choice layoutChoice) *processLayout {
	chosen := choice.processes
	c := &processLayout{
		original:   t,
		wrappers:   findWrappers(t, chosen),
		ends:       t.endFields(),
		channels:   map[string]*channel{},
		candidates: map[string]bool{},
	}
	c.trace = c.wrappers.unpackTrace(t)
	switch {
	case chosen == "none" || t.namesProcesses():
		c.processSet = stableProcessSet(t, chosen)
		if t.namesProcesses() && chosen != "none" {
			c.addSilentProcesses(t.journal.silent)
		}
	case chosen != "":
		c.chooseKeysOf(chosen)
	default:
		c.guessProcesses()
	}
	if len(c.names) > 0 && !t.namesProcesses() {
		c.findProcessVariables()
		if !c.ends.isNamed {
			c.guessEndFields()
		}
		c.findChannels(choice.messages)
	}
	c.reordered = c.findReorderedVariables()
	c.legacyProcesses = c.legacyProcessSet(t, chosen)
	return c
}

// addSilentProcesses adds processes of a log that have no line of their own.
func (c *processLayout) addSilentProcesses(names []string) {
	for _, name := range names {
		c.positions[name] = len(c.names)
		c.names = append(slices.Clip(c.names), name)
	}
}

// isSilentProcess reports whether a process has no values, and only occurs in messages.
func (c *processLayout) isSilentProcess(name string) bool {
	if c.trace.namesProcesses() {
		return c.positions[name] >= len(c.trace.journal.processes)
	}
	return !c.owners[name]
}

// findProcessVariables records which variables each process has a part of.
func (c *processLayout) findProcessVariables() {
	c.parts = map[processVariable]bool{}
	c.owners = map[string]bool{}
	for i, v := range c.trace.States[0].Vars {
		if !c.isPerProcess[v.Name] {
			continue
		}
		for _, process := range c.trace.keys[i] {
			c.parts[processVariable{variable: v.Name, process: process}] = true
			c.owners[process] = true
		}
	}
}
