package infer

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// maxCandidates is the number of sets of keys that are considered as the processes.
const maxCandidates = 256

// processCandidate is a set of keys that may be processes.
type processCandidate struct {
	names     []string
	variables []trace.Var // the variables that have these keys, with their first values
	score     int         // higher is likelier; 0 means that they are not processes
	standsOut bool        // they count as processes even if a better candidate exists
}

// nameEvidence holds the names that a trace uses as arguments of actions and as ends of messages.
type nameEvidence struct {
	arguments, firstArguments map[string]bool
	actors                    map[string]bool // first arguments, and picks, whose order means nothing
	ends                      map[string]bool // senders and receivers of messages
}

func collectNameEvidence(t *trace.Trace) nameEvidence {
	e := nameEvidence{
		arguments:      actionArguments(t),
		firstArguments: map[string]bool{},
		actors:         map[string]bool{},
		ends:           senderAndReceiverNames(t),
	}
	for _, s := range t.States {
		for i, name := range s.Action.ArgumentsAndPicks() {
			if i == 0 {
				e.firstArguments[name] = true
			}
			if isPick := i >= len(s.Action.Args); i == 0 || isPick {
				e.actors[name] = true
			}
		}
	}
	return e
}

// guessProcesses sets the processes of a topology for which the reader has chosen none.
func (lay *Topology) guessProcesses() {
	t := lay.Trace
	e := collectNameEvidence(lay.Trace)
	candidates := findProcessCandidates(t, e)
	guess := guessByRules(t, candidates, e, currentRules(t, e))
	lay.ProcessSet = guess.ProcessSet
	lay.indexes = guess.indexes
	lay.promoted = guess.promoted
	lay.mayHaveNoProcesses = guess.isWeak
	lay.considerChangingKeys(e)
	lay.compareWithFormerGuesses(t, candidates, e)
}

// processGuess is what one set of rules makes of a trace.
type processGuess struct {
	ProcessSet
	indexes, promoted map[string]bool // see chooseProcesses
	isWeak            bool            // the trace may as well have no processes
}

func guessByRules(t *trace.Trace, candidates []*processCandidate, e nameEvidence, rules guessRules) processGuess {
	g := processGuess{indexes: map[string]bool{}, promoted: map[string]bool{}}
	candidates = slices.DeleteFunc(slices.Clone(candidates), rules.areFields)
	names, pick := g.chooseProcesses(candidates, e, rules)
	g.isWeak = slices.ContainsFunc(candidates, func(c *processCandidate) bool { return c.variables[0].Name == pick && c.mayBeFields(e) })
	if i := findNumberedReplicas(t, rules); pick == "" && i >= 0 {
		names = slices.Concat(t.Keys[i], names)
		pick = t.States[0].Vars[i].Name
		g.isWeak = true
	}
	g.ProcessSet = assignVariablesToProcesses(t, names, pick)
	return g
}

// chooseProcesses returns the names of the processes, and the variable that shows them most clearly. It also fills
// two maps. g.indexes gets the variables whose keys are slots or rounds, not processes. g.promoted gets the processes
// of a further kind, such as clients, that have one record each.
func (g *processGuess) chooseProcesses(candidates []*processCandidate, e nameEvidence, rules guessRules) (names []string, pick string) {
	known := map[string]bool{}
	var first *processCandidate
	var others []*processCandidate
	for _, c := range candidates[:min(len(candidates), maxCandidates)] {
		if c.isNumericIndex(candidates, e) {
			for _, v := range c.variables {
				g.indexes[v.Name] = true
			}
			continue
		}
		overlaps := slices.ContainsFunc(c.names, func(name string) bool { return known[name] })
		mayJoin := c.standsOut || overlaps
		if pick != "" && (trace.IsNumber(c.names[0]) || !mayJoin) {
			others = append(others, c)
			continue
		}
		first = cmp.Or(first, c)
		pick = cmp.Or(pick, c.variables[0].Name)
		for _, name := range c.names {
			if !known[name] {
				known[name] = true
				names = append(names, name)
			}
		}
	}
	for _, c := range others {
		if c.isFurtherKind(first, e, rules) && !c.hasNameIn(known) {
			for _, name := range c.names {
				known[name] = true
				g.promoted[name] = true
				names = append(names, name)
			}
		}
	}
	return appendSilentProcesses(names, e), pick
}

// appendSilentProcesses appends the senders and receivers that have no variables, if they are few.
func appendSilentProcesses(names []string, e nameEvidence) []string {
	known := newProcessSet(names, "")
	isNoNewProcess := func(name string) bool {
		return known.Has(name) || trace.IsNumber(name) || trace.IsPlaceholderName(name)
	}
	silent := slices.DeleteFunc(slices.Sorted(maps.Keys(e.ends)), isNoNewProcess)
	if len(silent) > trace.MaxSilentProcesses {
		return names
	}
	return append(slices.Clip(names), silent...)
}

// isFurtherKind reports whether c has participants with one record each, such as clients, beside the processes of first.
func (c *processCandidate) isFurtherKind(first *processCandidate, e nameEvidence, rules guessRules) bool {
	if !c.hasRecords() || trace.IsNumber(c.names[0]) || len(c.names) > trace.MaxGuessedProcesses {
		return false
	}
	if len(e.arguments) == 0 { // without arguments only the shape can decide: first must have one record each too
		return len(first.variables) == 1 && first.hasRecords()
	}
	return c.hasNameIn(e.arguments) && !rules.areStoreKeys(c)
}

// hasRecords reports whether the candidate's first variable has a record of several fields for each key. That is as
// strong a sign of processes as several variables with the same keys.
func (c *processCandidate) hasRecords() bool {
	return !slices.ContainsFunc(c.variables[0].Value.Items, func(v value.Value) bool {
		return v.Kind != value.Record || v.Notation == value.Variant || len(v.Items) < 2
	})
}

// findProcessCandidates returns the sets of keys that look like processes, the likeliest first.
func findProcessCandidates(t *trace.Trace, e nameEvidence) []*processCandidate {
	var all []*processCandidate
	sets, _ := keySets(t)
	bySet := map[string]*processCandidate{}
	for i, v := range t.States[0].Vars {
		if len(t.Keys[i]) == 0 || slices.ContainsFunc(v.Value.Keys, value.Value.HasMembers) {
			continue
		}
		c := bySet[sets[i]]
		if c == nil {
			c = &processCandidate{names: t.Keys[i]}
			bySet[sets[i]] = c
			all = append(all, c)
		}
		c.variables = append(c.variables, v)
		if v.Name == "pc" {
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

// computeScore sets c.score, which says how likely the keys are to be processes. Records and sequences need more
// evidence than a map: TLC prints a function on strings like a record, and a function on 1..n like a sequence.
func (c *processCandidate) computeScore(e nameEvidence) {
	first := c.variables[0]
	sharing := len(c.variables)
	isAmong := c.hasNameIn
	isPlausible := len(c.names) > 1 && len(c.names) <= trace.MaxGuessedProcesses && !trace.IsNumber(c.names[0])
	isMixed := slices.ContainsFunc(c.variables, func(v trace.Var) bool { return v.Value.Kind != value.Map && !HasMembersOfOneType(v.Value) })
	switch {
	case first.Name == "pc":
		c.score = sharing + 1000
	case isAmong(e.ends):
		c.score = sharing + 20
	case isAmong(e.arguments):
		c.score = sharing + 10
	case sharing > 1 && (!isMixed || differOnlyInNumber(c.names)):
		c.score = sharing
	case isPlausible && (first.Value.Kind == value.Map || differOnlyInNumber(c.names)):
		c.score = sharing
	}
	c.standsOut = sharing > 1 || isAmong(e.ends) || isAmong(e.firstArguments)
}

// assignVariablesToProcesses returns the processes with the variables whose keys are all processes.
func assignVariablesToProcesses(t *trace.Trace, names []string, pick string) ProcessSet {
	l := newProcessSet(names, pick)
	numbers := 0
	for _, name := range names {
		if trace.IsNumber(name) {
			numbers++
		}
	}
	pc := slices.IndexFunc(t.States[0].Vars, func(v trace.Var) bool { return v.Name == "pc" })
	for i, v := range t.States[0].Vars {
		fits := len(t.Keys[i]) > 0 && !slices.ContainsFunc(t.Keys[i], func(name string) bool { return !l.Has(name) })
		if fits && v.Value.Kind == value.Sequence && len(t.Keys[i]) < numbers { // it may as well be a tuple
			fits = pc >= 0 && changesOnlyWithPC(t, i, pc)
		}
		l.IsPerProcess[v.Name] = fits
	}
	return l
}

// changesOnlyWithPC reports whether a variable changes, and only at keys at which pc changes in
// that step.
func changesOnlyWithPC(t *trace.Trace, variable, pc int) bool {
	if t.Journal != nil {
		return false
	}
	changes := false
	for i := 1; i < len(t.States); i++ {
		before, after := t.States[i-1].Vars, t.States[i].Vars
		parts := trace.ChangedParts(before[variable].Value, after[variable].Value)
		if len(parts) == 0 {
			continue
		}
		moved := trace.ChangedParts(before[pc].Value, after[pc].Value)
		if len(parts) > 1 || len(moved) > 0 && moved[0].Name != parts[0].Name {
			return false
		}
		changes = true
	}
	return changes
}

// HasMembersOfOneType reports whether all members of a value are of one type, as those of a
// function are.
func HasMembersOfOneType(v value.Value) bool {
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
