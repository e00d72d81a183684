package hdds17579

import (
	"fmt"
	"strings"

	"interleave/engine"
)

// written names the keys whose writes are acknowledged: "w1 w2".
func written(value string) string {
	switch n := len(strings.Fields(value)); {
	case engine.Bare(value):
		return "nothing yet"
	case n == 1:
		return "one key"
	default:
		return fmt.Sprintf("%d keys", n)
	}
}

// answer is the answer to a read of the first key.
func answer(value string) string {
	switch value {
	case "FOUND":
		return "found"
	case "KEY_NOT_FOUND":
		return "key not found"
	}
	return "not asked yet"
}
