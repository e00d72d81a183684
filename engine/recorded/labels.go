package recorded

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// findTypeField returns the position of the field that has the type of a message.
func findTypeField(message value.Value) (int, bool) {
	best, rank := -1, len(typeFields)
	for i, field := range message.Keys {
		r := slices.IndexFunc(typeFields, func(name string) bool { return strings.EqualFold(name, field.Text) })
		if message.Kind == value.Record && r >= 0 && r < rank && !message.Items[i].HasMembers() {
			best, rank = i, r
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

// labelFromVariable returns the variable of a record without a type. It returns "" for other messages,
// and for a variable such as msgs, whose name says less than their content.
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
			content.Keys, content.Items = append(content.Keys, field), append(content.Items, message.Items[i])
		}
	}
	return content
}

// caption returns the label of a message, and the beginning of its content.
func (l channelMessage) caption(limit int) string {
	label, content := messageLabel(l.body), messageContent(l.body)
	if isTagged(l.body) {
		content = messageContent(l.body.Items[0])
	}
	text := summarizeMembers(content, max(limit-len(label), maxInline))
	if text != "" && label != summarizeMembers(content, maxSummary) {
		label += " (" + text + ")"
	}
	if l.mark != "" {
		return l.mark + ": " + label
	}
	return label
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
