package explore

import (
	"context"
	"slices"

	"interleave/engine"
)

// HarmQuery asks whether any order of events from a state does harm. Harm is a state that breaks one of
// the always-rules, or a rest or a loop of fair events that misses one of the eventually-rules.
type HarmQuery struct {
	From  engine.State
	Rules []int // positions in [engine.Machine.Check]; From must break none of them
	// IsExcused reports whether a state may miss an eventually-rule without harm.
	IsExcused func(engine.State) bool
	MaxStates int
	// Runs is the number of random runs that follow a search which has decided nothing.
	Runs int
	// Guides are schedules that do harm from some other state. Their ends are tried before the random
	// runs.
	Guides []engine.Schedule
}

// HarmResult is the answer to a [HarmQuery]. It depends on the machine and the query alone.
type HarmResult struct {
	// Way leads to harm, and is nil if none was found. If the rule is an eventually-rule, the harm may
	// lie in the tail of the way.
	Way        engine.Schedule
	Rule       int   // that Way breaks
	IsShortest bool  // the search has shown that no way is shorter
	IsSafe     bool  // no order does harm
	SafeAfter  []int // the events after which no order does harm, as far as the search has seen
	Runs       int   // random runs that were made
}

// FindHarm answers a query on one thread. The only error is that of ctx. It panics with an
// [engine.Failure] if the model does.
func FindHarm(ctx context.Context, m engine.Machine, q HarmQuery) (HarmResult, error) {
	// Where harm is near after every event, a larger search would add nothing.
	r, isSettled := searchHarm(ctx, m, q, q.MaxStates/8)
	if !isSettled {
		r, _ = searchHarm(ctx, m, q, q.MaxStates)
	}
	if r.Way == nil && !r.IsSafe && (q.Runs > 0 || q.Guides != nil) {
		newHarmWalker(m, q).find(ctx, &r)
	}
	return r, ctx.Err()
}

// harmSearch looks for harm among the states of a finished search.
type harmSearch struct {
	*search
	query    HarmQuery
	back     reversed
	harmful  []bool // by state: some order from it does harm
	way      []int
	rule     int
	mayMatch int // no way that the search has passed over is shorter than this
}

// searchHarm searches up to a number of states. isSettled is true if more states would change nothing.
func searchHarm(ctx context.Context, m engine.Machine, q HarmQuery, maxStates int) (r HarmResult, isSettled bool) {
	o := Options{From: q.From, MaxStates: maxStates, Threads: 1, Distances: true} // for the edges
	s := newSearch(m, o)
	defer func() {
		if f := engine.Failed(recover()); f != nil {
			panic(s.failed(f, m, o).Failure)
		}
		s.space.Free()
	}()
	found := s.states(ctx)
	back, ok := s.backwards(ctx)
	if !ok || ctx.Err() != nil || s.space.Expanded() == 0 {
		return r, false
	}
	h := &harmSearch{search: s, query: q, back: back, harmful: make([]bool, found.States+1), mayMatch: found.States + 1}
	for _, rule := range q.Rules {
		if s.properties[rule].Kind == engine.KindAlways {
			h.addBroken(rule)
			continue
		}
		if h.addStuck(ctx, rule); !found.Complete {
			h.mayMatch = min(h.mayMatch, found.Within) // it is not known which of the last states rest
		}
	}
	if h.way != nil {
		r.Way, r.Rule, r.IsShortest = s.schedule(h.way), h.rule, len(h.way) <= h.mayMatch
	}
	r.IsSafe, r.SafeAfter = found.Complete && h.way == nil, h.safeEvents()
	isHarmless := func(n uint32) bool { return !h.harmful[n] }
	return r, found.Complete || r.IsShortest && !slices.ContainsFunc(s.space.Targets(0), isHarmless)
}

// offer keeps a way if it is the shortest so far.
func (h *harmSearch) offer(way []int, rule int) {
	if h.way == nil || len(way) < len(h.way) {
		h.way, h.rule = way, rule
	}
}

// addBroken notes the states that break an always-rule.
func (h *harmSearch) addBroken(rule int) {
	count := h.total.Properties[rule]
	if count.States == 0 {
		return
	}
	var broken []uint32
	for n := count.First; n < h.space.Len() && len(broken) < count.States; n++ {
		if h.space.Fails(n, rule) {
			broken = append(broken, uint32(n))
		}
	}
	h.offer((&unmet{space: h.space, again: true}).way(count.First), rule)
	h.markAncestors(h.harmful, broken, nil)
}

// addStuck notes the states in which the system can stay without meeting an eventually-rule.
func (h *harmSearch) addStuck(ctx context.Context, rule int) {
	u := newUnmet(h.search, rule)
	if _, ok := u.reach(ctx); !ok {
		return
	}
	isBlamed := func(at uint32) bool { return !h.query.IsExcused(h.space.State(int(u.order[at]))) }
	var stuck []uint32
	for at, n := range u.order {
		if u.known(int(n)) && h.space.Idle(int(n)) && isBlamed(uint32(at)) {
			if stuck = append(stuck, n); len(stuck) == 1 {
				h.offer(u.way(int(n)), rule)
			}
		}
	}
	alone, before := *u, nowhere
	alone.space = newFairSpace(h.space, h.machine)
	var nearest *component
	alone.rounds(ctx, &before, func(c component, members []uint32) {
		if first := slices.Min(members); c.fair(members) && isBlamed(first) {
			c.entry = u.order[first]
			if stuck = append(stuck, c.entry); nearest == nil || first < u.position[nearest.entry] {
				nearest = &c
			}
		}
	})
	if nearest != nil {
		way := u.way(int(nearest.entry))
		h.mayMatch = min(h.mayMatch, len(way)+1)
		h.offer(append(way, nearest.loop()...), rule)
	}
	if u.again {
		h.markAncestors(h.harmful, stuck, nil)
	} else { // an order that has met the rule on its way is in no danger from it
		h.markAncestors(h.harmful, stuck, func(n uint32) bool { return u.position[n] < outside })
	}
}

// markAncestors marks some states, and those from which one of them can be reached. If isAllowed is not
// nil, only paths through the states that it allows count.
func (h *harmSearch) markAncestors(marks []bool, queue []uint32, isAllowed func(n uint32) bool) {
	seen := make([]bool, len(marks))
	for _, n := range queue {
		seen[n] = true
	}
	for i := 0; i < len(queue); i++ {
		marks[queue[i]] = true
		for _, from := range h.back.of(queue[i]) {
			if !seen[from] && (isAllowed == nil || isAllowed(from)) {
				seen[from], queue = true, append(queue, from)
			}
		}
	}
}

// safeEvents returns the first events after which neither harm nor an unexpanded state can be reached.
func (h *harmSearch) safeEvents() (events []int) {
	var frontier []uint32
	for n := h.space.Expanded(); n < h.space.Len(); n++ {
		frontier = append(frontier, uint32(n))
	}
	mayHarm := slices.Clone(h.harmful)
	h.markAncestors(mayHarm, frontier, nil)
	for i, event := range h.space.Enabled(0, nil) {
		if !mayHarm[h.space.Targets(0)[i]] {
			events = append(events, event)
		}
	}
	return events
}

// fairSpace is a space with only the edges of fair events. A fault and its undoing are no loop in it.
type fairSpace struct {
	engine.Space
	events  []engine.EventInfo
	enabled []int
}

func newFairSpace(s engine.Space, m engine.Machine) *fairSpace {
	return &fairSpace{Space: s, events: m.Events()}
}

func (s *fairSpace) Enabled(n int, events []int) []int {
	s.enabled = s.Space.Enabled(n, s.enabled[:0])
	for _, e := range s.enabled {
		if s.events[e].Fair {
			events = append(events, e)
		}
	}
	return events
}

func (s *fairSpace) Targets(n int) (targets []uint32) {
	s.enabled = s.Space.Enabled(n, s.enabled[:0])
	for i, to := range s.Space.Targets(n) {
		if s.events[s.enabled[i]].Fair {
			targets = append(targets, to)
		}
	}
	return targets
}
