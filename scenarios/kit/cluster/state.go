package cluster

import (
	"fmt"
	"reflect"
	"strings"

	"interleave/engine"
)

// The limits of a cluster. They fix the size of a state.
const (
	MaxNodes    = 5
	MaxInFlight = 16 // messages on all links together
)

// State is the state of a cluster. Nodes are numbered from 0.
type State[N, M, G comparable] struct {
	Shared G // the state outside the nodes, which no crash changes

	nodes [MaxNodes]N
	down  [MaxNodes]bool
	size  int8
	used  [faultKinds]int8

	// inFlight is sorted by link, and within a link by age. So the order in which different links
	// got their messages makes no difference between states.
	inFlight List[envelope[M], [MaxInFlight]envelope[M]]
}

// envelope is a message on a link.
type envelope[M comparable] struct {
	link    link
	message M
}

// link is the way from one node to another.
type link int8

func linkOf(from, to int8) link { return link(to*MaxNodes + from) }
func (l link) from() int8       { return int8(l) % MaxNodes }
func (l link) to() int8         { return int8(l) / MaxNodes }

// Size returns the number of nodes in this setup.
func (s *State[N, M, G]) Size() int8 { return s.size }

// Nodes returns the nodes of this setup without copying them. Assigning to an element changes the state.
func (s *State[N, M, G]) Nodes() []N { return s.nodes[:s.size:s.size] }

// Node returns one node.
func (s *State[N, M, G]) Node(i int8) *N { return &s.Nodes()[i] }

// IsDown reports whether a node has crashed and not restarted.
func (s *State[N, M, G]) IsDown(i int8) bool { return s.down[i] }

// InFlight returns the number of messages on their way from one node to another.
func (s *State[N, M, G]) InFlight(from, to int8) int8 {
	_, n := s.findMessagesOn(linkOf(from, to))
	return n
}

// findMessagesOn returns where the messages of a link begin, and how many there are.
func (s *State[N, M, G]) findMessagesOn(l link) (first, n int8) {
	all := s.inFlight.Items()
	for i := range all {
		if all[i].link < l {
			first++
		} else if all[i].link == l {
			n++
		}
	}
	return first, n
}

// Turn is the state as the acting node sees it. The node may read and change the whole state. For example, a
// model can look at other nodes instead of modelling a controller or a timeout.
//
// The Recorder takes log lines, and messages from and to clients. It is nil during a search, which
// its methods allow.
type Turn[N, M, G comparable] struct {
	*State[N, M, G]
	*engine.Recorder
	Me  *N   // the acting node
	I   int8 // its number
	Arg int8 // the number of the event's argument, for a [Step] with With or WithPeer

	env *environment
}

// environment holds the parts of a Spec that a turn needs.
type environment struct {
	names        []engine.Arg
	linkCapacity int8
	connections  bool
	receives     bool      // the Spec has a Receive
	sentence     *sentence // only while an event is put into words
}

// Name returns the name of the acting node.
func (t Turn[N, M, G]) Name() string { return t.env.names[t.I].Name }

// As returns the turn of another node, for an event in which several act.
func (t Turn[N, M, G]) As(i int8) Turn[N, M, G] {
	t.I = i
	t.Me = t.Node(i)
	return t
}

// Send puts a message on the link to another node. The model fails if that link is full.
func (t Turn[N, M, G]) Send(to int8, m M) {
	if to == t.I || to < 0 || to >= t.size {
		panic(fmt.Sprintf("%s sends to node %d: it has links only to the others of 0 to %d", t.Name(), to, t.size-1))
	}
	if !t.env.receives {
		panic(t.Name() + " sends a message, so the Spec needs a Receive")
	}
	e := envelope[M]{linkOf(t.I, to), m}
	t.recordTransit(e, engine.Sent)
	if t.env.connections && t.down[to] {
		t.recordTransit(e, engine.Lost)
		return
	}
	first, n := t.findMessagesOn(e.link)
	t.insertMessage(first+n, n, e)
}

// Broadcast sends a message to all other nodes.
func (t Turn[N, M, G]) Broadcast(m M) {
	for to := range t.size {
		if to != t.I {
			t.Send(to, m)
		}
	}
}

// IsTalkingTo reports whether a message is on its way between the acting node and peer, in either direction. With it,
// a guard can allow one request at a time, and a retry once the request or its answer is lost.
func (t Turn[N, M, G]) IsTalkingTo(peer int8) bool {
	out, in := linkOf(t.I, peer), linkOf(peer, t.I)
	all := t.inFlight.Items()
	for i := range all {
		if all[i].link == out || all[i].link == in {
			return true
		}
	}
	return false
}

// Say adds a clause to the sentence of the event. After t.Say("truncates to offset {0}", end) a
// restart reads "b2 restarts, and truncates to offset 1". Placeholders work as in [engine.Because].
func (t Turn[N, M, G]) Say(clause string, numbers ...int8) {
	if t.env.sentence != nil {
		t.env.sentence.addClause(t.I, t.Name(), clause, numbers)
	}
}

// insertMessage puts a message at a position of the network. Its link has n messages already.
func (t Turn[N, M, G]) insertMessage(at, n int8, e envelope[M]) {
	if n == t.env.linkCapacity || t.inFlight.Len() == MaxInFlight {
		t.env.panicLinkFull(e.link, n)
	}
	t.inFlight.Insert(at, e)
}

func (env *environment) panicLinkFull(l link, n int8) {
	name := "the link from " + env.names[l.from()].Name + " to " + env.names[l.to()].Name
	if n == env.linkCapacity {
		panic(fmt.Sprintf("%s is full with %d of %[2]d messages: raise Spec.LinkCapacity, or guard the event that sends", name, n))
	}
	panic(fmt.Sprintf("%s has no room, since %d messages are in flight in all: guard the events that send", name, MaxInFlight))
}

// takeMessage removes the message at a position of the network.
func (t Turn[N, M, G]) takeMessage(at int8, phase engine.Phase) M {
	e := t.inFlight.Take(at)
	t.recordTransit(e, phase)
	return e.message
}

func (t Turn[N, M, G]) recordTransit(e envelope[M], phase engine.Phase) {
	if t.Recorder != nil {
		t.Transit(e.toTransit(t.env.names, phase))
	}
}

func (e envelope[M]) toTransit(nodes []engine.Arg, phase engine.Phase) engine.Transit {
	text := fmt.Sprint(e.message)
	label, _ := splitDetail(text)
	m := engine.Message{From: nodes[e.link.from()].Name, To: nodes[e.link.to()].Name, Text: text}
	if hasBareStruct(reflect.TypeFor[M]()) {
		label, _ = splitDetail(pageText(e.message))
	}
	return engine.Transit{Message: m, Phase: phase, Label: label}
}

// splitDetail splits "fetch (from offset 1)" into "fetch" and "from offset 1".
func splitDetail(text string) (head, detail string) {
	if head, detail, ok := strings.Cut(text, " ("); ok && strings.HasSuffix(detail, ")") {
		return head, strings.TrimSuffix(detail, ")")
	}
	return text, ""
}

// sentence collects the clauses of an event.
type sentence struct {
	text    string
	subject int8
	names   engine.Names
}

func (s *sentence) addClause(node int8, name, clause string, numbers []int8) {
	wide := make([]int, len(numbers))
	for i, n := range numbers {
		wide[i] = int(n)
	}
	if node == s.subject {
		s.text += ", and "
	} else {
		s.text += "; " + name + " "
	}
	s.text += engine.Because(clause, wide...).Say(s.names)
	s.subject = node
}
