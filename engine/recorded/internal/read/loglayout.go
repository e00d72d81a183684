package read

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// logLayout says where the lines of a log have their process and their event.
type logLayout struct {
	Fields

	// If the lines are messages, Process is the field of the sender, and receiver that of the other end.
	receiver             string
	fallbackProcessField string // the field for the process of a line that is no message
	hasReceipts          bool   // a message has one line when it is sent, and another when it is received
	hasThreads           bool   // the field start is the time of a line, unless another field has one
	hasWholeStates       bool   // each line has the state of the whole system, and Process only labels its step
	isGuessed            bool   // Process was guessed; only then does the line of a receipt belong to the receiver

	processFields []string // the fields that are named like a process, the likeliest first
	placeFields   []string // those that are named like a host
	threadFields  []string // those that are named like the ID of a thread
	endPaths      []string // the likeliest fields of a sender and a receiver
}

// Events that only say in which direction a message goes.
var (
	sendingEvent   = regexp.MustCompile(`(?i)^(?:send|sent|tx|out)(?:$|[^a-z])|^[Ss]end[A-Z]`)
	receivingEvent = regexp.MustCompile(`(?i)^(?:recv|receive|received|deliver|delivered|rx|in)(?:$|[^a-z])|^(?:[Rr]ecv|[Rr]eceive|[Dd]eliver)[A-Z]`)
)

// fieldsForLine returns the fields that have the process and the event of one line.
func (layout logLayout) fieldsForLine(l logLine) Fields {
	f := layout.Fields
	if layout.receiver == "" || !layout.isGuessed {
		return f
	}
	switch {
	case !layout.isMessage(l) && layout.fallbackProcessField != "":
		f.Process = layout.fallbackProcessField
	case layout.hasReceipts && layout.isMessage(l) && receivingEvent.MatchString(fieldText(l, f.Event)):
		f.Process = layout.receiver
	}
	return f
}

func (layout logLayout) isMessage(l logLine) bool {
	to, _ := lookupPath(l.object, layout.receiver)
	return (to.Text != "" || isListOfNames(to)) && fieldText(l, layout.Process) != ""
}

// fieldText returns the text of a field without members, or "".
func fieldText(l logLine, path string) string {
	v, _ := lookupPath(l.object, path)
	return v.Text
}

// keepEventLines returns the lines that have the process and the event, and warnings about the
// others.
func (layout logLayout) keepEventLines(lines []logLine) (kept []logLine, warnings []string) {
	kept = make([]logLine, 0, len(lines))
	var noProcess, noEvent problemList
	for _, l := range lines {
		f := layout.fieldsForLine(l)
		_, hasProcess := lookupPath(l.object, f.Process)
		_, hasEvent := lookupPath(l.object, f.Event)
		switch {
		case !hasProcess && f.Process != "" && !layout.hasWholeStates:
			noProcess.addLine(l)
		case !hasEvent && f.Event != "":
			noEvent.addLine(l)
		default:
			kept = append(kept, l)
		}
	}
	warnings = noProcess.leftOutWarning("no field " + layout.Process + " for the process")
	warnings = append(warnings, noEvent.leftOutWarning("no field "+layout.Event+" for the event")...)
	return kept, warnings
}

// guessLayout guesses the fields that are not given. In a log of more than two lines, it ignores fields that
// occur only once.
func (f Fields) guessLayout(lines []logLine, known []string, count map[string]int) logLayout {
	if len(lines) > 2 {
		known = slices.DeleteFunc(slices.Clone(known), func(path string) bool { return count[path] < 2 })
	}
	y := logLayout{Fields: f, isGuessed: f.Process == ""}
	y.processFields = candidateFields(processNames, known, count, f.Event)
	y.placeFields = candidateFields(placeNames, known, count, f.Event)
	y.threadFields = candidateFields(threadNames, known, count, f.Event)
	if y.isGuessed {
		y.Process = guessProcessField(lines, y.processFields, count)
	}
	if sender, receiver := findSenderAndReceiverPaths(f.endFields(), known, count); sender != "" {
		y.endPaths = []string{sender, receiver}
		if y.Process == sender {
			y.receiver = receiver
		} else if y.isGuessed && linesAreMessages(lines, sender, receiver, y.Process) {
			y.fallbackProcessField = y.Process
			y.Process = sender
			y.receiver = receiver
		}
	}
	if f.Event == "" {
		kept, _ := y.keepEventLines(lines)
		y.Event = guessEventField(kept, candidateFields(slices.Concat(eventNames, rareEventNames), known, count, y.Process))
	}
	hasEvent := func(name *regexp.Regexp) bool {
		return slices.ContainsFunc(lines, func(l logLine) bool { return y.isMessage(l) && name.MatchString(fieldText(l, y.Event)) })
	}
	y.hasReceipts = y.receiver != "" && hasEvent(receivingEvent) && hasEvent(sendingEvent)
	return y
}

// guessEventField returns the field that names events. It takes the likeliest of paths, unless another field occurs
// in clearly more lines. Only lines in which the field has a plain value count. A field that nearly all lines lack
// is never chosen.
func guessEventField(lines []logLine, paths []string) string {
	best := ""
	most := 0
	for _, path := range paths {
		n := 0
		for _, l := range lines {
			if v, ok := lookupPath(l.object, path); ok && !v.HasMembers() {
				n++
			}
		}
		isOdd := n == 1 && len(lines) > 2 || 10*n < len(lines)
		isRare := best == "" && slices.Contains(rareEventNames, strings.ToLower(trace.LastPathElement(path)))
		isClearlyAhead := n > most && !isNearlyAsFrequent(most, n)
		isPlausible := !isOdd && (!isRare || 2*n > len(lines))
		if isClearlyAhead && isPlausible {
			best = path
			most = n
		}
	}
	return best
}

// findSenderAndReceiverPaths returns the fields of one object that name a sender and a receiver in
// the most lines.
func findSenderAndReceiverPaths(e trace.EndFields, known []string, count map[string]int) (sender, receiver string) {
	parent := func(path string) string { return strings.TrimSuffix(path, trace.LastPathElement(path)) }
	receivers := map[string]string{}
	for _, path := range known {
		if matchesEndName(trace.LastPathElement(path), e.Receivers) && count[path] > count[receivers[parent(path)]] {
			receivers[parent(path)] = path
		}
	}
	most := 0
	for _, path := range known {
		to := receivers[parent(path)]
		if n := min(count[path], count[to]); n > most && path != to && matchesEndName(trace.LastPathElement(path), e.Senders) {
			sender = path
			receiver = to
			most = n
		}
	}
	return sender, receiver
}

// linesAreMessages reports whether the lines with a sender and a receiver have no process of their
// own.
func linesAreMessages(lines []logLine, sender, receiver, process string) bool {
	messages := 0
	owned := 0
	for _, l := range lines {
		from := fieldText(l, sender)
		to := fieldText(l, receiver)
		own := fieldText(l, process)
		if from == "" || to == "" {
			continue
		}
		messages++
		isAnEnd := own == from || own == to
		if own != "" && (isAnEnd || !isNamedLike(process, "id")) {
			owned++
		}
	}
	isLosing := process == "" && 2*messages <= len(lines) // the other lines would be left out
	return 10*owned < 9*messages && !isLosing && !looksLikeRequestID(lines, sender) && !looksLikeRequestID(lines, receiver)
}

// matchesEndName reports whether a field has one of the names of an end, also as in "from_node_id"
// or "destId".
func matchesEndName(field string, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		if len(field) < len(name) || !strings.EqualFold(field[:len(name)], name) {
			return false
		}
		rest := strings.Trim(strings.TrimSuffix(strings.ToLower(field[len(name):]), "id"), "_-")
		return slices.Contains([]string{"", "node", "peer", "process", "server", "replica", "host"}, rest)
	})
}

// senderOrReceiverIn returns what a record has in a field for an end of a message, or no value.
func senderOrReceiverIn(record value.Value, names []string) value.Value {
	for i, field := range record.Keys {
		if item := record.Items[i]; !item.HasMembers() && matchesEndName(field.Text, names) {
			return item
		}
	}
	end, _ := trace.FindMessageField(record, names)
	return end
}

// describe returns a sentence that names the fields of the processes and the events, and says if
// they are guessed.
func (layout logLayout) describe(guessed bool) string {
	process := "No field is taken for the process"
	event := "no field names an event"
	switch {
	case layout.hasWholeStates:
		process = "Each line is the whole system's state"
	case layout.receiver != "":
		process = "A line is a message from " + layout.Process + " to " + layout.receiver
	case layout.Process == prefixField:
		process = "Processes are named before each object"
	case layout.Process != "":
		process = "Processes are in the field " + layout.Process
	}
	if layout.Event != "" {
		event = "events are in " + layout.Event
	}
	text := process + ", and " + event + "."
	if guessed {
		text += " That is a guess: choose others with --process and --event."
	}
	return text
}
