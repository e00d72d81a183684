package replicas

import (
	"slices"
	"sync"

	"interleave/engine"
)

// Counter reads the number in which the replicas of a run converge: see [engine.MainValue.Converges]. That takes a
// view of each state, so it reads a step only when it is first asked to, and only once.
type Counter struct {
	Declared engine.MainValue

	all  func() []Counts
	last func() Counts
}

// Counts has the value of a counter's cell on each component that shows it.
type Counts []Count

// Count is the value of a counter's cell on one component.
type Count struct{ Node, Value string }

// NewCounter returns the counter of a run, or nil if its model declares none.
func NewCounter(t engine.Trace) *Counter {
	values := t.MainValues()
	i := slices.IndexFunc(values, func(v engine.MainValue) bool { return v.Converges })
	if i < 0 {
		return nil
	}
	read := func(step int) (counts Counts) {
		view := t.View(step)
		for _, p := range view.Panels {
			if cell, ok := view.Cell(p.Key + "/" + values[i].Key); ok {
				counts = append(counts, Count{p.Key, cell.Value})
			}
		}
		return counts
	}
	readAll := func() (all []Counts) {
		for step := range t.Steps {
			all = append(all, read(step))
		}
		return all
	}
	return &Counter{Declared: values[i], all: sync.OnceValue(readAll), last: sync.OnceValue(func() Counts { return read(t.Len()) })}
}

// All returns the counts of each step. Callers must not modify them.
func (c *Counter) All() []Counts { return c.all() }

// Last returns the counts of the last step. Callers must not modify them.
func (c *Counter) Last() Counts { return c.last() }

// Of returns the value on a component, or "" if it has none.
func (c Counts) Of(node string) string {
	for _, count := range c {
		if count.Node == node {
			return count.Value
		}
	}
	return ""
}

// Compares reports whether a node is one of the replicas that count. One that has not started, or has left, is not.
func (s *Step) Compares(node string) bool {
	return s.hasMember(func(m member) bool { return m.node == node && !m.isExempt })
}

// Overstates reports whether a counter covers data that its replica never got. key is the full key of its cell.
func (s *Step) Overstates(key string) bool {
	return s.hasMember(func(m member) bool { return m.Data != nil && m.Data.Overstates && slices.Contains(m.AllCells(), key) })
}

func (s *Step) hasMember(accepts func(member) bool) bool {
	return slices.ContainsFunc(s.shot.columns, func(members []member) bool { return slices.ContainsFunc(members, accepts) })
}
