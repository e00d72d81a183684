//go:build !windows

package cli

import "os"

// enableEscapes reports whether a terminal interprets escape sequences. Outside Windows all do.
func enableEscapes(*os.File) bool { return true }
