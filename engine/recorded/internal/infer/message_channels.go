package infer

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

var outboxName = regexp.MustCompile(`(?i)out(box|going)|^sent`)

// A Channel is a variable that holds messages, in a set, a sequence or a bag.
type Channel struct {
	name     string
	keys     int  // how many processes index it: 0 for msgs, 1 for msgs[receiver], 2 for msgs[sender][receiver]
	reversed bool // it is msgs[sender], or msgs[receiver][sender]

	channelSigns

	role    channelRole
	isStore bool // a receiver keeps messages in it, as their origin shows; see markReceiverStores

	Holders     map[string]bool // the processes at which its messages are shown at some time; "" for the shared node
	keepsAll    bool            // no message is ever taken from it
	hasSets     bool            // all its messages are in sets that no process owns
	marksLosses bool            // it is a bag with negative counts
}

// A Message is a message in a channel. Its sender or receiver is empty if the value does not
// name it.
type Message struct {
	From, to   string
	variable   string // of its channel
	Body       value.Value
	comparable value.Value // see comparableBody
	Copies     int
	Selector   string // the path to its collection: "[s1][s2]"
	mark       string // lostMark or spentMark for an entry of a bag that is not a message in flight; otherwise ""
}

// The marks of a bag's entries. A negative count means that a message is lost, and 0 that no copy is left.
const (
	lostMark  = "lost"
	spentMark = "no copy left"
)

// removeNonMessages deletes the entries that stand for no message.
func removeNonMessages(entries []Message) []Message {
	return slices.DeleteFunc(entries, func(l Message) bool { return l.mark != "" })
}

// id returns a text that is the same for equal messages, in any channel.
func (m Message) id() string {
	return m.From + "\n" + m.to + "\n" + sortMembers(m.comparable).String()
}

// senderAndReceiverNames returns the names that occur as the sender or the receiver of a message.
func senderAndReceiverNames(t *trace.Trace) map[string]bool {
	ends := map[string]bool{}
	names := t.EndFields()
	for i, v := range t.States[0].Vars {
		isNamed := looseChannelName.MatchString(v.Name)
		t.EachValue(i, func(now value.Value) {
			if now.Equal(v.Value) && !isNamed { // a constant, such as the edges of a graph
				return
			}
			visitRecords(now, 3, func(member value.Value) {
				from, hasSender := trace.FindMessageField(member, names.Senders)
				to, hasReceiver := trace.FindMessageField(member, names.Receivers)
				isMessage := isNamed || (hasSender && hasReceiver)
				for _, end := range []value.Value{from, to} {
					if isMessage && end.Kind != value.None && !end.HasMembers() {
						ends[end.Text] = true
					}
				}
			})
		})
	}
	return ends
}

// visitRecords calls visit for the records in sets, sequences and bags, down to the given depth.
func visitRecords(v value.Value, depth int, visit func(value.Value)) {
	for i, item := range v.Items {
		switch {
		case v.Kind == value.Map && v.Keys[i].Kind == value.Record:
			visit(v.Keys[i])
		case item.Kind == value.Record && (v.Kind == value.Set || v.Kind == value.Sequence):
			visit(item)
		case depth > 1:
			visitRecords(item, depth-1, visit)
		}
	}
}

// findChannels finds the variables that hold messages. The reader's choices win over the guess.
func (lay *Topology) findChannels(chosen map[string]bool) {
	for i, v := range lay.Trace.States[0].Vars {
		for keys := 2; keys >= 0; keys-- {
			hasPairs := keys == 2 && len(v.Value.Keys) > 0 && v.Value.Keys[0].Kind == value.Sequence
			if (keys > 0) != (lay.IsPerProcess[v.Name] || hasPairs) {
				continue
			}
			ch := &Channel{name: v.Name, keys: keys, Holders: map[string]bool{}}
			ch.isNamed = hasNetworkName(v.Name) || keys > 0 && hasQueueName(v.Name)
			ch.isMailbox = ch.isNamed && !strings.Contains(strings.ToLower(v.Name), "queue")
			isOutbox := keys == 1 && outboxName.MatchString(v.Name)
			isInboxBySender := keys == 2 && strings.Contains(strings.ToLower(v.Name), "inbox")
			ch.reversed = isOutbox || isInboxBySender
			fits, isLikely := lay.surveyChannel(ch, i)
			if !fits || !ch.changes && !isLikely {
				continue
			}
			lay.MayBeChannel[v.Name] = true
			if isOn, isChosen := chosen[v.Name]; isOn || isLikely && !isChosen {
				lay.Channels[v.Name] = ch
				ch.isChosen = ch.isChosen || isOn
				break
			}
		}
	}
	if !lay.Trace.IsSample {
		lay.orientTwoKeyChannels()
	}
	withoutRoles := map[*Channel]Channel{}
	for _, ch := range lay.Channels {
		withoutRoles[ch] = *ch
	}
	lay.assignChannelRoles()
	for _, removeSome := range []func() bool{lay.removeUnprovenChannels, lay.removeArchives} {
		if removeSome() {
			for ch, saved := range withoutRoles {
				*ch = saved
			}
			lay.assignChannelRoles()
		}
	}
}

// surveyChannel examines a variable in all states, and records in ch what it has seen. fits reports that the
// variable always has the shape of a channel, and is not always empty. isLikely reports that its name or its values
// suggest messages.
func (lay *Topology) surveyChannel(ch *Channel, variable int) (fits, isLikely bool) {
	first := lay.Trace.States[0].Vars[variable].Value
	fits = true
	hasTypes := false
	amongPeers := true
	var last []Message
	ch.keepsAll = true
	ch.hasSets = ch.keys == 0 && (first.Kind == value.Set || lay.hasRecordSetPerKey(first))
	lay.Trace.EachValue(variable, func(v value.Value) {
		var letters []Message
		if fits {
			letters, fits = lay.entriesInChannel(ch, v)
		}
		for _, l := range letters {
			ch.hasEntries = true
			ch.hasReceiver = ch.hasReceiver || len(lay.processesInFields(l.Body, lay.ends.Receivers)) > 0
			ch.hasSender = ch.hasSender || len(lay.processesInFields(l.Body, lay.ends.Senders)) > 0
			if _, hasType := trace.FindMessageField(l.Body, trace.TypeFields); hasType && ch.keys == 2 {
				hasTypes = true
				amongPeers = amongPeers && lay.arePeers(l.From, l.to)
			}
			ch.Holders[ch.holdingProcess(l)] = true
			ch.marksLosses = ch.marksLosses || l.mark == lostMark
		}
		letters = removeNonMessages(letters)
		ch.keepsAll = ch.keepsAll && (lay.Trace.IsSample || len(SubtractMessages(last, letters)) == 0)
		ch.changes = ch.changes || !v.Equal(first)
		last = letters
	})
	hasChosenSender := ch.hasSender && lay.ends.IsNamed && !slices.Equal(lay.ends.Senders, trace.SenderFields)
	ch.isChosen = ch.isChosen || hasChosenSender
	mayShrink := !ch.keepsAll || lay.Trace.IsSample // records that are never removed may be the rows of a table
	isTypedQueue := hasTypes && amongPeers && mayShrink
	isKeyedWithSender := ch.keys > 0 && ch.hasSender
	hasSigns := ch.isChosen || ch.hasReceiver || isKeyedWithSender || isTypedQueue
	return fits && ch.hasEntries, ch.isNamed || hasSigns && ch.changes
}

// arePeers reports whether two processes have a variable in common, so that they are of one kind.
func (lay *Topology) arePeers(a, b string) bool {
	return slices.ContainsFunc(lay.Trace.States[0].Vars, func(v trace.Var) bool {
		return lay.parts[processVariable{variable: v.Name, process: a}] && lay.parts[processVariable{variable: v.Name, process: b}]
	})
}

// orientTwoKeyChannels decides which key is the sender in a channel such as msgs[a][b]. It swaps sender and
// receiver if the supposed receiver adds messages more often than the supposed sender.
func (lay *Topology) orientTwoKeyChannels() {
	votes := map[*Channel]int{}
	for i := 1; i < len(lay.Trace.States) && len(lay.Channels) > 0; i++ {
		changes := lay.Trace.ChangesBetween(i-1, i)
		actor := lay.ActingProcess(lay.WithoutChannelChanges(changes), lay.Trace.States[i].Action)
		for _, change := range changes {
			ch := lay.Channels[change.Name]
			if ch == nil || ch.keys != 2 {
				continue
			}
			came, _ := lay.addedAndRemovedMessages(ch, change)
			for _, l := range came {
				if l.to == actor && l.From != actor {
					votes[ch]++
				} else if l.From == actor {
					votes[ch]--
				}
			}
		}
	}
	for i, v := range lay.Trace.States[0].Vars {
		if ch := lay.Channels[v.Name]; votes[ch] > 0 {
			ch.reversed = !ch.reversed
			ch.Holders = map[string]bool{}
			lay.surveyChannel(ch, i)
		}
	}
}

// WithoutChannelChanges returns the changes of the variables that hold no messages.
func (lay *Topology) WithoutChannelChanges(changes []trace.Change) []trace.Change {
	return slices.DeleteFunc(slices.Clone(changes), func(change trace.Change) bool { return lay.Channels[change.Name] != nil })
}

// messagesInChannel lists the messages in a value of a channel. It returns false if the value has
// another shape.
func (lay *Topology) messagesInChannel(ch *Channel, v value.Value) ([]Message, bool) {
	all, ok := lay.entriesInChannel(ch, v)
	return removeNonMessages(all), ok
}

// entriesInChannel is like messagesInChannel, but includes the entries of a bag whose count is not
// positive.
func (lay *Topology) entriesInChannel(ch *Channel, v value.Value) ([]Message, bool) {
	var all []Message
	ok := lay.collectMessages(ch, v, nil, &all)
	return all, ok
}

// hasRecordSetPerKey reports whether a value has a set of records for each of some keys, such as
// rounds.
func (lay *Topology) hasRecordSetPerKey(v value.Value) bool {
	return v.Kind != value.Set && len(v.Items) > 0 && !slices.ContainsFunc(v.Items, func(item value.Value) bool {
		if lay.hasRecordSetPerKey(item) {
			return false
		}
		hasOtherMembers := len(item.Items) > 0 && item.Items[0].Kind != value.Record
		return !lay.mayBeSet(item) || hasOtherMembers
	})
}

// mayBeSet reports whether a value is a set. In TLC's JSON, which writes sets as arrays, a sequence may be a set
// too.
func (lay *Topology) mayBeSet(v value.Value) bool {
	return v.Kind == value.Set || v.Kind == value.Sequence && lay.Trace.LacksSets
}

// collectMessages appends to all the messages in v, which is reached through keys. It returns false
// if v does not have the shape of the channel.
func (lay *Topology) collectMessages(ch *Channel, v value.Value, keys []string, all *[]Message) bool {
	switch {
	case v.Kind == value.None:
		return true
	case len(keys) >= ch.keys:
		return len(keys) == ch.keys && lay.collectMessagesOfRoute(ch, v, ch.routeFromKeys(keys), all)
	case !v.HasMembers() || v.Kind == value.Set:
		return false
	case len(keys) > 0 && v.Kind == value.Sequence && len(v.Items) < 2: // too short to have a member per process
		return false
	}
	for i, item := range v.Items {
		more := []string{v.PartName(i)}
		if v.Kind == value.Map && len(v.Keys[i].Items) == 2 {
			more = []string{v.Keys[i].Items[0].Name(), v.Keys[i].Items[1].Name()}
		}
		if !lay.Has(more[0]) || !lay.Has(more[len(more)-1]) || !lay.collectMessages(ch, item, slices.Concat(keys, more), all) {
			return false
		}
	}
	return true
}

func (lay *Topology) collectMessagesOfRoute(ch *Channel, v value.Value, route Message, all *[]Message) bool {
	beginsWithProcess := func() bool { return v.Kind == value.Map && !trace.IsNumber(v.PartName(0)) && lay.Has(v.PartName(0)) }
	if lay.hasRecordSetPerKey(v) && !lay.IsKeyedByProcesses(v) && !beginsWithProcess() {
		for i, item := range v.Items {
			inner := route
			inner.Selector += v.Selector(i)
			lay.collectMessagesOfRoute(ch, item, inner, all)
		}
		return true
	}
	if v.Kind != value.Set && v.Kind != value.Sequence && v.Kind != value.Map {
		return lay.Trace.LacksSets && v.Kind == value.Record && len(v.Items) == 0 // an empty bag
	}
	for i, body := range v.Items {
		l := route
		l.Body = body
		l.Copies = 1
		if v.Kind == value.Map { // a bag
			copies, err := strconv.Atoi(body.Text)
			if err != nil || body.Kind != value.Number || !v.Keys[i].HasMembers() {
				return false
			}
			l.Body = v.Keys[i]
			l.Copies = copies
			switch {
			case copies < 0:
				l.mark = lostMark
				l.Copies = -copies
			case copies == 0:
				l.mark = spentMark
				l.Copies = 1
			}
		}
		l.comparable = lay.comparableBody(l.Body)
		if from := lay.processesInFields(l.Body, lay.ends.Senders); len(from) == 1 {
			l.From = from[0]
		}
		receivers := lay.processesInFields(l.Body, lay.ends.Receivers)
		if len(receivers) == 0 || len(receivers) > 1 && l.to != "" {
			receivers = []string{l.to}
		}
		for _, l.to = range receivers {
			*all = append(*all, l)
		}
	}
	return true
}

// routeFromKeys returns a message without content, whose sender and receiver come from the keys of
// its collection.
func (ch *Channel) routeFromKeys(keys []string) Message {
	l := Message{variable: ch.name}
	for _, name := range keys {
		l.From = l.to
		l.to = name
		l.Selector += "[" + name + "]"
	}
	if ch.reversed {
		l.From, l.to = l.to, l.From
	}
	return l
}

// processesInFields returns the processes that a message names in one of the fields.
func (lay *Topology) processesInFields(message value.Value, fields []string) []string {
	field, ok := trace.FindMessageField(message, fields)
	members := field.Items
	if ok && !lay.mayBeSet(field) {
		members = []value.Value{field}
	}
	var names []string
	for _, member := range members {
		if lay.Has(member.Name()) {
			names = append(names, member.Name())
		}
	}
	return names
}
