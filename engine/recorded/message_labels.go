package recorded

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// findTypeField returns the position of the field that has the type of a message.
func findTypeField(message value.Value) (int, bool) {
	best := -1
	rank := len(typeFields)
	for i, field := range message.Keys {
		r := slices.IndexFunc(typeFields, func(name string) bool { return strings.EqualFold(name, field.Text) })
		if message.Kind == value.Record && r >= 0 && r < rank && !message.Items[i].HasMembers() {
			best = i
			rank = r
		}
	}
	return best, best >= 0
}

// isTagged reports whether a message is a tag with content.
func isTagged(message value.Value) bool {
	return message.Kind == value.Record && len(message.Keys) == 1 && (message.Notation == value.Variant || message.Items[0].HasMembers())
}

// messageLabel returns a short name for a message: its type, or else its content.
func messageLabel(message value.Value) string {
	if kind := messageType(message); kind != "" {
		return kind
	}
	return cmp.Or(summarizeMembers(messageContent(message), maxSummary), "message")
}

// labelFromVariable returns the name of the message's variable, as a label for a record without a type. It returns
// "" for other messages, and for a generic name such as msgs, which says less than the message's content.
func (l channelMessage) labelFromVariable() string {
	if l.body.Kind != value.Record || messageType(l.body) != "" {
		return ""
	}
	name := lastPathElement(l.variable)
	rest := networkWords.ReplaceAllString(spaceWords(name), "")
	if strings.TrimSpace(queueWords.ReplaceAllString(rest, "")) == "" {
		return ""
	}
	return shortenText(name, maxSummary)
}

// messageType returns the type of a message or the tag of a variant, or "" if it has neither.
func messageType(message value.Value) string {
	if isTagged(message) {
		return message.Keys[0].Text
	}
	if kind, ok := findTypeField(message); ok {
		return summarizeValue(message.Items[kind], maxSummary)
	}
	for _, name := range slices.Concat([]string{"header"}, payloadFields, typeFields) {
		inner := nestedField(message, name)
		if _, ok := findTypeField(inner); ok || inner.Notation >= value.Variant {
			return messageLabel(inner)
		}
	}
	return ""
}

// messageContent returns a message without the fields that its route and its label show.
func messageContent(message value.Value) value.Value {
	if message.Kind != value.Record {
		return message
	}
	content := value.Value{Kind: value.Record}
	kind, _ := findTypeField(message)
	for i, field := range message.Keys {
		isShown := i == kind || containsFold(senderFields, field.Text) || containsFold(receiverFields, field.Text)
		if !isShown || message.Items[i].HasMembers() {
			content.Keys = append(content.Keys, field)
			content.Items = append(content.Items, message.Items[i])
		}
	}
	return content
}

// captionsApart returns the caption of each message. If different messages on the same route would get the same
// caption, their captions show the part in which they differ.
func captionsApart(messages []channelMessage, limit int) []string {
	const maxCompared = 100 // each is compared with each
	captions := make([]string, len(messages))
	alike := map[[2]string][]int{}
	for i, l := range messages {
		captions[i] = l.caption(limit)
		if key := [2]string{l.routeText(), captions[i]}; len(alike[key]) < maxCompared {
			alike[key] = append(alike[key], i)
		}
	}
	for _, group := range alike {
		contents := make([]value.Value, len(group))
		for n, i := range group {
			contents[n] = messages[i].content()
		}
		if !slices.ContainsFunc(contents[1:], func(v value.Value) bool { return !v.Equal(contents[0]) }) {
			continue
		}
		for n, text := range shortenApart(contents, max(limit, maxEditText/3)) {
			l := messages[group[n]]
			captions[group[n]] = l.withMark(strings.TrimSpace(messageType(l.body) + " " + text))
		}
	}
	return captions
}

// caption returns the label of a message, and the beginning of its content.
func (l channelMessage) caption(limit int) string {
	label := messageLabel(l.body)
	content := l.content()
	text := summarizeMembers(content, max(limit-len(label), maxInline))
	if text != "" && label != summarizeMembers(content, maxSummary) {
		label += " (" + text + ")"
	}
	return l.withMark(label)
}

// content returns what a caption shows of a message beside its type.
func (l channelMessage) content() value.Value {
	if isTagged(l.body) {
		return messageContent(l.body.Items[0])
	}
	return messageContent(l.body)
}

func (l channelMessage) withMark(caption string) string {
	if l.mark != "" {
		return l.mark + ": " + caption
	}
	return caption
}

// routeText names the ends of a message as far as they are known.
func (l channelMessage) routeText() string {
	switch {
	case l.from != "" && l.to != "":
		return l.from + " → " + l.to
	case l.from != "":
		return "from " + l.from
	case l.to != "":
		return "to " + l.to
	}
	return ""
}

var (
	// payloadFields hold the content of a message, if the line has the sender and the receiver in other fields.
	payloadFields = []string{"packet", "msg", "message", "payload", "body", "request", "response"}
	// stampFields differ between the line of a sender and that of a receiver.
	stampFields = []string{
		"ts", "h_ts", "time", "timestamp", "@timestamp", "clock", "level", "dir", "direction", "vc", "vclock",
		"vector_clock", "vectorclock", "lamport",
	}
)
