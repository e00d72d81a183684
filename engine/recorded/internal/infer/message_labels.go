package infer

import (
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// labelFromVariable returns the name of the message's variable, as a label for a record without a type. It returns
// "" for other messages, and for a generic name such as msgs, which says less than the message's content.
func (m Message) labelFromVariable() string {
	if m.Body.Kind != value.Record || trace.MessageType(m.Body) != "" {
		return ""
	}
	name := trace.LastPathElement(m.variable)
	rest := networkWords.ReplaceAllString(spaceWords(name), "")
	if strings.TrimSpace(queueWords.ReplaceAllString(rest, "")) == "" {
		return ""
	}
	return trace.ShortenText(name, trace.MaxSummary)
}

// CaptionsApart returns the caption of each message. If different messages on the same route would get the same
// caption, their captions show the part in which they differ.
func CaptionsApart(messages []Message, limit int) []string {
	const maxCompared = 100 // each is compared with each
	captions := make([]string, len(messages))
	alike := map[[2]string][]int{}
	for i, l := range messages {
		captions[i] = l.caption(limit)
		if key := [2]string{l.RouteText(), captions[i]}; len(alike[key]) < maxCompared {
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
		for n, text := range trace.ShortenApart(contents, max(limit, trace.MaxEditText/3)) {
			l := messages[group[n]]
			captions[group[n]] = l.withMark(strings.TrimSpace(trace.MessageType(l.Body) + " " + text))
		}
	}
	return captions
}

// caption returns the label of a message, and the beginning of its content.
func (m Message) caption(limit int) string {
	label := trace.MessageLabel(m.Body)
	content := m.content()
	text := trace.SummarizeMembers(content, max(limit-len(label), trace.MaxInline))
	if text != "" && label != trace.SummarizeMembers(content, trace.MaxSummary) {
		label += " (" + text + ")"
	}
	return m.withMark(label)
}

// content returns what a caption shows of a message beside its type.
func (m Message) content() value.Value {
	if trace.IsTagged(m.Body) {
		return trace.MessageContent(m.Body.Items[0])
	}
	return trace.MessageContent(m.Body)
}

func (m Message) withMark(caption string) string {
	if m.mark != "" {
		return m.mark + ": " + caption
	}
	return caption
}

// RouteText names the ends of a message as far as they are known.
func (m Message) RouteText() string {
	switch {
	case m.From != "" && m.to != "":
		return m.From + " → " + m.to
	case m.From != "":
		return "from " + m.From
	case m.to != "":
		return "to " + m.to
	}
	return ""
}
