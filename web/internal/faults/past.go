package faults

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
)

// maxInserted is the number of events that may complete one step.
const maxInserted = 3

// A Counterpart is one step of a run, replayed with another setting.
//
// A setting may split a step. In HDDS-17579, om1 flushes as part of applying an entry, unless a third term lets it
// lead again. With that term, the same event would leave a write in the cache that was on disk. So a step that ends
// with other values is completed by fair events of its node that only the new setup has.
type Counterpart struct {
	State    engine.State    // after the step's event and the inserted ones
	Inserted engine.Schedule // they follow the step's event
	Differs  bool            // the step still ends with other values, or its event happens in only one of the setups
}

// A Replayer returns the counterpart of each step of a run in another setup, beginning with step 0. It may cache
// the results of [Extend].
type Replayer func(from, to engine.Setup, run engine.Trace) []Counterpart

// Extend returns the counterparts of a run's steps on the machine m. known holds the counterparts of the first steps,
// from an earlier call, and is not modified.
//
// The values in which the two machines differ from the start are left out of the comparison. They are the counters of
// a bound, such as the calls that may still fail. [Find] offers no other setting with such values.
func Extend(known []Counterpart, run engine.Trace, m engine.Machine) []Counterpart {
	c := comparison{old: run.Machine, new: m, quiet: engine.NewQuiet(m), results: map[[2]engine.State]bool{}}
	c.counters = c.differences(run.Steps[0].State, m.Start())
	all := slices.Clip(known)
	if len(all) == 0 {
		all = []Counterpart{{State: m.Start(), Differs: len(c.counters) > 0}}
	}
	for n := len(all); n <= run.Len(); n++ {
		all = append(all, c.follow(all[n-1].State, run.Steps[n]))
	}
	return all
}

// A comparison compares the states of a run's own machine with those of a machine with another setting.
type comparison struct {
	old, new engine.Machine
	quiet    engine.Quiet // of new
	counters []string     // the keys of the cells that are not compared
	results  map[[2]engine.State]bool
}

// follow takes the event of a step of the old machine on the new one, in the state from.
func (c comparison) follow(from engine.State, step engine.Step) Counterpart {
	state, happens := c.quiet.Next(from, step.Event)
	if happens != step.Happened() {
		return Counterpart{State: state, Differs: true}
	}
	completed := Counterpart{State: state}
	node := c.new.Events()[step.Event].Component
	for !c.isAlike(step.State, completed.State) {
		event, next, ok := c.nextAddedEvent(node, completed.State)
		if !ok || len(completed.Inserted) == maxInserted {
			return Counterpart{State: state, Differs: true}
		}
		completed.State = next
		completed.Inserted = append(completed.Inserted, event)
	}
	return completed
}

// nextAddedEvent returns a fair event of a node that only the new machine has, and the state after it.
func (c comparison) nextAddedEvent(node string, from engine.State) (event engine.Event, to engine.State, ok bool) {
	for i, e := range c.new.Events() {
		if e.Component != node || !isAddedWork(c.old.Events()[i], e) {
			continue
		}
		if to, ok := c.quiet.Next(from, i); ok {
			return e.Event, to, true
		}
	}
	return "", nil, false
}

// isAddedWork reports whether an event happens by itself, and exists only with the new setting.
func isAddedWork(old, new engine.EventInfo) bool {
	return new.Fair && new.Absent == "" && old.Absent != ""
}

// isAlike reports whether two states have the same values, apart from the counters.
func (c comparison) isAlike(old, new engine.State) bool {
	if old == new {
		return true
	}
	pair := [2]engine.State{old, new}
	if _, ok := c.results[pair]; !ok { // a long run repeats its states
		isValue := func(key string) bool { return !slices.Contains(c.counters, key) }
		c.results[pair] = !slices.ContainsFunc(c.differences(old, new), isValue)
	}
	return c.results[pair]
}

// differences returns the keys of the cells that both machines have, and whose values differ.
func (c comparison) differences(old, new engine.State) (keys []string) {
	values := map[string]string{}
	for cell := range c.old.View(old, nil).Cells() {
		values[cell.Full()] = cell.Value
	}
	for cell := range c.new.View(new, nil).Cells() {
		if value, ok := values[cell.Full()]; ok && value != cell.Value {
			keys = append(keys, cell.Full())
		}
	}
	return keys
}

// Carry returns an address in the setup of an [Injection]. It shows the same state, and so does each step of its run
// and of its branches, but their numbers may be higher. replay may return cached traces.
func Carry(
	a address.Address,
	to engine.Setup,
	replay func(engine.Setup, engine.Schedule) engine.Trace,
	counterparts Replayer,
) address.Address {
	oldEvents := replay(a.Setup, nil).Machine.Events()
	newEvents := replay(to, nil).Machine.Events()
	addsNoWork := func(old, new engine.EventInfo) bool { return !isAddedWork(old, new) }
	if slices.EqualFunc(oldEvents, newEvents, addsNoWork) {
		return a.WithSetup(to)
	}

	// carry returns a schedule with the inserted events, and the number that each of its old steps has there.
	carry := func(old engine.Schedule) (events engine.Schedule, steps []int) {
		steps = []int{0}
		for i, counterpart := range counterparts(a.Setup, to, replay(a.Setup, old))[1:] {
			events = append(events, old[i])
			events = append(events, counterpart.Inserted...)
			steps = append(steps, len(events))
		}
		return events, steps
	}
	branches := slices.Clone(a.Branches)
	for i, b := range branches {
		events, steps := carry(a.Path(b))
		branches[i] = address.Branch{Step: steps[b.Step], Events: events[steps[b.Step]:]}
	}
	events, steps := carry(a.Schedule)
	if len(events) > len(a.Schedule) {
		a.Schedule = events
	}
	a.Branches = branches
	a.Step = steps[a.Step]
	a.AskFrom = steps[min(a.AskFrom, len(steps)-1)]
	return a.WithSetup(to)
}
