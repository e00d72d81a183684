package recorded

import (
	"fmt"

	"interleave/engine"
)

// findingProperty names the property that is reached in the state of a finding.
const findingProperty = "finding"

// finding is the state in which a trace ends, as the checker speaks of it.
type finding struct {
	title string
	at    map[string]int // the state in each version; -1: it is not there
}

// stride is a step of a trace in a graph. The first one has no label.
type stride struct {
	to    int
	label string
}

// run finds a trace in a version, which becomes the first one.
func (a *atlas) run(t *Trace) (engine.Schedule, error) {
	var first error
	for i := range a.versions {
		way, err := a.follow(&a.versions[i], t)
		if err != nil {
			if first == nil {
				first = err
			}
			continue
		}
		a.versions[0], a.versions[i] = a.versions[i], a.versions[0]
		a.find(t, way[len(t.States)-1].to)
		return a.schedule(&a.versions[0], way), nil
	}
	return nil, fmt.Errorf("these files are not of one model: %w. Open them one by one, or let TLC write both in one run", first)
}

// steps returns the number of steps that a trace has, with that back to where it repeats.
func (t *Trace) steps() int {
	if t.Ends == Looping {
		return len(t.States)
	}
	return len(t.States) - 1
}

// follow finds the states of a trace in a version. The error says where they differ.
func (a *atlas) follow(v *version, t *Trace) ([]stride, error) {
	var way []stride
	start := a.ordered(t.States[0])
	for _, n := range v.Graph.First {
		if a.state(v, n).equal(start) {
			way = append(way, stride{to: n})
			break
		}
	}
	if way == nil {
		return nil, fmt.Errorf("%s does not begin with state %d of the trace", v.title, t.States[0].Number)
	}
	for i := range t.States {
		to, action, more := t.after(i)
		if !more {
			break
		}
		want, next := a.ordered(State{Vars: t.vars(to)}), stride{to: -1}
		for _, e := range v.Graph.Edges(way[i].to, nil) {
			label := v.Graph.Labels[e.Label]
			if (next.to < 0 || called(label).String() == action.String()) && a.state(v, int(e.To)).equal(want) {
				next = stride{int(e.To), label}
			}
		}
		if next.to < 0 {
			return nil, fmt.Errorf("in %s nothing leads from state %d of the trace to the next one", v.title, t.States[i].Number)
		}
		way = append(way, next)
	}
	return way, nil
}

// ordered is a state of a trace with the variables of the graphs.
func (a *atlas) ordered(s State) State {
	vars := make([]Var, len(a.sample.States[0].Vars))
	for i, is := range a.sample.States[0].Vars {
		vars[i].Name = is.Name
		for _, has := range s.Vars {
			if has.Name == is.Name {
				vars[i].Value = has.Value
			}
		}
	}
	return State{Vars: vars}
}

// find remembers the state in which the checker found something wrong, in all versions.
func (a *atlas) find(t *Trace, last int) {
	f := &finding{at: map[string]int{}}
	switch t.Finding.Kind {
	case Invariant:
		f.title = fmt.Sprintf("Invariant %s is violated", t.Finding.Rule)
	case Deadlock:
		f.title = "TLC found a deadlock here"
	case Error:
		f.title = "TLC stopped here: " + t.Finding.Text
	default:
		return // it is about the whole run
	}
	home := a.versions[0]
	values := map[string]string{}
	for i, name := range home.Graph.Vars {
		values[name] = home.Graph.Value(last, i)
	}
	for _, v := range a.versions {
		n := v.Graph.Find(values)
		// An invariant depends on the values alone. A deadlock or an error also depends on the
		// actions, which another version may have changed.
		stuck := t.Finding.Kind == Deadlock && n >= 0 && !v.Graph.Leads(n) && !v.Graph.Cut
		if v.key != home.key && t.Finding.Kind != Invariant && !stuck {
			n = -1
		}
		f.at[v.key] = n
	}
	a.finding = f
}

// schedule are the events of a way.
func (a *atlas) schedule(v *version, way []stride) engine.Schedule {
	s := &stroll{atlas: a, in: v, lanes: a.lanes}
	events := a.machine(v, "", nil).Events()
	at := position{-1}
	if !a.before {
		at.At, way = int32(way[0].to), way[1:]
	}
	var all engine.Schedule
	for _, next := range way {
		best := -1
		for n := range a.events {
			h := &a.events[n]
			to, ok := s.after(&at, h)
			if ok && to == next.to && (best < 0 || s.says(&at, h).Sentence == next.label) {
				best = n
			}
		}
		all = append(all, events[best].Event)
		at.At = int32(next.to)
	}
	return all
}
