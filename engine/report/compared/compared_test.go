package compared_test

import (
	"testing"

	"interleave/engine/report/compared"
)

func TestProseListsNoRuns(t *testing.T) {
	for _, text := range []string{"", "Reproduced on Ozone 2.2.0, patched: report.", "A summary.\nReproduced on my laptop: twice.\n"} {
		if runs := compared.Parse(text).Runs; runs != nil {
			t.Errorf("%q lists %v, want no runs", text, runs)
		}
	}
}
