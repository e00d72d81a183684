package infer

import (
	"slices"
	"strings"
	"unicode"

	"interleave/engine"
	"interleave/engine/recorded/internal/trace"
)

// NoProcess stands where a step or a variable belongs to no process. It is not [trace.SharedKey], because
// a process may have that name.
const NoProcess = "\x00"

// naming gives each process and each variable of a file a key of its own, the same in all setups.
type naming struct {
	Components           []engine.Component // everything that is a process in some setup, the likeliest first
	processes, variables map[string]string  // keys by name, where they are not what [trace.SanitizeKey] returns
}

func newNaming(t *trace.Trace, guess *Topology) *naming {
	n := &naming{processes: map[string]string{NoProcess: trace.SharedKey}, variables: map[string]string{}}
	processes := trace.NewDistinctNames(trace.SharedKey)
	variables := trace.DistinctNames{}
	cells := StableProcessSet(t, "")
	listed := map[string]bool{}
	for _, name := range slices.Concat(cells.Names, guess.Names) { // if two keys clash, the name that links already use keeps its key
		processes.Unique(name)
	}
	groups := append([][]string{guess.Names, cells.Names}, t.Keys...)
	for _, v := range guess.keyedVariables(t) {
		groups = append(groups, v.keys)
	}
	for _, names := range groups {
		for _, name := range names {
			if listed[name] {
				continue
			}
			if shown := processes.Unique(name); shown != name {
				n.processes[name] = trace.SanitizeKey(shown)
			}
			listed[name] = true
			n.Components = append(n.Components, engine.Component{Key: n.ProcessKey(name), Title: name})
		}
	}
	n.Components = append(n.Components, engine.Component{Key: trace.SharedKey, Title: guess.SharedTitle()})
	for _, v := range slices.Concat(t.States[0].Vars, guess.Trace.States[0].Vars) {
		if shown := variables.Unique(v.Name); shown != v.Name {
			n.variables[v.Name] = trace.SanitizeKey(shown)
		}
	}
	return n
}

// ProcessKey returns the key of a process, or [trace.SharedKey] for NoProcess.
func (n *naming) ProcessKey(name string) string { return keyForName(n.processes, name) }

// VariableKey returns the key that a variable has in its cells.
func (n *naming) VariableKey(name string) string { return keyForName(n.variables, name) }

func keyForName(keys map[string]string, name string) string {
	if known, ok := keys[name]; ok {
		return known
	}
	return trace.SanitizeKey(name)
}

// SharedTitle names what belongs to no process.
func (s ProcessSet) SharedTitle() string {
	if s.Has(trace.SharedKey) {
		return "global variables"
	}
	return trace.SharedKey
}

// KeySuffixFromName returns a hyphen and the first 20 ASCII letters and digits of a name in lower
// case, or "" if it has none.
func KeySuffixFromName(name string) string {
	var b strings.Builder
	for _, r := range name {
		isAlphanumeric := unicode.IsLetter(r) || unicode.IsDigit(r)
		if r < unicode.MaxASCII && isAlphanumeric && b.Len() < 20 {
			b.WriteRune(unicode.ToLower(r))
		}
	}
	if b.Len() == 0 {
		return ""
	}
	return "-" + b.String()
}
