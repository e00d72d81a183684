//go:build long

package integration

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
)

// toneOfRun returns the tone that a strip owes to the run of a page.
func toneOfRun(page string) string {
	box := find(page, ".ending.selected")
	switch outcome := analysis.Outcome(box.find("[data-outcome]").attr("data-outcome")); {
	case outcome == analysis.Failed || outcome == analysis.Recovered:
		return "bad"
	case selectedBoxSign(page) == "✓" && !box.has("[data-outlook]"): // that is a search's verdict on other runs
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
			at = at.AtStep(random.IntN(len(at.Schedule) + 1))
			if at.Step == 0 || !engine.Replay(at.Setup.Machine(), at.Schedule).Steps[at.Step].Happened() {
				continue
			}
			tried++
			strips := read(t, at.Moved(address.Move{To: at.Step}).String())
			for _, stretch := range find(strips, "g[data-tone]").each() {
				tone := stretch.attr("data-tone")
				for _, link := range slices.Compact(stretch.find("[data-moment]").attrs("href")) {
					tones[tone]++
					page := readSettled(t, attributeOf(read(t, link), "keep-move", "href"))
					if got := toneOfRun(page); got != tone {
						t.Errorf("%s: the strip has the tone %q, and the page %q; want the same", link, tone, got)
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
