package export

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"strconv"
)

// An eventGraph has the events of a ShiViz log, and says which happened before which. It has no vector clocks, which
// together can be a thousand times as large.
type eventGraph struct {
	events []shivizEvent
	counts map[string]int   // of the events of each host
	known  map[string][]int // by host: the events that its next event follows, its own latest first
}

// shivizEvent is a line of the log.
type shivizEvent struct {
	host   string
	step   int
	causes []int  // the events that it directly follows
	says   string // in the step's own event, only what follows the step's sentence
	isOwn  bool   // it is the event of the step itself
}

func newEventGraph() *eventGraph {
	return &eventGraph{counts: map[string]int{}, known: map[string][]int{}}
}

// add appends the next event of a host, and returns its position.
func (g *eventGraph) add(e shivizEvent) int {
	e.causes = g.known[e.host]
	g.events = append(g.events, e)
	g.counts[e.host]++
	added := len(g.events) - 1
	g.known[e.host] = []int{added}
	return added
}

// link makes the next event of a host follow the event cause.
func (g *eventGraph) link(cause int, host string) { g.known[host] = append(g.known[host], cause) }

// latest returns the position of a host's latest event. The host must have one.
func (g *eventGraph) latest(host string) int { return g.known[host][0] }

// sortedHosts returns the hosts that have events.
func (g *eventGraph) sortedHosts() []string { return slices.Sorted(maps.Keys(g.counts)) }

// measureClocks returns the bytes of all clocks, or stops the output if they exceed its limit. It can tell that early,
// since a host's clock never gets shorter. keys has each of [eventGraph.sortedHosts] as a JSON string.
func (g *eventGraph) measureClocks(out *output, keys []string) (total int) {
	eventsLeft := maps.Clone(g.counts)
	sizes := map[string]int{} // of each host's latest clock
	for e, clock := range g.clocks() {
		size := clock.jsonSize(keys)
		total += (size - sizes[e.host]) * eventsLeft[e.host]
		sizes[e.host] = size
		eventsLeft[e.host]--
		out.expect(total)
		if out.hasStopped() {
			break
		}
	}
	return total
}

// clocks yields each event with its vector clock. It keeps a clock only until the last event that follows from it.
func (g *eventGraph) clocks() iter.Seq2[shivizEvent, vectorClock] {
	return func(yield func(shivizEvent, vectorClock) bool) {
		hosts := g.sortedHosts()
		followers := make([]int, len(g.events))
		for _, e := range g.events {
			for _, cause := range e.causes {
				followers[cause]++
			}
		}
		kept := map[int]vectorClock{}
		for i, e := range g.events {
			var clock vectorClock
			for _, cause := range e.causes {
				clock = clock.merge(kept[cause])
				followers[cause]--
				if followers[cause] == 0 {
					delete(kept, cause)
				}
			}
			host, _ := slices.BinarySearch(hosts, e.host)
			clock.advance(int32(host))
			if followers[i] > 0 {
				kept[i] = clock
			}
			if !yield(e, clock) {
				return
			}
		}
	}
}

// A vectorClock has a time for each host that it knows of, sorted by host.
type vectorClock []hostTime

type hostTime struct {
	host int32 // its position among the sorted hosts
	time int32
}

// advance raises the time of a host by one.
func (c *vectorClock) advance(host int32) {
	i, isKnown := slices.BinarySearchFunc(*c, host, func(t hostTime, host int32) int { return cmp.Compare(t.host, host) })
	if !isKnown {
		*c = slices.Insert(*c, i, hostTime{host: host})
	}
	(*c)[i].time++
}

// merge returns a new clock with the later time of each host.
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

// appendJSON appends the clock as a JSON object.
func (c vectorClock) appendJSON(text []byte, keys []string) []byte {
	separator := byte('{')
	for _, t := range c {
		text = append(text, separator)
		text = append(text, keys[t.host]...)
		text = append(text, ':')
		text = strconv.AppendInt(text, int64(t.time), 10)
		separator = ','
	}
	return append(text, '}')
}

// jsonSize returns how many bytes [vectorClock.appendJSON] appends, in a fraction of its time.
func (c vectorClock) jsonSize(keys []string) int {
	size := len("}")
	for _, t := range c {
		size += len(",") + len(keys[t.host]) + len(":")
		for time := t.time; time > 0; time /= 10 {
			size++
		}
	}
	return size
}
