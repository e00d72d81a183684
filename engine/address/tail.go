package address

import (
	"strconv"

	"interleave/engine"
)

// InTail returns the address that is n steps behind the last one of the run.
func (a Address) InTail(n int) Address {
	a.Step, a.Tail = len(a.Schedule), n
	return a.plain()
}

// readTail reads a. It counts only from the last step.
func (a *Address) readTail(value string) error {
	if value == "" {
		return nil
	}
	n, err := strconv.Atoi(value)
	if err != nil || n < 0 || n > MaxEvents {
		return malformed(a.Scenario, "a is a number of steps after the end of the run, from 0 to %d, not %s.", MaxEvents, engine.Quote(value))
	}
	if a.Step == len(a.Schedule) {
		a.Tail = n
	}
	return nil
}

func (r relative) tail() string {
	if r.Tail == 0 {
		return ""
	}
	return strconv.Itoa(r.Tail)
}
