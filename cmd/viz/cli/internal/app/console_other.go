//go:build !windows

package app

import "os"

// enableEscapes reports whether a terminal interprets escape sequences. Outside Windows all do.
func enableEscapes(*os.File) bool { return true }
