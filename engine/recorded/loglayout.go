package recorded

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// logLayout says where the lines of a log have their process and their event.
type logLayout struct {
	Fields

	// If the lines are messages, Process is the field of the sender, and receiver that of the other end.
	receiver    string
	otherwise   string // the field for the process of a line that is no message
	hasReceipts bool   // a message has one line for its sending, and one for its receipt
	isGuessed   bool   // a receipt then belongs to its receiver
}

// Events that only say in which direction a message goes.
var (
	sendingEvent   = regexp.MustCompile(`(?i)^(?:send|sent|tx|out)(?:$|[^a-z])|^[Ss]end[A-Z]`)
	receivingEvent = regexp.MustCompile(`(?i)^(?:recv|receive|received|deliver|delivered|rx|in)(?:$|[^a-z])|^(?:[Rr]ecv|[Rr]eceive|[Dd]eliver)[A-Z]`)
)

// fieldsOf returns the fields for the process and the event of one line.
func (y logLayout) fieldsOf(l logLine) Fields {
	f := y.Fields
	switch {
	case y.receiver == "" || !y.isGuessed:
	case !y.isMessage(l) && y.otherwise != "":
		f.Process = y.otherwise
	case y.hasReceipts && y.isMessage(l) && receivingEvent.MatchString(plainAt(l, f.Event)):
		f.Process = y.receiver
	}
	return f
}

func (y logLayout) isMessage(l logLine) bool {
	return plainAt(l, y.Process) != "" && plainAt(l, y.receiver) != ""
}

// plainAt returns the text of a field without members, or "".
func plainAt(l logLine, path string) string {
	v, _ := found(l.object, path)
	return v.Text
}

// filter returns the lines that have the process and the event, and warnings about the others.
func (y logLayout) filter(lines []logLine) (kept []logLine, warnings []string) {
	var noProcess, noEvent tally
	for _, l := range lines {
		f := y.fieldsOf(l)
		_, hasProcess := found(l.object, f.Process)
		_, hasEvent := found(l.object, f.Event)
		switch {
		case !hasProcess && f.Process != "":
			noProcess.addName(l.place())
		case !hasEvent && f.Event != "":
			noEvent.addName(l.place())
		default:
			kept = append(kept, l)
		}
	}
	return kept, append(noProcess.leftOut("no field "+y.Process+" for the process"), noEvent.leftOut("no field "+y.Event+" for the event")...)
}

// layout fills in the fields that are not given. No single line decides them.
func (f Fields) layout(lines []logLine, known []string, count map[string]int) logLayout {
	if len(lines) > 2 {
		known = slices.DeleteFunc(slices.Clone(known), func(path string) bool { return count[path] < 2 })
	}
	y := logLayout{Fields: f, isGuessed: f.Process == ""}
	if y.isGuessed {
		y.Process = guessProcess(lines, candidates(processNames, known, count, f.Event), count)
	}
	switch sender, receiver := f.ends().findRoute(known, count); {
	case sender == "":
	case y.Process == sender:
		y.receiver = receiver
	case y.isGuessed && areMessages(lines, sender, receiver, y.Process):
		y.Process, y.receiver, y.otherwise = sender, receiver, y.Process
	}
	if f.Event == "" {
		kept, _ := y.filter(lines)
		y.Event = guessEvent(kept, candidates(slices.Concat(eventNames, rareEventNames), known, count, y.Process))
	}
	hasEvent := func(name *regexp.Regexp) bool {
		return slices.ContainsFunc(lines, func(l logLine) bool { return y.isMessage(l) && name.MatchString(plainAt(l, y.Event)) })
	}
	y.hasReceipts = y.receiver != "" && hasEvent(receivingEvent) && hasEvent(sendingEvent)
	return y
}

// guessEvent returns the likeliest field that names events, unless another one keeps more lines. A
// field counts where it has a plain value, and not at all if nearly all lines lack that.
func guessEvent(lines []logLine, paths []string) string {
	best, most := "", 0
	for _, path := range paths {
		n := 0
		for _, l := range lines {
			if v, ok := found(l.object, path); ok && !v.HasMembers() {
				n++
			}
		}
		isOdd := n == 1 && len(lines) > 2 || 10*n < len(lines)
		isRare := best == "" && slices.Contains(rareEventNames, strings.ToLower(lastName(path)))
		if n > most && !isAside(most, n) && !isOdd && (!isRare || 2*n > len(lines)) {
			best, most = path, n
		}
	}
	return best
}

// findRoute returns the fields of one object that name a sender and a receiver in the most lines.
func (e endNames) findRoute(known []string, count map[string]int) (sender, receiver string) {
	parent := func(path string) string { return strings.TrimSuffix(path, lastName(path)) }
	receivers := map[string]string{}
	for _, path := range known {
		if namesEnd(lastName(path), e.receivers) && count[path] > count[receivers[parent(path)]] {
			receivers[parent(path)] = path
		}
	}
	most := 0
	for _, path := range known {
		to := receivers[parent(path)]
		if n := min(count[path], count[to]); n > most && path != to && namesEnd(lastName(path), e.senders) {
			sender, receiver, most = path, to, n
		}
	}
	return sender, receiver
}

// areMessages reports whether the lines with a sender and a receiver have no process of their own.
func areMessages(lines []logLine, sender, receiver, process string) bool {
	messages, owned := 0, 0
	for _, l := range lines {
		from, to, own := plainAt(l, sender), plainAt(l, receiver), plainAt(l, process)
		if from == "" || to == "" {
			continue
		}
		if messages++; own != "" && (own == from || own == to || !strings.EqualFold(lastName(process), "id")) {
			owned++
		}
	}
	isLosing := process == "" && 2*messages <= len(lines) // the other lines would be left out
	return 10*owned < 9*messages && !isLosing && !isIdentifier(lines, sender) && !isIdentifier(lines, receiver)
}

func lastName(path string) string { return path[strings.LastIndexByte(path, '.')+1:] }

// namesEnd reports whether a field has one of the names of an end, also as in "from_node_id" or "destId".
func namesEnd(field string, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		if len(field) < len(name) || !strings.EqualFold(field[:len(name)], name) {
			return false
		}
		rest := strings.Trim(strings.TrimSuffix(strings.ToLower(field[len(name):]), "id"), "_-")
		return slices.Contains([]string{"", "node", "peer", "process", "server", "replica", "host"}, rest)
	})
}

// endIn returns the name that a record has in a field for an end of a message, or "".
func endIn(record value.Value, names []string) string {
	for i, field := range record.Keys {
		if item := record.Items[i]; !item.HasMembers() && namesEnd(field.Text, names) {
			return item.Text
		}
	}
	end, _ := fieldOf(record, names)
	return end.Text
}

// sentence says where processes and events are.
func (y logLayout) sentence(guessed bool) string {
	process, event := "No field names a process", "no field names an event"
	switch {
	case y.receiver != "":
		process = "A line is a message from " + y.Process + " to " + y.receiver
	case y.Process != "":
		process = "Processes are in the field " + y.Process
	}
	if y.Event != "" {
		event = "events are in " + y.Event
	}
	text := process + ", and " + event + "."
	if guessed {
		text += " That is a guess: choose others with --process and --event."
	}
	return text
}
