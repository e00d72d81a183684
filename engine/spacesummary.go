package engine

import (
	"encoding/binary"
	"reflect"
	"slices"

	"interleave/engine/statespace"
)

// Spread says how many different values a field of the state has in a search.
type Spread struct {
	Field  string // its path, with [] for any element of an array: "brokers[].requests"
	Values int    // counted in a sample of the states, so there may be more
	Wraps  bool   // the field is an int8 that takes nearly all values, as after an overflow
}

// Widest returns the field with the most values in a sample of a space's states. If a search
// explodes, that is usually a counter without a bound. Workers of the space may be running.
func Widest(space statespace.Space) Spread {
	if s, ok := space.(interface{ mostVariedField() Spread }); ok {
		return s.mostVariedField()
	}
	return Spread{}
}

func (s *space[S]) mostVariedField() (widest Spread) {
	const maxSample, nearlyAll = 2048, 240
	states := s.snapshot()
	size := min(states.Len(), maxSample)
	values := map[uint64]bool{}
	for _, l := range appendLeafFields(reflect.TypeFor[S](), "", 0, nil, nil) {
		clear(values)
		var last uint64
		for i := range size {
			var word [8]byte // only the first word of a string or an interface, which is good enough
			copy(word[:], stateBytes(states.At(int(int64(i) * int64(states.Len()) / int64(size))))[l.from:l.to])
			if v := binary.LittleEndian.Uint64(word[:]); i == 0 || v != last {
				values[v] = true
				last = v
			}
		}
		if n := len(values); n > widest.Values {
			widest = Spread{Field: l.path, Values: n, Wraps: l.kind == reflect.Int8 && n >= nearlyAll}
		}
	}
	return widest
}

// UnusedActions returns the actions of a setup that have not happened in any expanded state of a
// space. No worker of the space may be running.
func UnusedActions(space statespace.Space) []string {
	if s, ok := space.(interface{ unusedActions() []string }); ok {
		return s.unusedActions()
	}
	return nil
}

func (s *space[S]) unusedActions() (unused []string) {
	used := map[string]bool{}
	for _, o := range s.observations {
		if o.isFirst {
			used[s.machine.events[s.steps[o.step].event].Action] = true
		}
	}
	for _, e := range s.machine.events {
		if e.Absent == "" && !used[e.Action] && !slices.Contains(unused, e.Action) {
			unused = append(unused, e.Action)
		}
	}
	return unused
}
