//go:build long

package integration

import (
	"strings"
	"testing"

	"interleave/engine/analysis"
)

func serverLogOf(t *testing.T, link string) selection {
	t.Helper()
	return mustFind(t, read(t, link), "#log-panel")
}

func TestServerLogSaysWhatItLeavesOut(t *testing.T) {
	t.Parallel()
	const oldLine = "Skipping chunk"
	for link, isCut := range map[string]bool{"/s/hdds-16810?k=3&p=report": false, "/s/hdds-16810?p=report": true} {
		log := serverLogOf(t, link).text()
		if hasLine := strings.Contains(log, oldLine); hasLine == isCut {
			t.Errorf("%s has the line %q: %t, want %t", link, oldLine, hasLine, !isCut)
		}
		if saysSo := strings.Contains(log, "left out"); saysSo != isCut {
			t.Errorf("%s says that it has left out lines: %t, want %t", link, saysSo, isCut)
		}
	}
}

// A reader who follows the link below the log, again and again, gets to see each line once.
func TestServerLogLeadsToOlderLines(t *testing.T) {
	t.Parallel()
	const link = "/s/hdds-16810?p=report"
	want := 0
	for _, step := range analysis.Replay(parseLink(t, link)).Trace.Steps {
		want += len(step.Effects.Log)
	}
	got := 0
	for next := link; next != "" && got <= want; {
		log := serverLogOf(t, next)
		got += len(log.find("li"))
		next = log.find("a").attr("href")
	}
	if got != want {
		t.Errorf("the logs that %s leads to have %d lines, want the run's %d", link, got, want)
	}
}
