package skeleton

import "embed"

// Template has the files that "viz new" copies.
//
//go:embed state.go actions.go invariants.go drawing.go wording.go presets.go scenario.go skeleton_test.go stories
var Template embed.FS
