package engine

import (
	"cmp"
	"fmt"
	"strings"
	"sync/atomic"

	"interleave/engine/scene"
	"interleave/engine/statespace"
)

// State is one state of a machine. Its dynamic type is comparable and holds no
// pointer: == is equality of states, and a copy shares nothing.
type State any

// CandidateEvent is an event in a given state, with the reason if it cannot happen there.
type CandidateEvent struct {
	Event  EventInfo
	Words  Words  // the event, described with the current values
	Reason string // empty when the event can happen
}

// Words describes an event, at two lengths.
type Words struct {
	Sentence string // "om2 applies entry 4, DeleteBucket b"
	Brief    string // "apply 4": a short command, for its button and other places where the component is obvious
	// Caption names the step in a diagram, which has more space than a button: "send 2 to om2". If empty, Brief does.
	Caption string
	// Original is what an opened file calls the step, such as "Next", if that says so little that Sentence is made up.
	Original string
}

// InDiagram returns the step's name in a diagram.
func (w Words) InDiagram() string { return cmp.Or(w.Caption, w.Brief) }

// Machine is a compiled model for one setup of a scenario. All its methods are pure.
type Machine interface {
	// Start returns the initial state.
	Start() State
	// Events returns every event of the scenario in declaration order, including those that are
	// absent from this setup. An event's number is its index in the result.
	Events() []EventInfo
	// Find returns the number of an event by its code or its long name.
	Find(name string) (int, bool)
	// Choices returns the events that exist in this setup, in declaration order.
	Choices(State) []CandidateEvent
	// Words describes an event, using the values of the state before it.
	Words(s State, event int) Words
	// Step applies an event. If the event cannot happen, it returns the same state and the reason.
	Step(s State, event int) (next State, effects Effects, reason string)
	// Check evaluates every property in one state.
	Check(State) []PropertyStatus
	// View returns the values of a state as named cells.
	View(State, Tallies) View
	// Space returns a new store for the states of a search from start.
	Space(start State, limits statespace.Limits) statespace.Space
}

// Model is a transition system over states of type S, as data. S must hold no
// pointer, slice, map or interface.
type Model[S comparable] struct {
	Init       S
	Before     bool // Init is a placeholder, whose events choose the real initial state
	Actions    []Action[S]
	Properties []Property[S]
	View       func(s *S, t Tallies) View
	Panels     []PanelView[S] // replaces View with a function for each panel, which speeds up questions
	Names      Names          // the words that reasons print for numbers

	// Changed returns the views of two consecutive states, reduced to the cells that may differ. It
	// saves comparing whole views where they are large and a step changes little. It may be nil.
	Changed func(before, after *S) (View, View)
	// Scene draws a state. If it is nil, the diagram is derived from the panels. A search never calls it.
	Scene func(s *S, c scene.Context) scene.Scene
	// Timeline names the key events and the race window of a run. A search never reads it.
	Timeline Timeline[S]
	// Differs returns how the replicas differ, such as "om1 has applied 4, om2 only 3". The zero
	// Reason means that they agree. A model without replicas to compare leaves it nil.
	Differs func(s *S) Reason
	// InFlight returns the messages that are in the network in an initial state. It may be nil.
	InFlight func(s *S) []Transit

	// Filter is optional, and makes a search faster.
	Filter Filter[S]
	// Parameters is optional. It must hold everything besides the state that guards, effects and
	// properties read, so that setups with equal parameters can share a search. See [SameSearch].
	Parameters any
	// Components is used if the scenario leaves [Scenario.Components] empty.
	Components []Component
}

// Action is a family of events that differ only in their arguments. They share a guard, Unless, and
// an effect, Do.
type Action[S comparable] struct {
	Name  string // "flush"; the first part of the long name
	Key   string // "f"; one or two letters, unique in the scenario
	Group Group
	Sign  Sign // how diagrams highlight the events; it may be empty
	Fair  bool
	Each  [][]Arg // one event for each tuple; the same in every setup
	Label string  // "{0} flushes a batch": arguments by position; if empty, it is "om1: flush"
	Brief string  // "send to {1}": a short command, with arguments as in Label; it may be empty
	// Function is what the action stands for in the system's source, with " → " between the
	// functions of a call chain: "backend.run → batchTxBuffered.commit".
	Function string
	// Ozone is another name for Function, which the reports of Ozone use.
	Ozone string
	// Source is the text of the action in its specification. It may be empty.
	Source string
	// Component is where the events are shown. If it is empty, that is their first argument.
	Component string

	// Absent returns why an event does not exist in this setup, or "". It may be nil.
	Absent func(at At) string
	// Unless is the guard. It returns why the event cannot happen, or the zero Reason if it can.
	Unless func(s *S, at At) Reason
	// Do is the effect. It changes the state in place. r is nil during a search.
	Do func(s *S, at At, r *Recorder)
	// Says describes the event, using the values of the state before it. It is called only if the
	// event can happen. If it is nil, Label is used, and Brief or else Name.
	Says func(s *S, at At) Words
}

// Before reports whether m.Start is only a placeholder before the real initial state, which the
// first event of a run chooses. A search does not count the placeholder.
func Before(m Machine) bool {
	c, ok := m.(interface{ firstEventChoosesInitialState() bool })
	return ok && c.firstEventChoosesInitialState()
}

func (c *compiled[S]) firstEventChoosesInitialState() bool { return c.model.Before }

// compiled implements [Machine] for a [Model].
type compiled[S comparable] struct {
	model      Model[S]
	events     []EventInfo
	steps      []boundAction[S]
	byName     map[string]int
	auditCache atomic.Pointer[auditCache] // shared by the scenario's machines; atomic, as goroutines may share a machine
}

// A boundAction is an action with the arguments of one event.
type boundAction[S comparable] struct {
	action *Action[S]
	at     At
}

// Compile returns a machine for a model. It panics if two events have the same name or code, if
// there are more than 32,767 events, or if an action or a property lacks a required function.
func Compile[S comparable](m Model[S]) Machine {
	if m.Panels != nil {
		m.View = viewFromPanels(m.Panels)
	}
	var mistakes []string
	for _, p := range m.Properties {
		if p.Fails == nil {
			mistakes = append(mistakes, fmt.Sprintf("compile: the property %s has no function Fails", p.Name))
		}
	}
	events := 0
	for _, a := range m.Actions {
		events += len(a.Each)
	}
	if events > maxEvents {
		panic(fmt.Sprintf("compile: %d events, and there may be %d", events, maxEvents))
	}
	c := &compiled[S]{
		model:  m,
		events: make([]EventInfo, 0, events),
		steps:  make([]boundAction[S], 0, events),
		byName: make(map[string]int, 2*events),
	}
	for i := range m.Actions {
		a := &m.Actions[i]
		if a.Unless == nil || a.Do == nil {
			mistakes = append(mistakes, fmt.Sprintf("compile: the action %s needs a guard, Unless, and an effect, Do", a.Name))
		}
		for _, args := range a.Each {
			if mistake := c.addEvent(a, args); mistake != "" {
				mistakes = append(mistakes, "compile: "+mistake)
				break
			}
		}
	}
	if mistakes != nil {
		panic(strings.Join(append(mistakes, c.describeMissingFields()...), "\n"))
	}
	return c
}

// describeMissingFields returns a message for each action without Each, and for a missing View.
func (c *compiled[S]) describeMissingFields() (all []string) {
	for _, a := range c.model.Actions {
		if a.Each == nil {
			all = append(all, "the action "+a.Name+" has no events: give it an Each, such as engine.Each(replicas) or engine.Pairs(replicas)")
		}
	}
	if c.model.View == nil {
		all = append(all, "the Model needs a View, which names the values of a state")
	}
	return all
}

// addEvent adds the event of action a with the arguments args to the machine, and returns "". It
// returns an error message instead if another event has the same name or code, or if a label refers
// to an argument that the event does not have.
func (c *compiled[S]) addEvent(a *Action[S], args []Arg) (mistake string) {
	for _, label := range []string{a.Label, a.Brief} {
		for i := range len(label) {
			if isPlaceholderAt(label, i) && int(label[i+1]-'0') >= len(args) {
				return fmt.Sprintf("the action %s has %s in %q, and its last argument is {%d}: remove it, or add the argument", a.Name, label[i:i+3], label, len(args)-1)
			}
		}
	}
	var at At
	for i, arg := range args {
		at[i] = arg.N
	}
	info := EventInfo{
		Event:     eventName(a.Name, args),
		Code:      eventCode(a.Key, args),
		Action:    a.Name,
		Group:     a.Group,
		Sign:      a.Sign,
		Component: args[0].Name,
		Label:     expandLabel(a.Label, args),
		Fair:      a.Fair,
		Function:  cmp.Or(a.Function, a.Ozone),
		Ozone:     a.Ozone,
		Source:    a.Source,
	}
	if info.Label == "" {
		info.Label = labelFromName(info)
	}
	if a.Brief != "" {
		info.Brief = expandLabel(a.Brief, args)
	}
	if a.Component != "" {
		info.Component = a.Component
	}
	if a.Absent != nil {
		info.Absent = a.Absent(at)
	}
	for _, name := range []string{string(info.Event), info.Code} {
		if other, ok := c.byName[name]; ok {
			return fmt.Sprintf("two events are called %q, %s and %s: give one another Key or Name", name, c.events[other].Event, info.Event)
		}
	}
	c.byName[string(info.Event)] = len(c.events)
	c.byName[info.Code] = len(c.events)
	c.events = append(c.events, info)
	c.steps = append(c.steps, boundAction[S]{a, at})
	return ""
}

// labelFromName makes a label from an event's long name: "elect:s2:s1" gives "s2: elect s1".
func labelFromName(e EventInfo) string {
	names := strings.Split(string(e.Event), ":")
	if len(names) < 2 {
		return e.Action
	}
	subject := names[1]
	names[1] = strings.ReplaceAll(e.Action, "-", " ")
	return subject + ": " + strings.Join(names[1:], " ")
}

// expandLabel replaces {0}, {1} and so on in a label with the titles of the arguments.
func expandLabel(label string, args []Arg) string {
	out := make([]byte, 0, nameBufferSize)
	for i := 0; i < len(label); i++ {
		if isPlaceholderAt(label, i) {
			arg := args[label[i+1]-'0']
			out = append(out, cmp.Or(arg.Title, arg.Name)...)
			i += 2
			continue
		}
		out = append(out, label[i])
	}
	return string(out)
}

func isPlaceholderAt(label string, i int) bool {
	return label[i] == '{' && i+2 < len(label) && label[i+2] == '}'
}

func (c *compiled[S]) components() []Component { return c.model.Components }

func (c *compiled[S]) Start() State        { return c.model.Init }
func (c *compiled[S]) Events() []EventInfo { return c.events }

func (c *compiled[S]) Find(name string) (int, bool) {
	i, ok := c.byName[name]
	return i, ok
}

func (c *compiled[S]) Choices(state State) []CandidateEvent {
	s := state.(S)
	candidates := make([]CandidateEvent, 0, countExisting(c.events))
	var i int
	defer repanicWithName(func() string { return c.wordsFuncName(i) })
	for n := range c.events {
		i = n
		if c.events[i].Absent == "" {
			candidates = append(candidates, CandidateEvent{Event: c.events[i], Words: c.eventWords(&s, i), Reason: c.blockedReason(&s, i)})
		}
	}
	return candidates
}

// countExisting returns how many of the events exist in their setup.
func countExisting(events []EventInfo) (n int) {
	for i := range events {
		if events[i].Absent == "" {
			n++
		}
	}
	return n
}

func (c *compiled[S]) Words(state State, event int) Words {
	s := state.(S)
	defer repanicWithName(func() string { return c.wordsFuncName(event) })
	return c.eventWords(&s, event)
}

func (c *compiled[S]) eventWords(s *S, event int) Words {
	step := c.steps[event]
	info := &c.events[event]
	if step.action.Says != nil && c.events[event].Absent == "" && c.isEnabled(s, event) {
		words := step.action.Says(s, step.at)
		// An effect may have added clauses to the empty label: ", and truncates its log".
		if step.action.Label == "" && (words.Sentence == "" || strings.ContainsAny(words.Sentence[:1], ",;")) {
			words.Sentence = info.Label + words.Sentence
		}
		return words
	}
	return Words{Sentence: info.Label, Brief: cmp.Or(info.Brief, info.Action)}
}

func (c *compiled[S]) blockedReason(s *S, event int) string {
	if absent := c.events[event].Absent; absent != "" {
		return absent
	}
	step := c.steps[event]
	defer repanicWithName(func() string { return c.guardName(event) })
	return step.action.Unless(s, step.at).Say(c.model.Names)
}

func (c *compiled[S]) isEnabled(s *S, event int) bool {
	step := c.steps[event]
	defer repanicWithName(func() string { return c.guardName(event) })
	return step.action.Unless(s, step.at).Well()
}

func (c *compiled[S]) Step(state State, event int) (State, Effects, string) {
	s := state.(S)
	if reason := c.blockedReason(&s, event); reason != "" {
		return state, Effects{}, reason
	}
	var r Recorder
	step := c.steps[event]
	defer repanicWithName(func() string { return c.effectName(event) })
	step.action.Do(&s, step.at, &r)
	return s, r.effects, ""
}

func (c *compiled[S]) Check(state State) []PropertyStatus {
	s := state.(S)
	verdicts := make([]PropertyStatus, len(c.model.Properties))
	i := 0
	defer repanicWithName(func() string { return c.propertyName(i) })
	for n, p := range c.model.Properties {
		i = n
		verdicts[i] = p.evaluate(&s, c.model.Names)
	}
	return verdicts
}

func (c *compiled[S]) View(state State, t Tallies) View {
	s := state.(S)
	defer repanicWithName(func() string { return "the view" })
	return c.model.View(&s, t)
}
