package hdds16804

// Each constant is appended to the message of a violated property, and names the cells to highlight. A placeholder
// such as {0} stands for an argument of that message.
const (
	highlightTask           = " @ d{0}/task/{2:work}/c{1}"
	highlightLostTask       = highlightTask + " d{0}/lost"
	highlightRunning        = " @ d{0}/running"
	highlightRunningAndTerm = highlightRunning + " d{0}/term"
)
