//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/compare"
)

func TestFollowUpIsEasyToLeave(t *testing.T) {
	t.Parallel()
	end := lastStopOf(t, linkToEnd(t, "/s/hdds-16810?p=patched-b"))
	followUp := addressOf(t, end)

	t.Run("boxes", func(t *testing.T) {
		want := []string{"Unpatched master", "Patch alone", "Patch + follow-ups"}
		for _, clicks := range [][]string{nil, {"ending-first"}, {"ending-second"}, {"ending-second", "ending-first", "ending-third"}} {
			page := read(t, clickAll(t, end, clicks...).String())
			for i, id := range []string{"ending-first", "ending-second", "ending-third"} {
				if got := strings.TrimSpace(find(page, byID(id)+" b").text()); got != want[i] {
					t.Errorf("after the clicks %v, %s is called %q, want %q", clicks, id, got, want[i])
				}
			}
		}
		if got := valuesAt(t, clickAll(t, end, "ending-second").String(), bcsids); got != "4/2/2" {
			t.Errorf("the patch alone ends at %s, want 4/2/2", got)
		}
	})

	t.Run("a node", func(t *testing.T) {
		if off := clickAll(t, end, "patch-d2"); compare.HasFollowUp(off.Setup, "d2") {
			t.Errorf("in %s, d2 is switched off but has a part of the follow-up", off)
		}
		back := clickAll(t, end, "patch-d2", "patch-d2")
		if back.Setup != followUp.Setup {
			t.Errorf("switching d2 off and on leads to %s, want %s", back.Setup.Label(), followUp.Setup.Label())
		}
		if got := valuesAt(t, back.String(), bcsids); got != "4/4/4" {
			t.Errorf("%s ends at %s, want 4/4/4", back, got)
		}
	})

	t.Run("side by side", func(t *testing.T) {
		pair := clickAll(t, end, "side-by-side")
		if got := outcomesOf(read(t, pair.String())); !slices.Equal(got, []string{"well", outcomesOf(read(t, end))[1]}) {
			t.Errorf("%s has the outcomes %v, want those of the follow-up and of the patch alone", pair, got)
		}
	})

	t.Run("the full name stands once", func(t *testing.T) {
		for _, link := range []string{end, followUp.AtStep(3).String()} {
			page := read(t, link)
			shown := strings.Join(find(page, ".verdict, .ver, .ending b, [data-topic=origin]").texts(), " ")
			if got := strings.Count(shown, "HDDS-16011"); got != 1 {
				t.Errorf("%s names HDDS-16011 %d times, want once: %s", link, got, shown)
			}
		}
	})
}
