package patchspec

import (
	"cmp"
	"slices"
	"strings"
)

// A Topic is the word with which a statement begins.
type Topic string

// The topics.
const (
	Caveat     Topic = "caveat"
	Review     Topic = "review"
	SetupName  Topic = "setup"
	Impact     Topic = "impact"
	Reproduced Topic = "reproduced"
	Fixes      Topic = "fixes"
	Leaves     Topic = "leaves"
	Worsens    Topic = "worsens"
	Finds      Topic = "finds"
	FollowUp   Topic = "follow-up"
	Table      Topic = "table"
)

// Kind says what the ticket knows of a failure or a cost. The zero value means that the author has not said.
type Kind string

// The kinds, as answer.txt spells them.
const (
	Gap      Kind = "gap"   // the ticket does not mention it
	Limit    Kind = "limit" // the ticket says that it remains
	Cost     Kind = "cost"  // the ticket names it as a price of the patch
	OtherBug Kind = "other" // the patch is not about it
	Note     Kind = "note"  // it says nothing against the patch, as with a node that lacks it
)

// Statement is a paragraph of the file.
type Statement struct {
	Topic Topic
	Says  string   // the rest of the first line
	Lines []string // the indented ones, each a key with its value
	// IsImplied is true if the file lacks the statement, and a preset or a search stands in for it.
	IsImplied bool
}

// Parse returns the statements of a text. It rejects nothing, so that a page can show a mistake beside the other
// statements.
func Parse(text string) []Statement {
	var all []Statement
	for line := range strings.Lines(text) {
		words := strings.TrimSpace(line)
		if words == "" || words[0] == '#' {
			continue
		}
		isIndented := !strings.HasPrefix(line, words)
		if !isIndented || all == nil {
			topic, says, _ := strings.Cut(words, ": ")
			all = append(all, Statement{Topic: Topic(topic), Says: says})
		} else {
			all[len(all)-1].Lines = append(all[len(all)-1].Lines, words)
		}
	}
	return all
}

// Select returns the statements of a text that have a topic.
func Select(text string, topic Topic) []Statement {
	return slices.DeleteFunc(Parse(text), func(s Statement) bool { return s.Topic != topic })
}

// Words returns what the first statement with a topic says, or "".
func Words(text string, topic Topic) string {
	if all := Select(text, topic); len(all) > 0 {
		return all[0].Says
	}
	return ""
}

// Equal reports whether two statements have the same text.
func (s Statement) Equal(other Statement) bool {
	return s.Topic == other.Topic && s.Says == other.Says && slices.Equal(s.Lines, other.Lines)
}

// Value returns what follows a key in the first line that has it, or "".
func (s Statement) Value(key string) string {
	return cmp.Or(s.Values(key)...)
}

// Values returns what follows a key in each line that has it.
func (s Statement) Values(key string) (all []string) {
	for _, line := range s.Lines {
		if first, value, _ := strings.Cut(line, " "); first == key && value != "" {
			all = append(all, value)
		}
	}
	return all
}

// Has reports whether a line is just the given word, such as "new".
func (s Statement) Has(word string) bool { return slices.Contains(s.Lines, word) }

// UnknownLine returns the first line that begins with none of the keys, or "".
func (s Statement) UnknownLine(keys ...string) string {
	for _, line := range s.Lines {
		if key, _, _ := strings.Cut(line, " "); !slices.Contains(keys, key) {
			return line
		}
	}
	return ""
}

// Kind returns the kind that the statement declares, or "" if it declares none that exists.
func (s Statement) Kind() Kind {
	if k := Kind(s.Value("kind")); slices.Contains([]Kind{Gap, Limit, Cost, OtherBug, Note}, k) {
		return k
	}
	return ""
}

// IsNew reports whether the author says that the model has found it, and the ticket lacks it.
func (s Statement) IsNew() bool { return s.Topic == Finds || s.Has("new") }

// IsAboutFailure reports whether the statement tells of a failure or a cost, other than the ticket's bug.
func (s Statement) IsAboutFailure() bool {
	return s.Topic == Leaves || s.Topic == Worsens || s.Topic == Finds
}

// IsFurtherCase reports whether the statement only adds a case to an earlier one, so that summaries leave it out.
func (s Statement) IsFurtherCase() bool { return s.Value("short") == "-" }

// IsPartlyReal reports whether the real system has shown only a part of the statement. Files of release 0.23 say so with
// one of two phrases, and have no line "partly".
func (s Statement) IsPartlyReal() bool {
	words := s.Says + " " + s.Value("short")
	return s.Has("partly") || strings.Contains(words, "model only") || strings.Contains(words, "only in the model")
}

// Short returns the author's words for a summary, or else the whole statement.
func (s Statement) Short() string {
	if s.IsFurtherCase() {
		return s.Says
	}
	return cmp.Or(s.Value("short"), s.Says)
}

// Brief returns the fewest words that the author has for the statement.
func (s Statement) Brief() string { return cmp.Or(s.Value("headline"), s.Short()) }

// KindOfPreset returns the kind that the text of an answer.txt gives the failure of a preset, or "".
func KindOfPreset(text, preset string) Kind {
	for _, s := range Parse(text) {
		if s.IsAboutFailure() && preset != "" && s.Value("preset") == preset {
			return s.Kind()
		}
	}
	return ""
}
