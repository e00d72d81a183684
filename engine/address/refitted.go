package address

import "strconv"

// readRefitted reads r. Unlike the keys of other notices, r is a part of the address, so that it reaches a class. Like
// them it is never an error, because another program may have added the same key to a link.
func (a *Address) readRefitted(value string) error {
	step, err := strconv.Atoi(value)
	if err == nil && 1 <= step && step <= len(a.Schedule)+1 {
		a.Refitted = step
	}
	return nil
}

func (r relativeAddress) formatRefitted() string {
	if r.Refitted == 0 {
		return ""
	}
	return strconv.Itoa(r.Refitted)
}
