package trace

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// Names that specifications and logs give the fields of a message, in lower case.
var (
	// SenderFields hold the sender of a message.
	SenderFields = []string{"from", "src", "source", "sender", "msource", "mfrom", "msrc", "acc"}
	// ReceiverFields hold the receivers of a message.
	ReceiverFields = []string{"to", "dst", "dest", "destination", "receiver", "receivers", "recipient", "mdest", "mto", "mdst"}
	// TypeFields hold the type of a message. The likeliest name comes first.
	TypeFields = []string{"type", "mtype", "typ", "mtyp", "msgtype", "msg_type", "messagetype", "message_type", "kind", "tag", "op", "cmd"}
	// PayloadFields hold the content of a message, if the line has the sender and the receiver in other fields.
	PayloadFields = []string{"packet", "msg", "message", "payload", "body", "request", "response"}
	// StampFields differ between the line of a sender and that of a receiver.
	StampFields = []string{
		"ts", "h_ts", "time", "timestamp", "@timestamp", "clock", "level", "dir", "direction", "vc", "vclock",
		"vector_clock", "vectorclock", "lamport",
	}
)

// FindMessageField returns the value of a message's first field that has one of the names. A usual name for a
// sender or a receiver, such as "from", wins over a guessed name. If no field matches, it looks into the content of
// a variant or into a header.
func FindMessageField(message value.Value, names []string) (value.Value, bool) {
	if message.Kind != value.Record {
		return value.Value{}, false
	}
	first := -1
	for i, field := range message.Keys {
		if !ContainsFold(names, field.Text) {
			continue
		}
		if ContainsFold(SenderFields, field.Text) || ContainsFold(ReceiverFields, field.Text) {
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
			return FindMessageField(message.Items[i], names)
		}
	}
	return value.Value{}, false
}

// FindTypeField returns the position of the field that has the type of a message.
func FindTypeField(message value.Value) (int, bool) {
	best := -1
	rank := len(TypeFields)
	for i, field := range message.Keys {
		r := slices.IndexFunc(TypeFields, func(name string) bool { return strings.EqualFold(name, field.Text) })
		if message.Kind == value.Record && r >= 0 && r < rank && !message.Items[i].HasMembers() {
			best = i
			rank = r
		}
	}
	return best, best >= 0
}

// IsTagged reports whether a message is a tag with content.
func IsTagged(message value.Value) bool {
	return message.Kind == value.Record && len(message.Keys) == 1 && (message.Notation == value.Variant || message.Items[0].HasMembers())
}

// MessageLabel returns a short name for a message: its type, or else its content.
func MessageLabel(message value.Value) string {
	if kind := MessageType(message); kind != "" {
		return kind
	}
	return cmp.Or(SummarizeMembers(MessageContent(message), MaxSummary), "message")
}

// MessageType returns the type of a message or the tag of a variant, or "" if it has neither.
func MessageType(message value.Value) string {
	if IsTagged(message) {
		return message.Keys[0].Text
	}
	if kind, ok := FindTypeField(message); ok {
		return SummarizeValue(message.Items[kind], MaxSummary)
	}
	for _, name := range slices.Concat([]string{"header"}, PayloadFields, TypeFields) {
		inner := NestedField(message, name)
		if _, ok := FindTypeField(inner); ok || inner.Notation >= value.Variant {
			return MessageLabel(inner)
		}
	}
	return ""
}

// MessageContent returns a message without the fields that its route and its label show.
func MessageContent(message value.Value) value.Value {
	if message.Kind != value.Record {
		return message
	}
	content := value.Value{Kind: value.Record}
	kind, _ := FindTypeField(message)
	for i, field := range message.Keys {
		isShown := i == kind || ContainsFold(SenderFields, field.Text) || ContainsFold(ReceiverFields, field.Text)
		if !isShown || message.Items[i].HasMembers() {
			content.Keys = append(content.Keys, field)
			content.Items = append(content.Items, message.Items[i])
		}
	}
	return content
}
