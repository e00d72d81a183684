package skeleton

import "embed"

// Template has the files that "viz new" copies.
//
//go:embed model.go scenario.go scene.go skeleton_test.go stories
var Template embed.FS
