package recorded

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// logged is what a line of a log says of a message.
type logged int8

const (
	logsSending logged = iota
	logsReceipt
	logsLoss
	logsDelivery // the line is the message, and the log has no receipts
)

// loggedMessage is a message in a line of a log.
type loggedMessage struct {
	letter
	logs    logged
	label   string
	isLoose bool           // its body is made of the line's own fields, which need not be the message's
	sending *loggedMessage // of a receipt or a loss, if an earlier line fits
}

func (m *loggedMessage) text() string {
	switch _, hasType := typeOf(m.body); {
	case len(m.body.Items) == 0:
		return m.label
	case m.isLoose && !hasType:
		return m.label + " " + m.body.String()
	}
	return m.body.String()
}

// pairID is the same for the sending and the receipt of a message.
func (m *loggedMessage) pairID() string {
	m = cmp.Or(m.sending, m)
	return m.from + "\n" + m.to + "\n" + m.text()
}

var (
	// payloadFields hold the message of a line that names its ends itself.
	payloadFields = []string{"packet", "msg", "message", "payload", "body", "request", "response"}
	// stampFields differ between the line of a sender and that of a receiver.
	stampFields = []string{"ts", "h_ts", "time", "timestamp", "@timestamp", "clock", "level", "dir", "direction"}
	// identityFields are equal in both lines.
	identityFields = []string{"msg_id", "msgid", "message_id", "messageid", "mid"}

	// directionWord matches what the name of an event has around the kind of its message.
	directionWord = regexp.MustCompile(`(?i)^(?:send|sent|recv|received?|handled?|deliver(?:ed)?|drop(?:ped)?)[_ .-]?|[_ .-]?(?:send|sent|recv|received?|delivered|dropped)$`)
	droppingEvent = regexp.MustCompile(`(?i:drop|lost|loss)|\blose|_lose|Lose`)
)

func hasName(names []string, field string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(name, field) })
}

// messages returns the messages of a line: its records that have both ends, and else the line itself.
func (r *logReader) messages(l logLine, process, event string, rest []field) []loggedMessage {
	var all []loggedMessage
	own, hasOwn := r.ownMessage(l, process, event, rest)
	for _, f := range rest {
		records := []value.Value{f.Value}
		if f.Value.Kind == value.Sequence {
			records = f.Value.Items
		}
		for _, body := range records {
			if body.Kind != value.Record {
				continue
			}
			m := loggedMessage{letter: letter{from: endIn(body, senderFields), to: endIn(body, receiverFields), body: body}}
			if r.classify(&m, process, event) {
				m.label = labelOf(body)
				all = append(all, m)
			}
		}
	}
	if hasOwn && (len(all) == 0 || r.layout.isMessage(l)) {
		return []loggedMessage{own}
	}
	return all
}

// ownMessage returns the message whose ends stand among the fields of a line. One end is enough if
// it is another process.
func (r *logReader) ownMessage(l logLine, process, event string, rest []field) (m loggedMessage, ok bool) {
	if m.from, m.to = r.ownEnds(l, rest); m.from == "" && m.to == "" {
		return m, false
	}
	m.body, m.isLoose = value.Value{Kind: value.Record}, true
	for _, f := range rest {
		if f.Value.Kind == value.Record && hasName(payloadFields, f.Name) {
			m.body, m.isLoose = f.Value, false
			break
		}
		if !isEndField(f) && !hasName(stampFields, f.Name) && !r.isState[f.path] {
			m.body.Keys, m.body.Items = append(m.body.Keys, value.Of(value.Text, f.Name)), append(m.body.Items, f.Value)
		}
	}
	if m.label = cmp.Or(directionWord.ReplaceAllString(event, ""), labelOf(m.body)); r.layout.isMessage(l) && !r.layout.hasReceipts {
		m.label = event
	}
	if kind, ok := typeOf(m.body); ok {
		m.label = summarize(m.body.Items[kind], maxSummary)
	}
	if r.layout.isMessage(l) && !r.layout.hasReceipts && !droppingEvent.MatchString(event) {
		m.logs = logsDelivery
		return m, r.meet(m.to)
	}
	if m.from == "" || m.to == "" {
		_, isPeer := r.at[m.from+m.to]
		isTold := !m.isLoose || directionWord.MatchString(event)
		if m.from, m.to = cmp.Or(m.from, process), cmp.Or(m.to, process); !isPeer || !isTold {
			return m, false
		}
	}
	if r.layout.isMessage(l) && receivingEvent.MatchString(event) {
		process = m.to
	}
	return m, r.classify(&m, process, event)
}

// ownEnds returns the sender and the receiver that a line names in its own fields, or "".
func (r *logReader) ownEnds(l logLine, rest []field) (from, to string) {
	if r.layout.isMessage(l) {
		return plainAt(l, r.layout.Process), plainAt(l, r.layout.receiver)
	}
	for _, f := range rest {
		switch {
		case !isEndField(f):
		case namesEnd(f.Name, senderFields):
			from = cmp.Or(from, f.Value.Text)
		default:
			to = cmp.Or(to, f.Value.Text)
		}
	}
	return from, to
}

func isEndField(f field) bool {
	return !f.Value.HasMembers() && (namesEnd(f.Name, senderFields) || namesEnd(f.Name, receiverFields))
}

// classify sets what the line of a process says of a message. It reports whether that is anything.
func (r *logReader) classify(m *loggedMessage, process, event string) bool {
	switch {
	case m.from == m.to:
		return false
	case droppingEvent.MatchString(event):
		m.logs = logsLoss
	case process == m.from:
		m.logs = logsSending
	case process == m.to:
		m.logs = logsReceipt
	default:
		return false
	}
	return r.meet(m.from) && r.meet(m.to)
}

// meet reports whether a name is that of a process. It adds one that has no line, such as a client.
func (r *logReader) meet(name string) bool {
	j := r.trace.journal
	if _, ok := r.at[name]; ok || slices.Contains(j.silent, name) {
		return true
	}
	limit := maxSilentProcesses
	if r.layout.receiver != "" {
		limit = maxGuessedProcesses
	} else if isNumber(name) { // as etcd has 0 for nobody
		return false
	}
	if isNobody(name) || len(j.silent) >= limit {
		return false
	}
	j.silent = append(j.silent, name)
	return true
}

// postOffice pairs the receipts of a log with earlier sendings.
type postOffice struct {
	waiting map[[2]string][]*loggedMessage // by their ends, the oldest first
	labels  map[string]bool                // of all sendings so far
}

// A receipt is compared with so many of the oldest and of the newest sendings that wait. Beyond
// them, only an equal one is found, when the run is replayed.
const (
	oldestCompared = 32
	newestCompared = 128
)

// post notes a sending, or finds the sending of a message that is received or lost.
func (p *postOffice) post(m *loggedMessage) {
	ends := [2]string{m.from, m.to}
	queue := p.waiting[ends]
	if m.logs == logsSending {
		p.waiting[ends], p.labels[m.label] = append(queue, m), true
	}
	if m.logs == logsSending || m.logs == logsDelivery {
		return
	}
	best, fewest := -1, 0
	for i := 0; i < len(queue) && (best < 0 || fewest > 0); i++ {
		if i == oldestCompared {
			i = max(i, len(queue)-newestCompared)
		}
		if n, ok := p.differences(queue[i], m); ok && (best < 0 || n < fewest) {
			best, fewest = i, n
		}
	}
	switch {
	case best < 0:
	case best < oldestCompared: // moving the head is cheaper
		m.sending = queue[best]
		copy(queue[1:], queue[:best])
		p.waiting[ends] = queue[1:]
	default:
		m.sending = queue[best]
		p.waiting[ends] = slices.Delete(queue, best, best+1)
	}
}

// differences counts the common fields in which two lines disagree, and reports whether they can
// still be about one message.
func (p *postOffice) differences(sent, got *loggedMessage) (n int, ok bool) {
	if !sent.isLoose && !got.isLoose {
		return 0, agree(sent.body, got.body)
	}
	if sent.label != got.label && p.labels[got.label] {
		return 0, false
	}
	for i, key := range got.body.Keys {
		if other, has := sent.body.Part(key.Text); has && !agree(other, got.body.Items[i]) {
			if n++; hasName(identityFields, key.Text) || hasName(typeFields, key.Text) {
				return 0, false
			}
		}
	}
	return n, true
}

// agree reports whether two values are equal in all fields that both have, except for time stamps.
func agree(a, b value.Value) bool {
	if a.Kind != value.Record || b.Kind != value.Record {
		return !a.HasMembers() && !b.HasMembers() && a.Text == b.Text || a.Equal(b)
	}
	keys := value.NewIndex(b.Keys)
	for i := range a.Keys {
		key, at := &a.Keys[i], i
		if i >= len(b.Keys) || b.Keys[i].Text != key.Text { // most lines have their fields in one order
			at = keys.Find(*key, i)
		}
		if at >= 0 && !agree(a.Items[i], b.Items[at]) && !hasName(stampFields, key.Text) {
			return false
		}
	}
	return true
}
