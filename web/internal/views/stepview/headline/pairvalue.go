package headline

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/web/internal/steprun"
)

// withDifferingValue continues a sentence with a value that differs at the step shown, in the order of the runs.
// It adds nothing if the runs differ only in whether an event happens.
func withDifferingValue(sentence string, pair steprun.Pair) string {
	key := differingCell(pair.A.After(), pair.B.After())
	if key == "" {
		return sentence
	}
	a, _ := pair.A.After().Cell(key)
	b, _ := pair.B.After().Cell(key)
	component, _, _ := strings.Cut(key, "/")
	node := pair.A.Addr().Scenario.TitleOf(component)
	return fmt.Sprintf("%s, in %s’s “%s”: %s vs. %s.", strings.TrimSuffix(sentence, "."), node, a.Label, valueOf(a), valueOf(b))
}

// differingCell returns the key of a cell that both views have, and that reads differently, or "". It prefers a part
// of the state to an explanation or a counter.
func differingCell(a, b engine.View) (secondary string) {
	for _, key := range compare.Cells(a, b) {
		inA, isInA := a.Cell(key)
		inB, isInB := b.Cell(key)
		if !isInA || !isInB || inA.DisplayText() == inB.DisplayText() {
			continue
		}
		if !inA.Derived && !inA.Tally {
			return key
		}
		if secondary == "" {
			secondary = key
		}
	}
	return secondary
}

func valueOf(c engine.Cell) string {
	if c.DisplayText() == "–" {
		return "none"
	}
	return c.DisplayText()
}
