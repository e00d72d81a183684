//go:build long

package scenarios_test

import "testing"

func TestLargeQuestions(t *testing.T) {
	questions(t, func(steps int) bool { return steps < 0 || steps > longest })
}
