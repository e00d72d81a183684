package engine

import "slices"

// SetupRole is the name of a declared setup that has a meaning in every scenario.
type SetupRole string

// The roles of a setup.
const (
	SetupShipped SetupRole = "shipped" // the code that has the bug
	SetupPatched SetupRole = "patched" // the code with the proposed patch
)

// ReportPresetName is the name of the preset that has the report's own run.
const ReportPresetName = "report"

// Shipped returns the setup of the code that has the bug, if the scenario declares it.
func (s *Scenario) Shipped() (Setup, bool) { return s.Named(string(SetupShipped)) }

// Patched returns the setup of the code with the patch, if the scenario declares it.
func (s *Scenario) Patched() (Setup, bool) { return s.Named(string(SetupPatched)) }

// ReportPreset returns the preset that has the report's own run, if the scenario declares it.
func (s *Scenario) ReportPreset() (Preset, bool) {
	if i := slices.IndexFunc(s.Presets, Preset.IsReport); i >= 0 {
		return s.Presets[i], true
	}
	return Preset{}, false
}

// IsReport reports whether the preset has the report's own run.
func (p Preset) IsReport() bool { return p.Name == ReportPresetName }

// HasRole reports whether the setup is the declared one with a role.
func (u Setup) HasRole(role SetupRole) bool {
	named, ok := u.scenario.Named(string(role))
	return ok && named == u
}
