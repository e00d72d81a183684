package read

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"interleave/engine"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// messageRole is the fate of a message that a line of a log reports.
type messageRole int8

const (
	logsSending messageRole = iota
	logsReceipt
	logsLoss
	logsDelivery // the line is the message, and the log has no receipts
	unclearRole
)

// loggedMessage is a message in a line of a log.
type loggedMessage struct {
	from, to string
	body     value.Value
	role     messageRole
	label    string
	group    *value.Value   // if it goes to several receivers: their list, or a word such as "all"
	isLoose  bool           // its body is made of the line's own fields, which need not be the message's
	sending  *loggedMessage // for a receipt or a loss: the matching message of an earlier line, or nil
	line     int            // its position among the lines, while they are paired
}

func (m *loggedMessage) text() string {
	switch _, hasType := trace.FindTypeField(m.body); {
	case len(m.body.Items) == 0:
		return m.label
	case m.isLoose && !hasType:
		return m.label + " " + m.body.String()
	}
	return m.body.String()
}

// pairID returns a text that is the same for the sending and the receipt of a message.
func (m *loggedMessage) pairID() string {
	m = cmp.Or(m.sending, m)
	return m.from + "\n" + m.to + "\n" + m.text()
}

// LoggedTransits returns the messages in the line of a log that leads to a state.
func (r *ParsedTrace) LoggedTransits(state int) []engine.Transit {
	phases := [...]engine.Phase{logsSending: engine.Sent, logsReceipt: engine.Received, logsLoss: engine.Lost, logsDelivery: engine.Delivered}
	var all []engine.Transit
	for _, m := range r.messages[state] {
		ends := engine.Message{From: m.from, To: m.to, Text: m.text()}
		all = append(all, engine.Transit{Message: ends, Phase: phases[m.role], Label: cmp.Or(m.sending, &m).label, ID: m.pairID()})
	}
	return all
}

var (
	// identityFields are equal in the line of a sender and the line of the receiver.
	identityFields = []string{"msg_id", "msgid", "message_id", "messageid", "mid"}

	// directionWord matches a word such as "send" or "received" at the start or the end of an event's name.
	directionWord = regexp.MustCompile(`(?i)^(?:send|sent|recv|received?|handled?|deliver(?:ed)?|drop(?:ped)?)[_ .-]?|[_ .-]?(?:send|sent|recv|received?|delivered|dropped)$`)
	droppingEvent = regexp.MustCompile(`(?i:drop|lost|loss)|\blose|_lose|Lose`)
)

// messageFinder finds what the lines of a log say of messages. Their order does not matter to it.
type messageFinder struct {
	layout    logLayout
	ends      trace.EndFields
	processes map[string]bool
	silent    []string        // processes that have no line
	isState   map[string]bool // the paths of the fields of lines that name no sender or receiver
	note      string          // about ends that were guessed

	habits      habits
	needsHabits bool // a line may have a message to several receivers, or to its sender
	copiedBytes int  // an estimate for the copies of messages to several receivers
}

// findMessages gives each line its messages. If the usual names of ends give none, it looks for
// fields whose values are processes.
func findMessages(lines []logLine, layout logLayout) *messageFinder {
	r := &messageFinder{layout: layout, ends: layout.endFields(), processes: map[string]bool{}}
	if layout.Process == "" {
		return r
	}
	for _, l := range lines {
		r.processes[l.process] = true
	}
	if r.fillMessages(lines) || layout.Sender != "" || layout.Receiver != "" {
		return r
	}
	switch pair, isDirected := r.guessEndFields(lines); {
	case isDirected:
		r.ends = Fields{Sender: pair.First, Receiver: pair.Second}.endFields()
		r.fillMessages(lines)
		r.note = fmt.Sprintf(" Messages seem to go from %s to %s: choose other fields with --sender and --receiver.", pair.First, pair.Second)
	case pair.First != "":
		r.note = fmt.Sprintf(" If %s and %s are the ends of messages, say which is which with --sender and --receiver.", pair.First, pair.Second)
	}
	return r
}

// fillMessages sets the messages of all lines, and reports whether there are any.
func (finder *messageFinder) fillMessages(lines []logLine) (hasMessages bool) {
	finder.isState = map[string]bool{}
	finder.habits = habits{roles: map[occasion]messageRole{}, inBroadcasts: map[string]bool{}}
	for _, l := range lines {
		rest := finder.layout.fieldsForLine(l).otherFields(l.object)
		if !slices.ContainsFunc(rest, finder.namesEnd) {
			for _, f := range rest {
				finder.isState[f.path] = true
			}
		}
	}
	fill := func() {
		finder.copiedBytes = 0
		for i, l := range lines {
			fields := finder.layout.fieldsForLine(l)
			event, _ := lookupPath(l.object, fields.Event)
			lines[i].messages = finder.messagesOfLine(l, event.Name(), fields.otherFields(l.object))
		}
	}
	fill()
	if finder.needsHabits { // they are known only now
		fill()
	}
	return slices.ContainsFunc(lines, func(l logLine) bool { return len(l.messages) > 0 })
}

// messagesOfLine returns the messages of a log line. These are the records in it that name a sender and a receiver.
// If there are none, the line itself may be a message.
func (finder *messageFinder) messagesOfLine(l logLine, event string, rest []field) []loggedMessage {
	var all []loggedMessage
	own := finder.messagesInOwnFields(l, event, rest)
	for _, f := range rest {
		records := []value.Value{f.Value}
		if f.Value.Kind == value.Sequence {
			records = f.Value.Items
		}
		for _, body := range records {
			if body.Kind != value.Record {
				continue
			}
			m := loggedMessage{from: senderOrReceiverIn(body, finder.ends.Senders).Text, body: body}
			finder.address(&m, senderOrReceiverIn(body, finder.ends.Receivers))
			for _, m := range finder.route(m, l.process, occasion{event, f.path}) {
				m.label = trace.MessageLabel(removeEndFields(finder.ends, body))
				all = append(all, m)
			}
		}
	}
	if own != nil && (len(all) == 0 || finder.layout.isMessage(l)) {
		return own
	}
	return all
}

// messagesInOwnFields returns the message whose ends stand among the fields of a line, once for each receiver. One
// end is enough if it is a process.
func (finder *messageFinder) messagesInOwnFields(l logLine, event string, rest []field) []loggedMessage {
	from, to := finder.senderAndReceiverOfLine(l, event, rest)
	m := loggedMessage{from: from, body: value.Value{Kind: value.Record}, isLoose: true}
	finder.address(&m, to)
	hasReceiver := m.to != "" || m.group != nil
	if from == "" && !hasReceiver {
		return nil
	}
	for _, f := range rest {
		if f.Value.Kind == value.Record && trace.ContainsFold(trace.PayloadFields, f.Name) {
			m.body = f.Value
			m.isLoose = false
			break
		}
		if !finder.namesEnd(f) && !trace.ContainsFold(trace.StampFields, f.Name) && !finder.isState[f.path] {
			m.body.Keys = append(m.body.Keys, value.Of(value.Text, f.Name))
			m.body.Items = append(m.body.Items, f.Value)
		}
	}
	isMessage := finder.layout.isMessage(l)
	m.label = cmp.Or(directionWord.ReplaceAllString(event, ""), trace.MessageLabel(m.body))
	if isMessage && !finder.layout.hasReceipts {
		m.label = event
	}
	if kind, ok := trace.FindTypeField(m.body); ok {
		m.label = trace.SummarizeValue(m.body.Items[kind], trace.MaxSummary)
	}
	if isMessage && !finder.layout.hasReceipts && !droppingEvent.MatchString(event) {
		m.role = logsDelivery
		return finder.forEachReceiver(m)
	}
	process := l.process
	at := occasion{event: event}
	if from == "" || !hasReceiver {
		isPeer := finder.processes[from+m.to] || m.group != nil && (!m.group.HasMembers() || finder.listsProcess(*m.group))
		namesOwnEnd := from == process || m.mayGoTo(process)
		if role := finder.habits.roleAt(at); namesOwnEnd && (hasReceiver && role == logsReceipt || !hasReceiver && role == logsSending) {
			return nil // the other end is missing
		}
		isTold := !m.isLoose || finder.ends.IsNamed || directionWord.MatchString(event) || m.group != nil && broadcastEvent.MatchString(event)
		if !isPeer || !isTold {
			return nil
		}
		m.from = cmp.Or(from, process)
		if !hasReceiver {
			m.to = process
		}
	}
	if isMessage && receivingEvent.MatchString(event) && m.group == nil {
		process = m.to
	}
	return finder.route(m, process, at)
}

// senderAndReceiverOfLine returns the sender and the receiver that a line names in its own fields.
// Either may be empty.
func (finder *messageFinder) senderAndReceiverOfLine(l logLine, event string, rest []field) (from string, to value.Value) {
	if finder.layout.isMessage(l) {
		to, _ = lookupPath(l.object, finder.layout.receiver)
		return fieldText(l, finder.layout.Process), to
	}
	for _, f := range rest {
		if !finder.namesEnd(f) {
			continue
		}
		if matchesEndName(f.Name, finder.ends.Senders) && (!matchesEndName(f.Name, finder.ends.Receivers) || receivingEvent.MatchString(event)) {
			from = cmp.Or(from, f.Value.Text)
		} else if to.Text == "" {
			to = f.Value
		}
	}
	return from, to
}

// admitProcess reports whether a name belongs to a process. Up to a limit, it also accepts and remembers a new name
// that has no line of its own, such as a client.
func (finder *messageFinder) admitProcess(name string) bool {
	if finder.processes[name] || slices.Contains(finder.silent, name) {
		return true
	}
	limit := trace.MaxSilentProcesses
	if finder.layout.receiver != "" {
		limit = trace.MaxGuessedProcesses
	} else if trace.IsNumber(name) { // a number is not a new process: etcd, for example, writes 0 for nobody
		return false
	}
	if trace.IsPlaceholderName(name) || len(finder.silent) >= limit {
		return false
	}
	finder.silent = append(finder.silent, name)
	return true
}
