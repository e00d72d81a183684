package recorded

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"interleave/engine"
)

// noProcess stands where a step or a variable belongs to no process. It is not [shared], because
// a process may have that name.
const noProcess = "\x00"

// naming gives each process and each variable of a file a key of its own, the same in all setups.
type naming struct {
	components           []engine.Component // everything that is a process in some setup, the likeliest first
	processes, variables map[string]string  // keys by name, where they are not what [sanitizeKey] returns
}

func newNaming(t *stateTrace, guess *processLayout) *naming {
	n := &naming{processes: map[string]string{noProcess: shared}, variables: map[string]string{}}
	processes := newDistinctNames(shared)
	variables := distinctNames{}
	cells := stableProcessSet(t, "")
	listed := map[string]bool{}
	for _, name := range slices.Concat(cells.names, guess.names) { // if two keys clash, the name that links already use keeps its key
		processes.uniqueName(name)
	}
	groups := append([][]string{guess.names, cells.names}, t.keys...)
	for _, v := range guess.keyedVariables(t) {
		groups = append(groups, v.keys)
	}
	for _, names := range groups {
		for _, name := range names {
			if listed[name] {
				continue
			}
			if shown := processes.uniqueName(name); shown != name {
				n.processes[name] = sanitizeKey(shown)
			}
			listed[name] = true
			n.components = append(n.components, engine.Component{Key: n.processKey(name), Title: name})
		}
	}
	n.components = append(n.components, engine.Component{Key: shared, Title: guess.sharedTitle()})
	for _, v := range slices.Concat(t.States[0].Vars, guess.trace.States[0].Vars) {
		if shown := variables.uniqueName(v.Name); shown != v.Name {
			n.variables[v.Name] = sanitizeKey(shown)
		}
	}
	return n
}

// processKey returns the key of a process, or [shared] for noProcess.
func (n *naming) processKey(name string) string { return keyForName(n.processes, name) }

func (n *naming) variableKey(name string) string { return keyForName(n.variables, name) }

func keyForName(keys map[string]string, name string) string {
	if known, ok := keys[name]; ok {
		return known
	}
	return sanitizeKey(name)
}

// sharedTitle names what belongs to no process.
func (l processSet) sharedTitle() string {
	if l.has(shared) {
		return "global variables"
	}
	return shared
}

// sanitizeKey replaces slashes and white space in a name by hyphens. Different names may give the
// same key.
func sanitizeKey(name string) string {
	return strings.Map(func(r rune) rune {
		if r == '/' || unicode.IsSpace(r) {
			return '-'
		}
		return r
	}, name)
}

// distinctNames numbers names that would share the key of a cell, such as "a b" and "a-b".
type distinctNames struct {
	shown map[string]string
	uses  map[string]int // by key
}

// newDistinctNames returns names that avoid a key which is already taken.
func newDistinctNames(taken string) distinctNames {
	return distinctNames{uses: map[string]int{taken: 1}}
}

// uniqueName returns name, with a number if another name has its key. A name always gets the same result.
func (d *distinctNames) uniqueName(name string) string {
	if d.shown == nil {
		d.shown = map[string]string{}
	}
	if d.uses == nil {
		d.uses = map[string]int{}
	}
	shown, known := d.shown[name]
	if known {
		return shown
	}
	for shown = name; d.uses[sanitizeKey(shown)] > 0; {
		d.uses[sanitizeKey(name)]++
		shown = fmt.Sprintf("%s (%d)", name, d.uses[sanitizeKey(name)])
	}
	d.shown[name] = shown
	d.uses[sanitizeKey(shown)] = 1
	return shown
}
