package engine

// Timeline declares how the timeline draws the runs of a model. Every field is optional. It affects
// only pages: no search reads it, and it changes no state, digest or JSON.
type Timeline[S comparable] struct {
	// Names has a name for each action whose events are always key events: "restart": "Restarts".
	Names map[string]string
	// KeyEvent names an event from the states around it, and takes precedence over Names. It returns
	// the zero KeyEvent for a routine step.
	KeyEvent func(Transition[S]) KeyEvent
	// MessageLabel says what a message of the event carries, in up to 26 characters: "read
	// w2". If it is nil or returns "", the message keeps its recorded label.
	MessageLabel func(Transition[S], Message) string

	// Window describes the condition under which the race can happen, as a clause without a full stop.
	// InWindow reports whether that condition holds on a node. It is called with the [Arg.N] of each of Nodes.
	Window   string
	InWindow func(s *S, node int8) bool
	Nodes    []Arg

	// Values lists the values whose history a reader can choose in the timeline's menu.
	Values []MainValue
}

// Transition is an event that has happened, with the states around it.
type Transition[S comparable] struct {
	Action        string // its [Action.Name]
	At            At
	Before, After *S
}

// KeyEvent is an event that the timeline names.
type KeyEvent struct {
	Name string // up to four words, without the node: "Evicts marker"
	Node string // the component that the event changes, if that is not the component that acts
	// Caption is the event's headline and its row in the story, in about 60 characters without a full stop:
	// "om1 evicts the delete marker". By default that is the event's sentence.
	Caption string
	// IsCause marks an event that introduces a defect. It is not needed if the event violates a property that
	// has [RuleEnding.IsCause]. It is ignored if the run fails by violating a [Safeguard].
	IsCause bool
	// IsPrecondition marks an event without which the bug cannot happen. The story keeps it when it folds others.
	IsPrecondition bool
	// NamesFailure means that Name alone says what is wrong, if the event turns out to be a failure.
	// Otherwise the timeline adds [RuleEnding.Label].
	NamesFailure bool
	// Subject is what the caption is about, which the diagram marks: a component, the full key of a cell, or the
	// ID of an item. By default that is the first value that the event changes on its node.
	Subject string
	// From names where the subject's value has come from, in the same form as Subject. The diagram shows a
	// movement from there to the subject. The default is the place from which the subject's item has moved.
	From string
	// DecidedBy names the value that a read or a check has found, and that decided its result. In the
	// diagram, the subject then points at that value.
	DecidedBy string
}

// MainValue is a value that is worth watching over a whole run.
type MainValue struct {
	Key   string // of its cell, without the component: "container/bcsid"
	Label string // "Container BCSID"
	// Converges marks the one number in which the replicas part and meet again. The story of a run that converges
	// draws it as a curve.
	Converges bool
}

// A timelineSource is a machine that gives access to [Model.Timeline].
type timelineSource interface {
	keyEvent(event int, before, after State) KeyEvent
	raceWindow(State) (fact string, components []string)
	mainValues() []MainValue
}

func (c *compiled[S]) keyEvent(event int, before, after State) (key KeyEvent) {
	declared := &c.model.Timeline
	step := c.steps[event]
	if declared.KeyEvent != nil {
		defer repanicWithName(func() string { return "the key event" })
		key = declared.KeyEvent(Transition[S]{step.action.Name, step.at, new(before.(S)), new(after.(S))})
	}
	if key.Name == "" {
		key.Name = declared.Names[step.action.Name]
	}
	return key
}

func (c *compiled[S]) raceWindow(state State) (fact string, components []string) {
	declared := &c.model.Timeline
	if declared.InWindow == nil {
		return "", nil
	}
	defer repanicWithName(func() string { return "the race window" })
	s := state.(S)
	for _, node := range declared.Nodes {
		if declared.InWindow(&s, node.N) {
			components = append(components, node.Name)
		}
	}
	return declared.Window, components
}

func (c *compiled[S]) mainValues() []MainValue { return c.model.Timeline.Values }

// KeyEvent returns the model's name for step n. It is the zero value for the start, for a routine
// step, and for an event that did not happen.
func (t Trace) KeyEvent(n int) KeyEvent {
	source, ok := t.Machine.(timelineSource)
	if !ok || n == 0 || !t.Steps[n].Happened() {
		return KeyEvent{}
	}
	defer repanicWithEvents(t.lazyEventCodes(n))
	return source.keyEvent(t.Steps[n].Event, t.Steps[n-1].State, t.Steps[n].State)
}

// RaceWindow returns [Timeline.Window], and the components of which it is true at step n.
func (t Trace) RaceWindow(n int) (fact string, components []string) {
	source, ok := t.Machine.(timelineSource)
	if !ok {
		return "", nil
	}
	defer repanicWithEvents(t.lazyEventCodes(n))
	return source.raceWindow(t.Steps[n].State)
}

// MainValues returns [Timeline.Values]. A setup may lack some of their cells.
func (t Trace) MainValues() []MainValue {
	if source, ok := t.Machine.(timelineSource); ok {
		return source.mainValues()
	}
	return nil
}
