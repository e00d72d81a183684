package address

import (
	"strconv"

	"interleave/engine/quote"
)

// InTail returns the address of step n of the tail, which follows the last step of the run.
func (a Address) InTail(n int) Address {
	a.Step = len(a.Schedule)
	a.Tail = n
	return a.withoutStaleParts()
}

// readTail reads a, the number of steps after the end of the run. It counts only at the last step.
func (a *Address) readTail(value string) error {
	if value == "" {
		return nil
	}
	n, err := strconv.Atoi(value)
	if err != nil || n < 0 || n > MaxEvents {
		const format = "a is a number of steps after the end of the run, from 0 to %d, not %s."
		return malformedLinkError(a.Scenario, format, MaxEvents, quote.Input(value))
	}
	if a.Step == len(a.Schedule) {
		a.Tail = n
	}
	return nil
}

func (r relativeAddress) formatTail() string {
	if r.Tail == 0 {
		return ""
	}
	return strconv.Itoa(r.Tail)
}
