//go:build long

package integration

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
)

var (
	stretchMarkup = regexp.MustCompile(`<g data-tone="(\w*)">(.*?)</g>`)
	shownBox      = regexp.MustCompile(`<div class="ending selected.*?data-outcome="(\w*)"(.*?)</div>`)
)

// toneOfRun returns the tone that a strip owes to the run of a page.
func toneOfRun(page string) string {
	box := shownBox.FindStringSubmatch(page)
	switch outcome := analysis.Outcome(box[1]); {
	case outcome == analysis.Failed || outcome == analysis.Healed:
		return "bad"
	case strings.Contains(box[2], ">✓<") && !strings.Contains(box[2], "data-outlook"): // that is a search's verdict on other runs
		return "ok"
	}
	return ""
}

// TestMomentsEndAsTheirPages follows the link of every moment, and from there the ordinary link of its run.
func TestMomentsEndAsTheirPages(t *testing.T) {
	t.Parallel()
	tones := map[string]int{}
	for _, s := range listed() {
		random := rand.New(rand.NewPCG(87, 0))
		for tried := 0; tried < 2; {
			at := enginetest.RandomRun(s, random)
			at = at.At(random.IntN(len(at.Schedule) + 1))
			if at.Step == 0 || !engine.Replay(at.Setup.Machine(), at.Schedule).Steps[at.Step].Happened() {
				continue
			}
			tried++
			strips := read(t, at.Moved(address.Move{To: at.Step}).String())
			for _, stretch := range stretchMarkup.FindAllStringSubmatch(strips, -1) {
				for _, link := range slices.Compact(captures(stretch[2], `href="([^"]*)" data-moment`)) {
					tones[stretch[1]]++
					page := read(t, attributeOf(read(t, link), "keep-move", "href"))
					if got := toneOfRun(page); got != stretch[1] {
						t.Errorf("%s: the strip has the tone %q, and the page %q; want the same", link, stretch[1], got)
					}
				}
			}
		}
	}
	t.Log(tones)
	if len(tones) != 3 {
		t.Errorf("the runs have only the tones %v", tones)
	}
}
