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

// Value returns what follows a key in the first line that has it, or "".
func (s Statement) Value(key string) string {
	for _, line := range s.Lines {
		if value, ok := strings.CutPrefix(line, key+" "); ok {
			return value
		}
	}
	return ""
}

// Values returns what follows a key in each line that has it.
func (s Statement) Values(key string) (all []string) {
	for _, line := range s.Lines {
		if value, ok := strings.CutPrefix(line, key+" "); ok {
			all = append(all, value)
		}
	}
	return all
}
