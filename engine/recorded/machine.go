package recorded

import (
	"fmt"
	"math"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/recorded/internal/draw"
	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/read"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene"
)

// maxEvents is the number of events that a machine can have.
const maxEvents = math.MaxInt16

// position is a state of the machine: a place in the run.
type position struct{ At int32 }

// inRun returns the state together with the run that has led to it.
func (p *position) inRun(c scene.Context) draw.Position {
	stateAt := func(step int) int { return int(c.StateAt(step).(position).At) }
	return draw.Position{State: int(p.At), Step: c.Step, StateAt: stateAt}
}

// traceEvents holds the events of a trace, which are the same in every setup.
type traceEvents struct {
	next    []int // for each state, the event that leaves it, or -1
	actions []trace.Action
	names   []string
	sources []string        // the actions as the specification has them
	groups  map[string]bool // the names that stand for groups of actions
}

// newTraceEvents makes an event of each action with its arguments and its process. If that would
// give more events than a machine can have, the later steps share one event.
func newTraceEvents(t *read.ParsedTrace, texts read.Specs) *traceEvents {
	s := numberEvents(t, len(t.States))
	if len(s.actions) > maxEvents {
		s = numberEvents(t, maxEvents-1)
	}
	s.groups = findActionGroups(t)
	known := map[string]string{}
	for _, a := range s.actions {
		id := fmt.Sprint(a.Name, a.Place)
		if _, ok := known[id]; !ok {
			known[id] = texts.ActionSource(a)
		}
		s.sources = append(s.sources, known[id])
	}
	return s
}

// numberEvents numbers the events in the order in which they first occur. All events beyond the limit become a
// single event.
func numberEvents(t *read.ParsedTrace, limit int) *traceEvents {
	s := &traceEvents{next: make([]int, len(t.States))}
	processes := infer.StableProcessSet(&t.Trace, "")
	numbers := map[string]int{}
	taken := map[string]bool{}
	for i := range t.States {
		to, action, more := t.Successor(i)
		if !more {
			s.next[i] = -1
			continue
		}
		name := action.String()
		process := processes.ActingProcess(t.ChangesBetween(i, to), action)
		if process == infer.NoProcess {
			process = trace.SharedKey
		}
		label := process + "\n" + name
		if _, known := numbers[label]; !known && len(s.actions) >= limit {
			label = ""
			name = "a later step"
			action = trace.Action{}
		}
		n, known := numbers[label]
		if !known {
			if taken[name] { // another process does the same
				name += " at " + process
			}
			n = len(s.actions)
			numbers[label] = n
			taken[name] = true
			s.actions = append(s.actions, action)
			s.names = append(s.names, name)
		}
		s.next[i] = n
	}
	return s
}

// schedule returns the recorded run as events of a machine.
func (e *traceEvents) schedule(m engine.Machine) engine.Schedule {
	var all engine.Schedule
	for _, n := range e.next {
		if n >= 0 {
			all = append(all, m.Events()[n].Event)
		}
	}
	return all
}

// traceMachine presents a trace as a machine. In each state, only the recorded event can happen.
type traceMachine struct {
	*traceEvents
	trace             *read.ParsedTrace
	hidden            map[string]bool
	topology          *infer.Topology
	drawer            *draw.TraceDrawer
	propertyVariables []string          // those that the violated property reads
	source            *infer.NameSource // the variable that names the steps, or nil
	namingField       *infer.NameSource // names the steps if source is nil, but does not say who acts

	drawsExcerpts bool // see [engine.Scenario.Excerpts]
}

// compile returns the engine's machine for the trace in this setup.
func (m *traceMachine) compile() engine.Machine {
	t := m.trace
	c := m.topology
	initial := sync.OnceValue(func() []engine.Transit { return c.MessagesInFlight(c.Trace.States[0].Vars) })
	return engine.Compile(engine.Model[position]{
		Actions:    m.actionsOfEvents(),
		Properties: violatedProperties(t),
		View:       m.view,
		Changed:    m.changedViews,
		Scene:      m.drawScene,
		Timeline:   m.timeline(),
		InFlight:   func(*position) []engine.Transit { return initial() },
		Names:      engine.Names{"finding": {strings.TrimSuffix(t.Sentence(), "."), t.Sentence()}},
	})
}

func (m *traceMachine) actionsOfEvents() []engine.Action[position] {
	at := make([]string, len(m.actions))
	for i, n := range m.next {
		if n >= 0 && at[n] == "" {
			at[n], _ = m.interpretStep(i)
		}
	}
	all := make([]engine.Action[position], len(m.actions))
	hasOwnNames := infer.HasOwnStepNames(&m.trace.Trace)
	for n := range m.actions {
		all[n] = engine.Action[position]{
			Name:      "step",
			Key:       "s",
			Group:     engine.GroupLog,
			Fair:      true,
			Label:     "{0}",
			Component: m.topology.ProcessKey(at[n]),
			Each:      [][]engine.Arg{{{Name: m.names[n], Short: fmt.Sprint(n + 1)}}},
			Source:    m.sources[n],
			Unless: func(s *position, _ engine.At) engine.Reason {
				if m.next[s.At] == n {
					return engine.Reason{}
				}
				return engine.Because("The file has one order of events.")
			},
			Do:   m.applyEvent,
			Says: func(p *position, _ engine.At) engine.Words { return m.describeStep(int(p.At), hasOwnNames) },
		}
	}
	return all
}

func (m *traceMachine) applyEvent(s *position, _ engine.At, record *engine.Recorder) {
	from := s.At
	to, _, _ := m.trace.Successor(int(from))
	s.At = int32(to)
	if record != nil {
		actor, transits := m.interpretStep(int(from))
		m.topology.RecordStep(actor, transits, record)
	}
}

// interpretStep returns who takes the step that leads on from a state, and what happens to messages
// in it.
func (m *traceMachine) interpretStep(from int) (actor string, transits []engine.Transit) {
	t := m.topology.Trace
	to, action, _ := t.Successor(from)
	if t.NamesProcesses() {
		return m.topology.ActingProcess(nil, action), m.topology.KnownTransits(m.trace.LoggedTransits(to))
	}
	before := func() []trace.Var { return t.VarsAt(from) }
	return m.topology.InterpretStep(m.namedAction(from).WithActorFirst(), t.ChangesBetween(from, to), before)
}

func (m *traceMachine) stepFacts(from, to int) draw.Step {
	actor, transits := m.interpretStep(from)
	return draw.Step{Actor: actor, Transits: transits, IsFailure: m.trace.FailsAt(to)}
}

func (m *traceMachine) drawScene(s *position, c scene.Context) scene.Scene {
	interpret := func(from int) draw.Step { return m.stepFacts(from, int(s.At)) }
	return m.drawer.Scene(s.inRun(c), interpret, m.source, m.drawsExcerpts)
}

// violatedProperties returns the property that the checker found violated. It is violated where the run ends. The result is
// nil for a run without a violation.
func violatedProperties(t *read.ParsedTrace) []engine.Property[position] {
	if !t.HasViolation() {
		return nil
	}
	last := int32(len(t.States) - 1)
	reason := engine.Because("{0:finding}", 0)
	property := t.PropertyTitle()
	if t.Ends == trace.Looping || t.Ends == trace.Stuttering || t.Finding.Kind == read.Property {
		reason = engine.Because("{0:finding}", 1)
		return []engine.Property[position]{engine.Eventually("rule", property, func(*position) engine.Reason { return reason })}
	}
	return []engine.Property[position]{engine.Always("rule", property, func(s *position) engine.Reason {
		if s.At == last {
			return reason
		}
		return engine.Reason{}
	})}
}

func (m *traceMachine) view(s *position, _ engine.Tallies) engine.View {
	return m.drawer.View(m.trace.VarsAt(int(s.At)))
}

func (m *traceMachine) changedViews(before, after *position) (was, is engine.View) {
	return m.drawer.ViewsOfStep(int(before.At), int(after.At))
}
