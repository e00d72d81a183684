package trace

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// SharedKey is the key of the panel for all that belongs to no process.
const SharedKey = "shared"

// Limits on processes for which there is little evidence.
const (
	MaxGuessedProcesses = 64 // keys of a single map
	MaxSilentProcesses  = 8  // that have no variables, and only occur in messages
)

// ContainsFold reports whether names has the name of a field, ignoring case.
func ContainsFold(names []string, field string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(name, field) })
}

// LastPathElement returns what follows the last dot of a path: "role" for "event.role".
func LastPathElement(path string) string { return path[strings.LastIndexByte(path, '.')+1:] }

// IsNumber reports whether a name has only digits and minus signs.
func IsNumber(name string) bool { return name != "" && strings.Trim(name, "-0123456789") == "" }

// IsPlaceholderName reports whether a name stands for no process in particular.
func IsPlaceholderName(name string) bool {
	return slices.Contains([]string{"", "nil", "null", "none", "all", "any", "*", "broadcast", SharedKey}, strings.ToLower(name))
}

// SanitizeKey replaces slashes and white space in a name by hyphens. Different names may give the
// same key.
func SanitizeKey(name string) string {
	return strings.Map(func(r rune) rune {
		if r == '/' || unicode.IsSpace(r) {
			return '-'
		}
		return r
	}, name)
}

// DistinctNames numbers names that would share the key of a cell, such as "a b" and "a-b".
type DistinctNames struct {
	shown map[string]string
	uses  map[string]int // by key
}

// NewDistinctNames returns names that avoid a key which is already taken.
func NewDistinctNames(taken string) DistinctNames {
	return DistinctNames{uses: map[string]int{taken: 1}}
}

// Unique returns name, with a number if another name has its key. A name always gets the same result.
func (d *DistinctNames) Unique(name string) string {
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
	for shown = name; d.uses[SanitizeKey(shown)] > 0; {
		d.uses[SanitizeKey(name)]++
		shown = fmt.Sprintf("%s (%d)", name, d.uses[SanitizeKey(name)])
	}
	d.shown[name] = shown
	d.uses[SanitizeKey(shown)] = 1
	return shown
}
