package read

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// An occasion is where a log has a message: the event of its line, and its field.
type occasion struct{ event, path string }

// habits are what the other lines of a log tell about a message whose own line leaves something open.
type habits struct {
	roles             map[occasion]messageRole // of messages between two processes; unclearRole if they differ
	inBroadcasts      map[string]bool          // the processes that send or receive a message to all
	logsOthersReceipt bool                     // some process logs the receipt of another's message to all
	logsOwnReceipt    bool                     // some process logs the receipt of its own
}

var broadcastEvent = regexp.MustCompile(`(?i)(?:broad|multi|b)cast`)

// isListOfNames reports whether a value is a list of plain values, and not empty.
func isListOfNames(v value.Value) bool {
	return v.Kind == value.Sequence && len(v.Items) > 0 && !slices.ContainsFunc(v.Items, value.Value.HasMembers)
}

// isGroup reports whether the receiver of a message is a list of names, or a word for all processes.
func (finder *messageFinder) isGroup(to value.Value) bool {
	if isListOfNames(to) {
		return to.Items[0].Kind == value.Text || finder.listsProcess(to) || finder.layout.receiver != ""
	}
	return trace.ContainsFold([]string{"*", "all", "broadcast"}, to.Text) && !finder.processes[to.Text]
}

func (finder *messageFinder) listsProcess(list value.Value) bool {
	return slices.ContainsFunc(list.Items, func(name value.Value) bool { return finder.processes[name.Text] })
}

// namesEnd reports whether a field of a line names the sender, the receiver or several receivers.
func (finder *messageFinder) namesEnd(f field) bool {
	return isEndField(finder.ends, f) || matchesEndName(f.Name, finder.ends.Receivers) && finder.isGroup(f.Value)
}

// address sets the receiver of a message, or its group of receivers.
func (finder *messageFinder) address(m *loggedMessage, to value.Value) {
	if finder.isGroup(to) {
		m.group = &to
	} else {
		m.to = to.Text
	}
}

// route marks a message in the line of a process as sent, received or lost. It returns it once for each receiver that
// the line is about, or nil if it is no message.
func (finder *messageFinder) route(m loggedMessage, process string, at occasion) []loggedMessage {
	if m.from == "" || m.from == m.to && m.from != process {
		return nil
	}
	finder.needsHabits = finder.needsHabits || m.group != nil || m.from == m.to
	isSender, isReceiver := process == m.from, m.mayGoTo(process)
	switch {
	case droppingEvent.MatchString(at.event):
		m.role = logsLoss
	case isSender && isReceiver:
		m.role = finder.habits.roleAt(at)
	case isSender:
		m.role = logsSending
	case isReceiver:
		m.role = logsReceipt
	default:
		return nil
	}
	if m.role == unclearRole && m.group == nil {
		return nil
	} else if m.role == unclearRole {
		m.role = logsSending
	}
	finder.habits.learn(m, process, at)
	if m.role == logsReceipt || isReceiver && !isSender {
		m.to = process
	}
	return finder.forEachReceiver(m)
}

// mayGoTo reports whether a process is the receiver of a message, or in its group.
func (m *loggedMessage) mayGoTo(process string) bool {
	if m.group == nil {
		return process == m.to
	}
	return !m.group.HasMembers() || slices.ContainsFunc(m.group.Items, func(name value.Value) bool { return name.Text == process })
}

// A short line may send a message to a thousand processes, so the copies of all messages together are limited.
const (
	maxCopiedBytes = 64 << 20
	bytesPerCopy   = 256 // without its text
)

// warnings says if messages are missing because of that limit.
func (finder *messageFinder) warnings() []string {
	if finder.copiedBytes <= maxCopiedBytes {
		return nil
	}
	return []string{"This log has too many messages to several receivers, so the later ones are not drawn as sent."}
}

// forEachReceiver returns a copy of a message for each receiver that is a process.
func (finder *messageFinder) forEachReceiver(m loggedMessage) (all []loggedMessage) {
	if !finder.admitProcess(m.from) {
		return nil
	}
	receivers := []string{m.to}
	if m.to == "" && m.group != nil {
		if finder.copiedBytes > maxCopiedBytes {
			return nil
		}
		receivers = finder.membersOfGroup(m)
		if finder.copiedBytes += len(receivers) * (bytesPerCopy + len(m.text())); finder.copiedBytes > maxCopiedBytes {
			return nil
		}
	}
	for _, m.to = range receivers {
		if finder.admitProcess(m.to) {
			all = append(all, m)
		}
	}
	return all
}

// membersOfGroup returns the receivers of a message to several. If a log has the receipts of messages to all, they
// leave out the processes that never take part in one, such as clients.
func (finder *messageFinder) membersOfGroup(m loggedMessage) (names []string) {
	for _, name := range m.group.Items {
		names = append(names, name.Text)
	}
	if names != nil {
		return names
	}
	all := finder.processes
	if finder.habits.logsOthersReceipt {
		all = finder.habits.inBroadcasts
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(name string) bool { return name == m.from && !finder.habits.logsOwnReceipt })
}

// learn notes a message with its role in the line of a process.
func (h *habits) learn(m loggedMessage, process string, at occasion) {
	endsTellRole := process != m.from || !m.mayGoTo(process)
	if role, isKnown := h.roles[at]; endsTellRole && isKnown && role != m.role {
		h.roles[at] = unclearRole
	} else if endsTellRole {
		h.roles[at] = m.role
	}
	if m.group != nil && !m.group.HasMembers() {
		h.inBroadcasts[process] = true
		h.logsOthersReceipt = h.logsOthersReceipt || m.role == logsReceipt && process != m.from
		h.logsOwnReceipt = h.logsOwnReceipt || m.role == logsReceipt && process == m.from
	}
}

// roleAt returns what a log does with messages at an occasion, or else what the name of the event says.
func (h *habits) roleAt(at occasion) messageRole {
	if role, isKnown := h.roles[at]; isKnown {
		return role
	}
	switch word := strings.Trim(directionWord.FindString(at.event), "_ .-"); {
	case sendingEvent.MatchString(at.event) || sendingEvent.MatchString(word):
		return logsSending
	case receivingEvent.MatchString(at.event) || word != "":
		return logsReceipt
	}
	return unclearRole
}

// hasNewRoute reports whether a line has a message that release 0.22 did not find.
func hasNewRoute(l logLine) bool {
	return slices.ContainsFunc(l.messages, func(m loggedMessage) bool { return m.group != nil || m.from == m.to && m.role != logsDelivery })
}
