package recorded

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/value"
)

// Names that specifications give the fields of a message, in lower case.
var (
	senderFields   = []string{"from", "src", "source", "sender", "msource", "mfrom", "msrc", "acc"}
	receiverFields = []string{"to", "dst", "dest", "destination", "receiver", "receivers", "recipient", "mdest", "mto", "mdst"}
	// typeFields has the likeliest name first.
	typeFields = []string{"type", "mtype", "typ", "mtyp", "msgtype", "msg_type", "messagetype", "message_type", "kind", "tag", "op", "cmd"}
)

var outboxName = regexp.MustCompile(`(?i)out(box|going)|^sent`)

// channel is a variable that holds messages, in a set, a sequence or a bag.
type channel struct {
	name     string
	keys     int  // how many processes index it: 0 for msgs, 1 for msgs[receiver], 2 for msgs[sender][receiver]
	reversed bool // it is msgs[sender], or msgs[receiver][sender]

	channelSigns

	role    channelRole
	isStore bool // a receiver keeps messages in it, as their origin shows; see markReceiverStores

	holders     map[string]bool // the processes at which its messages are shown at some time; "" for the shared node
	keepsAll    bool            // no message is ever taken from it
	hasSets     bool            // all its messages are in sets that no process owns
	marksLosses bool            // it is a bag with negative counts
}

// A channelMessage is a message in a channel. Its sender or receiver is empty if the value does not
// name it.
type channelMessage struct {
	from, to   string
	variable   string // of its channel
	body       value.Value
	comparable value.Value // see comparableBody
	copies     int
	selector   string // the path to its collection: "[s1][s2]"
	mark       string // lostMark or spentMark for an entry of a bag that is not a message in flight; otherwise ""
}

// The marks of a bag's entries. A negative count means that a message is lost, and 0 that no copy is left.
const (
	lostMark  = "lost"
	spentMark = "no copy left"
)

// removeNonMessages deletes the entries that stand for no message.
func removeNonMessages(entries []channelMessage) []channelMessage {
	return slices.DeleteFunc(entries, func(l channelMessage) bool { return l.mark != "" })
}

// id returns a text that is the same for equal messages, in any channel.
func (l channelMessage) id() string {
	return l.from + "\n" + l.to + "\n" + sortMembers(l.comparable).String()
}

// findMessageField returns the value of a message's first field that has one of the names. A usual name for a
// sender or a receiver, such as "from", wins over a guessed name. If no field matches, it looks into the content of
// a variant or into a header.
func findMessageField(message value.Value, names []string) (value.Value, bool) {
	if message.Kind != value.Record {
		return value.Value{}, false
	}
	first := -1
	for i, field := range message.Keys {
		if !containsFold(names, field.Text) {
			continue
		}
		if containsFold(senderFields, field.Text) || containsFold(receiverFields, field.Text) {
			return message.Items[i], true
		}
		if first < 0 {
			first = i
		}
	}
	if first >= 0 {
		return message.Items[first], true
	}
	for i, field := range message.Keys {
		if len(message.Keys) == 1 || field.Text == "header" {
			return findMessageField(message.Items[i], names)
		}
	}
	return value.Value{}, false
}

// senderAndReceiverNames returns the names that occur as the sender or the receiver of a message.
func (t *stateTrace) senderAndReceiverNames() map[string]bool {
	ends := map[string]bool{}
	names := t.endFields()
	for i, v := range t.States[0].Vars {
		isNamed := looseChannelName.MatchString(v.Name)
		t.eachValue(i, func(now value.Value) {
			if now.Equal(v.Value) && !isNamed { // a constant, such as the edges of a graph
				return
			}
			visitRecords(now, 3, func(member value.Value) {
				from, hasSender := findMessageField(member, names.senders)
				to, hasReceiver := findMessageField(member, names.receivers)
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
func (c *processLayout) findChannels(chosen map[string]bool) {
	for i, v := range c.trace.States[0].Vars {
		for keys := 2; keys >= 0; keys-- {
			hasPairs := keys == 2 && len(v.Value.Keys) > 0 && v.Value.Keys[0].Kind == value.Sequence
			if (keys > 0) != (c.isPerProcess[v.Name] || hasPairs) {
				continue
			}
			ch := &channel{name: v.Name, keys: keys, holders: map[string]bool{}}
			ch.isNamed = hasNetworkName(v.Name) || keys > 0 && hasQueueName(v.Name)
			ch.isMailbox = ch.isNamed && !strings.Contains(strings.ToLower(v.Name), "queue")
			isOutbox := keys == 1 && outboxName.MatchString(v.Name)
			isInboxBySender := keys == 2 && strings.Contains(strings.ToLower(v.Name), "inbox")
			ch.reversed = isOutbox || isInboxBySender
			fits, isLikely := c.surveyChannel(ch, i)
			if !fits || !ch.changes && !isLikely {
				continue
			}
			c.candidates[v.Name] = true
			if isOn, isChosen := chosen[v.Name]; isOn || isLikely && !isChosen {
				c.channels[v.Name] = ch
				ch.isChosen = ch.isChosen || isOn
				break
			}
		}
	}
	if !c.trace.sampled {
		c.orientTwoKeyChannels()
	}
	withoutRoles := map[*channel]channel{}
	for _, ch := range c.channels {
		withoutRoles[ch] = *ch
	}
	c.assignChannelRoles()
	for _, removeSome := range []func() bool{c.removeUnprovenChannels, c.removeArchives} {
		if removeSome() {
			for ch, saved := range withoutRoles {
				*ch = saved
			}
			c.assignChannelRoles()
		}
	}
}

// surveyChannel examines a variable in all states, and records in ch what it has seen. fits reports that the
// variable always has the shape of a channel, and is not always empty. isLikely reports that its name or its values
// suggest messages.
func (c *processLayout) surveyChannel(ch *channel, variable int) (fits, isLikely bool) {
	first := c.trace.States[0].Vars[variable].Value
	fits = true
	hasTypes := false
	amongPeers := true
	var last []channelMessage
	ch.keepsAll = true
	ch.hasSets = ch.keys == 0 && (first.Kind == value.Set || c.hasRecordSetPerKey(first))
	c.trace.eachValue(variable, func(v value.Value) {
		var letters []channelMessage
		if fits {
			letters, fits = c.entriesInChannel(ch, v)
		}
		for _, l := range letters {
			ch.hasEntries = true
			ch.hasReceiver = ch.hasReceiver || len(c.processesInFields(l.body, c.ends.receivers)) > 0
			ch.hasSender = ch.hasSender || len(c.processesInFields(l.body, c.ends.senders)) > 0
			if _, hasType := findMessageField(l.body, typeFields); hasType && ch.keys == 2 {
				hasTypes = true
				amongPeers = amongPeers && c.arePeers(l.from, l.to)
			}
			ch.holders[ch.holdingProcess(l)] = true
			ch.marksLosses = ch.marksLosses || l.mark == lostMark
		}
		letters = removeNonMessages(letters)
		ch.keepsAll = ch.keepsAll && (c.trace.sampled || len(subtractMessages(last, letters)) == 0)
		ch.changes = ch.changes || !v.Equal(first)
		last = letters
	})
	hasChosenSender := ch.hasSender && c.ends.isNamed && !slices.Equal(c.ends.senders, senderFields)
	ch.isChosen = ch.isChosen || hasChosenSender
	mayShrink := !ch.keepsAll || c.trace.sampled // records that are never removed may be the rows of a table
	isTypedQueue := hasTypes && amongPeers && mayShrink
	isKeyedWithSender := ch.keys > 0 && ch.hasSender
	hasSigns := ch.isChosen || ch.hasReceiver || isKeyedWithSender || isTypedQueue
	return fits && ch.hasEntries, ch.isNamed || hasSigns && ch.changes
}

// arePeers reports whether two processes have a variable in common, so that they are of one kind.
func (c *processLayout) arePeers(a, b string) bool {
	return slices.ContainsFunc(c.trace.States[0].Vars, func(v Var) bool {
		return c.parts[processVariable{variable: v.Name, process: a}] && c.parts[processVariable{variable: v.Name, process: b}]
	})
}

// orientTwoKeyChannels decides which key is the sender in a channel such as msgs[a][b]. It swaps sender and
// receiver if the supposed receiver adds messages more often than the supposed sender.
func (c *processLayout) orientTwoKeyChannels() {
	votes := map[*channel]int{}
	for i := 1; i < len(c.trace.States) && len(c.channels) > 0; i++ {
		changes := c.trace.changesBetween(i-1, i)
		actor := c.actingProcess(c.withoutChannelChanges(changes), c.trace.States[i].Action)
		for _, change := range changes {
			ch := c.channels[change.name]
			if ch == nil || ch.keys != 2 {
				continue
			}
			came, _ := c.addedAndRemovedMessages(ch, change)
			for _, l := range came {
				if l.to == actor && l.from != actor {
					votes[ch]++
				} else if l.from == actor {
					votes[ch]--
				}
			}
		}
	}
	for i, v := range c.trace.States[0].Vars {
		if ch := c.channels[v.Name]; votes[ch] > 0 {
			ch.reversed = !ch.reversed
			ch.holders = map[string]bool{}
			c.surveyChannel(ch, i)
		}
	}
}

func (c *processLayout) withoutChannelChanges(changes []change) []change {
	return slices.DeleteFunc(slices.Clone(changes), func(change change) bool { return c.channels[change.name] != nil })
}

// messagesInChannel lists the messages in a value of a channel. It returns false if the value has
// another shape.
func (c *processLayout) messagesInChannel(ch *channel, v value.Value) ([]channelMessage, bool) {
	all, ok := c.entriesInChannel(ch, v)
	return removeNonMessages(all), ok
}

// entriesInChannel is like messagesInChannel, but includes the entries of a bag whose count is not
// positive.
func (c *processLayout) entriesInChannel(ch *channel, v value.Value) ([]channelMessage, bool) {
	var all []channelMessage
	ok := c.collectMessages(ch, v, nil, &all)
	return all, ok
}

// hasRecordSetPerKey reports whether a value has a set of records for each of some keys, such as
// rounds.
func (c *processLayout) hasRecordSetPerKey(v value.Value) bool {
	return v.Kind != value.Set && len(v.Items) > 0 && !slices.ContainsFunc(v.Items, func(item value.Value) bool {
		if c.hasRecordSetPerKey(item) {
			return false
		}
		hasOtherMembers := len(item.Items) > 0 && item.Items[0].Kind != value.Record
		return !c.mayBeSet(item) || hasOtherMembers
	})
}

// mayBeSet reports whether a value is a set. In TLC's JSON, which writes sets as arrays, a sequence may be a set
// too.
func (c *processLayout) mayBeSet(v value.Value) bool {
	return v.Kind == value.Set || v.Kind == value.Sequence && c.trace.lacksSets
}

// collectMessages appends to all the messages in v, which is reached through keys. It returns false
// if v does not have the shape of the channel.
func (c *processLayout) collectMessages(ch *channel, v value.Value, keys []string, all *[]channelMessage) bool {
	switch {
	case v.Kind == value.None:
		return true
	case len(keys) >= ch.keys:
		return len(keys) == ch.keys && c.collectMessagesOfRoute(ch, v, ch.routeFromKeys(keys), all)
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
		if !c.has(more[0]) || !c.has(more[len(more)-1]) || !c.collectMessages(ch, item, slices.Concat(keys, more), all) {
			return false
		}
	}
	return true
}

func (c *processLayout) collectMessagesOfRoute(ch *channel, v value.Value, route channelMessage, all *[]channelMessage) bool {
	beginsWithProcess := func() bool { return v.Kind == value.Map && !isNumber(v.PartName(0)) && c.has(v.PartName(0)) }
	if c.hasRecordSetPerKey(v) && !c.isKeyedByProcesses(v) && !beginsWithProcess() {
		for i, item := range v.Items {
			inner := route
			inner.selector += v.Selector(i)
			c.collectMessagesOfRoute(ch, item, inner, all)
		}
		return true
	}
	if v.Kind != value.Set && v.Kind != value.Sequence && v.Kind != value.Map {
		return c.trace.lacksSets && v.Kind == value.Record && len(v.Items) == 0 // an empty bag
	}
	for i, body := range v.Items {
		l := route
		l.body = body
		l.copies = 1
		if v.Kind == value.Map { // a bag
			copies, err := strconv.Atoi(body.Text)
			if err != nil || body.Kind != value.Number || !v.Keys[i].HasMembers() {
				return false
			}
			l.body = v.Keys[i]
			l.copies = copies
			switch {
			case copies < 0:
				l.mark = lostMark
				l.copies = -copies
			case copies == 0:
				l.mark = spentMark
				l.copies = 1
			}
		}
		l.comparable = c.comparableBody(l.body)
		if from := c.processesInFields(l.body, c.ends.senders); len(from) == 1 {
			l.from = from[0]
		}
		receivers := c.processesInFields(l.body, c.ends.receivers)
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
func (ch *channel) routeFromKeys(keys []string) channelMessage {
	l := channelMessage{variable: ch.name}
	for _, name := range keys {
		l.from = l.to
		l.to = name
		l.selector += "[" + name + "]"
	}
	if ch.reversed {
		l.from, l.to = l.to, l.from
	}
	return l
}

// processesInFields returns the processes that a message names in one of the fields.
func (c *processLayout) processesInFields(message value.Value, fields []string) []string {
	field, ok := findMessageField(message, fields)
	members := field.Items
	if ok && !c.mayBeSet(field) {
		members = []value.Value{field}
	}
	var names []string
	for _, member := range members {
		if c.has(member.Name()) {
			names = append(names, member.Name())
		}
	}
	return names
}
