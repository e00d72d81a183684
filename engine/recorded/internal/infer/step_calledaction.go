package infer

import (
	"slices"
	"strings"
	"unicode"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// CalledAction is an action whose name and arguments may come from a variable. If the arguments are the fields of a
// record, their order means nothing, because a file may sort the fields.
type CalledAction struct {
	trace.Action
	fields []string // the names of Args, or nil
}

// RenamedBy returns the action with the name and the arguments that a source has for the step that leads on from a
// state. It returns the action as it is if source is nil, or has no name for that step.
func (a CalledAction) RenamedBy(source *NameSource, from int) CalledAction {
	if source == nil {
		return a
	}
	if better, ok := source.actionAfter(from); ok {
		a.Name = better.Name
		a.Args = better.Args
		a.fields = better.fields
	}
	return a
}

// Describe returns the action with the names of its arguments: "Move(receiver: b, sender: a)".
func (a CalledAction) Describe() string {
	a.Args = slices.Clone(a.Args)
	for i, field := range a.fields {
		a.Args[i] = field + ": " + a.Args[i]
	}
	return describeWithPicks(a.Action)
}

// WithActorFirst returns the action with the acting process as its first argument. That is the argument named like
// a sender, or like a receiver if the action receives a message.
func (a CalledAction) WithActorFirst() trace.Action {
	names := trace.SenderFields
	if a.fields != nil && isReceiving(a.Name) {
		names = trace.ReceiverFields
	}
	if at := slices.IndexFunc(a.fields, func(field string) bool { return trace.ContainsFold(names, field) }); at > 0 {
		a.Args = slices.Concat(a.Args[at:at+1], a.Args[:at], a.Args[at+1:])
	}
	return a.Action
}

// describeWithPicks returns the action followed by the values that it has chosen, the short ones
// first.
func describeWithPicks(a trace.Action) string {
	var short, long []string
	for _, pick := range a.Picks {
		if name, chosen, _ := strings.Cut(pick, " = "); len(chosen) > maxPick {
			long = append(long, name+" = "+abbreviateByTags(trace.ParseOrOpaque(chosen)))
		} else {
			short = append(short, pick)
		}
	}
	if len(a.Picks) == 0 {
		return a.String()
	}
	return a.String() + " with " + strings.Join(append(short, long...), ", ")
}

// maxPick is the length from which a value that an action has chosen is shortened.
const maxPick = 80

// abbreviateByTags returns what tells a long value from others of its type: its first variants, if
// it has any.
func abbreviateByTags(v value.Value) string {
	const maxTags = 3
	var tags []string
	var visit func(value.Value)
	visit = func(v value.Value) {
		if v.Kind == value.Record && len(v.Keys) == 1 && strings.IndexFunc(v.Keys[0].Text, unicode.IsUpper) == 0 {
			if tag := v.Keys[0].Text; tag != "Some" && !slices.Contains(tags, tag) {
				tags = append(tags, tag)
			}
		}
		for _, item := range v.Items {
			if len(tags) < maxTags {
				visit(item)
			}
		}
	}
	visit(v)
	if len(tags) == 0 {
		return trace.SummarizeValue(v, maxPick/2)
	}
	return strings.Join(tags, " ") + " …"
}
