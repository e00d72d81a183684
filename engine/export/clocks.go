package export

import (
	"slices"
	"strconv"
	"strings"
)

// A vectorClock has a time for each host that it knows of, sorted by host. It is never modified, so steps and
// messages can share it.
type vectorClock []hostTime

type hostTime struct {
	host string
	time int
}

// advance returns the clock with the time of a host raised by one.
func (c vectorClock) advance(host string) vectorClock {
	i, isKnown := slices.BinarySearchFunc(c, host, func(t hostTime, host string) int { return strings.Compare(t.host, host) })
	if !isKnown {
		return slices.Concat(c[:i], vectorClock{{host, 1}}, c[i:])
	}
	next := slices.Clone(c)
	next[i].time++
	return next
}

// merge returns the clock with the later time of each host.
func (c vectorClock) merge(other vectorClock) vectorClock {
	merged := make(vectorClock, 0, max(len(c), len(other)))
	for len(c) > 0 && len(other) > 0 {
		switch {
		case c[0].host < other[0].host:
			merged = append(merged, c[0])
			c = c[1:]
		case c[0].host > other[0].host:
			merged = append(merged, other[0])
			other = other[1:]
		default:
			merged = append(merged, hostTime{c[0].host, max(c[0].time, other[0].time)})
			c, other = c[1:], other[1:]
		}
	}
	return append(append(merged, c...), other...)
}

// String returns the clock as a JSON object.
func (c vectorClock) String() string {
	var e jsonText
	separator := "{"
	for _, t := range c {
		e.WriteString(separator)
		e.writeText(t.host)
		e.WriteByte(':')
		e.WriteString(strconv.Itoa(t.time))
		separator = ","
	}
	return e.String() + "}"
}
