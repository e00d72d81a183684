package helpview

// Manual is what the help page says of the command line. The program makes it from its own
// commands.
type Manual struct {
	Commands []Command
	JSON     []Answered // what commands print with --json
}

// Command is a command of the program.
type Command struct {
	Use, Says string
	Flags     []Flag
}

// Flag is a flag of a command, or a key of JSON.
type Flag struct{ Name, Says string }

// Answered is what a command prints with --json.
type Answered struct {
	Command string
	Keys    []Flag // by their place: "steps[].changes[].key"
}
