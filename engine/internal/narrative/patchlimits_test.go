package narrative

import (
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

func TestPatchWarning(t *testing.T) {
	for answer, want := range map[string]string{
		"fixes: it\n":                                         "",
		"leaves: a case\n  kind limit\n":                      "",
		"worsens: a wait\n  kind cost\n":                      "",
		"finds: another bug\n  kind other\n":                  "",
		"leaves: a case\n":                                    "The patch has a gap: see Check.",
		"finds: one\n  kind gap\nfinds: two\n  kind gap\n":    "The patch has gaps: see Check.",
		"finds: one\n  kind gap\nworsens: it\n  kind limit\n": "The patch has a gap and a regression: see Check.",
	} {
		n := Narrative{Account: &analysis.Account{At: address.Address{Scenario: &engine.Scenario{Answer: answer}}}}
		if got := n.patchWarning(); got != want {
			t.Errorf("%q gives %q, want %q", answer, got, want)
		}
	}
}
