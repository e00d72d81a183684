package draw

import (
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

const (
	maxKeyText     = trace.MaxEditText / 2 // of a key in a path, if it needs more than MaxSummary to stand out
	maxComparedKey = 50                    // the number of other keys from which a shortened key is told apart
)

// pathFrom returns the path of a change inside a variable, such as "log[s2].term".
func (s smallestChange) pathFrom(variable string) string {
	path := variable
	for _, step := range s.path {
		path += step.selector()
	}
	return path
}

// selectionIn returns a selection of a member of a value, without its key. It may look at all keys of the value,
// so call it once for all members.
func (dr *Drawer) selectionIn(parent value.Value) selection {
	hasFields := parent.Kind == value.Record && !dr.IsKeyedByProcesses(parent)
	return selection{parent: &parent, isField: hasFields}
}

// selector returns what a path appends for the selection: ".term", "[s2]", or nothing in a set.
func (s selection) selector() string {
	switch {
	case s.key.Kind == value.None:
		return ""
	case s.isField:
		return "." + s.key.Text
	}
	return "[" + summarizeKey(s.key, s.parent.Keys) + "]"
}

// summarizeKey returns a key for a path. A name, such as that of a process, stays whole. A long key keeps the parts that
// tell it from the other keys of its map: "…, dish: ⟨rice, eggs⟩".
func summarizeKey(key value.Value, all []value.Value) string {
	whole := trace.SummarizeMembers(key, trace.MaxComparedLetters)
	limit := trace.MaxEditText
	if key.HasMembers() {
		limit = trace.MaxSummary
	}
	if utf8.RuneCountInString(whole) <= limit {
		return whole
	}
	others := slices.DeleteFunc(slices.Clone(all[:min(len(all), maxComparedKey)]), key.Equal)
	if len(others) == 0 {
		return trace.SummarizeMembers(key, limit)
	}
	if text := describeTellingMembers(key, others); text != "" && utf8.RuneCountInString(text) <= maxKeyText {
		return text
	}
	return trace.ShortenApart(append(others, key), maxKeyText)[len(others)]
}

// describeTellingMembers returns the members of a key, with "…" in place of those that all other keys have too. It
// returns "" for a key without members.
func describeTellingMembers(key value.Value, others []value.Value) string {
	var parts []string
	for i, member := range key.Items {
		differs := func(other value.Value) bool {
			return len(other.Items) != len(key.Items) || !other.Items[i].Equal(member)
		}
		text := "…"
		if slices.ContainsFunc(others, differs) {
			text = trace.SummarizeValue(member, trace.MaxComparedLetters)
			if key.Kind == value.Record || key.Kind == value.Map {
				text = trace.SummarizeValue(key.Keys[i], trace.MaxSummary) + ": " + text
			}
		}
		if text != "…" || len(parts) == 0 || parts[len(parts)-1] != "…" {
			parts = append(parts, text)
		}
	}
	return strings.Join(parts, ", ")
}
