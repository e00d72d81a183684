package read

import (
	"iter"
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// eachMessage yields the messages of lines, and gives each the position of its line.
func eachMessage(lines []logLine) iter.Seq[*loggedMessage] {
	return func(yield func(*loggedMessage) bool) {
		for n, l := range lines {
			for i := range l.messages {
				l.messages[i].line = n
				if !yield(&l.messages[i]) {
					return
				}
			}
		}
	}
}

// pairMessages pairs each received or lost message with an earlier line that sends it. It returns a warning about
// messages that only a later line sends.
func pairMessages(lines []logLine) []string {
	p := newMessagePairer()
	for m := range eachMessage(lines) {
		m.sending = nil
		p.addMessage(m)
	}
	var early problemList
	for m := range eachMessage(lines) {
		if m.sending != nil || m.role == logsSending {
			continue
		}
		trial := *m
		p.addMessage(&trial)
		if trial.sending != nil && trial.sending.line > m.line {
			early.addLine(lines[m.line])
		}
	}
	const effect = ", so the lines may be out of order. Such a sending is shown as still in flight."
	return early.formatWarning(
		"Line %s receives a message that only a later line sends"+effect,
		"Lines %s receive messages that only later lines send"+effect,
	)
}

// cause is a line that sends a message which another line receives.
type cause struct {
	line     int
	isUnique bool // no other line sends an equal message
}

// findCauses returns for each line the lines that send what it receives, wherever they stand.
func findCauses(lines []logLine) [][]cause {
	p := newMessagePairer()
	copies := map[string]int{}
	for m := range eachMessage(lines) {
		m.sending = nil
		if m.role == logsSending {
			p.addMessage(m)
			copies[m.pairID()]++
		}
	}
	causes := make([][]cause, len(lines))
	for m := range eachMessage(lines) {
		if m.role == logsSending {
			continue
		}
		p.addMessage(m)
		if m.sending != nil && m.sending.line != m.line {
			causes[m.line] = append(causes[m.line], cause{m.sending.line, copies[m.pairID()] == 1})
		}
	}
	return causes
}

// messagePairer pairs the receipts of a log with earlier sendings.
type messagePairer struct {
	waiting map[[2]string][]*loggedMessage // by their ends, the oldest first
	labels  map[string]bool                // of all sendings so far
}

func newMessagePairer() *messagePairer {
	return &messagePairer{waiting: map[[2]string][]*loggedMessage{}, labels: map[string]bool{}}
}

// These limit how many of the oldest and of the newest waiting messages a receipt is compared with. A message
// between them is paired only when the run is replayed, and only with an equal message.
const (
	oldestCompared = 32
	newestCompared = 128
)

// addMessage notes a sending, or finds the sending of a message that is received or lost.
func (p *messagePairer) addMessage(m *loggedMessage) {
	ends := [2]string{m.from, m.to}
	queue := p.waiting[ends]
	if m.role == logsSending {
		p.waiting[ends] = append(queue, m)
		p.labels[m.label] = true
	}
	if m.role == logsSending || m.role == logsDelivery {
		return
	}
	best := -1
	fewest := 0
	for i := 0; i < len(queue) && (best < 0 || fewest > 0); i++ {
		if i == oldestCompared {
			i = max(i, len(queue)-newestCompared)
		}
		if n, ok := p.countDifferences(queue[i], m); ok && (best < 0 || n < fewest) {
			best = i
			fewest = n
		}
	}
	if best < 0 {
		return
	}
	m.sending = queue[best]
	if best < oldestCompared { // moving the head is cheaper
		copy(queue[1:], queue[:best])
		p.waiting[ends] = queue[1:]
	} else {
		p.waiting[ends] = slices.Delete(queue, best, best+1)
	}
}

// countDifferences counts the common fields in which two lines disagree, and reports whether they
// can still be about one message.
func (p *messagePairer) countDifferences(sent, got *loggedMessage) (n int, ok bool) {
	if !sent.isLoose && !got.isLoose {
		return 0, agreeInCommonFields(sent.withoutGroup(), got.body)
	}
	if sent.label != got.label && p.labels[got.label] {
		return 0, false
	}
	for i, key := range got.body.Keys {
		if other, has := sent.body.Part(key.Text); has && !agreeInCommonFields(other, got.body.Items[i]) {
			n++
			if trace.ContainsFold(identityFields, key.Text) || trace.ContainsFold(trace.TypeFields, key.Text) {
				return 0, false
			}
		}
	}
	return n, true
}

// withoutGroup returns the body of a message without its list of receivers, where a receipt may name only its own.
func (m *loggedMessage) withoutGroup() value.Value {
	body := m.body
	if m.group == nil {
		return body
	}
	if i := slices.IndexFunc(body.Items, m.group.Equal); i >= 0 {
		body.Keys = slices.Delete(slices.Clone(body.Keys), i, i+1)
		body.Items = slices.Delete(slices.Clone(body.Items), i, i+1)
	}
	return body
}

// agreeInCommonFields reports whether two values are equal in all fields that both have, except for
// time stamps.
func agreeInCommonFields(a, b value.Value) bool {
	if a.Kind != value.Record || b.Kind != value.Record {
		arePlain := !a.HasMembers() && !b.HasMembers()
		return (arePlain && a.Text == b.Text) || a.Equal(b)
	}
	keys := value.NewIndex(b.Keys)
	for i := range a.Keys {
		key := &a.Keys[i]
		at := i
		if i >= len(b.Keys) || b.Keys[i].Text != key.Text { // most lines have their fields in one order
			at = keys.Find(*key, i)
		}
		if at >= 0 && !agreeInCommonFields(a.Items[i], b.Items[at]) && !trace.ContainsFold(trace.StampFields, key.Text) {
			return false
		}
	}
	return true
}
