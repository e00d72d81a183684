// Package answertext splits a report's answer.txt into statements. Package fix documents the format.
package answertext

import "strings"

// Statement is a paragraph of the file.
type Statement struct {
	Topic, Says string   // the first line, before and after its colon
	Lines       []string // the indented ones, each a key with its value
}

// Parse returns the statements of a text. It rejects nothing.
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
			all = append(all, Statement{Topic: topic, Says: says})
		} else {
			all[len(all)-1].Lines = append(all[len(all)-1].Lines, words)
		}
	}
	return all
}

// Reword returns a model's words as pages show them. text is an answer.txt. For each statement with a line
// "replaces OLD", Reword replaces OLD by the statement's text. JSON keeps the model's words.
func Reword(text, words string) string {
	if !strings.Contains(text, "replaces ") { // which saves the parsing for most reports
		return words
	}
	for _, s := range Parse(text) {
		if old := s.Value("replaces"); old != "" {
			words = strings.ReplaceAll(words, old, s.Says)
		}
	}
	return words
}

// RewordWhole is like [Reword], but replaces a clause only if a statement names all of it.
func RewordWhole(text, clause string) string {
	if !strings.Contains(text, clause) { // which saves the parsing for nearly every clause
		return clause
	}
	for _, s := range Parse(text) {
		if clause != "" && s.Value("replaces") == clause {
			return s.Says
		}
	}
	return clause
}

// Value returns what follows a key in the first line that has it, or "".
func (s Statement) Value(key string) string {
	for _, line := range s.Lines {
		if value, ok := strings.CutPrefix(line, key+" "); ok {
			return value
		}
	}
	return ""
}
