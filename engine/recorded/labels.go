package recorded

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// typeOf returns the position of the field that has the type of a message.
func typeOf(message value.Value) (int, bool) {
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

// labelOf returns a short name for a message: its type, the tag of a variant, or its content.
func labelOf(message value.Value) string {
	if isTagged(message) {
		return message.Keys[0].Text
	}
	if kind, ok := typeOf(message); ok {
		return summarize(message.Items[kind], maxSummary)
	}
	for _, name := range slices.Concat([]string{"header"}, payloadFields, typeFields) {
		inner := at(message, name)
		if _, ok := typeOf(inner); ok || inner.Notation >= value.Variant {
			return labelOf(inner)
		}
	}
	return cmp.Or(summarizeMembers(contentOf(message), maxSummary), "message")
}

// contentOf returns a message without the fields that its route and its label show.
func contentOf(message value.Value) value.Value {
	if message.Kind != value.Record {
		return message
	}
	content := value.Value{Kind: value.Record}
	kind, _ := typeOf(message)
	for i, field := range message.Keys {
		isShown := i == kind || hasName(senderFields, field.Text) || hasName(receiverFields, field.Text)
		if !isShown || message.Items[i].HasMembers() {
			content.Keys, content.Items = append(content.Keys, field), append(content.Items, message.Items[i])
		}
	}
	return content
}

// caption returns the label of a message, and the beginning of its content.
func (l letter) caption(limit int) string {
	label, content := labelOf(l.body), contentOf(l.body)
	if isTagged(l.body) {
		content = contentOf(l.body.Items[0])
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
func (l letter) routeText() string {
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
