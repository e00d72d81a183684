package match

import (
	"container/heap"
	"context"
	"math"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// positions holds for each track the number of lines that are explained or set aside.
type positions [mostLogs]uint8

// place is a node of the search: a state of the model, how far each log is read, and which values
// have been mapped.
type place struct {
	state, values int32
	at            positions
}

// visit holds the best known path to a place.
type visit struct {
	place
	cost, events int32
	parent       int32 // -1: the first place
	done         bool
}

// edge says that an event leads from one place to another. cost is the cost of the whole path up to and including
// that event.
type edge struct{ from, to, cost int32 }

// never is more than any cost.
const never = math.MaxInt32

// search aligns the log lines with the runs of one setup. It is a beam search. Places that have read the same
// number of lines form a layer, and only the cheapest places of each layer are expanded. So the search always
// reaches the end of the logs.
//
// Outside the beam it follows only known runs, such as the presets. They know long sequences of events that log
// nothing.
type search struct {
	*Lines
	setup           engine.Setup
	states          *stateTable
	maps            *valueMaps
	missingLineCost int32 // the cost of a missing line; if it is 0, the search ends at the first run that explains all lines
	ceiling         int32 // paths that cost more are not followed

	visits   []visit
	ids      map[place]int32
	layers   []placeQueue
	edges    []edge
	expanded int

	cost               int32   // of the best run
	ends               []int32 // the places at which such runs end
	cheapestUnexpanded int32   // the least cost of a place that was not expanded
	bound              Limit   // the limit that kept that place from being expanded
}

func (l *Lines) newSearch(setup engine.Setup, ceiling int32) *search {
	s := &search{
		Lines:              l,
		setup:              setup,
		states:             newStateTable(l, setup.Machine()),
		maps:               newValueMaps(l.forms),
		missingLineCost:    missingCost,
		ceiling:            ceiling,
		ids:                map[place]int32{},
		cost:               never,
		cheapestUnexpanded: never,
	}
	lines := 0
	for _, t := range l.tracks {
		lines += len(t.lines)
	}
	s.layers = make([]placeQueue, lines) // nothing follows the last line
	return s
}

const (
	expansionsPerTurn = 256 // places that a search expands between two calls of Yield
	maxGuidedPerLayer = 400 // places of a layer that are expanded beyond the beam
)

// runBeamSearch searches layer by layer. It expands about effort places in total, and beyond that only places
// that lie on a known run.
func (s *search) runBeamSearch(ctx context.Context, effort int, limits Limits) {
	s.recordEndIfCheapest(s.recordPathToPlace(place{}, -1, 0, 0))
	for n := range s.layers {
		width := (effort - s.expanded) / (len(s.layers) - n)
		guided := maxGuidedPerLayer
		for q := &s.layers[n]; q.Len() > 0; {
			next := heap.Pop(q).(queuedPlace)
			v := &s.visits[next.place]
			if v.done || v.cost > s.ceiling {
				continue
			}
			if s.mustStop(ctx, limits) {
				return
			}
			v.done = true
			if width > 0 {
				width--
				s.expanded++
				s.expandPlace(next.place, s.states.stepsFrom(v.state))
				continue
			}
			s.cheapestUnexpanded = min(s.cheapestUnexpanded, v.cost)
			s.bound = PlaceLimit
			if steps := s.states.guided[v.state]; steps != nil && guided > 0 {
				guided--
				s.expandPlace(next.place, steps)
			}
		}
		s.layers[n] = nil
	}
}

// mustStop reports whether the search must end now, and notes why.
func (s *search) mustStop(ctx context.Context, limits Limits) bool {
	switch {
	case s.missingLineCost == 0 && s.cost == 0:
		return true
	case len(s.visits) > limits.Places:
		s.bound = PlaceLimit
	case len(s.states.states) > limits.States:
		s.bound = StateLimit
	case s.expanded%expansionsPerTurn == 0 && s.yieldAndCheckStop(ctx):
		s.bound = TimeLimit
	default:
		return false
	}
	s.cheapestUnexpanded = 0
	return true
}

// yieldAndCheckStop calls s.Yield if it is set, and reports whether ctx has ended.
func (s *search) yieldAndCheckStop(ctx context.Context) bool {
	if s.Yield != nil {
		s.Yield()
	}
	return yield.Stopped(ctx)
}

// isComplete reports whether all best runs were found.
func (s *search) isComplete() bool { return s.cheapestUnexpanded > s.cost }

// expandPlace takes each of the steps from place n, and records the places that they reach.
func (s *search) expandPlace(n int32, steps []step) {
	from := s.visits[n]
	for _, one := range steps {
		s.matchEventLines(partialMatch{from.place, from.cost, nil}, one, func(m partialMatch) {
			to := s.recordPathToPlace(m.place, n, m.cost, from.events+1)
			if s.visits[to].cost < m.cost {
				return
			}
			s.edges = append(s.edges, edge{n, to, m.cost})
			if m.at != from.at {
				s.recordEndIfCheapest(to)
			}
		})
	}
}

// isAsGoodAs reports whether the known path to v costs less than another, or the same with no more events.
func (v *visit) isAsGoodAs(cost, events int32) bool {
	if v.cost != cost {
		return v.cost < cost
	}
	return v.events <= events
}

// recordPathToPlace records a path to a place unless a better one is known, and returns the number
// of the place.
func (s *search) recordPathToPlace(to place, parent, cost, events int32) int32 {
	id, known := s.ids[to]
	if !known {
		id = int32(len(s.visits))
		s.ids[to] = id
		s.visits = append(s.visits, visit{place: to, cost: cost, events: events, parent: parent})
	} else if v := &s.visits[id]; v.done || v.isAsGoodAs(cost, events) {
		return id
	} else {
		v.cost = cost
		v.events = events
		v.parent = parent
	}
	layer := 0
	for _, at := range to.at {
		layer += int(at)
	}
	if layer < len(s.layers) {
		heap.Push(&s.layers[layer], queuedPlace{cost, events, id})
	}
	return id
}

// recordEndIfCheapest records the run that ends at place n, with all later lines unexplained,
// unless another run costs less.
func (s *search) recordEndIfCheapest(n int32) {
	cost := s.visits[n].cost
	for i := range s.tracks {
		cost += s.tracks[i].remainingCost[s.visits[n].at[i]]
	}
	if cost < s.cost {
		s.cost = cost
		s.ceiling = min(s.ceiling, cost)
		s.ends = nil
	}
	if cost == s.cost {
		s.ends = append(s.ends, n)
	}
}

// placeQueue orders the places of a layer by cost, and then by the length of their path.
type placeQueue []queuedPlace

type queuedPlace struct{ cost, events, place int32 }

func (q placeQueue) Len() int      { return len(q) }
func (q placeQueue) Swap(i, j int) { q[i], q[j] = q[j], q[i] }
func (q placeQueue) Less(i, j int) bool {
	a, b := q[i], q[j]
	if a.cost != b.cost {
		return a.cost < b.cost
	}
	if a.events != b.events {
		return a.events < b.events
	}
	return a.place < b.place
}
func (q *placeQueue) Push(x any) { *q = append(*q, x.(queuedPlace)) }
func (q *placeQueue) Pop() any {
	last := len(*q) - 1
	x := (*q)[last]
	*q = (*q)[:last]
	return x
}
