package enginetest

import (
	"slices"
	"testing"
	"testing/fstest"

	"interleave/engine"
)

func TestUnembeddedFiles(t *testing.T) {
	text := &fstest.MapFile{Data: []byte("x")}
	folder := fstest.MapFS{"verdicts.txt": text, "mutants.txt": text, "claims.txt": text, "answer.txt": {}, "other.txt": text}
	if got := unembeddedFiles(folder, &engine.Scenario{Ledger: "x"}); !slices.Equal(got, []string{"mutants.txt", "verdicts.txt"}) {
		t.Errorf("got %q", got)
	}
}
