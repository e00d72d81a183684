package story

import (
	"slices"
	"strings"
)

// commands has the names that may follow ">", in alphabetical order.
var commands = []string{"blocked", "can", "differ", "log", "next", "preset", "run", "setup", "show", "under", "verdict"}

// IsCommand reports whether a story may use a command.
func IsCommand(name string) bool { return slices.Contains(commands, name) }

// DescribeCommands returns a clause that lists all commands.
func DescribeCommands() string { return "the commands are " + strings.Join(commands, ", ") }
