package hdds16092

// process says what became of an OM.
func process(state string) string {
	switch state {
	case "UP":
		return "running"
	case "TERMINATED":
		return "terminated"
	}
	return "stopped"
}
