package match

import (
	"slices"

	"interleave/engine"
)

// candidates are the places and events on the best schedules, whatever their length.
type candidates struct {
	*search
	next [][]int32 // of a place, those that follow on such a schedule
	on   []bool
	last []bool // whether such a schedule ends there
}

// candidates follows the edges back from the ends.
func (s *search) candidates() *candidates {
	n := len(s.all)
	c := &candidates{s, make([][]int32, n), make([]bool, n), make([]bool, n)}
	before := make([][]int32, n)
	for _, e := range s.edges {
		if e.cost == s.all[e.to].cost {
			before[e.to] = append(before[e.to], e.from)
		}
	}
	queue := slices.Compact(slices.Sorted(slices.Values(s.ends)))
	for _, n := range queue {
		c.on[n], c.last[n] = true, true
	}
	for i := 0; i < len(queue); i++ {
		for _, from := range before[queue[i]] {
			c.next[from] = append(c.next[from], queue[i])
			if !c.on[from] {
				c.on[from] = true
				queue = append(queue, from)
			}
		}
	}
	return c
}

// only reports whether there is one schedule.
func (c *candidates) only() bool {
	n := int32(0)
	for len(c.next[n]) == 1 && !c.last[n] {
		n = c.next[n][0]
	}
	return len(c.next[n]) == 0
}

// judge says of each always-property whether the schedules break it. way is the
// first of them.
func (c *candidates) judge(way []int32) []Judged {
	machine := c.states.machine
	broken := map[int32][]bool{} // by state
	for n, on := range c.on {
		if state := c.all[n].state; on && broken[state] == nil {
			verdicts := machine.Check(c.states.all[state])
			broken[state] = make([]bool, len(verdicts))
			for i, v := range verdicts {
				broken[state][i] = v.Outcome == engine.Broken
			}
		}
	}
	var all []Judged
	for i, v := range machine.Check(machine.Start()) {
		if v.Kind != engine.KindAlways {
			continue
		}
		breaks := func(n int32) bool { return broken[c.all[n].state][i] }
		j := Judged{Name: v.Property, Title: v.Title, Broken: None}
		with, without := c.through(breaks), c.around(breaks)
		switch {
		case with == nil:
		case without == nil:
			j.Broken = All
		default:
			shown := c.events(way)
			if j.Broken = Some; slices.ContainsFunc(way, breaks) {
				j.Other = c.events(without)
				j.Tell = tells(machine, j.Name, shown, j.Other)
			} else {
				j.Other = c.events(with)
				j.Tell = tells(machine, j.Name, j.Other, shown)
			}
		}
		all = append(all, j)
	}
	return all
}

// around is a shortest way to an end on which no place breaks something; nil:
// there is none.
func (c *candidates) around(breaks func(int32) bool) []int32 {
	if breaks(0) {
		return nil
	}
	return c.shortest(0, func(n int32) bool { return !breaks(n) }, c.ended)
}

// through is a short way to an end on which a place breaks something.
func (c *candidates) through(breaks func(int32) bool) []int32 {
	all := func(int32) bool { return true }
	first := c.shortest(0, all, breaks)
	if first == nil {
		return nil
	}
	rest := c.shortest(first[len(first)-1], all, c.ended)
	return append(first, rest[1:]...)
}

// endings are the states in which the schedules end, those of the shortest first.
func (c *candidates) endings() []end {
	var all []end
	seen := map[int32]bool{}
	c.breadth(0, func(int32) bool { return true }, func(n int32, way func() []int32) bool {
		if state := c.all[n].state; c.ended(n) && !seen[state] {
			seen[state] = true
			all = append(all, c.endOf(way()))
		}
		return true
	})
	return all
}

func (c *candidates) ended(n int32) bool { return c.last[n] }

// shortest is a way from a place, through those that may be passed, to one that is
// looked for.
func (c *candidates) shortest(from int32, may, wanted func(int32) bool) []int32 {
	var found []int32
	c.breadth(from, may, func(n int32, way func() []int32) bool {
		if wanted(n) {
			found = way()
		}
		return found == nil
	})
	return found
}

// breadth goes from a place through those that may be passed, the nearest first, as long
// as goOn says so.
func (c *candidates) breadth(from int32, may func(int32) bool, goOn func(n int32, way func() []int32) bool) {
	parent := map[int32]int32{from: -1}
	queue := []int32{from}
	for i := 0; i < len(queue); i++ {
		if !goOn(queue[i], func() []int32 {
			var way []int32
			for n := queue[i]; n >= 0; n = parent[n] {
				way = append(way, n)
			}
			slices.Reverse(way)
			return way
		}) {
			return
		}
		for _, to := range c.next[queue[i]] {
			if _, seen := parent[to]; !seen && may(to) {
				parent[to] = queue[i]
				queue = append(queue, to)
			}
		}
	}
}
