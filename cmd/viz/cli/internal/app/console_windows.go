package app

import (
	"os"

	"golang.org/x/sys/windows"
)

// enableEscapes makes a terminal interpret escape sequences, and reports whether it does. The classic
// console of Windows prints them as text unless a program asks.
func enableEscapes(terminal *os.File) bool {
	const needed = windows.ENABLE_PROCESSED_OUTPUT | windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING
	var mode uint32
	console := windows.Handle(terminal.Fd())
	return windows.GetConsoleMode(console, &mode) == nil && windows.SetConsoleMode(console, mode|needed) == nil
}
