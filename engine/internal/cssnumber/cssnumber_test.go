package cssnumber_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine/internal/cssnumber"
	"interleave/static"
)

// Package static writes the rules, and may import nothing of the engine.
func TestLargestNumberHasARule(t *testing.T) {
	sheet := static.Content("stage.css")
	largest := cssnumber.Format(1e6)
	for _, name := range []string{"width", "height", "count"} {
		if selector := fmt.Sprintf("[data-%s=%q]", name, largest); !strings.Contains(sheet, selector) {
			t.Errorf("stage.css has no rule for %s", selector)
		}
	}
}
