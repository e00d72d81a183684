package fix

import (
	"slices"

	"interleave/engine/internal/answertext"
)

// Kind says what a failure or a cost that remains with a patch means for that patch. The zero value
// says that the author has not decided, which counts against the patch.
type Kind string

// The kinds, as answer.txt spells them.
const (
	Gap         Kind = "gap"   // the patch misses or adds it, and the ticket does not say so
	StatedLimit Kind = "limit" // the ticket says that it remains
	StatedCost  Kind = "cost"  // the ticket names it as a price of the patch
	OtherBug    Kind = "other" // the patch is not about it
	Note        Kind = "note"  // it says nothing against the patch, as with a node that lacks it
)

// Statement is a paragraph of a report's answer.txt.
type Statement struct {
	Topic, Says string   // the first line, before and after its colon
	Lines       []string // the indented ones, each a key with its value
}

// ParseAnswer splits [engine.Scenario.Answer] into its statements:
//
//	leaves: a stale read on a follower
//	  preset limit-follower
//	  kind limit
//
// It rejects nothing, so that a page can show a mistake beside the other statements.
func ParseAnswer(text string) []Statement {
	var all []Statement
	for _, s := range answertext.Parse(text) {
		all = append(all, Statement(s))
	}
	return all
}

func (s Statement) value(key string) string { return answertext.Statement(s).Value(key) }

// Kind returns the kind that the statement declares, or "" if it declares none that exists.
func (s Statement) Kind() Kind {
	if k := Kind(s.value("kind")); slices.Contains([]Kind{Gap, StatedLimit, StatedCost, OtherBug, Note}, k) {
		return k
	}
	return ""
}

// IsNew reports whether the author says that the ticket lacks the statement.
func (s Statement) IsNew() bool { return s.Topic == "finds" || slices.Contains(s.Lines, "new") }

func (s Statement) isAboutFailure() bool {
	return s.Topic == "leaves" || s.Topic == "worsens" || s.Topic == "finds"
}

// KindOfPreset returns the kind that an answer.txt gives the failure of a preset, or "".
func KindOfPreset(answer, preset string) Kind {
	for _, s := range ParseAnswer(answer) {
		if s.isAboutFailure() && preset != "" && s.value("preset") == preset {
			return s.Kind()
		}
	}
	return ""
}
