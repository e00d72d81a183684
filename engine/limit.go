package engine

import "strings"

// PresetRole says whether a preset shows a known limit of the patch.
type PresetRole int

// The roles of a preset.
const (
	RoleByName  PresetRole = iota // a limit if it is named "limit" or "limit-…"
	RoleLimit                     // a limit, whatever its name
	RoleExample                   // no limit, whatever its name
)

// IsLimit reports whether the preset is meant to show harm that remains with the patch, or that
// the patch adds.
func (p Preset) IsLimit() bool {
	if p.Role == RoleByName {
		return p.Name == "limit" || strings.HasPrefix(p.Name, "limit-")
	}
	return p.Role == RoleLimit
}

// Safeguard is a rule that tells the patch from another fix, which keeps the report's rule and
// breaks this one.
type Safeguard struct {
	Rule string
	// Setup is the declared setup that has the patch, and the settings with which the other fix
	// fails. If it is empty, that is "patched".
	Setup string
}
