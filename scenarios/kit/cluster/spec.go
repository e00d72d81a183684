package cluster

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// Spec describes a cluster in one setup. Only Nodes and Show are required.
type Spec[N, M, G comparable] struct {
	Nodes []engine.Arg // of the largest setup, from [kit.Replicas]
	Size  int          // how many of them this setup has; 0: all

	// Init prepares the first state. It is called for each node in turn, and may send messages.
	Init func(Turn[N, M, G])
	// Steps are the events that a running node starts by itself.
	Steps []Step[N, M, G]
	// Receive handles a message. Pages show a message by its String method. If that text ends in parentheses, as in
	// "fetch (from offset 1)", arrows show only the part before them.
	Receive func(t Turn[N, M, G], from int8, m M)

	// Survives returns what a crash leaves of a node. A scenario with [Crashes] needs it.
	Survives func(N) N
	// Restart is what a node does when it runs again.
	Restart func(Turn[N, M, G])

	// LinkCapacity is the number of messages that one link has room for; 0: two.
	LinkCapacity int
	// Connections makes a crash close the links of its node, as with TCP. All messages from and to
	// it are lost, and so are those that are sent while it is down.
	Connections bool

	Rules   []engine.Property[State[N, M, G]]
	Differs func(*State[N, M, G]) engine.Reason // see [engine.Model]
	Names   engine.Names                        // for the numbers in reasons and in [Turn.Say]

	// ComparesPlaces is an alternative to Differs, which must then be nil. The replicas differ if their
	// contents differ in a compared place: see [Place.Holds] and [Place.Minor].
	ComparesPlaces bool

	// Show declares what the page shows of a node. Outside lists the other components, such as a client.
	Show    func(Turn[N, M, G], *Card)
	Outside []Outside[N, M, G]
	// Timeline names the key events and the race window. It is optional.
	Timeline engine.Timeline[State[N, M, G]]

	// Functions has the [engine.Action.Function] of each action, also of "receive" and "restart".
	Functions map[string]string
}

// Step is an action of a running node. It has one event for each node.
type Step[N, M, G comparable] struct {
	Name  string // "flush"
	Key   string // "f"; the generated events have d, l, u, o, x and r
	Label string // "{0} flushes its buffer": {0} is the node, and {1} the argument; if empty, pages say "n1: flush"
	Fair  bool   // it cannot be put off for ever
	Group engine.Group
	Sign  engine.Sign

	On     []engine.Arg // the nodes that have it; nil: all
	With   []engine.Arg // each node has one event for each of these, and gets it as [Turn.Arg]
	Absent string       // why this setup does not have it; empty: it does
	// WithPeer is like With, for each other node.
	WithPeer bool

	// Unless says why the node cannot do it now, or returns "". If it is nil, the node always can.
	Unless func(Turn[N, M, G]) string
	Do     func(Turn[N, M, G])
	// Says describes the event, using the values before it and without the node's name: "appends m2". If it is
	// nil, Label is used.
	Says func(Turn[N, M, G]) string
	// Brief is the command on its button, with arguments as in Label: "follow {1}". If it is empty, the
	// button has Name and the argument.
	Brief string
}

// Outside is a component that is not a node, such as a client. It shows values of the shared state in a strip
// above the nodes. In that strip, [Card.Slots] draws a single value instead of boxes.
type Outside[N, M, G comparable] struct {
	Key  string
	Show func(*State[N, M, G], *Card)
}

// Compile returns the machine for the setup u, from which it takes the bounds of the faults. It panics if the
// Spec lacks something that the setup needs.
func (spec Spec[N, M, G]) Compile(u engine.Setup) engine.Machine {
	return engine.Compile(spec.Model(u))
}

// Model returns the model that [Spec.Compile] compiles, for an author who has more to add to it.
func (spec Spec[N, M, G]) Model(u engine.Setup) engine.Model[State[N, M, G]] {
	spec.Size = cmp.Or(spec.Size, len(spec.Nodes))
	c := &builder[N, M, G]{Spec: spec, bounds: boundsOf(u), needs: map[string]func(engine.At) engine.Facts{}}
	c.env = environment{
		names:        spec.Nodes,
		linkCapacity: int8(min(cmp.Or(spec.LinkCapacity, 2), MaxInFlight)),
		connections:  spec.Connections,
		receives:     spec.Receive != nil,
	}
	if mistakes := c.specMistakes(); mistakes != nil {
		panic(strings.Join(mistakes, "\n"))
	}
	for _, step := range spec.Steps {
		c.addStep(step)
	}
	c.addNetwork()
	c.addCrashes()
	for name := range spec.Functions {
		if c.needs[name] == nil {
			panic(fmt.Sprintf("Spec.Functions names the action %q, and there is none: it is one of %s", name, c.actionNames()))
		}
	}
	start := c.initialState()
	c.receivers = sync.OnceValue(func() [MaxNodes]bool { return c.findReceivers(start) })
	c.crashEffects = sync.OnceValue(func() crashEffects { return c.findCrashEffects(start) })
	if spec.Differs == nil && spec.ComparesPlaces {
		spec.Differs = c.comparePlaces
	}
	return engine.Model[State[N, M, G]]{
		Init:       start,
		InFlight:   c.initialTransits,
		Actions:    c.actions,
		Properties: spec.Rules,
		Differs:    spec.Differs,
		Names:      spec.Names,
		View:       c.buildView,
		Scene:      c.drawScene,
		Timeline:   spec.Timeline,
		Filter:     engine.Filter[State[N, M, G]]{Facts: c.filterFacts, Needs: c.factsNeededBy},
		Components: c.components(),
	}
}

// components returns the nodes of the largest setup, and then what is outside.
func (b *builder[N, M, G]) components() []engine.Component {
	all := kit.ComponentsOf(b.Nodes)
	for _, o := range b.Outside {
		all = append(all, engine.Component{Key: o.Key, Title: o.Key})
	}
	return all
}

// builder makes the model of a Spec.
type builder[N, M, G comparable] struct {
	Spec[N, M, G]
	env     environment
	bounds  bounds
	actions []engine.Action[State[N, M, G]]
	needs   map[string]func(engine.At) engine.Facts // by action

	receivers    func() [MaxNodes]bool // see findReceivers
	crashEffects func() crashEffects
}

// specMistakes lists what is wrong with the Spec.
func (b *builder[N, M, G]) specMistakes() (all []string) {
	note := func(isWrong bool, format string, args ...any) {
		if isWrong {
			all = append(all, fmt.Sprintf(format, args...))
		}
	}
	note(len(b.Nodes) == 0 || len(b.Nodes) > MaxNodes, "Spec.Nodes has %d nodes: give it 1 to %d", len(b.Nodes), MaxNodes)
	note(b.Size < 0 || b.Size > len(b.Nodes), "Spec.Size is %d, but Spec.Nodes has %d", b.Size, len(b.Nodes))
	note(b.LinkCapacity < 0, "Spec.LinkCapacity is %d: give it 1 or more", b.LinkCapacity)
	note(b.Show == nil, "the Spec needs a Show, which declares what a node shows")
	note(b.Survives == nil && b.bounds.has(crashes), "the scenario has crashes, so the Spec needs a Survives, which returns what a crash leaves of a node")
	for _, step := range b.Steps {
		note(step.Do == nil, "the step %s needs an effect, Do", step.Name)
		note(step.WithPeer && step.With != nil, "the step %s has With and WithPeer: leave one out", step.Name)
		note(slices.Contains([]string{"d", "l", "u", "o", "x", "r"}, step.Key),
			"the step %s has the key %q, and d, l, u, o, x and r belong to the generated events: give it another one", step.Name, step.Key)
	}
	return all
}

func (b *builder[N, M, G]) actionNames() string {
	var names []string
	for _, a := range b.actions {
		names = append(names, a.Name)
	}
	return strings.Join(names, ", ")
}

func (b *builder[N, M, G]) initialState() State[N, M, G] {
	s := &State[N, M, G]{size: int8(b.Size)}
	defer b.repanicWithListName(s)
	for i := int8(0); b.Init != nil && i < s.size; i++ {
		b.Init(b.newTurn(s, engine.At{i}, nil))
	}
	return *s
}

// newTurn returns the turn for an event. The event's first argument is the acting node, and its second argument
// becomes [Turn.Arg].
func (b *builder[N, M, G]) newTurn(s *State[N, M, G], at engine.At, r *engine.Recorder) Turn[N, M, G] {
	return Turn[N, M, G]{State: s, Recorder: r, Me: &s.nodes[at[0]], I: at[0], Arg: at[1], env: &b.env}
}

func (b *builder[N, M, G]) addStep(step Step[N, M, G]) {
	each := engine.Each(b.Nodes)
	if step.On != nil {
		each = engine.Each(step.On)
	}
	if step.With != nil {
		each = crossWithArgs(each, step.With)
	}
	absent := func(at engine.At) string { return cmp.Or(b.missingNodeReason(at[0]), step.Absent) }
	if step.WithPeer {
		each = slices.DeleteFunc(crossWithArgs(each, b.Nodes), func(pair []engine.Arg) bool { return pair[0].N == pair[1].N })
		absent = func(at engine.At) string {
			return cmp.Or(b.missingNodeReason(at[0]), b.missingNodeReason(at[1]), step.Absent)
		}
	}
	var says func(*State[N, M, G], engine.At) engine.Words
	if step.Says != nil {
		says = func(s *State[N, M, G], at engine.At) engine.Words {
			return engine.Words{
				Sentence: b.Nodes[at[0]].Name + " " + step.Says(b.newTurn(s, at, nil)),
				Brief:    cmp.Or(expandLabel(step.Brief, each, at), step.Name),
			}
		}
	}
	unless := step.Unless
	b.addAction(engine.Action[State[N, M, G]]{
		Name:   step.Name,
		Key:    step.Key,
		Label:  step.Label,
		Brief:  step.Brief,
		Fair:   step.Fair,
		Group:  cmp.Or(step.Group, engine.GroupLog),
		Sign:   step.Sign,
		Each:   each,
		Says:   says,
		Absent: absent,
		Unless: func(s *State[N, M, G], at engine.At) engine.Reason {
			if s.down[at[0]] || unless == nil {
				return kit.Require(!s.down[at[0]], isDown)
			}
			return engine.Reason{Text: unless(b.newTurn(s, at, nil))}
		},
	}, step.Do, func(at engine.At) engine.Facts { return running << at[0] })
}

const isDown = "it is down"

// crossWithArgs appends each of the arguments to each tuple.
func crossWithArgs(tuples [][]engine.Arg, args []engine.Arg) [][]engine.Arg {
	all := [][]engine.Arg{}
	for _, tuple := range tuples {
		for _, arg := range args {
			all = append(all, append(slices.Clip(tuple), arg))
		}
	}
	return all
}

// missingNodeReason says that this setup does not have a node, or returns "".
func (b *builder[N, M, G]) missingNodeReason(node int8) string {
	return kit.Only(int(node) >= b.Size, "this setup has no "+b.Nodes[node].Name)
}

// addAction adds an action. If do is not nil, it becomes the effect, and can add to the event's
// words.
func (b *builder[N, M, G]) addAction(a engine.Action[State[N, M, G]], do func(Turn[N, M, G]), needs func(engine.At) engine.Facts) {
	if b.needs[a.Name] != nil {
		panic("two actions are called " + a.Name + ": rename the step")
	}
	if do != nil {
		a.Do = func(s *State[N, M, G], at engine.At, r *engine.Recorder) {
			defer b.repanicWithListName(s)
			do(b.newTurn(s, at, r))
		}
		if a.Says == nil {
			a.Says = func(_ *State[N, M, G], at engine.At) engine.Words {
				return engine.Words{Sentence: expandLabel(a.Label, a.Each, at), Brief: cmp.Or(expandLabel(a.Brief, a.Each, at), a.Name)}
			}
		}
		begin := a.Says
		a.Says = func(s *State[N, M, G], at engine.At) engine.Words {
			return b.appendEffectClauses(begin(s, at), *s, at, do)
		}
	}
	a.Function = b.Functions[a.Name]
	b.actions = append(b.actions, a)
	b.needs[a.Name] = needs
}

// expandLabel replaces {0} and {1} in a label with the titles or names of an event's arguments. It finds the
// arguments in each, as the tuple that matches at.
func expandLabel(label string, each [][]engine.Arg, at engine.At) string {
	for _, args := range each {
		if args[0].N != at[0] || len(args) > 1 && args[1].N != at[1] {
			continue
		}
		for i, arg := range args {
			label = strings.ReplaceAll(label, fmt.Sprintf("{%d}", i), cmp.Or(arg.Title, arg.Name))
		}
	}
	return label
}

// appendEffectClauses runs the effect do on a copy of the state, and appends to words the clauses that the effect
// passes to [Turn.Say].
func (b *builder[N, M, G]) appendEffectClauses(words engine.Words, s State[N, M, G], at engine.At, do func(Turn[N, M, G])) engine.Words {
	env := b.env
	silent := s
	t := b.newTurn(&s, at, nil)
	env.sentence = &sentence{text: words.Sentence, subject: at[0], names: b.Names}
	t.env = &env
	if f := engine.CatchPanic(func() { do(t) }); f == nil {
		words.Sentence = env.sentence.text
	} else if engine.CatchPanic(func() { do(b.newTurn(&silent, at, nil)) }) == nil {
		// The effect panics only when it builds its clauses, so report that now. If it panics without them
		// too, the panic is reported when the event really happens.
		panic(f)
	}
	return words
}

// repanicWithListName must be deferred around an effect. If the effect panics because a list is
// full, it adds the list's name in the state, and panics again.
func (b *builder[N, M, G]) repanicWithListName(s *State[N, M, G]) {
	cause := recover()
	if cause == nil {
		return
	}
	if full, ok := cause.(overflow); ok {
		if path, ok := full.pathIn(reflect.ValueOf(&s.Shared).Elem()); ok {
			full.name = "Shared" + path
		}
		for i := range s.size {
			if path, ok := full.pathIn(reflect.ValueOf(s.Node(i)).Elem()); ok {
				full.name = b.Nodes[i].Name + path
			}
		}
		cause = full
	}
	panic(cause)
}
