package fix

import (
	"interleave/engine"
	"interleave/engine/internal/checktable"
	"interleave/engine/internal/rollout"
)

// These names exist for the server's Check page. Models need none.
type (
	// Table judges each set of patched nodes, and each other version.
	Table = checktable.Table
	// TableRow is one choice of versions.
	TableRow = rollout.Row
	// TableUpgrade has the rows from no node to all nodes with one fix.
	TableUpgrade = rollout.Upgrade
	// TableFinding is a property that a search of a row has found violated.
	TableFinding = checktable.Finding
)

// NewTable returns the table of a report.
func NewTable(s *engine.Scenario) *Table { return checktable.New(s) }
