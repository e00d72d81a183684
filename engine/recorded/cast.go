package recorded

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"unicode"

	"interleave/engine/value"
)

// Limits on processes for which there is little evidence.
const (
	maxGuessedProcesses = 64  // keys of a single map
	maxSilentProcesses  = 8   // that have no variables, and only occur in messages
	maxCandidates       = 256 // sets of keys
)

// A processLayout is the best guess at the processes of a file and at the variables that carry
// their messages. It decides the cells, the drawing and the messages of every output.
type processLayout struct {
	processSet
	*naming
	trace           *Trace // with wrappers unpacked
	wrappers        wrappers
	ends            endFieldNames
	legacyProcesses processSet              // the processes of the cells in revisions 1 and 2
	svgFrame        func() string           // see measureSVGFrame
	parts           map[trackedValue]bool   // the variables that each process has; empty for a log with processes
	owners          map[string]bool         // the processes that have any
	indexes         map[string]bool         // the variables whose keys are slots or rounds
	promoted        map[string]bool         // the processes of a second kind, which up to revision 3 were keys of shared cells
	channels        map[string]*channel     // by variable
	candidates      map[string]bool         // the variables that have the shape of a channel
	reordered       map[string]bool         // see findReorderedVariables
	forms           func() map[string]*form // by variable; computed when the first state is drawn
}

// newProcessLayout finds the processes and the messages of a trace.
func newProcessLayout(t *Trace, choice layoutChoice) *processLayout {
	chosen := choice.processes
	c := &processLayout{wrappers: findWrappers(t, chosen), ends: t.endFields(), channels: map[string]*channel{}, candidates: map[string]bool{}}
	c.trace = c.wrappers.unpackTrace(t)
	switch {
	case chosen == "none" || t.namesProcesses():
		if c.processSet = stableProcessSet(t, chosen); t.namesProcesses() && chosen != "none" {
			c.addSilentProcesses(t.journal.silent)
		}
	case chosen != "":
		c.processSet = c.trace.assignVariablesToProcesses(stableProcessSet(c.trace, chosen).names, chosen)
	default:
		c.indexes, c.promoted = map[string]bool{}, map[string]bool{}
		c.processSet = c.trace.assignVariablesToProcesses(c.trace.guessProcesses(c.indexes, c.promoted))
	}
	if len(c.names) > 0 && !t.namesProcesses() {
		if c.findProcessVariables(); !c.ends.isNamed {
			c.guessEndFields()
		}
		c.findChannels(choice.messages)
	}
	c.reordered = c.findReorderedVariables()
	c.legacyProcesses = c.legacyProcessSet(t, chosen)
	c.forms, c.svgFrame = sync.OnceValue(c.measureForms), sync.OnceValue(c.trace.measureSVGFrame)
	return c
}

// addSilentProcesses adds processes of a log that have no line of their own.
func (c *processLayout) addSilentProcesses(names []string) {
	for _, name := range names {
		c.positions[name], c.names = len(c.names), append(slices.Clip(c.names), name)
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
	c.parts, c.owners = map[trackedValue]bool{}, map[string]bool{}
	for i, v := range c.trace.States[0].Vars {
		if !c.isPerProcess[v.Name] {
			continue
		}
		for _, process := range c.trace.keys[i] {
			c.parts[trackedValue{variable: v.Name, process: process}], c.owners[process] = true, true
		}
	}
}

// newProcessLayoutFinder returns a function that finds the process layout for a choice of the
// reader. It remembers the guess.
func newProcessLayoutFinder(t *Trace) func(layoutChoice) *processLayout {
	guess := newProcessLayout(t, layoutChoice{})
	guess.naming = newNaming(t, guess)
	return func(choice layoutChoice) *processLayout {
		if choice.processes == "" && len(choice.messages) == 0 {
			return guess
		}
		c := newProcessLayout(t, choice)
		c.naming = guess.naming
		return c
	}
}

// processCandidate is a set of keys that may be processes.
type processCandidate struct {
	names     []string
	variables []Var // that have these keys, in the first state
	score     int   // 0: they are no processes
	standsOut bool  // they are processes even beside others
}

// nameEvidence holds the names that a trace uses as arguments of actions and as ends of messages.
type nameEvidence struct {
	arguments, firstArguments map[string]bool
	ends                      map[string]bool // senders and receivers of messages
}

// guessProcesses returns the processes, and the variable that shows most clearly which they are.
// It adds to indexes the variables whose keys only seem to be processes, and to promoted the
// processes of a further kind that have one record each.
func (t *Trace) guessProcesses(indexes, promoted map[string]bool) (names []string, pick string) {
	e := nameEvidence{arguments: t.actionArguments(), firstArguments: map[string]bool{}, ends: t.senderAndReceiverNames()}
	for _, s := range t.States {
		if args := s.Action.argumentsAndPicks(); len(args) > 0 {
			e.firstArguments[args[0]] = true
		}
	}
	known, candidates := map[string]bool{}, t.processCandidates(e)
	var first *processCandidate
	var others []*processCandidate
	for _, c := range candidates[:min(len(candidates), maxCandidates)] {
		if c.isNumericIndex(candidates, e) {
			for _, v := range c.variables {
				indexes[v.Name] = true
			}
			continue
		}
		overlaps := slices.ContainsFunc(c.names, func(name string) bool { return known[name] })
		if pick != "" && (isNumber(c.names[0]) || !c.standsOut && !overlaps) {
			others = append(others, c)
			continue
		}
		first, pick = cmp.Or(first, c), cmp.Or(pick, c.variables[0].Name)
		for _, name := range c.names {
			if !known[name] {
				known[name], names = true, append(names, name)
			}
		}
	}
	for _, c := range others {
		isKind := c.hasRecords() && (c.hasNameIn(e.arguments) || len(e.arguments) == 0 && len(first.variables) == 1 && first.hasRecords())
		if isKind && !isNumber(c.names[0]) && len(c.names) <= maxGuessedProcesses && !c.hasNameIn(known) {
			for _, name := range c.names {
				known[name], promoted[name], names = true, true, append(names, name)
			}
		}
	}
	silent := slices.DeleteFunc(slices.Sorted(maps.Keys(e.ends)), func(name string) bool { return known[name] || isNumber(name) || isPlaceholderName(name) })
	if len(silent) <= maxSilentProcesses {
		names = append(names, silent...)
	}
	return names, pick
}

// hasRecords reports whether a variable has for each key a record of several fields, which is as good as several variables.
func (c *processCandidate) hasRecords() bool {
	return !slices.ContainsFunc(c.variables[0].Value.Items, func(v value.Value) bool {
		return v.Kind != value.Record || v.Notation == value.Variant || len(v.Items) < 2
	})
}

// processCandidates returns the sets of keys that look like processes, the likeliest first.
func (t *Trace) processCandidates(e nameEvidence) []*processCandidate {
	var all []*processCandidate
	sets, _ := t.keySets()
	bySet := map[string]*processCandidate{}
	for i, v := range t.States[0].Vars {
		if len(t.keys[i]) == 0 || slices.ContainsFunc(v.Value.Keys, value.Value.HasMembers) {
			continue
		}
		c := bySet[sets[i]]
		if c == nil {
			c = &processCandidate{names: t.keys[i]}
			bySet[sets[i]], all = c, append(all, c)
		}
		if c.variables = append(c.variables, v); v.Name == "pc" {
			c.variables[0], c.variables[len(c.variables)-1] = v, c.variables[0]
		}
	}
	for _, c := range all {
		c.computeScore(e)
	}
	all = slices.DeleteFunc(all, func(c *processCandidate) bool { return c.score == 0 })
	slices.SortStableFunc(all, func(a, b *processCandidate) int { return b.score - a.score })
	return all
}

// computeScore sets the score. TLC prints a function on strings like a record, and one on 1..n like
// a sequence, so these need more evidence than a map.
func (c *processCandidate) computeScore(e nameEvidence) {
	first, sharing, isAmong := c.variables[0], len(c.variables), c.hasNameIn
	isPlausible := len(c.names) > 1 && len(c.names) <= maxGuessedProcesses && !isNumber(c.names[0])
	isMixed := slices.ContainsFunc(c.variables, func(v Var) bool { return v.Value.Kind != value.Map && !hasMembersOfOneType(v.Value) })
	switch {
	case first.Name == "pc":
		c.score = sharing + 1000
	case isAmong(e.ends):
		c.score = sharing + 20
	case isAmong(e.arguments):
		c.score = sharing + 10
	case sharing > 1 && (!isMixed || differOnlyInNumber(c.names)), isPlausible && (first.Value.Kind == value.Map || differOnlyInNumber(c.names)):
		c.score = sharing
	}
	c.standsOut = sharing > 1 || isAmong(e.ends) || isAmong(e.firstArguments)
}

// assignVariablesToProcesses returns the processes with the variables whose keys are all processes.
func (t *Trace) assignVariablesToProcesses(names []string, pick string) processSet {
	l := newProcessSet(names, pick)
	numbers := 0
	for _, name := range names {
		if isNumber(name) {
			numbers++
		}
	}
	pc := slices.IndexFunc(t.States[0].Vars, func(v Var) bool { return v.Name == "pc" })
	for i, v := range t.States[0].Vars {
		fits := len(t.keys[i]) > 0 && !slices.ContainsFunc(t.keys[i], func(name string) bool { return !l.has(name) })
		if fits && v.Value.Kind == value.Sequence && len(t.keys[i]) < numbers { // it may as well be a tuple
			fits = pc >= 0 && t.changesOnlyWithPC(i, pc)
		}
		l.isPerProcess[v.Name] = fits
	}
	return l
}

// changesOnlyWithPC reports whether a variable changes, and only at keys at which pc changes in
// that step.
func (t *Trace) changesOnlyWithPC(variable, pc int) bool {
	if t.journal != nil {
		return false
	}
	changes := false
	for i := 1; i < len(t.States); i++ {
		before, after := t.States[i-1].Vars, t.States[i].Vars
		parts := changedParts(before[variable].Value, after[variable].Value)
		if len(parts) == 0 {
			continue
		}
		moved := changedParts(before[pc].Value, after[pc].Value)
		if len(parts) > 1 || len(moved) > 0 && moved[0].name != parts[0].name {
			return false
		}
		changes = true
	}
	return changes
}

// hasMembersOfOneType reports whether all members of a value are of one type, as those of a
// function are.
func hasMembersOfOneType(v value.Value) bool {
	kindOf := func(v value.Value) string {
		switch {
		case v.Kind == value.Word && (v.Text == "TRUE" || v.Text == "FALSE"):
			return "boolean"
		case v.Kind == value.Word || v.Kind == value.Text:
			return "name"
		case v.Kind == value.Map:
			v.Kind = value.Sequence
		}
		return string(rune('0' + v.Kind))
	}
	return !slices.ContainsFunc(v.Items, func(item value.Value) bool { return kindOf(item) != kindOf(v.Items[0]) })
}

// differOnlyInNumber reports whether names differ only in a number at their end, as n1 and n2 do.
func differOnlyInNumber(names []string) bool {
	stem := func(name string) string { return strings.TrimRightFunc(name, unicode.IsDigit) }
	return stem(names[0]) != "" && !slices.ContainsFunc(names, func(name string) bool { return stem(name) != stem(names[0]) })
}

func isNumber(name string) bool { return name != "" && strings.Trim(name, "-0123456789") == "" }

// isPlaceholderName reports whether a name stands for no process in particular.
func isPlaceholderName(name string) bool {
	return slices.Contains([]string{"", "nil", "null", "none", "all", "any", "*", "broadcast", shared}, strings.ToLower(name))
}
