package match

import (
	"context"
	"strings"

	"interleave/engine/match/logs"
	"interleave/engine/symptom"
)

// Read reads all entries of a text without names in front.
func Read(text string) (logs.Log, error) {
	parts, err := logs.Reader{}.Read(context.Background(), strings.NewReader(text))
	if err != nil {
		return logs.Log{}, err
	}
	return *parts[""], nil
}

// Diagnosis returns the answer for lines without a search.
func Diagnosis(l *Lines) symptom.Diagnosis { return l.diagnosis }
