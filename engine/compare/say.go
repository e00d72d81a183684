package compare

import (
	"cmp"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// Says returns the difference as a sentence. second names the second run, as in "With the patch".
func (d Difference) Says(s *engine.Scenario, second string) string {
	switch d.Missed {
	case "a":
		return sentences.HappensOnly(second, d.Step)
	case "b":
		return sentences.CannotHappen(second, d.Step, d.Reason)
	}
	component, _, _ := strings.Cut(d.Key, "/")
	return sentences.Instead(second, s.TitleOf(component), cmp.Or(d.B.Label, d.A.Label), cellInWords(d.B), cellInWords(d.A))
}

// cellInWords returns a cell's value in words. The zero cell stands for one that the run does not
// have.
func cellInWords(c engine.Cell) string {
	switch {
	case c.Key == "":
		return "not there"
	case c.DisplayText() == "–":
		return "nothing"
	}
	return c.DisplayText()
}
