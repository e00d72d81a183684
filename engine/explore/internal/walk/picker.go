package walk

import (
	"math/bits"
	"math/rand/v2"

	"interleave/engine"
)

// eventPicker chooses the random events of a run.
//
// Many bugs need one component to lag far behind, which almost never happens if all events have equal
// weights. It does happen if each run draws its own weights (swarm testing), but such runs miss bugs
// that need many kinds of event. So each run first picks one of several ways to weigh the events.
type eventPicker struct {
	random  rand.PCG
	events  []int    // the events that exist in the setup
	actions []int    // for each of them, the index in events of the first with the same action
	weights []uint64 // indexed by event number
	enabled []int
}

// weightChoices are the weights that a run draws from. They make an event rare, normal or frequent.
var weightChoices = [...]uint64{1, 50, 50, 500}

// The ways to weigh the events of a run.
const (
	weighEqually = iota
	weighEvents
	weighActions
	weighBoth
	numWeighings
)

func newEventPicker(events []engine.EventInfo) eventPicker {
	p := eventPicker{weights: make([]uint64, len(events))}
	first := map[string]int{}
	for n, e := range events {
		if e.Absent != "" {
			continue
		}
		if _, seen := first[e.Action]; !seen {
			first[e.Action] = len(p.events)
		}
		p.events = append(p.events, n)
		p.actions = append(p.actions, first[e.Action])
	}
	return p
}

// beginRun seeds the picker from seed and the run's number, draws how likely each event is, and
// returns how many random events the run may have. That is maxDepth for half of the runs, and a
// random number up to it for the rest, because later faults and requests can hide a violation.
func (p *eventPicker) beginRun(seed uint64, run, maxDepth int) (depth int) {
	p.random.Seed(seed, uint64(run))
	weighing := p.randomBelow(numWeighings)
	for i, event := range p.events {
		switch first := p.actions[i]; {
		case weighing&weighActions == 0:
			p.weights[event] = 1
		case first == i:
			p.weights[event] = p.randomWeight()
		default:
			p.weights[event] = p.weights[p.events[first]]
		}
	}
	if weighing&weighEvents != 0 {
		for _, event := range p.events {
			p.weights[event] *= p.randomWeight()
		}
	}
	if p.randomBelow(2) == 0 {
		return maxDepth
	}
	return int(p.randomBelow(uint64(maxDepth) + 1))
}

func (p *eventPicker) randomWeight() uint64 {
	return weightChoices[p.randomBelow(uint64(len(weightChoices)))]
}

// pick chooses one of the events that can happen, by their weights. ok is false if there is none.
func (p *eventPicker) pick(c engine.Cursor) (event int, ok bool) {
	p.enabled = c.Enabled(p.enabled[:0])
	var sum uint64
	for _, e := range p.enabled {
		sum += p.weights[e]
	}
	lot := p.randomBelow(sum)
	for _, e := range p.enabled {
		if lot < p.weights[e] {
			return e, true
		}
		lot -= p.weights[e]
	}
	return 0, false
}

// randomBelow returns a random number less than n. It is the same on every platform and with every
// release of Go, which stored results rely on.
func (p *eventPicker) randomBelow(n uint64) uint64 {
	high, _ := bits.Mul64(p.random.Uint64(), n)
	return high
}
