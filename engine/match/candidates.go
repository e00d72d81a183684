package match

import (
	"slices"

	"interleave/engine"
)

// bestSchedules is the part of the search graph that lies on the cheapest schedules, whatever their length.
// Its slices are indexed by the number of a place.
type bestSchedules struct {
	*search
	next         [][]int32 // the places that follow a place on such a schedule
	isOnSchedule []bool
	endsSchedule []bool // whether such a schedule ends there
}

// collectBestSchedules builds that graph by following the cheapest edges back from the best ends.
func (s *search) collectBestSchedules() *bestSchedules {
	n := len(s.visits)
	c := &bestSchedules{s, make([][]int32, n), make([]bool, n), make([]bool, n)}
	before := make([][]int32, n)
	for _, e := range s.edges {
		if e.cost == s.visits[e.to].cost {
			before[e.to] = append(before[e.to], e.from)
		}
	}
	queue := slices.Compact(slices.Sorted(slices.Values(s.ends)))
	for _, n := range queue {
		c.isOnSchedule[n] = true
		c.endsSchedule[n] = true
	}
	for i := 0; i < len(queue); i++ {
		for _, from := range before[queue[i]] {
			c.next[from] = append(c.next[from], queue[i])
			if !c.isOnSchedule[from] {
				c.isOnSchedule[from] = true
				queue = append(queue, from)
			}
		}
	}
	return c
}

// hasOneSchedule reports whether there is exactly one cheapest schedule.
func (s *bestSchedules) hasOneSchedule() bool {
	n := int32(0)
	for len(s.next[n]) == 1 && !s.endsSchedule[n] {
		n = s.next[n][0]
	}
	return len(s.next[n]) == 0
}

// judgeProperties returns for each invariant whether none, some or all of the schedules violate it. path is the
// schedule that is shown.
func (s *bestSchedules) judgeProperties(path []int32) []Judged {
	machine := s.states.machine
	violated := map[int32][]bool{} // by state
	for n, on := range s.isOnSchedule {
		if state := s.visits[n].state; on && violated[state] == nil {
			verdicts := machine.Check(s.states.states[state])
			violated[state] = make([]bool, len(verdicts))
			for i, v := range verdicts {
				violated[state][i] = v.Result == engine.Violated
			}
		}
	}
	var all []Judged
	for i, v := range machine.Check(machine.Start()) {
		if v.Kind != engine.KindAlways {
			continue
		}
		violates := func(n int32) bool { return violated[s.visits[n].state][i] }
		j := Judged{Name: v.Property, Title: v.Title}
		with := s.pathThrough(violates)
		without := s.pathAvoiding(violates)
		switch {
		case with == nil:
			j.Violated = None
		case without == nil:
			j.Violated = All
		default:
			shown := s.scheduleOfPath(path)
			j.Violated = Some
			if slices.ContainsFunc(path, violates) {
				j.Other = s.scheduleOfPath(without)
				j.Tell = findDistinguishingLine(machine, j.Name, shown, j.Other)
			} else {
				j.Other = s.scheduleOfPath(with)
				j.Tell = findDistinguishingLine(machine, j.Name, j.Other, shown)
			}
		}
		all = append(all, j)
	}
	return all
}

// pathAvoiding returns a shortest path to an end through no place for which violates is true, or nil
// if there is none.
func (s *bestSchedules) pathAvoiding(violates func(int32) bool) []int32 {
	if violates(0) {
		return nil
	}
	return s.shortestPath(0, func(n int32) bool { return !violates(n) }, s.isEnd)
}

// pathThrough returns a short path to an end through a place for which violates is true, or nil if
// there is none.
func (s *bestSchedules) pathThrough(violates func(int32) bool) []int32 {
	all := func(int32) bool { return true }
	first := s.shortestPath(0, all, violates)
	if first == nil {
		return nil
	}
	rest := s.shortestPath(first[len(first)-1], all, s.isEnd)
	return append(first, rest[1:]...)
}

// endStates returns the states in which the schedules end, those of the shortest first.
func (s *bestSchedules) endStates() []scheduleEnd {
	var all []scheduleEnd
	seen := map[int32]bool{}
	s.visitBreadthFirst(0, func(int32) bool { return true }, func(n int32, path func() []int32) bool {
		if state := s.visits[n].state; s.isEnd(n) && !seen[state] {
			seen[state] = true
			all = append(all, s.endOfPath(path()))
		}
		return true
	})
	return all
}

func (s *bestSchedules) isEnd(n int32) bool { return s.endsSchedule[n] }

// shortestPath returns a shortest path from a place to a wanted one, through places that may be
// passed. It returns nil if there is none.
func (s *bestSchedules) shortestPath(from int32, may, wanted func(int32) bool) []int32 {
	var found []int32
	s.visitBreadthFirst(from, may, func(n int32, path func() []int32) bool {
		if wanted(n) {
			found = path()
		}
		return found == nil
	})
	return found
}

// visitBreadthFirst calls goOn for each place that can be reached from a given one, the nearest first, until
// goOn returns false. It enters only places for which may is true. path returns the path to the place n.
func (s *bestSchedules) visitBreadthFirst(from int32, may func(int32) bool, goOn func(n int32, path func() []int32) bool) {
	parent := map[int32]int32{from: -1}
	queue := []int32{from}
	for i := 0; i < len(queue); i++ {
		if !goOn(queue[i], func() []int32 {
			var path []int32
			for n := queue[i]; n >= 0; n = parent[n] {
				path = append(path, n)
			}
			slices.Reverse(path)
			return path
		}) {
			return
		}
		for _, to := range s.next[queue[i]] {
			if _, seen := parent[to]; !seen && may(to) {
				parent[to] = queue[i]
				queue = append(queue, to)
			}
		}
	}
}
