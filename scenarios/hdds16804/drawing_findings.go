package hdds16804

// The cells that a broken rule highlights. Each constant ends the text of a finding, and uses its
// numbers.
const (
	highlightTask           = " @ d{0}/task/{2:work}/c{1}"
	highlightLostTask       = highlightTask + " d{0}/lost"
	highlightRunning        = " @ d{0}/running"
	highlightRunningAndTerm = highlightRunning + " d{0}/term"
)
