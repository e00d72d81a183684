package infer

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// ProcessSetting is the key of the setting with which a reader chooses the processes of an opened file.
const ProcessSetting = "lanes"

// maxChoices is the number of choices that a setting can have.
const maxChoices = math.MaxUint8 + 1

const keysTitlePrefix = "the keys of "

// keyedVariable is a variable whose keys a reader can choose as the processes.
type keyedVariable struct {
	trace.Var
	choice string // the key of that choice
	keys   []string
}

// keyedVariables returns the variables of a trace that have several keys, and then such fields of its wrappers.
// Those with stable keys come first, so that the limit on choices never drops one that a link may name.
func (lay *Topology) keyedVariables(t *trace.Trace) (all []keyedVariable) {
	listed := map[string]bool{}
	add := func(from *trace.Trace, firstNumber int) {
		for i, v := range from.States[0].Vars {
			if len(from.Keys[i]) > 1 && !listed[v.Name] {
				listed[v.Name] = true
				all = append(all, keyedVariable{v, fmt.Sprintf("by%d%s", firstNumber+i, KeySuffixFromName(v.Name)), from.Keys[i]})
			}
		}
	}
	add(t, 1)
	add(withChangingKeys(t), 1)
	if len(lay.Wrappers) > 0 {
		add(withChangingKeys(lay.Trace), 1+len(t.Keys))
	}
	return all
}

// ProcessSetting returns the setting with which a reader chooses the processes. lay must be the guessed layout. The
// first choice is the guess. Each other choice has a Note only if it is plausible.
func (lay *Topology) ProcessSetting() engine.Switch {
	variables := lay.keyedVariables(lay.Original)
	guess := engine.Option{Key: "auto", Title: "found in the file", Note: lay.describeGuess(variables), Members: listFirstKeys(lay.Names)}
	none := engine.Option{Key: "none", Title: "no processes"}
	if lay.mayHaveNoProcesses {
		none.Note = "if " + listFirstKeys(lay.Names) + " are only data"
	}
	if lay.Original.NamesProcesses() {
		none.Members = "each line is the whole system's state"
	}
	if lay.Original.MayHaveWholeStates {
		none.Note = none.Members
	}
	choices := []engine.Option{guess, none}
	for _, v := range variables[:min(len(variables), maxChoices-len(choices))] {
		choice := engine.Option{Key: v.choice, Title: keysTitlePrefix + v.Name, Members: listFirstKeys(v.keys)}
		if lay.isPlausible(v) {
			choice.Note = choice.Members
		}
		choices = append(choices, choice)
	}
	return engine.Switch{Key: ProcessSetting, Title: "processes", Choices: choices}
}

// describeGuess says where the guessed processes come from. It names those that are not keys of their variable,
// because the choice of that variable lacks them.
func (lay *Topology) describeGuess(variables []keyedVariable) string {
	switch {
	case lay.keyVariable == "" && len(lay.Names) == 0:
		return "the file names no process"
	case lay.keyVariable == "":
		return "the senders and receivers of messages"
	}
	source := keysTitlePrefix + lay.keyVariable
	i := slices.IndexFunc(variables, func(v keyedVariable) bool { return v.Name == lay.keyVariable })
	if i < 0 {
		return source
	}
	others := slices.DeleteFunc(slices.Clone(lay.Names), func(name string) bool { return slices.Contains(variables[i].keys, name) })
	if len(others) == 0 {
		return source
	}
	return source + ", and also " + listFirstKeys(others)
}

// isPlausible reports whether the keys of a variable might be the processes instead of those that were guessed.
func (lay *Topology) isPlausible(v keyedVariable) bool {
	if len(v.keys) > maxClusterSize {
		return false
	}
	if slices.ContainsFunc(v.keys, lay.Has) { // they overlap the guess, and may be a part of it, such as servers without clients
		return len(v.keys) < len(lay.Names) && slices.ContainsFunc(lay.formerGuesses, func(former ProcessSet) bool {
			return former.keyVariable == v.Name && len(former.Names) < len(lay.Names)
		})
	}
	if trace.IsNumber(v.keys[0]) && len(lay.Names) > 0 { // beside named processes, numbers count slots or rounds
		return false
	}
	return lay.mayJoin[v.Name] || lay.wasSplit(v.Name) || v.isFunctionOfRecords()
}

// isFunctionOfRecords reports whether a variable has a record for each of its keys from the start.
func (v keyedVariable) isFunctionOfRecords() bool {
	members := processCandidate{variables: []trace.Var{v.Var}}
	return v.Value.Kind != value.Record && len(v.Value.Items) == len(v.keys) && members.hasRecords()
}

// listFirstKeys returns a text such as "x, y" or "a, b, c, …".
func listFirstKeys(keys []string) string {
	const mostNamed = 4
	if len(keys) > mostNamed {
		keys = append(slices.Clip(keys[:mostNamed-1]), "…")
	}
	return strings.Join(keys, ", ")
}

// ProcessChoices returns the choices of [ProcessSetting], or nil if the scenario is not that of a file.
func ProcessChoices(s *engine.Scenario) []engine.Option {
	i := slices.IndexFunc(s.Settings, func(setting engine.Switch) bool { return setting.Key == ProcessSetting })
	if i < 0 || !s.FromFile() {
		return nil
	}
	return s.Settings[i].Choices
}

// chosenProcesses returns the variable whose keys a setup takes for the processes, or "none", or "" for the guess.
func chosenProcesses(u engine.Setup) string {
	key := u.Get(ProcessSetting)
	for _, choice := range ProcessChoices(u.Scenario()) {
		if variable, ok := strings.CutPrefix(choice.Title, keysTitlePrefix); ok && choice.Key == key {
			return variable
		}
	}
	if key == "none" {
		return key
	}
	return ""
}
