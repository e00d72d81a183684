package export

import (
	_ "embed"

	"interleave/static"
)

//go:embed shell.js
var shellScript string

// readModule returns a script that the script of a saved page may import.
func readModule(name string) string {
	if name == "shell.js" {
		return shellScript
	}
	return static.Content(name)
}
