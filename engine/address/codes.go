package address

import "interleave/engine"

// eventCodes is the value of e for a list of events.
type eventCodes struct {
	scenario *engine.Scenario
	events   engine.Schedule
	text     string
}

// WithCachedCodes returns the same address with its events already formatted. It is for a caller that prints a link to
// each step of a long run. Addresses that are derived from it use that text if they have the same events.
func (a Address) WithCachedCodes() Address {
	_, events := a.baseSetupAndEvents()
	a.codes = &eventCodes{a.Scenario, events, a.Scenario.Codes(events)}
	return a
}

// formatEvents returns the value of e.
func (r relativeAddress) formatEvents() string {
	if c := r.codes; c != nil && c.scenario == r.Scenario && isSameSchedule(c.events, r.events) {
		return c.text
	}
	return r.Scenario.Codes(r.events)
}
