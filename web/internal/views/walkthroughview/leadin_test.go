package walkthroughview

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
)

// visibleText returns the HTML of the narration that the style sheet leaves visible.
func visibleText(l shownChapter) string {
	switch l.withheldText() {
	case withholdsAll:
		return ""
	case withholdsRest:
		first, _, _ := strings.Cut(l.narrationHTML(), "</p>")
		return first
	}
	return l.narrationHTML()
}

// While a lead-in plays, no visible words point at a place or a cell, and Next leads to the whole text.
func TestLeadInWithholdsItsResult(t *testing.T) {
	seen := map[withheldText]bool{}
	eachPointingWalkthrough(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		for _, atRest := range chaptersOf(t, s, whole) {
			if got := atRest.withheldText(); got != withholdsNothing {
				t.Errorf("%s withholds %q at rest, want nothing", atRest.addr, got)
			}
			steps := atRest.playbackRange()
			if steps.from == steps.to {
				continue
			}
			l := atRest
			l.addr = atRest.addressAtPlaybackStep(steps.from)
			seen[l.withheldText()] = true
			if l.addr.Answer != "" || steps.isOptional {
				if got := l.withheldText(); got != withholdsNothing {
					t.Errorf("%s is no lead-in, but withholds %q", l.addr, got)
				}
				continue
			}
			text := visibleText(l)
			if strings.Contains(text, "data-names-place") || strings.Contains(text, "data-names-cells") {
				t.Errorf("%s already points at its result: %s", l.addr, text)
			}
			if next, _, _ := l.nextButtonTarget(); next != atRest.addr {
				t.Errorf("Next leads from %s to %s, want %s", l.addr, next, atRest.addr)
			}
		}
	})
	if len(seen) != 3 {
		t.Errorf("the chapters withhold %v, want nothing, the rest and all", seen)
	}
}
