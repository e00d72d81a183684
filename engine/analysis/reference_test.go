package analysis_test

import (
	"os"
	"strings"
	"testing"

	"interleave/engine/analysis"
)

func TestReferenceQuotesThePages(t *testing.T) {
	reference, err := os.ReadFile("../../docs/reference.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []analysis.Conclusion{
		{Kind: analysis.CannotFail},
		{Kind: analysis.CannotFail, Caveat: analysis.BoundReached, Detail: "…"},
	} {
		if !strings.Contains(string(reference), c.String()) {
			t.Errorf("pages say %q: write that under \"Outlooks\" in docs/reference.md", c)
		}
	}
}
